package dev.weir.e2e.standalone.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs the histories of many seeds concurrently, restarts their server, and shrinks the failures.
 */
final class Simulation {
  private static final int STEPS_BETWEEN_RESTARTS_MIN = 100;
  private static final int STEPS_BETWEEN_RESTARTS_MAX = 5_000;
  private static final int EXTRA_SEEDS_MAX = 20;
  private static final Duration SHRINKING_TIME = Duration.ofMinutes(2);

  private final SharedServer server;
  private final SimulationConfig config;
  private final List<List<Operation>> families;
  private final List<SharedServer.Restart> restarts;
  private final Coverage coverage = new Coverage();
  private final AtomicInteger stepsDone = new AtomicInteger();

  Simulation(SharedServer server, SimulationConfig config) {
    this.server = server;
    this.config = config;
    families =
        Operation.families().entrySet().stream()
            .filter(family -> isEnabled(family.getKey()))
            .map(family -> family.getValue().stream().filter(this::isEnabled).toList())
            .toList();
    restarts = Stream.of(SharedServer.Restart.values()).filter(this::isEnabled).toList();
  }

  List<Failure> run() {
    long end = config.firstSeed() + config.seeds();
    List<Long> seeds = LongStream.range(config.firstSeed(), end).boxed().toList();
    List<Failure> failures = new ArrayList<>();
    Concurrently.map(seeds, config.threads(), this::search)
        .forEach(result -> result.ifPresent(failures::add));
    for (int extra = 0;
        extra < EXTRA_SEEDS_MAX && failures.isEmpty() && !uncovered().isEmpty();
        extra++) {
      completeCoverage(end + extra).ifPresent(failures::add);
    }
    System.out.printf(
        "%s%d seeds, %d steps, %d failures, restarts %s%n",
        coverage.describe(), seeds.size(), stepsDone.get(), failures.size(), server.restarts());
    return config.shrink() ? shrink(failures) : failures;
  }

  List<Operation> uncovered() {
    return families.stream()
        .flatMap(List::stream)
        .filter(operation -> !coverage.covers(operation))
        .toList();
  }

  private boolean isEnabled(Object named) {
    return !config.without().contains(named.toString());
  }

  private Optional<Failure> search(long seed) {
    StepGenerator generator = new StepGenerator(seed, families);
    Optional<Failure> failure =
        History.run(
            server,
            coverage,
            seed,
            history -> {
              while (history.size() < config.steps()) {
                if (history.perform(generator.next())) {
                  restartIfDue();
                }
              }
            });
    System.out.println(
        failure
            .map(config.shrink() ? Failure::summary : Failure::describe)
            .orElse("Seed " + seed + " passes"));
    return failure;
  }

  /** Runs a history that prefers the operations that chance has left without a conclusive run. */
  private Optional<Failure> completeCoverage(long seed) {
    System.out.println("Seed " + seed + " is added for " + uncovered());
    StepGenerator generator = new StepGenerator(seed, families);
    return History.run(
        server,
        coverage,
        seed,
        history -> {
          while (history.size() < 100 && !uncovered().isEmpty()) {
            Step step = generator.nextOf(uncovered());
            history.perform(step);
            if (!coverage.covers(step.operation())) {
              // Its precondition most likely comes from its own family.
              families.stream()
                  .filter(family -> family.contains(step.operation()))
                  .forEach(family -> history.perform(generator.nextOf(family)));
              history.perform(generator.next());
            }
          }
        });
  }

  /** Spreads the kinds of restart evenly over the run. */
  private void restartIfDue() {
    int interval =
        Math.clamp(
                (long) config.seeds() * config.steps() / (restarts.size() + 1),
                STEPS_BETWEEN_RESTARTS_MIN,
                STEPS_BETWEEN_RESTARTS_MAX)
            + 1;
    int done = stepsDone.incrementAndGet();
    if (!restarts.isEmpty() && done % interval == 0) {
      server.restart(restarts.get((done / interval - 1) % restarts.size()));
    }
  }

  /** Shrinks the shortest failures first, until the time for all of them has passed. */
  private List<Failure> shrink(List<Failure> failures) {
    Instant deadline = Instant.now().plus(SHRINKING_TIME);
    return Concurrently.map(
        failures.stream()
            .sorted(Comparator.comparingInt(failure -> failure.steps().size()))
            .toList(),
        config.threads(),
        failure -> {
          Failure shortest =
              Shrinker.shrink(
                  failure,
                  steps -> replay(failure.seed(), steps),
                  () -> Instant.now().isAfter(deadline));
          System.out.println(shortest.describe());
          return shortest;
        });
  }

  private Optional<Failure> replay(long seed, List<Step> steps) {
    return History.run(server, new Coverage(), seed, history -> steps.forEach(history::perform));
  }
}
