package dev.weir.engine.execution.scan;

import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Facts from a file's manifest entry that are needed to read the file correctly. Stateless. */
final class ManifestFacts {
  /**
   * The {@code read_parquet} option for files that may contain NaN. Parquet min/max statistics
   * ignore NaN, whereas DuckDB treats NaN as the greatest value. Without this option, DuckDB could
   * skip row groups that contain matching rows.
   */
  static final String CAN_HAVE_NAN = ", can_have_nan = true";

  private ManifestFacts() {}

  /**
   * Returns whether the column may contain NaN, at any nesting depth, according to the manifest
   * entry.
   */
  static boolean mayHaveNan(ContentFile<?> file, NestedField column) {
    return switch (SqlType.of(column.type()).family()) {
      case FLOATING ->
          file.nanValueCounts() == null
              || file.nanValueCounts().getOrDefault(column.fieldId(), 1L) != 0;
      case STRUCT, LIST, MAP ->
          column.type().asNestedType().fields().stream().anyMatch(field -> mayHaveNan(file, field));
      default -> false;
    };
  }

  /**
   * Returns the value of an identity partition column for a data file, as a literal for DuckDB to
   * cast. All rows of the file have this value, so the file need not store the column. Returns null
   * if the file is not identity-partitioned by the column.
   */
  static @Nullable String partitionValue(ResolvedTable table, DataFile file, NestedField column) {
    List<PartitionField> fields =
        Objects.requireNonNull(table.metadata().spec(file.specId())).fields();
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).sourceId() == column.fieldId() && fields.get(i).transform().isIdentity()) {
        Object value = file.partition().get(i, Object.class);
        return value == null ? "NULL" : SqlText.string(ColumnDefaults.text(column.type(), value));
      }
    }
    return null;
  }

  /**
   * Returns whether the column's value must be taken from the file's partition. This is the case if
   * the manifest entry has no metrics for the column, since the file may then not store it.
   */
  static boolean isOnlyInPartition(ResolvedTable table, DataFile file, NestedField column) {
    return !has(file.columnSizes(), column)
        && !has(file.valueCounts(), column)
        && partitionValue(table, file, column) != null;
  }

  private static boolean has(@Nullable Map<Integer, Long> metric, NestedField column) {
    return metric != null && metric.containsKey(column.fieldId());
  }
}
