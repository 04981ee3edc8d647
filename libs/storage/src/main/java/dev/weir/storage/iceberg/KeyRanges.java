package dev.weir.storage.iceberg;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.MetricsModes;
import org.apache.iceberg.SortField;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.StructLikeWrapper;
import org.jspecify.annotations.Nullable;

/** Derives the key ranges of a table's data files from their manifest entries. Stateless. */
public final class KeyRanges {
  private KeyRanges() {}

  private record Partition(int specId, StructLikeWrapper values) {}

  /**
   * Returns the files of each partition, ordered by their lower bounds. The ranges are unknown if
   * the table has no primary key or is not sorted by it.
   *
   * @param files scan tasks that include column bounds
   */
  public static List<List<FileKeyRange>> byPartition(Table table, List<FileScanTask> files) {
    Map<Partition, List<FileScanTask>> partitions = new LinkedHashMap<>();
    for (FileScanTask file : files) {
      StructLikeWrapper values =
          StructLikeWrapper.forType(file.spec().partitionType()).set(file.file().partition());
      partitions
          .computeIfAbsent(new Partition(file.spec().specId(), values), key -> new ArrayList<>())
          .add(file);
    }
    return partitions.values().stream().map(partition -> rank(table, partition)).toList();
  }

  /** Returns the number of other files that overlap each of the files of one partition. */
  public static Map<FileKeyRange, Integer> countOverlaps(Collection<FileKeyRange> files) {
    // The intervals are closed and scaled, so that ranges that only touch share no point.
    long[] lowers = files.stream().mapToLong(KeyRanges::start).sorted().toArray();
    long[] uppers = files.stream().mapToLong(KeyRanges::end).sorted().toArray();
    Map<FileKeyRange, Integer> counts = new LinkedHashMap<>();
    Map<Integer, Integer> points = new HashMap<>();
    files.stream()
        .filter(file -> file.lower() == file.upper())
        .forEach(file -> points.merge(file.lower(), 1, Integer::sum));
    for (FileKeyRange file : files) {
      int self = file.lower() == file.upper() ? points.getOrDefault(file.lower(), 1) : 1;
      counts.put(file, countBelow(lowers, end(file) + 1) - countBelow(uppers, start(file)) - self);
    }
    return counts;
  }

  private static long start(FileKeyRange file) {
    return 4L * file.lower() + (file.lower() == file.upper() ? 0 : 1);
  }

  private static long end(FileKeyRange file) {
    return 4L * file.upper() - (file.lower() == file.upper() ? 0 : 1);
  }

  private static int countBelow(long[] sorted, long value) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static List<FileKeyRange> rank(Table table, List<FileScanTask> files) {
    Types.NestedField key = firstKeyColumn(table);
    NavigableMap<ByteBuffer, Integer> ranks =
        new TreeMap<>(key == null ? Comparator.naturalOrder() : order(table, key));
    for (FileScanTask file : files) {
      bounds(file.file(), key).forEach(bound -> ranks.put(bound, 0));
    }
    AtomicInteger next = new AtomicInteger();
    ranks.replaceAll((bound, rank) -> next.getAndIncrement());
    List<FileKeyRange> ranges = new ArrayList<>();
    for (FileScanTask task : files) {
      DataFile file = task.file();
      List<Integer> ends = bounds(file, key).stream().map(ranks::get).toList();
      ranges.add(
          new FileKeyRange(
              file.location(),
              file.fileSizeInBytes(),
              1 - LiveRows.atMost(file, task.deletes()) / (double) Math.max(1, file.recordCount()),
              ends.isEmpty() ? -1 : ends.getFirst(),
              ends.isEmpty() ? -1 : Math.max(ends.getFirst(), ends.getLast())));
    }
    ranges.sort(Comparator.comparingInt(FileKeyRange::lower).thenComparingInt(FileKeyRange::upper));
    return ranges;
  }

  /** Returns the key column by which Weir sorts the table's files first. */
  private static Types.@Nullable NestedField firstKeyColumn(Table table) {
    Set<Integer> key = table.schema().identifierFieldIds();
    List<SortField> order = table.sortOrder().fields();
    boolean sorted = !order.isEmpty() && order.getFirst().transform().isIdentity();
    return table.schema().columns().stream()
        .filter(column -> key.contains(column.fieldId()))
        .filter(column -> !sorted || column.fieldId() == order.getFirst().sourceId())
        .findFirst()
        .orElse(null);
  }

  private static List<ByteBuffer> bounds(DataFile file, Types.@Nullable NestedField key) {
    if (key == null || file.lowerBounds() == null || file.upperBounds() == null) {
      return List.of();
    }
    ByteBuffer lower = file.lowerBounds().get(key.fieldId());
    ByteBuffer upper = file.upperBounds().get(key.fieldId());
    return lower == null || upper == null ? List.of() : List.of(lower, upper);
  }

  /**
   * Returns the order in which DuckDB sorts the bounds. The last character of a truncated upper
   * bound is rounded up, which would make adjacent files overlap however often they are merged, so
   * only the bytes before it are compared.
   */
  private static Comparator<ByteBuffer> order(Table table, Types.NestedField key) {
    int prefix =
        MetricsConfig.forTable(table).columnMode(key.name()) instanceof MetricsModes.Truncate mode
            ? mode.length() - 1
            : Integer.MAX_VALUE;
    return switch (key.type().typeId()) {
      case STRING, BINARY ->
          Comparator.comparing(
              bound -> bound.slice(bound.position(), Math.min(prefix, bound.remaining())),
              Comparators.unsignedBytes());
      case UUID, FIXED -> Comparators.unsignedBytes();
      default ->
          Comparator.comparing(
              bound -> Conversions.<Object>fromByteBuffer(key.type(), bound),
              Comparators.forType(key.type().asPrimitiveType()));
    };
  }
}
