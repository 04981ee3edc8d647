package dev.weir.engine.acceleration.rollup;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.acceleration.DerivedStore;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rollups of a node and their disk space. Evicts the least recently used rollup. Thread-safe.
 */
final class RollupStore {
  /**
   * Limits the rollups that are not built, separately, so that one-off queries evict no built
   * rollup.
   */
  static final int CANDIDATES_MAX = 1_000;

  /** Limits the heap that the lists of covered data files take, and the files in the directory. */
  private static final int COVERED_FILES_MAX = 200_000;

  private final DerivedStore files;
  private final Map<Rollup, Path> writing = new ConcurrentHashMap<>();
  private final SequencedMap<RollupKey, Rollup> built = new LinkedHashMap<>(16, 0.75f, true);
  private final SequencedMap<RollupKey, Rollup> candidates = new LinkedHashMap<>(16, 0.75f, true);

  /** An entry lasts for as long as a rollup or a candidate refers to it. */
  private final Cache<RollupKey, BuildBackoff> backoffs =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  /** Deletes the files of an earlier process, which may be incomplete. */
  RollupStore(Path directory, long bytesMax, double diskFreeShare) {
    ScratchDirectory.open(directory);
    this.files = new DerivedStore(directory, bytesMax, diskFreeShare);
  }

  long bytes() {
    return files.bytes();
  }

  long bytesMax() {
    return files.bytesMax();
  }

  synchronized List<Rollup> listBuilt() {
    return List.copyOf(built.values());
  }

  /** Lists the built rollups with the given {@link RollupKey#inputs}, smallest first. */
  synchronized List<Rollup> listBuilt(String inputs) {
    return built.values().stream()
        .filter(rollup -> rollup.key().inputs().equals(inputs))
        .sorted(Comparator.comparingLong(rollup -> rollup.peek().rows()))
        .toList();
  }

  /** Returns a known rollup and marks it as recently used; null if it is unknown. */
  synchronized @Nullable Rollup find(RollupKey key) {
    Rollup rollup = built.get(key);
    return rollup == null ? candidates.get(key) : rollup;
  }

  /** Adds a candidate unless its key is known, and returns the rollup that has the key. */
  synchronized Rollup track(Rollup rollup) {
    Rollup known = find(rollup.key());
    if (known != null) {
      return known;
    }
    candidates.put(rollup.key(), rollup);
    if (candidates.size() > CANDIDATES_MAX) {
      candidates.pollFirstEntry();
    }
    return rollup;
  }

  /** Returns the backoff for a key from {@link RollupKey#withoutSnapshots}. */
  BuildBackoff backoffOf(RollupKey key) {
    return backoffs.get(key, missing -> new BuildBackoff());
  }

  synchronized void recordHit(Rollup rollup) {
    rollup.recordHit();
    built.replace(rollup.key(), rollup, rollup);
  }

  synchronized void publish(Rollup rollup, RollupContents contents) {
    rollup.replace(contents);
    candidates.remove(rollup.key());
    Rollup previous = built.put(rollup.key(), rollup);
    if (previous != null && previous != rollup) {
      previous.replace(null);
    }
    while (built.size() > DerivedStore.ENTRIES_MAX || countCoveredFiles() > COVERED_FILES_MAX) {
      evict(built.firstEntry().getValue());
    }
  }

  private long countCoveredFiles() {
    return built.values().stream()
        .mapToLong(rollup -> rollup.peek().total().deletes().size())
        .sum();
  }

  /** Turns a rollup into a candidate. Its files remain until no query reads them. */
  synchronized void evict(Rollup rollup) {
    built.remove(rollup.key(), rollup);
    rollup.replace(null);
    track(rollup);
  }

  /**
   * Writes a file, and evicts rollups other than its owner to make room. The caller must release
   * the file.
   *
   * @param writer writes to a path and returns the number of rows
   * @throws RollupException if there is no room
   */
  RollupFile write(Rollup owner, ToLongFunction<Path> writer) {
    Path path = files.directory().resolve(UUID.randomUUID() + ".parquet");
    RollupFile file = null;
    writing.put(owner, path);
    try {
      Files.createDirectories(files.directory());
      file = new RollupFile(path, writer.applyAsLong(path), files);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      writing.remove(owner);
      if (file == null) {
        RollupFile.delete(path);
      }
    }
    if (!shrink(files.limit(0), owner)) {
      file.release();
      throw new RollupException(Refusal.NO_SPACE);
    }
    return file;
  }

  /**
   * Returns whether a rollup's incomplete file is already too large for {@link #write} to accept.
   */
  boolean isWritingOversizedFile(Rollup owner) {
    Path path = writing.get(owner);
    long written = path == null ? 0 : path.toFile().length();
    return written > files.limit(written);
  }

  private synchronized boolean shrink(long limit, Rollup spared) {
    List<Rollup> others = built.values().stream().filter(rollup -> rollup != spared).toList();
    List<Rollup> evicted =
        files.chooseEvictions(others, rollup -> rollup.peek().bytes(), limit, built.size());
    if (evicted == null) {
      return false;
    }
    evicted.forEach(this::evict);
    return true;
  }
}
