package dev.weir.engine.write;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.concurrent.ExecutorService;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.ThreadPools;

/**
 * Chooses the executor on which Iceberg reads and writes a table's manifests. Iceberg polls its
 * worker pool for completion every 10 ms ({@code org.apache.iceberg.util.Tasks}), about five times
 * per commit, so the pool pays off only for many remote manifests.
 */
public final class ManifestWork {
  private static final int FEW = 4;
  private static final ExecutorService CALLER = MoreExecutors.newDirectExecutorService();

  private ManifestWork() {}

  /** Returns a direct executor or Iceberg's shared pool. The caller must not shut it down. */
  public static ExecutorService of(Table table) {
    Snapshot now = table.currentSnapshot();
    boolean here = table.location().startsWith("file:");
    return here || now == null || now.allManifests(table.io()).size() <= FEW
        ? CALLER
        : ThreadPools.getWorkerPool();
  }
}
