package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Facts from a file's manifest entry that are needed to read the file correctly. Pure. */
final class ManifestFacts {
  /**
   * The option of {@code read_parquet} for files that may contain NaN. Parquet's bounds leave NaN
   * out, and the SQL engine, for which NaN is the greatest value, otherwise trusts them.
   */
  static final String CAN_HAVE_NAN = ", can_have_nan = true";

  private ManifestFacts() {}

  /** Whether the entry does not rule out a NaN in the column, at any depth. */
  static boolean mayHaveNan(ContentFile<?> file, NestedField column) {
    return switch (column.type().typeId()) {
      case FLOAT, DOUBLE ->
          file.nanValueCounts() == null
              || file.nanValueCounts().getOrDefault(column.fieldId(), 1L) != 0;
      case STRUCT, LIST, MAP ->
          column.type().asNestedType().fields().stream().anyMatch(field -> mayHaveNan(file, field));
      default -> false;
    };
  }

  /**
   * The value of a column in all rows of a file, as a literal that the SQL engine casts; null
   * unless the file is in an identity partition of the column. Such a file need not store the
   * column.
   */
  static @Nullable String partitionValue(ResolvedTable table, DataFile file, NestedField column) {
    List<PartitionField> fields =
        Objects.requireNonNull(table.metadata().spec(file.specId())).fields();
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).sourceId() == column.fieldId() && fields.get(i).transform().isIdentity()) {
        Object value = file.partition().get(i, Object.class);
        return value == null ? "NULL" : SqlText.string(FieldMapping.text(column.type(), value));
      }
    }
    return null;
  }

  /**
   * Whether the partition is the only known source of the column: the entry has no metrics of it.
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
