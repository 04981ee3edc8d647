package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.apply.StaleOffsetsException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Applies change sets as writes of the {@link WriteScheduler}. They bypass the gateway's statement
 * tracking, so they do not appear in the query history. Thread-safe.
 *
 * @param service the caller that loads and commits to the tables
 */
record ScheduledChangeApplier(
    WriteExecutor executor, WritePlanner planner, WriteScheduler scheduler, Caller service)
    implements ChangeApplier {
  /** The time limit of one attempt, including the wait for a suspended cluster. */
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  @Override
  public AppliedChanges apply(ChangeSet changes) throws InterruptedException {
    try {
      return applyOnce(changes);
    } catch (WeirException failure) {
      if (failure.code() != ErrorCode.COMMIT_STATE_UNKNOWN || !changes.commitsOnce()) {
        throw failure;
      }
      // If the first attempt has committed, the second finds the set stale.
      return applyOnce(changes);
    }
  }

  private AppliedChanges applyOnce(ChangeSet changes) throws InterruptedException {
    QueryContext context = context(changes);
    WriteOutcome outcome;
    try {
      outcome =
          scheduler.run(
              context,
              () -> planner.plan(changes, context),
              (rows, bytes, percent) -> {},
              cluster -> executor.apply(changes, cluster, context, prepared -> {}));
    } catch (WeirException failure) {
      if (Thread.interrupted()) {
        throw (InterruptedException) new InterruptedException().initCause(failure);
      }
      throw failure;
    }
    if (outcome.applied() == null) {
      throw new StaleOffsetsException(changes.table());
    }
    return outcome.applied();
  }

  private QueryContext context(ChangeSet changes) {
    Instant now = Instant.now();
    return new QueryContext(
        "stream-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
        QueryRequest.of(service, "APPLY CHANGES", Origin.of(Origin.Kind.SYSTEM))
            .withCluster(changes.cluster()),
        now,
        now.plus(TIMEOUT));
  }
}
