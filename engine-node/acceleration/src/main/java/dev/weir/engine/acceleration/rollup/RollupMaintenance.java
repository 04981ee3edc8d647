package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.acceleration.BuildQueue;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.execution.statement.RollupScans;
import dev.weir.engine.execution.statement.RollupStatement;
import dev.weir.engine.planner.PlannedTable;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds, refreshes and merges rollups, and discards a rollup if that fails. Thread-safe. */
final class RollupMaintenance {
  private static final Logger LOG = LoggerFactory.getLogger(RollupMaintenance.class);
  private static final Duration TIMEOUT_MIN = Duration.ofMinutes(1);

  /** A build lacks the query's filters, so its joins can yield far more rows. */
  private static final int TIMEOUT_SCANS = 20;

  private static final Duration WAIT_MAX = Duration.ofSeconds(1);

  private final RollupStore store;
  private final BuildQueue queue;
  private final RollupMetrics metrics;
  private final DeletedValues deletedValues;

  RollupMaintenance(RollupStore store, BuildQueue queue, RollupMetrics metrics) {
    this.store = store;
    this.queue = queue;
    this.metrics = metrics;
    this.deletedValues = new DeletedValues(store);
  }

  /**
   * Returns the contents for a statement's snapshot, after applying any small changes. The caller
   * must release them.
   *
   * @param force whether to do any amount of work
   * @return null if the statement should read the table
   */
  @Nullable RollupContents acquire(Rollup rollup, RollupScans scans, boolean force) {
    RollupContents stored = rollup.acquire();
    if (stored != null) {
      if (stored.total().matches(scans.snapshot(rollup.shape().fact()))) {
        return stored;
      }
      stored.release();
    }
    // A scan would compete with the running update, so wait for as long as a scan would take.
    long waitNanos =
        force ? Long.MAX_VALUE : Math.min(WAIT_MAX.toNanos(), rollup.missTime().toNanos());
    try {
      if (!rollup.updating().tryLock(waitNanos, TimeUnit.NANOSECONDS)) {
        return null;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
    try {
      return update(rollup, scans, force);
    } finally {
      rollup.updating().unlock();
    }
  }

  private @Nullable RollupContents update(Rollup rollup, RollupScans scans, boolean force) {
    RelationKey fact = rollup.shape().fact();
    PlannedTable snapshot = scans.snapshot(fact);
    RollupContents stored = rollup.acquire();
    if (stored == null ? !force : stored.total().matches(snapshot)) {
      return stored;
    }
    long startNanos = System.nanoTime();
    try (RollupUpdate update = new RollupUpdate(rollup, scans, store, deletedValues)) {
      RollupChanges changes = RollupChanges.of(stored, fact, scans);
      boolean refresh = stored != null && changes.isCheaperThan(rollup.missRows(snapshot));
      if (!refresh && !force) {
        return null;
      }
      RollupContents next =
          update.apply(stored == null ? update.inspect() : stored.columns(), changes);
      if (!refresh) {
        next = update.merge(next);
        LOG.info(
            "built a rollup: name={} table={} groups={}", rollup.name(), fact.name(), next.rows());
      }
      store.publish(rollup, next);
      metrics.updated(refresh);
      next.retain();
      return next;
    } finally {
      metrics.worked(System.nanoTime() - startNanos);
      if (stored != null) {
        stored.release();
      }
    }
  }

  /**
   * Builds a rollup for a statement's snapshot in the background.
   *
   * @param scanTime the estimated duration of the statement if it scanned the whole table
   */
  void scheduleBuild(Rollup rollup, RollupStatement statement, Duration scanTime) {
    schedule(
        rollup,
        statement,
        TIMEOUT_MIN.plus(scanTime.multipliedBy(TIMEOUT_SCANS)),
        scans -> {
          RollupContents stored = rollup.peek();
          if (stored == null || !stored.total().matches(scans.snapshot(rollup.shape().fact()))) {
            // This resets the hits, so it must precede the first query that reads the result.
            rollup.recordBuild();
            Objects.requireNonNull(update(rollup, scans, true)).release();
          }
        });
  }

  void scheduleMerge(Rollup rollup, RollupStatement statement) {
    schedule(
        rollup,
        statement,
        TIMEOUT_MIN,
        scans -> {
          RollupContents stored = rollup.acquire();
          if (stored != null) {
            try (RollupUpdate update = new RollupUpdate(rollup, scans, store, deletedValues)) {
              store.publish(rollup, update.merge(stored));
            } finally {
              stored.release();
            }
          }
        });
  }

  private void schedule(
      Rollup rollup, RollupStatement statement, Duration timeout, Consumer<RollupScans> task) {
    AtomicBoolean oversized = new AtomicBoolean();
    BooleanSupplier abandoned =
        () -> {
          if (store.isWritingOversizedFile(rollup)) {
            oversized.set(true);
          }
          return oversized.get() || queue.isStopped();
        };
    queue.submit(
        rollup,
        () -> {
          rollup.updating().lock();
          try {
            new BuildDeadline(timeout, abandoned).run(statement, task);
          } catch (RuntimeException e) {
            discard(rollup, oversized.get() ? new RollupException(Refusal.NO_SPACE) : e);
          } finally {
            rollup.updating().unlock();
          }
        });
  }

  void discard(Rollup rollup, RuntimeException cause) {
    Refusal reason =
        cause instanceof RollupException known ? known.refusal() : Refusal.BUILD_FAILED;
    rollup.recordFailure(reason);
    store.evict(rollup);
    metrics.discarded();
    // DuckDB's message can contain values of the table.
    LOG.info(
        "discarded a rollup: name={} table={} reason={} error={}",
        rollup.name(),
        rollup.shape().fact().name(),
        reason,
        cause instanceof WeirException failure ? failure.code() : cause.getClass().getSimpleName());
    LOG.debug("cause of a discarded rollup: name={}", rollup.name(), cause);
  }

  /** Returns why a rollup did not serve a statement. */
  Refusal explainMiss(Rollup rollup) {
    if (queue.contains(rollup)) {
      return Refusal.BUILDING;
    }
    return Objects.requireNonNullElse(
        rollup.failure(), rollup.peek() == null ? Refusal.RARE : Refusal.CHANGED);
  }
}
