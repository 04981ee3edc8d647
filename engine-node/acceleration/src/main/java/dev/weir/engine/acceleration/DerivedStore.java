package dev.weir.engine.acceleration;

import dev.weir.engine.execution.duckdb.SharedDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A directory of files that are derived from tables and can be built again: its size, its limit and
 * its eviction policy. The hot tier and rollups each have an instance, because their limits are
 * separate settings. Thread-safe.
 */
public final class DerivedStore {
  /** Limits the entries, because each holds an open file or lists of data files. */
  public static final int ENTRIES_MAX = 256;

  private final Path directory;
  private final SharedDisk disk;
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  /**
   * @param directory an existing directory
   * @param diskFreeShare fraction of the disk that the store must leave free
   */
  public DerivedStore(Path directory, long bytesMax, double diskFreeShare) {
    this.directory = directory.toAbsolutePath();
    this.disk = SharedDisk.of(directory, diskFreeShare);
    this.bytesMax = bytesMax;
  }

  public Path directory() {
    return directory;
  }

  /** Returns the total size of the files, including evicted files that are still being read. */
  public long bytes() {
    return bytes.get();
  }

  /** Records that files were written, or deleted if {@code change} is negative. */
  public void addBytes(long change) {
    bytes.addAndGet(change);
  }

  /** Returns the size limit on an empty disk. */
  public long bytesMax() {
    return bytesMax;
  }

  /**
   * Returns the current size limit. Queries the file system.
   *
   * @param unrecorded the size of files in the directory that {@link #bytes} lacks
   */
  public long limit(long unrecorded) {
    return disk.limit(bytes() + unrecorded, bytesMax);
  }

  /**
   * Chooses the entries to evict so that the store is within a limit and within {@link
   * #ENTRIES_MAX}.
   *
   * @param evictable the least recently used first
   * @param entries the number of all entries, including any that is about to be added
   * @return null if evicting all of them would not suffice, so that none is lost in vain
   */
  public <E> @Nullable List<E> chooseEvictions(
      List<E> evictable, ToLongFunction<E> size, long limit, int entries) {
    long missing = bytes() - limit;
    List<E> chosen = new ArrayList<>();
    while (missing > 0 || entries - chosen.size() > ENTRIES_MAX) {
      if (chosen.size() == evictable.size()) {
        return null;
      }
      chosen.add(evictable.get(chosen.size()));
      missing -= size.applyAsLong(chosen.getLast());
    }
    return chosen;
  }
}
