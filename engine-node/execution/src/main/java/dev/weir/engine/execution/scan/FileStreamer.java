package dev.weir.engine.execution.scan;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.engine.planner.FileRead;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.ContentFile;
import org.jspecify.annotations.Nullable;

/**
 * Passes data files that do not fit in the file cache through a bounded window of it, a few row
 * groups at a time. Thread-safe.
 */
public interface FileStreamer {
  /** Returns the number of bytes that one statement can pin in the cache. */
  long capacityBytes();

  /** Returns whether the files may be too large to pin, without reading their footers. */
  default boolean mayExceedCapacity(List<FileRead> reads) {
    return reads.stream().mapToLong(read -> read.file().fileSizeInBytes()).sum() > capacityBytes();
  }

  /**
   * Returns the tables that must be streamed so that the others can be pinned; empty if all fit.
   *
   * @param tables the reads of each table of a statement
   * @throws dev.weir.contracts.error.WeirException as for {@link DataFileLocator#lease}
   */
  <K> Set<K> selectStreamed(Map<K, List<FileRead>> tables, Instant deadline);

  /**
   * Like {@link DataFileLocator#lease}, and reserves the window in the same step. The window is
   * usable until {@link Window#pinned} is closed.
   */
  Window leaseWithWindow(Collection<FileRead> pinned, Instant deadline, @Nullable Neighbour peer);

  /** One statement's access to the window. */
  interface Window {
    /** Returns the lease on the files that are not streamed. */
    DataFileLocator.Lease pinned();

    /**
     * Starts a scan. Nothing is fetched before the first section is requested.
     *
     * @param check called regularly while a thread waits; throws to end the wait
     */
    Scan scan(List<FileRead> reads, Runnable check);

    /** Returns the bytes that the scans have downloaded. */
    long bytesFetched();
  }

  /** One pass over data files, which several threads may share. */
  interface Scan extends AutoCloseable {
    /**
     * Returns the next section in row order once it is on disk, or null after the last one. The
     * caller must close its previous section first.
     *
     * @throws dev.weir.contracts.error.WeirException DISK_FULL if a row group does not fit in the
     *     cache, CORRUPT_DATA_FILE, DEADLINE_EXCEEDED, UNAVAILABLE
     */
    @Nullable Section next();

    /** Discards the sections that were fetched ahead. Idempotent. */
    @Override
    void close();
  }

  /** Consecutive row groups of a data file, as a local Parquet file with the requested columns. */
  interface Section extends AutoCloseable {
    /** Returns the data file. */
    ContentFile<?> file();

    /** Returns the local file. */
    Path path();

    /** Returns the position of the section's first row in the data file. */
    long firstRow();

    /** Returns the number of rows, including deleted rows. */
    long rows();

    /** Returns the size on disk. */
    long bytes();

    /**
     * Allows another thread to reclaim the section's space. Without this, a suspended query could
     * block all other scans.
     *
     * @param finish closes the section without waiting for the window or for the section's reader
     */
    void reclaimWith(Runnable finish);

    /** Deletes the local file and frees its space. Idempotent. */
    @Override
    void close();
  }
}
