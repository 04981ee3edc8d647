package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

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
   * @param table the SQL name of the table; null if the load creates it
   * @param notes receives a warning for each column that both supply
   * @throws WeirException COLUMN_NOT_FOUND if the table has no column for a value
   */
  static TableMapping of(
      LoadFile file,
      List<String> columns,
      boolean named,
      LoadOptions options,
      @Nullable String table,
      TableLayout layout,
      FileSetNotes notes) {
    Map<String, PartitionValues.Value> partitions = new LinkedHashMap<>();
    for (PartitionValues.Value value : options.partitionValues(file)) {
      Types.NestedField field = layout.schema().asStruct().caseInsensitiveField(value.column());
      if (field == null) {
        throw new WeirException(
            ErrorCode.COLUMN_NOT_FOUND,
            "the table has no column for the directory " + value.column() + "=…",
            "Nothing was loaded. Add it with ALTER TABLE %s ADD COLUMN %s %s, or ignore the directories with %s."
                .formatted(
                    table,
                    SqlText.readable(value.column()),
                    PartitionValues.inferType(List.of(value)),
                    FileOption.HIVE_PARTITIONING.with("false", options.tool())));
      }
      if (field.name().equalsIgnoreCase(options.generateKey())) {
        throw FileColumnMapping.generatedKeyExists(field.name(), options);
      }
      partitions.put(field.name(), value);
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
