package dev.weir.engine.cache.file;

import dev.weir.engine.planner.FileRead;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Decides which tables of a statement are streamed. Stateless. */
final class StreamSelection {
  /**
   * A streaming statement pins at most this fraction of the cache. With the window's quarter, that
   * leaves half of the cache to other statements.
   */
  private static final int PINNED_DIVISOR = 4;

  /** Number of footers that are read at a time to measure a table. */
  private static final int FOOTER_BATCH = 32;

  private StreamSelection() {}

  /**
   * Returns no table if all fit in the cache, and otherwise the largest tables.
   *
   * @param measure returns the cache space that the reads need, from the files' footers
   */
  static <K> Set<K> of(
      Map<K, List<FileRead>> tables, long capacity, ToLongFunction<List<FileRead>> measure) {
    Map<K, Long> sizes = new LinkedHashMap<>();
    tables.forEach((table, reads) -> sizes.put(table, bytes(reads, capacity, measure)));
    long pinned = sizes.values().stream().mapToLong(Long::longValue).sum();
    if (pinned <= capacity) {
      return Set.of();
    }
    Comparator<K> bySize = Comparator.comparing(sizes::get);
    Set<K> streamed = new HashSet<>();
    for (K table : sizes.keySet().stream().sorted(bySize.reversed()).toList()) {
      if (pinned > capacity / PINNED_DIVISOR) {
        streamed.add(table);
        pinned -= sizes.get(table);
      }
    }
    return streamed;
  }

  /** Returns the size of the reads, or any number above {@code capacity} if they exceed it. */
  private static long bytes(
      List<FileRead> reads, long capacity, ToLongFunction<List<FileRead>> measure) {
    long atLeast = reads.stream().mapToLong(StreamSelection::bytesAtLeast).sum();
    if (atLeast > capacity) {
      return atLeast;
    }
    long bytes = 0;
    for (int from = 0; from < reads.size() && bytes <= capacity; from += FOOTER_BATCH) {
      int to = Math.min(reads.size(), from + FOOTER_BATCH);
      bytes += measure.applyAsLong(reads.subList(from, to));
    }
    return bytes;
  }

  /** Returns a lower bound from the manifest, which saves reading the footers of a large table. */
  private static long bytesAtLeast(FileRead read) {
    if (read.columns() == null || read.file().fileSizeInBytes() <= FileLayoutCache.WHOLE_BYTES) {
      return read.file().fileSizeInBytes();
    }
    Map<Integer, Long> sizes = read.file().columnSizes();
    return sizes == null || read.rows() != null
        ? 0
        : read.columns().stream().mapToLong(column -> sizes.getOrDefault(column, 0L)).sum();
  }
}
