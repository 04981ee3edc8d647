package dev.weir.engine.command.write;

import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.apply.ReadBudget;
import dev.weir.engine.write.apply.StaleOffsetsException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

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
      outcome = schedule(changes, context);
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

  /**
   * Tries a small set in the gateway first. Only its keys show how much of the table it must read,
   * so the attempt itself decides; beyond the budget, it ends before it opens a file of the table.
   */
  private WriteOutcome schedule(ChangeSet changes, QueryContext context)
      throws InterruptedException {
    if (WritePlanner.isTrickle(changes) && scheduler.needsNode(changes.cluster())) {
      try {
        WriteOutcome outcome = run(changes, context, Optional::empty, WritePlanner.GATEWAY_READS);
        planner.appliedInGateway(changes);
        return outcome;
      } catch (WeirException failure) {
        if (failure.code() != ErrorCode.OUT_OF_MEMORY) {
          throw failure;
        }
      }
    }
    return run(changes, context, () -> planner.plan(changes, context), ReadBudget.UNLIMITED);
  }

  private WriteOutcome run(
      ChangeSet changes,
      QueryContext context,
      Supplier<Optional<WriteTask>> task,
      ReadBudget budget)
      throws InterruptedException {
    return scheduler.run(
        context,
        Workload.STREAM,
        changes.table().toString(),
        task,
        (rows, bytes, percent) -> {},
        cluster -> executor.apply(changes, budget, cluster, context, prepared -> {}));
  }

  private QueryContext context(ChangeSet changes) {
    Instant now = Instant.now();
    return new QueryContext(
        "stream-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
        QueryRequest.of(
                Objects.requireNonNullElse(changes.stagedBy(), service),
                "APPLY CHANGES",
                Origin.of(Origin.Kind.SYSTEM))
            .withCluster(changes.cluster()),
        now,
        now.plus(TIMEOUT));
  }
}
