package dev.weir.engine.execution.scan;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.StreamedScan;
import dev.weir.storage.ObjectStore;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes data files available at local paths that DuckDB can read. Thread-safe. */
public interface DataFileLocator {

  /**
   * Prevents local copies of data files from being evicted until it is closed. Must be closed
   * exactly once.
   */
  interface Lease extends AutoCloseable {
    /**
     * Returns the local files that hold the requested rows of a data file, in row order. They may
     * hold other rows of the data file too.
     */
    List<String> pathsOf(String location);

    /** Returns, for each of {@link #pathsOf}, the position of its first row in the data file. */
    List<Long> firstRowsOf(String location);

    /**
     * Returns the bytes downloaded for this lease. Downloads started by other leases are not
     * counted.
     */
    long bytesFetched();

    /**
     * Marks the leased cache files for verification before their next use. Called after DuckDB
     * failed to read them.
     *
     * @return whether the lease holds any cached copies, in which case a retry may succeed
     */
    boolean markSuspect();

    /** Returns the tables that are streamed because they do not fit in the cache. */
    default Map<RelationKey, StreamedScan> streamed() {
      return Map.of();
    }

    /** Ends the scans of {@link #streamed}. May be called from any thread. */
    default void cancel() {}

    /** Returns the reason why the scans of {@link #streamed} ended early, or null. */
    default @Nullable WeirException failure() {
      return null;
    }

    @Override
    void close();
  }

  /**
   * Downloads the required parts of the files unless they are cached, and pins them.
   *
   * @param deadline when to stop waiting for downloads
   * @param peer a peer node that may have the missing data; null for none
   * @throws dev.weir.contracts.error.WeirException CORRUPT_DATA_FILE if a file is missing or does
   *     not match its manifest entry, DISK_FULL if the files do not all fit, DEADLINE_EXCEEDED,
   *     CANCELLED if the thread is interrupted, UNAVAILABLE
   */
  Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour peer);

  /** Leases the files without consulting a peer node. */
  default Lease lease(Collection<FileRead> reads, Instant deadline) {
    return lease(reads, deadline, null);
  }

  /**
   * Prefetches the required parts of the files into free cache space, without pinning them.
   *
   * @return false if there is no room without evicting other files
   * @throws dev.weir.contracts.error.WeirException as for {@link #lease}
   */
  boolean load(Collection<FileRead> reads, Instant deadline);

  /**
   * Returns the path of the local file that contains a data file's Parquet footer. The path is
   * valid only while the data file is leased. The same file contains the column data, unless {@link
   * Lease#pathsOf} returns other paths.
   */
  String pathOf(String location);

  /**
   * Returns whether a list of paths, as printed by DuckDB, starts with the local file for {@code
   * location}.
   */
  boolean startsWithFile(String paths, String location);

  /** Returns an implementation that reads files in place, for a store that is a local directory. */
  static DataFileLocator inPlace(ObjectStore store) {
    return new InPlaceFileLocator(store);
  }
}
