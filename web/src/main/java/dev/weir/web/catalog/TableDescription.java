package dev.weir.web.catalog;

import dev.weir.contracts.dynamic.DynamicTableInfo;
import dev.weir.storage.iceberg.LiveRows;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import dev.weir.web.api.catalog.TableColumn;
import dev.weir.web.api.catalog.TableResponse;
import dev.weir.web.api.content.UsedBy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.View;
import org.jspecify.annotations.Nullable;

/**
 * Builds the API description of a table or view from its metadata. Statistics are omitted where
 * they would reveal data that a row filter or column mask hides from the caller.
 */
final class TableDescription {
  private static final String DIALECT = "duckdb";

  private TableDescription() {}

  static TableResponse of(
      VisibleRelation relation,
      RelationMetadata metadata,
      TableProfile profile,
      List<UsedBy> usedBy,
      @Nullable DynamicTableInfo dynamic) {
    List<String> key = metadata.primaryKey();
    List<TableColumn> columns =
        metadata.schema().columns().stream()
            .map(column -> column(relation, column, key, profile, metadata.properties()))
            .toList();
    Table table = metadata.table();
    return table == null
        ? ofView(relation, metadata.view(), columns, usedBy)
        : ofTable(relation, table, columns, key, usedBy, dynamic);
  }

  private static TableResponse ofTable(
      VisibleRelation relation,
      Table table,
      List<TableColumn> columns,
      List<String> key,
      List<UsedBy> usedBy,
      @Nullable DynamicTableInfo dynamic) {
    Snapshot snapshot = table.currentSnapshot();
    Map<String, String> summary = snapshot == null ? Map.of() : snapshot.summary();
    return new TableResponse(
        relation.namespace(),
        relation.name(),
        relation.type(),
        table.properties().get(DescriptionProperties.DOC),
        DescriptionProperties.isDocManaged(table.properties(), DescriptionProperties.TABLE),
        table.properties().get(DescriptionProperties.OWNER),
        DescriptionProperties.tags(table.properties()),
        relation.isAlterable(),
        columns,
        key,
        sortOrder(table.sortOrder()),
        partitioning(table),
        relation.hasRowFilter() ? null : rows(snapshot),
        number(summary, "total-files-size"),
        number(summary, "total-data-files"),
        count(table.snapshots()),
        table.location(),
        relation.uuid(),
        formatVersion(table),
        updated(table),
        usedBy,
        new TreeMap<>(table.properties()),
        null,
        dynamic);
  }

  private static TableResponse ofView(
      VisibleRelation relation,
      @Nullable View view,
      List<TableColumn> columns,
      List<UsedBy> usedBy) {
    if (view == null) {
      throw new IllegalStateException("relation metadata has neither a table nor a view");
    }
    SQLViewRepresentation definition = view.sqlFor(DIALECT);
    return new TableResponse(
        relation.namespace(),
        relation.name(),
        relation.type(),
        view.properties().get(DescriptionProperties.DOC),
        false,
        view.properties().get(DescriptionProperties.OWNER),
        DescriptionProperties.tags(view.properties()),
        relation.isAlterable(),
        columns,
        List.of(),
        List.of(),
        List.of(),
        0L,
        0,
        0,
        0,
        null,
        relation.uuid(),
        0,
        view.currentVersion().timestampMillis(),
        usedBy,
        Map.of(),
        definition == null ? null : definition.sql(),
        null);
  }

  private static TableColumn column(
      VisibleRelation relation,
      Types.NestedField column,
      List<String> key,
      TableProfile profile,
      Map<String, String> properties) {
    TableProfile.ColumnProfile columnProfile = profile.columns().get(column.fieldId());
    boolean visible = columnProfile != null && relation.showsBounds(column.name());
    // The bounds of stored strings are not those of their logical type.
    LogicalType logical = ColumnTypes.find(column, properties);
    boolean ordered = logical == null || logical.hasStoredOrder();
    Object min = visible && ordered ? columnProfile.min() : null;
    Object max = visible && ordered ? columnProfile.max() : null;
    return new TableColumn(
        column.fieldId(),
        column.name(),
        ColumnTypes.name(column, properties),
        column.isOptional(),
        key.contains(column.name()),
        column.doc(),
        DescriptionProperties.isDocManaged(properties, column.fieldId()),
        DescriptionProperties.columnTags(properties, column.fieldId()),
        min == null ? null : BoundFormatter.of(column.type(), min),
        max == null ? null : BoundFormatter.of(column.type(), max),
        visible ? columnProfile.nullCount() : null,
        columnProfile == null ? null : columnProfile.bytes());
  }

  private static List<String> sortOrder(SortOrder order) {
    return order.fields().stream()
        .map(
            field ->
                (field.transform().isIdentity()
                        ? order.schema().findColumnName(field.sourceId())
                        : field.transform()
                            + "("
                            + order.schema().findColumnName(field.sourceId())
                            + ")")
                    + " "
                    + field.direction())
        .toList();
  }

  /**
   * Formats partition fields in SQL syntax. For example, Iceberg's {@code bucket[16]} on {@code id}
   * becomes {@code bucket(16, id)}.
   */
  private static List<String> partitioning(Table table) {
    return table.spec().fields().stream()
        .filter(field -> !field.transform().isVoid())
        .map(
            field -> {
              String column = table.schema().findColumnName(field.sourceId());
              String transform = field.transform().toString();
              return field.transform().isIdentity()
                  ? column
                  : transform.endsWith("]")
                      ? transform.replace('[', '(').replace("]", ", " + column + ")")
                      : transform + "(" + column + ")";
            })
        .toList();
  }

  private static long rows(@Nullable Snapshot snapshot) {
    return snapshot == null ? 0 : LiveRows.totalAtMost(snapshot);
  }

  private static long number(Map<String, String> summary, String name) {
    return Long.parseLong(summary.getOrDefault(name, "0"));
  }

  private static int count(Iterable<?> items) {
    int count = 0;
    for (Object ignored : items) {
      count++;
    }
    return count;
  }

  private static int formatVersion(Table table) {
    return table instanceof HasTableOperations operations
        ? operations.operations().current().formatVersion()
        : 0;
  }

  private static long updated(Table table) {
    if (table instanceof HasTableOperations operations) {
      return operations.operations().current().lastUpdatedMillis();
    }
    Snapshot snapshot = table.currentSnapshot();
    return snapshot == null ? 0 : snapshot.timestampMillis();
  }
}
