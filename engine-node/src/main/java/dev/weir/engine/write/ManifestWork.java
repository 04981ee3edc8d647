package dev.weir.engine.write;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.concurrent.ExecutorService;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.ThreadPools;

/**
 * Chooses who reads and writes the manifests of a table for Iceberg. Its own pool is asked every 10
 * ms whether it is done ({@code org.apache.iceberg.util.Tasks}), about five times in a commit; that
 * is worth it only where many manifests are far away.
 */
public final class ManifestWork {
  private static final int FEW = 4;
  private static final ExecutorService CALLER = MoreExecutors.newDirectExecutorService();

  private ManifestWork() {}

  /** The calling thread or Iceberg's pool; nobody may shut it down. */
  public static ExecutorService of(Table table) {
    Snapshot now = table.currentSnapshot();
    boolean here = table.location().startsWith("file:");
    return here || now == null || now.allManifests(table.io()).size() <= FEW
        ? CALLER
        : ThreadPools.getWorkerPool();
  }
}
