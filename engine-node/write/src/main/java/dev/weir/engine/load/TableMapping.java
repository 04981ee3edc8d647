package dev.weir.engine.load;

import dev.weir.contracts.query.FileOption;
import dev.weir.engine.write.file.MappedSource;
import dev.weir.engine.write.table.TableLayout;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.types.Types;

/**
 * The table columns that one file of a load fills.
 *
 * @param fromFile the table columns, keyed by the file's column names
 * @param fromDirectories the values of the file's partition directories, by table column name
 */
record TableMapping(
    Map<String, Types.NestedField> fromFile, Map<String, MappedSource.Column> fromDirectories) {

  /**
   * Maps a file's columns and partition values. A column in the file takes precedence over a
   * directory.
   *
   * @param notes receives a warning for each partition value that is not loaded
   */
  static TableMapping of(
      LoadFile file,
      List<String> columns,
      boolean named,
      LoadOptions options,
      TableLayout layout,
      FileSetNotes notes) {
    Map<String, PartitionValues.Value> partitions = new LinkedHashMap<>();
    for (PartitionValues.Value value : options.partitionValues(file)) {
      Types.NestedField field = layout.schema().asStruct().caseInsensitiveField(value.column());
      if (field == null || field.name().equalsIgnoreCase(options.generateKey())) {
        notes.add(
            file,
            "the value of the directory %s=… is not loaded, because the table has no column for it. Add the column, or specify %s"
                .formatted(
                    value.column(), FileOption.HIVE_PARTITIONING.with("false", options.tool())));
      } else {
        partitions.put(field.name(), value);
      }
    }
    Map<String, Types.NestedField> matched =
        FileColumnMapping.match(columns, named, options, layout, partitions.keySet());
    Map<String, MappedSource.Column> constants = new LinkedHashMap<>();
    partitions.forEach(
        (column, value) -> {
          if (matched.containsValue(layout.column(column))) {
            notes.add(
                file,
                "the column %s is read from the file, not from the directory %s=…"
                    .formatted(column, value.column()));
          } else {
            constants.put(column, value.toColumn());
          }
        });
    return new TableMapping(matched, constants);
  }

  /** Returns the names of the table columns that get a value. */
  Set<String> columns() {
    Set<String> columns = new HashSet<>(fromDirectories.keySet());
    fromFile.values().forEach(field -> columns.add(field.name()));
    return columns;
  }
}
