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
 * Finds out where the columns of data files are, once for all who ask. Files never change. Bounded.
 * Thread-safe.
 */
final class FileMaps {
  /** Of a smaller file all is fetched: that takes less time than another question about it. */
  static final long WHOLE_BYTES = 1 << 20;

  /** Most footers are shorter. */
  private static final int TAIL_BYTES = 256 << 10;

  /**
   * The share of a file's row groups up to which each is fetched and kept alone. A condition that
   * leaves more of them is likely to leave others the next time.
   */
  private static final double FEW = 0.25;

  private final ObjectStore store;
  private final Hedge requests;
  private final boolean apart;
  private final FileCacheMetrics metrics;
  private final AsyncCache<Copy, FileMap> known;

  /**
   * @param requests how the store is asked
   * @param apart whether columns are kept apart; otherwise all of a file is one part
   * @param bytesMax of what is remembered, in memory
   * @param threads that may wait for the store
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
   * Finds out where in files the columns are that are read, of all files at once. A file that is
   * named twice is there once, with what both need. One of which few row groups are needed is there
   * with its footer alone, and with a copy for each of them.
   *
   * @param here whether there are parts in the cache already, which spares the question what of
   *     them is needed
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

  /** Those with rows that are needed, one at least; none when they are most of the file. */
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
                throw file.corrupt("has a footer that cannot be read", e);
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
      throw file.corrupt("has a footer that cannot be read", e);
    }
  }

  private byte[] footer(RemoteFile file) {
    byte[] tail = file.readEnd(TAIL_BYTES);
    metrics.fetched(tail.length);
    long length = FileMap.footerBytes(tail);
    if (length < 0 || length > file.size()) {
      throw file.corrupt("is no Parquet file", null);
    }
    if (length > tail.length) {
      tail = file.readEnd(Math.toIntExact(length));
      metrics.fetched(length);
    }
    return Arrays.copyOfRange(tail, Math.toIntExact(tail.length - length), tail.length);
  }
}
