package dev.weir.engine.stream.maintenance;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.engine.write.maintenance.TieredPlanner;
import dev.weir.storage.iceberg.StreamOptions;
import io.prometheus.client.Counter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The maintenance of one table, from a commit until the table is idle and has no merge due. Only
 * {@link #committed} may be called concurrently with other methods.
 */
final class MaintainedTable {
  private static final Logger LOG = LoggerFactory.getLogger(MaintainedTable.class);

  /** A table is idle after this many commit intervals without a commit. */
  private static final int IDLE_INTERVALS = 3;

  /** Final merges that would start later are left to the worker: the cluster may be suspended. */
  private static final Duration FINAL_DELAY_MAX = Duration.ofMinutes(1);

  /** Maximum number of final merges after a commit. The worker's compaction does the rest. */
  private static final int FINAL_MERGES_MAX = 256;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private record Commit(Instant time, @Nullable String cluster) {}

  private final TableIdentifier name;
  private final MaintenanceConfig config;
  private final Supplier<Table> loader;
  private final Merges merges;
  private final SnapshotThinner thinner;
  private final Counter failures;
  private final Map<CompactionTier, Future<?>> running = new EnumMap<>(CompactionTier.class);
  private volatile Commit last = new Commit(Instant.MIN, null);
  private Commit checked = last;
  private Duration idleAfter;
  private Instant thinAt = Instant.MIN;
  private Instant retryAt = Instant.MIN;
  private int finalMerges;

  MaintainedTable(
      TableIdentifier name,
      MaintenanceConfig config,
      Supplier<Table> loader,
      Merges merges,
      SnapshotThinner thinner,
      Counter failures) {
    this.name = name;
    this.config = config;
    this.loader = loader;
    this.merges = merges;
    this.thinner = thinner;
    this.failures = failures;
    this.idleAfter = config.idleAfter();
  }

  void committed(@Nullable String cluster) {
    last = new Commit(Instant.now(), cluster);
  }

  /** Returns whether a commit has arrived since the last {@link #step} began. */
  boolean hasNewCommit() {
    return !last.equals(checked);
  }

  /** Starts the work that is due. Returns false if none remains until the next commit. */
  boolean step(Instant now) {
    boolean merged = collectMerges(now);
    boolean committed = hasNewCommit();
    checked = last;
    finalMerges = committed ? 0 : finalMerges;
    boolean idle = !committed && checked.time().plus(idleAfter).isBefore(now);
    try {
      if (idle) {
        return !running.isEmpty() || startFinalMerge(now);
      }
      if (committed || merged) {
        Table table = loader.get();
        thin(table, now);
        startMerges(table, now);
      }
      return true;
    } catch (NoSuchTableException droppedOrRenamed) {
      return false;
    } catch (RejectedExecutionException stopping) {
      return false;
    } catch (RuntimeException failure) {
      failed("plan the compaction", failure, now);
      return !idle;
    }
  }

  private void thin(Table table, Instant now) {
    if (now.isBefore(thinAt)) {
      return;
    }
    thinAt = now.plus(config.thinInterval());
    try {
      thinner.thin(table, now);
    } catch (CommitFailedException changedConcurrently) {
      thinAt = now;
    } catch (IOException | RuntimeException failure) {
      failures.inc();
      LOG.warn("cannot thin the snapshots of a table, will retry: table={}", name, failure);
    }
  }

  private void startMerges(Table table, Instant now) {
    Duration missed = StreamOptions.commitInterval(table.properties()).multipliedBy(IDLE_INTERVALS);
    idleAfter = Collections.max(List.of(config.idleAfter(), missed));
    if (now.isBefore(retryAt)) {
      return;
    }
    for (CompactionTier tier : TieredPlanner.dueTiers(table)) {
      // A final merge may be reading files of any tier, but small files must not pile up behind it.
      boolean blocked = running.containsKey(CompactionTier.FINAL) && tier != CompactionTier.SMALL;
      if (tier != CompactionTier.FINAL && !blocked && !running.containsKey(tier)) {
        running.put(tier, merges.submit(name, checked.cluster(), tier));
      }
    }
  }

  private boolean startFinalMerge(Instant now) {
    if (idleAfter.compareTo(FINAL_DELAY_MAX) > 0
        || now.isBefore(retryAt)
        || ++finalMerges > FINAL_MERGES_MAX
        || !TieredPlanner.dueTiers(loader.get()).contains(CompactionTier.FINAL)) {
      return false;
    }
    running.put(CompactionTier.FINAL, merges.submit(name, checked.cluster(), CompactionTier.FINAL));
    return true;
  }

  /** Forgets the merges that have ended, and returns whether there were any. */
  private boolean collectMerges(Instant now) {
    return running
        .values()
        .removeIf(
            merge -> {
              Future.State state = merge.state();
              if (state == Future.State.FAILED) {
                failed("compact", merge.exceptionNow(), now);
              }
              return state != Future.State.RUNNING;
            });
  }

  private void failed(String action, Throwable failure, Instant now) {
    retryAt = now.plus(RETRY_DELAY);
    if (!(failure instanceof WeirException known && known.code() == ErrorCode.TABLE_NOT_FOUND)) {
      failures.inc();
      LOG.warn("table maintenance failed: table={} action={}", name, action, failure);
    }
  }
}
