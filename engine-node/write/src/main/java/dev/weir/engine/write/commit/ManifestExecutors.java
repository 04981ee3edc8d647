package dev.weir.engine.write.commit;

import com.google.common.util.concurrent.MoreExecutors;
import dev.weir.contracts.tracing.Tracing;
import java.util.concurrent.ExecutorService;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.ThreadPools;

/**
 * Chooses the executor on which Iceberg reads and writes a table's manifests. Iceberg's worker pool
 * adds latency: Iceberg waits for it about five times per commit and polls only every 10 ms ({@code
 * org.apache.iceberg.util.Tasks}). The pool is therefore used only for tables with many manifests
 * in a remote store.
 */
public final class ManifestExecutors {
  private static final int DIRECT_MANIFESTS_MAX = 4;
  private static final ExecutorService DIRECT = MoreExecutors.newDirectExecutorService();

  private ManifestExecutors() {}

  /** Returns a direct executor or Iceberg's shared pool. The caller must not shut it down. */
  public static ExecutorService of(Table table) {
    Snapshot current = table.currentSnapshot();
    boolean local = table.location().startsWith("file:");
    return local
            || current == null
            || current.allManifests(table.io()).size() <= DIRECT_MANIFESTS_MAX
        ? DIRECT
        : Tracing.wrap(ThreadPools.getWorkerPool());
  }
}
