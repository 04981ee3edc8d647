package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.execution.duckdb.Cancellation;
import dev.weir.engine.execution.statement.RollupScans;
import dev.weir.engine.execution.statement.RollupStatement;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Cancels background work on a rollup when it takes too long or is abandoned. Thread-safe. */
final class BuildDeadline implements Cancellation {
  /** DuckDB loses an interrupt that arrives before execution starts, so it is repeated. */
  private static final Duration INTERRUPT_INTERVAL = Duration.ofMillis(100);

  private final Instant end;
  private final BooleanSupplier abandoned;
  private volatile Runnable session = () -> {};

  /**
   * @param abandoned polled while the work runs; true interrupts it
   */
  BuildDeadline(Duration timeout, BooleanSupplier abandoned) {
    this.end = Instant.now().plus(timeout);
    this.abandoned = abandoned;
  }

  void run(RollupStatement statement, Consumer<RollupScans> task) {
    try (PeriodicTask ignored =
        PeriodicTask.every("rollup-deadline", INTERRUPT_INTERVAL, this::enforce).start()) {
      task.accept(statement.scans(this, end));
    }
  }

  private boolean isOver() {
    return Instant.now().isAfter(end) || abandoned.getAsBoolean();
  }

  private void enforce() {
    if (isOver()) {
      session.run();
    }
  }

  @Override
  public void enterSession(Runnable cancel) {
    session = cancel;
    check();
  }

  @Override
  public void leaveSession() {
    session = () -> {};
  }

  @Override
  public void check() {
    if (isOver()) {
      throw new RollupException(Refusal.BUILD_FAILED);
    }
  }
}
