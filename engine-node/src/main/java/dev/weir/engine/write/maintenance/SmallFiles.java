package dev.weir.engine.write.maintenance;

import dev.weir.engine.write.TableLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.StructLikeWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Which data files are worth being written anew: small ones, those with deleted rows, and those of
 * a former partitioning. Pure.
 */
final class SmallFiles {
  /** The share of the target size from which on a file is left alone. */
  private static final double LARGE = 0.75;

  /** Stands for all partitions that the table used to have. */
  private static final Object OLD = new Object();

  private SmallFiles() {}

  /**
   * Groups of files, each about as much as one file is to be. Those with near keys are together, so
   * that few files have to be looked at for a key. Files of a table's present partitioning are
   * grouped with others of their partition.
   *
   * @param files with their bounds
   */
  static List<List<FileScanTask>> groups(List<FileScanTask> files, TableLayout layout) {
    StructLikeWrapper partitions = StructLikeWrapper.forType(layout.partitioning().partitionType());
    Map<Object, List<FileScanTask>> byPartition = new LinkedHashMap<>();
    files.stream()
        .filter(
            file ->
                hasToGo(file, layout) || file.file().fileSizeInBytes() < LARGE * layout.fileBytes())
        .sorted(byKey(layout))
        .forEach(
            file ->
                byPartition
                    .computeIfAbsent(
                        isOld(file, layout) ? OLD : partitions.copyFor(file.file().partition()),
                        unseen -> new ArrayList<>())
                    .add(file));
    return byPartition.values().stream()
        .flatMap(wanted -> groupsOf(wanted, layout).stream())
        .filter(group -> group.size() > 1 || group.stream().anyMatch(file -> hasToGo(file, layout)))
        .toList();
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

  /** Whatever its size. */
  private static boolean hasToGo(FileScanTask file, TableLayout layout) {
    return !file.deletes().isEmpty() || isOld(file, layout);
  }

  /** Written when the table was partitioned in another way. */
  private static boolean isOld(FileScanTask file, TableLayout layout) {
    return file.file().specId() != layout.partitioning().specId();
  }

  private static Comparator<FileScanTask> byKey(TableLayout layout) {
    if (layout.keyColumns().isEmpty()) {
      return (one, other) -> 0;
    }
    Types.NestedField first = layout.column(layout.keyColumns().getFirst());
    Comparator<Object> values = Comparators.forType(first.type().asPrimitiveType());
    return Comparator.comparing(file -> least(file.file(), first), Comparator.nullsFirst(values));
  }

  private static @Nullable Object least(DataFile file, Types.NestedField field) {
    ByteBuffer bound = file.lowerBounds() == null ? null : file.lowerBounds().get(field.fieldId());
    return bound == null ? null : Conversions.fromByteBuffer(field.type(), bound);
  }
}
