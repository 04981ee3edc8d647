package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import dev.weir.storage.iceberg.LiveRows;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.transforms.Transforms;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Lists a table's current data files as one caller may see them, for SHOW FILES and SHOW
 * PARTITIONS.
 */
final class FileListing {

  private final Table table;
  private final boolean filtered;
  private final boolean unrestricted;

  FileListing(Table table, Policy policy, Caller caller) {
    this.table = table;
    this.filtered = policy.getRowFiltersCount() > 0;
    this.unrestricted = caller.admin() || isUnrestricted(policy);
  }

  CommandOutput files() {
    CommandOutput result = new CommandOutput();
    list().forEach(task -> result.add(row(task).toArray()));
    return result;
  }

  /**
   * Lists the files in key order, with the number of files that each overlaps, and their owners.
   */
  CommandOutput partitions(ClusterDirectory.Owners owners) {
    CommandOutput result = new CommandOutput();
    List<FileScanTask> tasks = list();
    Map<String, FileScanTask> byLocation = new HashMap<>();
    tasks.forEach(task -> byLocation.put(task.file().location(), task));
    for (List<FileKeyRange> partition : KeyRanges.byPartition(table, tasks)) {
      KeyRanges.countOverlaps(partition)
          .forEach(
              (range, overlaps) -> {
                List<@Nullable Object> row =
                    row(Objects.requireNonNull(byLocation.get(range.location())));
                row.add(unrestricted && range.lower() >= 0 ? (Object) overlaps.longValue() : null);
                row.add(String.join(", ", owners.nodes()));
                row.add(owners.preloaded());
                result.add(row.toArray());
              });
    }
    return result;
  }

  private List<FileScanTask> list() {
    List<FileScanTask> tasks = new ArrayList<>();
    if (table.currentSnapshot() != null) {
      try (CloseableIterable<FileScanTask> files =
          LocationGuard.listEntries(table.newScan().includeColumnStats())) {
        files.forEach(tasks::add);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
    return tasks;
  }

  private List<@Nullable Object> row(FileScanTask task) {
    DataFile file = task.file();
    return new ArrayList<>(
        Arrays.asList(
            file.location().substring(file.location().lastIndexOf('/') + 1),
            filtered ? null : LiveRows.of(file, task.deletes()),
            file.fileSizeInBytes(),
            filtered || file.splitOffsets() == null
                ? null
                : (Object) (long) file.splitOffsets().size(),
            unrestricted ? key(table.schema(), file.lowerBounds()) : null,
            unrestricted ? key(table.schema(), file.upperBounds()) : null,
            unrestricted && task.spec().isPartitioned()
                ? task.spec().partitionToPath(file.partition())
                : null));
  }

  // The minimum and maximum keys of data files are shown only to unrestricted users, because they
  // would reveal values that a row filter or column mask hides.
  private static boolean isUnrestricted(Policy policy) {
    return policy.getRowFiltersCount() == 0 && policy.getColumnMasksCount() == 0;
  }

  private static @Nullable String key(Schema schema, @Nullable Map<Integer, ByteBuffer> bounds) {
    StringBuilder text = new StringBuilder();
    for (Types.NestedField field : schema.columns()) {
      if (bounds != null
          && schema.identifierFieldIds().contains(field.fieldId())
          && bounds.containsKey(field.fieldId())) {
        text.append(text.isEmpty() ? "" : ", ")
            .append(field.name())
            .append(" = ")
            .append(formatBound(field.type(), bounds.get(field.fieldId())));
      }
    }
    return text.isEmpty() ? null : text.toString();
  }

  private static String formatBound(Type type, ByteBuffer bound) {
    Object value = Conversions.fromByteBuffer(type, bound);
    return Transforms.identity().toHumanString(type, value);
  }
}
