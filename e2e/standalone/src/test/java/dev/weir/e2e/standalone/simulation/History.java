package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One execution of steps in a new {@link World}. */
final class History {
  private final SharedServer server;
  private final Coverage coverage;
  private final World world;
  private final List<Step> steps = new ArrayList<>();
  private int restartsSeen;

  private History(SharedServer server, Coverage coverage, long seed) {
    this.server = server;
    this.coverage = coverage;
    world = new World(server, seed);
    restartsSeen = server.restarts().size();
  }

  /** Runs the steps that {@code driver} performs, and then checks the whole model. */
  static Optional<Failure> run(
      SharedServer server, Coverage coverage, long seed, Consumer<History> driver) {
    History history = new History(server, coverage, seed);
    World world = history.world;
    try {
      server.use(world::create);
      driver.accept(history);
      history.section("final check", world::verify);
      history.section("cleanup", world::delete);
      return Optional.empty();
    } catch (RuntimeException e) {
      Failure failure = new Failure(seed, List.copyOf(history.steps), List.copyOf(world.log), e);
      try {
        server.use(world::delete);
      } catch (RuntimeException cleanup) {
        e.addSuppressed(cleanup);
      }
      return Optional.of(failure);
    }
  }

  int size() {
    return steps.size();
  }

  /** Runs a step, and returns whether it was applicable. */
  boolean perform(Step step) {
    steps.add(step);
    try {
      section(
          steps.size() + ". " + step.operation(),
          () -> {
            long start = System.nanoTime();
            world.conclusive = true;
            step.operation().action().accept(world, new Choices(step));
            coverage.record(step.operation(), world.conclusive, System.nanoTime() - start);
          });
      return true;
    } catch (Choices.NotApplicableException e) {
      steps.removeLast();
      world.log.removeLast();
      return false;
    }
  }

  private void section(String title, Runnable body) {
    server.use(
        () -> {
          noticeRestarts();
          world.log.add(title);
          body.run();
        });
  }

  private void noticeRestarts() {
    while (restartsSeen < server.restarts().size()) {
      SharedServer.Restart restart = server.restarts().get(restartsSeen++);
      world.log.add("server: " + restart);
      if (restart == SharedServer.Restart.RESTORE) {
        // A backup does not include dropped tables.
        world.dropped.clear();
      }
    }
  }
}
