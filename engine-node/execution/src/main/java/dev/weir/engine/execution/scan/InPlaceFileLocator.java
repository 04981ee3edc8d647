package dev.weir.engine.execution.scan;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads data files in place from an object store that is a local directory. The files are immutable
 * and are not cache copies, so they need no protection from eviction.
 */
final class InPlaceFileLocator implements DataFileLocator {
  private final ObjectStore store;
  private final Lease noOpLease = new NoOpLease();

  InPlaceFileLocator(ObjectStore store) {
    this.store = store;
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour peer) {
    return noOpLease;
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    return true;
  }

  @Override
  public String pathOf(String location) {
    try {
      return store
          .localPath(store.keyOf(location))
          .map(Path::toString)
          .orElseThrow(() -> corrupt("a data file of the table is missing", null));
    } catch (IllegalArgumentException e) {
      throw corrupt("a data file of the table is outside the warehouse's object store", e);
    }
  }

  @Override
  public boolean startsWithFile(String paths, String location) {
    return paths.startsWith(location.replaceFirst("^file:(//)?", ""));
  }

  private static WeirException corrupt(String message, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.CORRUPT_DATA_FILE,
        message,
        "Read an older snapshot with an AT clause, or restore the table's data file.",
        cause);
  }

  /** A lease that does nothing, because files that are read in place are never evicted. */
  private final class NoOpLease implements Lease {
    @Override
    public List<String> pathsOf(String location) {
      return List.of(pathOf(location));
    }

    @Override
    public List<Long> firstRowsOf(String location) {
      return List.of(0L);
    }

    @Override
    public long bytesFetched() {
      return 0;
    }

    @Override
    public boolean markSuspect() {
      return false;
    }

    @Override
    public void close() {}
  }
}
