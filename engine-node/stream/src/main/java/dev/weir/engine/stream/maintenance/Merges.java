package dev.weir.engine.stream.maintenance;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.sql.SqlText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of tiered compactions as writes on a cluster. Each cluster has a few threads for
 * each size of files, so that a long merge neither delays the short ones nor takes many of the
 * cluster's slots. Thread-safe.
 */
final class Merges implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final long IDLE_THREAD_SECONDS = 30;
  private static final long CLOSE_SECONDS = 5;

  private record Lane(@Nullable String cluster, CompactionTier tier) {}

  private final Supplier<WriteServices> writes;
  private final Caller service;
  private final Map<Lane, ThreadPoolExecutor> lanes = new HashMap<>();
  private boolean closed;

  Merges(Supplier<WriteServices> writes, Caller service) {
    this.writes = writes;
    this.service = service;
  }

  /**
   * Queues the merges that are due in one tier of a table.
   *
   * @throws RejectedExecutionException if this object is closed
   */
  synchronized Future<Compaction.Outcome> submit(
      TableIdentifier table, @Nullable String cluster, CompactionTier tier) {
    if (closed) {
      throw new RejectedExecutionException("the gateway is stopping");
    }
    Lane lane = new Lane(cluster, tier == CompactionTier.FINAL ? CompactionTier.LARGE : tier);
    return lanes.computeIfAbsent(lane, Merges::open).submit(() -> run(table, cluster, tier));
  }

  /**
   * Uses platform threads, because in standalone mode DuckDB would pin a virtual thread's carrier.
   */
  private static ThreadPoolExecutor open(Lane lane) {
    int threads = lane.tier() == CompactionTier.SMALL ? 2 : 1;
    ThreadPoolExecutor executor =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("tiered-compaction-", 0).factory());
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }

  private Compaction.Outcome run(
      TableIdentifier table, @Nullable String cluster, CompactionTier tier)
      throws InterruptedException {
    String sql =
        "OPTIMIZE TABLE "
            + SqlText.table(table.namespace().levels(), table.name())
            + " TIER "
            + tier;
    QueryRequest request =
        QueryRequest.of(service, sql, Origin.of(Origin.Kind.SYSTEM)).withCluster(cluster);
    Instant now = Instant.now();
    return writes
        .get()
        .scheduled()
        .compact(
            new MaintenanceCommand.Optimize(table, tier),
            new QueryContext("merge-" + UUID.randomUUID(), request, now, now.plus(TIMEOUT)),
            (rows, bytes, percent) -> {});
  }

  /** Cancels the merges, and waits briefly for them to delete their files. */
  @Override
  public void close() {
    List<ThreadPoolExecutor> executors;
    synchronized (this) {
      closed = true;
      executors = List.copyOf(lanes.values());
    }
    executors.forEach(ThreadPoolExecutor::shutdownNow);
    try {
      for (ThreadPoolExecutor executor : executors) {
        boolean unused = executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
