package dev.weir.engine.write.refresh;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;

/** Adapts a dynamic table's columns to those of its query, which follow the sources. Stateless. */
final class RefreshedColumns {
  private RefreshedColumns() {}

  /** Returns whether the schemas have the same column names and types, in the same order. */
  static boolean match(Table table, TableDefinition query) {
    return describe(table.schema()).equals(describe(query.schema()))
        && table.schema().columns().stream()
            .allMatch(column -> fitsLogically(table, column, query));
  }

  /** A VARCHAR column retains its type if the query returns JSON or an enum. */
  private static boolean fitsLogically(
      Table table, Types.NestedField column, TableDefinition query) {
    Types.NestedField field = query.schema().asStruct().field(column.name());
    LogicalType wanted = field == null ? null : query.types().find(field);
    LogicalType present = ColumnTypes.find(column, table.properties());
    return present == null
        ? wanted == null || wanted.kind() != LogicalType.Kind.INTERVAL
        : present.equals(wanted);
  }

  private static List<Map.Entry<String, String>> describe(Schema schema) {
    return schema.columns().stream()
        .map(column -> Map.entry(column.name(), SqlTypeNames.of(column.type())))
        .toList();
  }

  /**
   * Changes the schema in a transaction that also replaces all rows. A column whose type cannot be
   * promoted is dropped and added again.
   *
   * @throws WeirException TYPE_MISMATCH if the table is partitioned or sorted by such a column
   */
  static void align(Transaction transaction, TableDefinition definition) {
    Schema query = definition.schema();
    Table table = transaction.table();
    Schema present = table.schema();
    present.columns().forEach(column -> widenLogicalType(transaction, column, definition));
    if (match(table, definition)) {
      return;
    }
    UpdateSchema update = transaction.updateSchema();
    Set<String> retained = new HashSet<>();
    for (Types.NestedField column : present.columns()) {
      Types.NestedField wanted =
          fitsLogically(table, column, definition) ? query.asStruct().field(column.name()) : null;
      if (wanted != null && SqlTypeNames.of(wanted.type()).equals(SqlTypeNames.of(column.type()))) {
        retained.add(column.name());
      } else if (wanted != null
          && wanted.type().isPrimitiveType()
          && TypeUtil.isPromotionAllowed(column.type(), wanted.type().asPrimitiveType())) {
        update.updateColumn(column.name(), wanted.type().asPrimitiveType());
        retained.add(column.name());
      } else {
        requireNotInLayout(table, column);
        update.deleteColumn(column.name());
      }
    }
    query.columns().stream()
        .filter(column -> !retained.contains(column.name()))
        .forEach(column -> update.addColumn(null, column.name(), column.type()));
    query.columns().reversed().forEach(column -> update.moveFirst(column.name()));
    update.commit();
    query.columns().stream()
        .filter(column -> !retained.contains(column.name()))
        .forEach(
            column ->
                ColumnTypes.record(transaction, column.name(), definition.types().find(column)));
  }

  private static void widenLogicalType(
      Transaction transaction, Types.NestedField column, TableDefinition query) {
    Types.NestedField field = query.schema().asStruct().field(column.name());
    LogicalType present = ColumnTypes.find(column, transaction.table().properties());
    if (field != null && present != null) {
      LogicalType wanted = query.types().find(field);
      if (!present.equals(wanted) && present.widensTo(field.type(), wanted)) {
        ColumnTypeHistory.change(transaction, column, wanted);
      }
    }
  }

  private static void requireNotInLayout(Table table, Types.NestedField column) {
    if (table.spec().fields().stream().anyMatch(field -> field.sourceId() == column.fieldId())
        || table.sortOrder().fields().stream()
            .anyMatch(field -> field.sourceId() == column.fieldId())) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "the table is partitioned or sorted by "
              + column.name()
              + ", but its query no longer returns that column with the same type",
          "Define the table again with CREATE OR REPLACE DYNAMIC TABLE.");
    }
  }
}
