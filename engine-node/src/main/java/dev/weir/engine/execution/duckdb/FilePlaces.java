package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the SQL engine finds data files. Thread-safe. */
public interface FilePlaces {

  /** Files that stay where they are until it is closed. Closed once. */
  interface Lease extends AutoCloseable {
    /**
     * Paths of local files with the rows of a data file that were asked for, in their order, and
     * perhaps with others of it.
     */
    List<String> pathsOf(String location);

    /** Bytes that had to come to this machine for it; those that others waited for are theirs. */
    long bytesFetched();

    /**
     * The SQL engine could not read them: copies are looked at again before anybody else reads
     * them.
     *
     * @return whether there are copies, so that it may well be able to the next time
     */
    boolean doubt();

    @Override
    void close();
  }

  /**
   * Brings what is read of files to this machine, as far as it is not there, and keeps it.
   *
   * @param deadline until which to wait for them
   * @param neighbour another node that may have what is not here; null: none
   * @throws dev.weir.contracts.error.WeirException CORRUPT_DATA_FILE for one that is missing or not
   *     what its manifest says, DISK_FULL when all of it together has no room here,
   *     DEADLINE_EXCEEDED, CANCELLED when the thread is interrupted, UNAVAILABLE
   */
  Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour neighbour);

  /** The same without another node. */
  default Lease lease(Collection<FileRead> reads, Instant deadline) {
    return lease(reads, deadline, null);
  }

  /**
   * Brings what is read of files to this machine as long as there is room, and does not keep it.
   *
   * @return false when there is no room beside what is here
   * @throws dev.weir.contracts.error.WeirException as {@link #lease}
   */
  boolean load(Collection<FileRead> reads, Instant deadline);

  /**
   * Path of the local file with the footer of a data file, while a lease holds it; and with its
   * columns, unless they are to be found by {@link Lease#pathsOf}.
   */
  String pathOf(String location);

  /** Whether a list of paths, as the SQL engine prints it, begins with the file of a location. */
  boolean begins(String paths, String location);

  /** Files of a store that is a folder on this machine, read where they are. */
  static FilePlaces inPlace(ObjectStore store) {
    return new FilesInPlace(store);
  }
}
