package dev.weir.engine.command.ddl;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.command.TableCommand.PartitionColumn;
import dev.weir.engine.analyzer.command.TableCommand.SortColumn;
import dev.weir.engine.analyzer.command.TableCommand.TableClauses;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.ResettableOption;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.TableConstraint;
import dev.weir.types.ColumnTypes;
import dev.weir.types.IcebergTypeMapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortDirection;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.view.View;

/** Expands CREATE TABLE … LIKE to the CREATE TABLE statement that it stands for. Thread-safe. */
final class CopiedDefinition {
  /** Matches the copied table properties: file layout and retention, but no locations. */
  private static final Pattern COPIED =
      Pattern.compile("(write|history|commit|read)\\.(?!.*(path|location)).*");

  private final CatalogProvider catalogs;
  private final TableAccess access;

  CopiedDefinition(CatalogProvider catalogs, TableAccess access) {
    this.catalogs = catalogs;
    this.access = access;
  }

  /** Clauses that the statement declares replace those of the source. */
  TableCommand.CreateTable expand(TableCommand.CreateTableLike like, QueryContext context) {
    Relation source = access.relation(like.source(), context);
    TableAccess.requirePrivilege(source, Privilege.SELECT, context.caller());
    TableIdentifier name = TableAccess.identifier(source);
    TableCommand.CreateTable declared = like.declared();
    List<ColumnDefinition> columns = new ArrayList<>(declared.columns());
    TableClauses clauses = declared.clauses();
    if (source.getKind() == RelationKind.VIEW) {
      View view =
          IcebergCatalogCalls.call(
              "load the view " + name, () -> catalogs.views(context.caller(), name).loadView(name));
      columns.addAll(
          like.position(), columns(view.schema(), view.properties(), ColumnDefaults.NONE));
    } else {
      Table table = catalogs.loadTable(name, context.caller());
      columns.addAll(
          like.position(),
          columns(
              table.schema(),
              table.properties(),
              ColumnDefaults.of(table.schema(), table.properties())));
      clauses =
          new TableClauses(
              clauses.primaryKey().isEmpty()
                  ? TableLayout.of(table).keyColumns()
                  : clauses.primaryKey(),
              clauses.partitioning().isEmpty() ? partitioning(table) : clauses.partitioning(),
              clauses.sortOrder().isEmpty() ? sortOrder(table) : clauses.sortOrder(),
              options(table, clauses.options()),
              constraints(table, clauses.constraints()));
    }
    return new TableCommand.CreateTable(
        declared.table(), declared.ifNotExists(), declared.orReplace(), columns, clauses);
  }

  private static List<ColumnDefinition> columns(
      Schema schema, Map<String, String> properties, ColumnDefaults defaults) {
    return schema.columns().stream()
        .map(
            field ->
                new ColumnDefinition(
                    field.name(),
                    IcebergTypeMapping.parse(ColumnTypes.declaration(field, properties)),
                    field.isRequired(),
                    field.doc(),
                    defaults.describe(field)))
        .toList();
  }

  /** As in PostgreSQL, a copy has no foreign keys, and new names for its indexes. */
  private static List<TableConstraint> constraints(Table table, List<TableConstraint> declared) {
    return Stream.concat(
            StoredConstraints.list(table).stream()
                .filter(each -> each.reference() == null)
                .map(
                    each ->
                        each.kind().isUnique() || each.kind().isIndex() ? each.withName("") : each),
            declared.stream())
        .toList();
  }

  private static List<PartitionColumn> partitioning(Table table) {
    List<PartitionColumn> columns = new ArrayList<>();
    for (PartitionField field : table.spec().fields()) {
      Matcher transform = DdlFormatter.TRANSFORM.matcher(field.transform().toString());
      if (!field.transform().isVoid() && transform.matches()) {
        columns.add(
            new PartitionColumn(
                table.schema().findColumnName(field.sourceId()),
                TableCommand.PartitionTransform.valueOf(
                    transform.group(1).toUpperCase(Locale.ROOT)),
                transform.group(2) == null ? 0 : Integer.parseInt(transform.group(2))));
      }
    }
    return columns;
  }

  private static List<SortColumn> sortOrder(Table table) {
    return table.sortOrder().fields().stream()
        .takeWhile(field -> field.transform().isIdentity())
        .map(
            field ->
                new SortColumn(
                    table.schema().findColumnName(field.sourceId()),
                    field.direction() == SortDirection.DESC))
        .toList();
  }

  private static Map<String, String> options(Table table, Map<String, String> declared) {
    Map<String, String> options = new LinkedHashMap<>(table.properties());
    options.keySet().removeIf(name -> !COPIED.matcher(name).matches());
    options.putAll(ResettableOption.describe(table.properties()));
    options.put("row_group_rows", Integer.toString(TableLayout.of(table).rowGroupRows()));
    options.put("format_version", TableUtil.formatVersion(table) < 3 ? "2" : "3");
    // Remove first, so that a declared option is applied after the property that it sets.
    options.keySet().removeAll(declared.keySet());
    options.putAll(declared);
    return options;
  }
}
