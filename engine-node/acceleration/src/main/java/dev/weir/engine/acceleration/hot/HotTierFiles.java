package dev.weir.engine.acceleration.hot;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.engine.acceleration.DerivedStore;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import dev.weir.engine.execution.hot.HotContents;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.storage.ObjectStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hot tier's directory: reopens its files after a restart, holds them within the size limit and
 * deletes those that are no longer read. Thread-safe.
 */
final class HotTierFiles {
  private static final Logger LOG = LoggerFactory.getLogger(HotTierFiles.class);

  /** A database file, or one of the logs that DuckDB writes beside it. */
  private static final Pattern NAME = Pattern.compile("(([1-9]\\d{0,17})\\.duckdb)(\\..+)?");

  /** How long an unread file is retained. */
  private static final Duration RETENTION = Duration.ofDays(4);

  private static final Duration HISTORICAL_RETENTION = Duration.ofMinutes(5);

  /** A node is not notified of a purge, so it checks the store for files unread this long. */
  private static final Duration SOURCE_CHECK_INTERVAL = Duration.ofMinutes(30);

  /** A checkpoint blocks refreshes, so a file that keeps changing is left to DuckDB's log limit. */
  private static final Duration CHECKPOINT_DELAY = Duration.ofMinutes(1);

  private final Path directory;
  private final DerivedStore derived;
  private final HotTierIndex index;
  private final ObjectStore store;
  private final List<Long> found = new ArrayList<>();
  private long lastNumber;

  /**
   * Prepares the directory, and deletes the files of other builds, which may decode values
   * differently or use another version of DuckDB.
   *
   * @param discard see {@link HotTierIndex}
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  HotTierFiles(
      Path folder,
      String build,
      EngineConfig.Caches sizes,
      ObjectStore store,
      Consumer<HotTierEntry> discard) {
    this.directory = folder.toAbsolutePath().resolve(build);
    this.store = store;
    try {
      for (Path other : FileTrees.list(Files.createDirectories(directory.getParent()))) {
        if (!other.equals(directory) || sizes.hotBytesMax() <= 0) {
          FileTrees.delete(other);
        }
      }
      for (Path file : FileTrees.list(Files.createDirectories(directory))) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (!name.matches() || !Files.isRegularFile(directory.resolve(name.group(1)))) {
          FileTrees.delete(file);
        } else if (name.group(3) == null) {
          found.add(Long.parseLong(name.group(2)));
        }
      }
    } catch (IOException e) {
      throw ScratchDirectory.unusable(folder, e);
    }
    found.sort(Comparator.naturalOrder());
    this.lastNumber = found.isEmpty() ? 0 : found.getLast();
    this.derived = new DerivedStore(directory, sizes.hotBytesMax(), sizes.diskFreeShare());
    this.index = new HotTierIndex(derived, discard);
  }

  HotTierIndex index() {
    return index;
  }

  long bytes() {
    return derived.bytes();
  }

  Path directory() {
    return directory;
  }

  synchronized long nextNumber() {
    return ++lastNumber;
  }

  /** Adds the usable files of an earlier process to the index, and deletes the others. */
  void restore(HotDatabaseBuilder builder) {
    for (long number : found) {
      try {
        long lastUsed = Files.getLastModifiedTime(directory.resolve(number + ".duckdb")).toMillis();
        HotTierEntry entry = new HotTierEntry(builder.reopen(directory, number), lastUsed);
        // The owner of a foreign table may have replaced a file under the same name.
        if (entry.contents().header().foreign() || isExpired(entry)) {
          entry.database().close();
        } else {
          index.add(entry);
        }
      } catch (IOException e) {
        LOG.warn("discarded a damaged or incomplete hot tier file: number=" + number, e);
      }
    }
    enforceLimit();
  }

  /**
   * Evicts files until {@code needed} more bytes fit, and returns whether they do.
   *
   * @param usedBeforeMillis files that were read since this time are not evicted
   */
  boolean makeRoom(long needed, long usedBeforeMillis) {
    List<HotTierEntry> evicted = index.makeRoom(derived.limit(0) - needed, usedBeforeMillis);
    if (evicted == null) {
      return false;
    }
    evicted.forEach(this::delete);
    return true;
  }

  void enforceLimit() {
    boolean unused = makeRoom(0, Long.MAX_VALUE);
  }

  /** Removes expired files and checkpoints changed files. */
  void sweep() {
    for (HotTierEntry entry : index.list()) {
      if (isExpired(entry)) {
        index.retire(entry);
      } else if (entry.database().needsCheckpoint(CHECKPOINT_DELAY) && index.tryAcquire(entry)) {
        checkpoint(entry);
      }
      saveLastUse(entry);
    }
    enforceLimit(); // other processes may have filled the disk
    removePurged();
  }

  /** Removes the unread files whose source data was deleted from the store. */
  void removePurged() {
    long now = System.currentTimeMillis();
    try {
      for (HotTierEntry entry : index.list()) {
        long last = Math.max(entry.lastUsedMillis, entry.lastCheckedMillis);
        if (now - last > SOURCE_CHECK_INTERVAL.toMillis()) {
          entry.lastCheckedMillis = now;
          if (isPurged(entry.contents())) {
            index.retire(entry);
          }
        }
      }
    } catch (IOException | RuntimeException e) {
      // In an outage, each further check would block the background thread as well.
      LOG.debug("cannot check the data files of the hot tier", e);
    }
  }

  /** Tests the largest data file, which compaction is least likely to have replaced. */
  private boolean isPurged(HotContents contents) throws IOException {
    Optional<String> largest =
        contents.files().entrySet().stream()
            .max(Map.Entry.comparingByValue(Comparator.comparingLong(HotContents.Copy::rows)))
            .map(Map.Entry::getKey);
    return !contents.header().foreign()
        && largest.isPresent()
        && store.head(store.keyOf(largest.get())).isEmpty();
  }

  private static boolean isExpired(HotTierEntry entry) {
    Duration retention = entry.isHistorical() ? HISTORICAL_RETENTION : RETENTION;
    return System.currentTimeMillis() - entry.lastUsedMillis > retention.toMillis();
  }

  private void checkpoint(HotTierEntry entry) {
    try {
      entry.database().checkpoint();
      index.resize(entry, entry.database().bytes());
    } catch (IOException e) {
      LOG.warn("removing an unwritable file from the hot tier: file=" + entry.database().file(), e);
      index.retire(entry);
    } finally {
      index.release(entry);
    }
  }

  /** The modification time carries the eviction order across a restart. */
  private static void saveLastUse(HotTierEntry entry) {
    File file = entry.database().file().toFile();
    if (file.lastModified() != entry.lastUsedMillis) {
      boolean unused = file.setLastModified(entry.lastUsedMillis);
    }
  }

  /** Deletes the file of a retired entry that has no users. */
  void delete(HotTierEntry entry) {
    try {
      entry.database().close();
    } catch (IOException e) {
      LOG.warn("cannot close and delete a hot tier file: file=" + entry.database().file(), e);
    }
    index.resize(entry, 0);
  }

  /** Detaches the files and leaves them for the next process. */
  void close() {
    for (HotTierEntry entry : index.list()) {
      try {
        entry.database().detach();
        saveLastUse(entry);
      } catch (IOException e) {
        LOG.warn("cannot close a hot tier file: file=" + entry.database().file(), e);
      }
    }
  }
}
