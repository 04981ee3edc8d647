package dev.weir.engine.write.maintenance;

import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import dev.weir.storage.iceberg.RangeMerges;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.StructLikeWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Selects the data files to compact: small files, files with deletes, and files of an old partition
 * spec.
 */
final class CompactionPlanner {
  /** A file of at least this fraction of the target size is not considered small. */
  private static final double SMALL_FILE_FRACTION = 0.75;

  /** The grouping key for all files of old partition specs. */
  private static final Object OLD_SPEC = new Object();

  private CompactionPlanner() {}

  /**
   * Groups files into bins of about the target file size. Files with adjacent keys are grouped
   * together, so that a key lookup touches few files. Files of the current partition spec are
   * grouped only within their partition.
   *
   * @param files scan tasks that include column bounds
   * @param deltas the result of {@link #deltas}
   */
  static List<List<FileScanTask>> groups(
      List<FileScanTask> files, Set<String> deltas, TableLayout layout) {
    StructLikeWrapper partitions = StructLikeWrapper.forType(layout.partitioning().partitionType());
    Map<Object, List<FileScanTask>> byPartition = new LinkedHashMap<>();
    files.stream()
        .filter(
            file ->
                mustRewrite(file, layout)
                    || file.file().fileSizeInBytes() < SMALL_FILE_FRACTION * layout.fileBytes())
        .sorted(byKey(layout))
        .forEach(
            file ->
                byPartition
                    .computeIfAbsent(
                        hasOldSpec(file, layout)
                            ? OLD_SPEC
                            : List.of(
                                partitions.copyFor(file.file().partition()),
                                deltas.contains(file.file().location())),
                        unseen -> new ArrayList<>())
                    .add(file));
    return byPartition.values().stream()
        .flatMap(desired -> groupsOf(desired, layout).stream())
        .filter(
            group -> group.size() > 1 || group.stream().anyMatch(file -> mustRewrite(file, layout)))
        .toList();
  }

  /**
   * Returns the locations of the small files that span several large files. They are grouped only
   * with each other: a large file that absorbed one would overlap the others.
   */
  static Set<String> deltas(Table table, List<FileScanTask> files) {
    long targetBytes = TableLayout.of(table).fileBytes();
    Set<String> deltas = new HashSet<>();
    for (List<FileKeyRange> partition : KeyRanges.byPartition(table, files)) {
      List<FileKeyRange> large =
          partition.stream().filter(file -> file.isLarge(targetBytes)).toList();
      partition.stream()
          .filter(file -> !file.isLarge(targetBytes))
          .filter(file -> large.stream().filter(file::overlaps).limit(2).count() == 2)
          .forEach(file -> deltas.add(file.location()));
    }
    return deltas;
  }

  /** Returns the next files to merge because their key ranges overlap; empty if there are none. */
  static List<FileKeyRange> overlapping(Table table, List<FileScanTask> files) {
    return KeyRanges.byPartition(table, files).stream()
        .map(RangeMerges::toDisjoint)
        .filter(group -> !group.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static List<List<FileScanTask>> groupsOf(List<FileScanTask> files, TableLayout layout) {
    List<List<FileScanTask>> groups = new ArrayList<>();
    List<FileScanTask> group = new ArrayList<>();
    long bytes = 0;
    for (FileScanTask file : files) {
      if (bytes + file.file().fileSizeInBytes() > layout.fileBytes()) {
        groups.add(group);
        group = new ArrayList<>();
        bytes = 0;
      }
      group.add(file);
      bytes += file.file().fileSizeInBytes();
    }
    groups.add(group);
    return groups;
  }

  /** Returns whether the file must be rewritten regardless of its size. */
  private static boolean mustRewrite(FileScanTask file, TableLayout layout) {
    return !file.deletes().isEmpty() || hasOldSpec(file, layout);
  }

  /** Returns whether the file was written with an earlier partition spec. */
  private static boolean hasOldSpec(FileScanTask file, TableLayout layout) {
    return file.file().specId() != layout.partitioning().specId();
  }

  private static Comparator<FileScanTask> byKey(TableLayout layout) {
    if (layout.keyColumns().isEmpty()) {
      return (one, other) -> 0;
    }
    Types.NestedField first = layout.column(layout.keyColumns().getFirst());
    Comparator<Object> values = Comparators.forType(first.type().asPrimitiveType());
    return Comparator.comparing(
        file -> lowerBound(file.file(), first), Comparator.nullsFirst(values));
  }

  private static @Nullable Object lowerBound(DataFile file, Types.NestedField field) {
    ByteBuffer bound = file.lowerBounds() == null ? null : file.lowerBounds().get(field.fieldId());
    return bound == null ? null : Conversions.fromByteBuffer(field.type(), bound);
  }
}
