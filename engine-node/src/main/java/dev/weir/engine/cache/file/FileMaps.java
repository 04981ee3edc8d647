package dev.weir.engine.cache.file;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

/**
 * A bounded cache of data file layouts. Concurrent callers share one footer read, and entries never
 * expire because data files are immutable. Thread-safe.
 */
final class FileMaps {
  /** Files up to this size are fetched whole, which is faster than a separate footer request. */
  static final long WHOLE_BYTES = 1 << 20;

  /** Size of the first footer read; most footers are shorter. */
  private static final int TAIL_BYTES = 256 << 10;

  /**
   * Row groups are fetched and cached individually if at most this fraction of a file's row groups
   * is needed. A less selective filter is likely to need other row groups next time.
   */
  private static final double FEW = 0.25;

  private final ObjectStore store;
  private final Hedge requests;
  private final boolean apart;
  private final FileCacheMetrics metrics;
  private final AsyncCache<Copy, FileMap> known;

  /**
   * @param requests sends hedged requests to the store
   * @param apart whether columns are cached separately; otherwise each file is one part
   * @param bytesMax memory limit for cached layouts
   * @param threads an executor whose threads may block on the store
   */
  FileMaps(
      ObjectStore store,
      Hedge requests,
      boolean apart,
      long bytesMax,
      Executor threads,
      FileCacheMetrics metrics) {
    this.store = store;
    this.requests = requests;
    this.apart = apart;
    this.metrics = metrics;
    this.known =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .weigher((Copy copy, FileMap map) -> map.weight())
            .executor(threads)
            .buildAsync();
  }

  /**
   * Locates the requested columns in all files concurrently. Reads of the same file are merged. If
   * few row groups of a file are needed, the result has one entry for its footer and one for each
   * of those row groups.
   *
   * @param here tests whether parts are already cached, in which case row group pruning is skipped
   * @throws WeirException CORRUPT_DATA_FILE, DEADLINE_EXCEEDED, UNAVAILABLE
   */
  List<MappedFile> find(
      Collection<FileRead> reads, Predicate<Collection<FilePart>> here, Instant deadline)
      throws InterruptedException {
    Map<String, FileRead> files = new LinkedHashMap<>();
    reads.forEach(read -> files.merge(read.file().location(), read, FileRead::with));
    Map<RemoteFile, CompletableFuture<FileMap>> asked = new LinkedHashMap<>();
    for (FileRead read : files.values()) {
      RemoteFile file =
          new RemoteFile(store, requests, read.file().location(), read.file().fileSizeInBytes());
      asked.put(file, find(file));
    }
    List<MappedFile> mapped = new ArrayList<>();
    for (Map.Entry<RemoteFile, CompletableFuture<FileMap>> file : asked.entrySet()) {
      FileMap map = Patience.await(file.getValue(), deadline);
      FileRead read = files.get(file.getKey().location());
      List<FilePart> parts = map.parts(read.columns());
      List<Integer> few = here.test(parts) ? List.of() : fewRowGroups(map, read);
      if (few.isEmpty()) {
        mapped.add(new MappedFile(file.getKey(), map, parts));
      } else {
        mapped.add(new MappedFile(file.getKey(), map, map.parts(Set.of())));
        for (int rowGroup : few) {
          FileMap only = only(file.getKey(), map, rowGroup);
          mapped.add(new MappedFile(file.getKey(), only, only.parts(read.columns())));
        }
      }
    }
    return mapped;
  }

  /**
   * Returns the row groups to fetch individually (at least one), or an empty list to fetch whole
   * columns.
   */
  private static List<Integer> fewRowGroups(FileMap map, FileRead read) {
    RowGroups all = map.rowGroups();
    if (all == null || read.rows() == null) {
      return List.of();
    }
    List<Integer> needed = all.with(read.rows());
    if (needed.isEmpty()) {
      return List.of(0);
    }
    return needed.size() <= FEW * all.count() ? needed : List.of();
  }

  private FileMap only(RemoteFile file, FileMap map, int rowGroup) {
    return known
        .synchronous()
        .get(
            new Copy(file.location(), rowGroup),
            unseen -> {
              try {
                return map.only(rowGroup);
              } catch (IOException e) {
                throw file.corrupt("has an unreadable footer", e);
              }
            });
  }

  private CompletableFuture<FileMap> find(RemoteFile file) {
    if (!apart || file.size() <= WHOLE_BYTES) {
      return CompletableFuture.completedFuture(FileMap.whole(file.location(), file.size()));
    }
    try {
      return known.get(Copy.of(file.location()), unseen -> read(file));
    } catch (RejectedExecutionException closed) {
      throw Patience.stopping();
    }
  }

  private FileMap read(RemoteFile file) {
    byte[] footer = footer(file);
    try {
      return FileMap.of(file.location(), file.size(), footer);
    } catch (IOException | RuntimeException e) {
      throw file.corrupt("has an unreadable footer", e);
    }
  }

  private byte[] footer(RemoteFile file) {
    byte[] tail = file.readEnd(TAIL_BYTES);
    metrics.fetched(tail.length);
    long length = FileMap.footerBytes(tail);
    if (length < 0 || length > file.size()) {
      throw file.corrupt("is not a Parquet file", null);
    }
    if (length > tail.length) {
      tail = file.readEnd(Math.toIntExact(length));
      metrics.fetched(length);
    }
    return Arrays.copyOfRange(tail, Math.toIntExact(tail.length - length), tail.length);
  }
}
