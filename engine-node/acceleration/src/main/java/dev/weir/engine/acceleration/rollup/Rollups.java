package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.engine.acceleration.BuildQueue;
import dev.weir.engine.execution.duckdb.Cancellation;
import dev.weir.engine.execution.statement.RollupStatement;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;

/**
 * A node's cache of rollups: the partial aggregates that repeated queries need. A statement reads a
 * rollup only if it covers exactly the data files and deletes of the statement's snapshot.
 * Thread-safe.
 */
public final class Rollups implements AutoCloseable {
  private final BuildQueue queue = new BuildQueue("rollups");
  private final RollupStore store;
  private final RollupMetrics metrics;
  private final RollupMaintenance maintenance;
  private final long rowsMin;

  /**
   * Opens an empty cache.
   *
   * @param directory a directory that DuckDB may read and write; its contents are deleted
   * @throws dev.weir.contracts.error.WeirException DATA_FOLDER_UNUSABLE
   */
  public Rollups(Path directory, EngineConfig.Caches sizes, CollectorRegistry registry) {
    store = new RollupStore(directory, sizes.rollupBytesMax(), sizes.diskFreeShare());
    metrics = new RollupMetrics(registry, store, queue);
    maintenance = new RollupMaintenance(store, queue, metrics);
    rowsMin = sizes.rollupRowsMin();
  }

  /**
   * Starts an attempt to serve a statement. The caller must close it after the statement's
   * sessions.
   */
  public RollupAttempt attempt(RollupStatement statement, Cancellation cancellation) {
    return new RollupAttempt(store, maintenance, metrics, rowsMin, statement, cancellation);
  }

  /** Cancels the running build. The files stay on disk until the next start. */
  @Override
  public void close() {
    queue.stop();
  }
}
