package dev.weir.engine.write.commit;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.types.ColumnTypes;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.types.Types;

/**
 * Rejects rows that were prepared before a concurrent ALTER TABLE and do not satisfy it: NULL in a
 * column that has become NOT NULL, or no value for a column that was added with a default.
 * Stateless.
 */
public final class ConstraintGuard {
  /** The summary entry of a snapshot that converted a column. Its value is the new field ID. */
  public static final String CONVERTED = "weir.converted.field-id";

  private ConstraintGuard() {}

  /**
   * Checks the data files that a commit adds. Reads no manifest unless the schema has changed.
   *
   * @param loaded the table's schema when the statement loaded it
   * @throws WeirException COMMIT_CONFLICT
   */
  public static void check(Schema loaded, TableMetadata base, TableMetadata next, FileIO io) {
    if (loaded.schemaId() == base.currentSchemaId()) {
      return;
    }
    for (Snapshot snapshot : next.snapshots()) {
      if (base.snapshot(snapshot.snapshotId()) == null
          && !DataOperations.REPLACE.equals(snapshot.operation())) {
        snapshot.addedDataFiles(io).forEach(file -> check(loaded, base, file));
      }
    }
  }

  private static void check(Schema loaded, TableMetadata base, DataFile file) {
    for (Types.NestedField column : base.schema().columns()) {
      Types.NestedField before = loaded.findField(column.fieldId());
      if (column.isRequired()
          && (before == null || before.isOptional())
          && !hasNoNulls(file, column)) {
        throw changed("the column " + column.name() + " became NOT NULL");
      }
      if (before == null && isConverted(base, column)) {
        throw changed("the type of the column " + column.name() + " was changed");
      }
      if (before == null && base.properties().containsKey(ColumnDefaults.property(column))) {
        throw changed("the column " + column.name() + " was added with a default");
      }
    }
  }

  private static boolean isConverted(TableMetadata table, Types.NestedField column) {
    String id = Integer.toString(column.fieldId());
    return table.snapshots().stream()
        .anyMatch(each -> each.summary() != null && id.equals(each.summary().get(CONVERTED)));
  }

  /** Returns whether the file's statistics show that every row has a value in the column. */
  public static boolean hasNoNulls(DataFile file, Types.NestedField column) {
    Map<Integer, Long> nulls = file.nullValueCounts();
    return nulls != null && Long.valueOf(0).equals(nulls.get(column.fieldId()));
  }

  /** Fails if the table's columns are no longer those that the statement was prepared for. */
  public static void requireSchema(Table table, int schemaId) {
    if (table.schema().schemaId() != schemaId) {
      throw changed("the table's columns were changed");
    }
  }

  /** A replacement of the table can change logical types without changing the schema. */
  static void requireTypes(TableMetadata loaded, TableMetadata base) {
    Schema schema = loaded.schema();
    if (!ColumnTypes.of(schema, loaded.properties())
        .equals(ColumnTypes.of(schema, base.properties()))) {
      throw changed("the type of a column was changed");
    }
  }

  private static WeirException changed(String change) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        change + " while the statement was running",
        "Nothing was written. Run the statement again.");
  }
}
