package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.IcebergTypeMapping;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.CatalogProvider;
import dev.weir.engine.write.IcebergCatalogCalls;
import dev.weir.engine.write.NearestName;
import dev.weir.engine.write.TableAccess;
import dev.weir.engine.write.TableDefinition;
import dev.weir.engine.write.TableOptions;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.engine.write.maintenance.Vacuum;
import dev.weir.storage.iceberg.RowExpiration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Runs DDL for namespaces and tables, and delegates view DDL to {@link ViewStatements}. */
final class CatalogStatements {
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final DataStatementExecutor data;
  private final ViewStatements views;
  private final DdlRetries retries = new DdlRetries();

  CatalogStatements(
      CatalogProvider catalogs,
      TableAccess access,
      DataStatementExecutor data,
      ViewStatements views) {
    this.catalogs = catalogs;
    this.access = access;
    this.data = data;
    this.views = views;
  }

  CommandResult run(TableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return retries.run(command, context, () -> runOnce(command, context, progress));
  }

  private CommandResult runOnce(TableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case TableCommand.CreateNamespace create -> createNamespace(create, context);
      case TableCommand.DropNamespace drop -> dropNamespace(drop, context);
      case TableCommand.CreateTable create -> createTable(create, context, progress);
      case TableCommand.CreateTableAs create -> createTableAs(create, context, progress);
      case TableCommand.DropRelation drop when drop.view() -> views.drop(drop, context);
      case TableCommand.DropRelation drop -> dropTable(drop, context);
      case TableCommand.CreateView create -> views.create(create, context, progress);
      case TableCommand.AddColumn add -> addColumn(add, context);
      case TableCommand.DropColumn drop -> dropColumn(drop, context);
      case TableCommand.RenameColumn rename -> renameColumn(rename, context);
      case TableCommand.CommentColumn comment -> commentColumn(comment, context);
      case TableCommand.SetOptions set -> setOptions(set, context);
      case TableCommand.Optimize optimize -> optimize(optimize, context, progress);
      case TableCommand.Vacuum vacuum -> vacuum(vacuum, context);
      case TableCommand.RenameRelation rename when rename.view() ->
          views.rename(rename, context, progress);
      case TableCommand.RenameRelation rename -> renameTable(rename, context, progress);
    };
  }

  private CommandResult createNamespace(TableCommand.CreateNamespace create, QueryContext context) {
    Namespace namespace = create.namespace();
    access.requireCreate(namespace, context);
    boolean existing = catalogs.namespaces(context.caller()).namespaceExists(namespace);
    if (existing && create.ifNotExists()) {
      return CommandResults.status("namespace " + namespace + " already exists");
    }
    IcebergCatalogCalls.run(
        "create the namespace " + namespace,
        () -> catalogs.namespaces(context.caller()).createNamespace(namespace));
    return CommandResults.status("namespace " + namespace + " created");
  }

  private CommandResult dropNamespace(TableCommand.DropNamespace drop, QueryContext context) {
    Namespace namespace = drop.namespace();
    TableAccess.requireAdmin(context.caller(), "DROP NAMESPACE");
    boolean dropped =
        IcebergCatalogCalls.call(
            "drop the namespace " + namespace,
            () -> catalogs.namespaces(context.caller()).dropNamespace(namespace));
    if (!dropped && !drop.ifExists()) {
      throw new WeirException(
          ErrorCode.NAMESPACE_NOT_FOUND,
          "namespace " + namespace + " does not exist",
          "Run SHOW NAMESPACES to list the namespaces.");
    }
    return CommandResults.status(
        "namespace " + namespace + (dropped ? " dropped" : " does not exist"));
  }

  private CommandResult createTable(
      TableCommand.CreateTable create, QueryContext context, Progress progress) {
    TableIdentifier name = TableAccess.qualified(create.table(), context);
    TableDefinition definition = TableDefinition.declared(create.columns(), create.clauses());
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandResults.status("table " + name + " already exists");
    }
    progress.reportLineage(Derivation.ofEmptyTable(name.toString()), List.of());
    if (existing.isPresent() && create.orReplace()) {
      access.require(name, RelationKind.TABLE, Privilege.DROP, context);
      data.creation().replace(TableAccess.identifier(existing.get()), definition, context);
      return CommandResults.status("table " + name + " replaced");
    }
    requireAbsent(existing, name);
    data.creation().create(name, definition, context);
    return CommandResults.status("table " + name + " created");
  }

  private CommandResult createTableAs(
      TableCommand.CreateTableAs create, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(create.table(), context);
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandResults.status("table " + name + " already exists");
    }
    if (existing.isPresent() && create.orReplace()) {
      access.require(name, RelationKind.TABLE, Privilege.DROP, context);
    } else {
      requireAbsent(existing, name);
    }
    return CommandResults.count(
        data.createAs(create, existing.isPresent(), context, progress).rows());
  }

  static void requireAbsent(Optional<Relation> existing, TableIdentifier name) {
    if (existing.isPresent()) {
      boolean view = existing.get().getKind() == RelationKind.VIEW;
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          (view ? "view " : "table ") + TableAccess.identifier(existing.get()) + " already exists",
          "Choose another name, or drop the existing table or view first.");
    }
  }

  private CommandResult dropTable(TableCommand.DropRelation drop, QueryContext context) {
    TableIdentifier name = TableAccess.qualified(drop.name(), context);
    if (drop.ifExists() && access.find(name, context).isEmpty()) {
      return CommandResults.status("table " + name + " does not exist");
    }
    TableIdentifier exact = require(name, Privilege.DROP, context);
    IcebergCatalogCalls.run(
        "drop the table " + exact, () -> catalogs.tables(context.caller()).dropTable(exact, true));
    return CommandResults.status("table " + exact + " dropped");
  }

  private CommandResult addColumn(TableCommand.AddColumn add, QueryContext context) {
    TableIdentifier name = require(add.table(), Privilege.ALTER, context);
    Table table = load(name, context);
    String column = add.column().name();
    boolean existing = findColumn(table, column).isPresent();
    if (existing && add.ifNotExists()) {
      return CommandResults.status("column " + column + " already exists");
    }
    if (existing) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table already has a column " + column,
          "Choose another name.");
    }
    if (add.column().required()) {
      throw new WeirException(
          ErrorCode.NULL_NOT_ALLOWED,
          "a new column cannot be NOT NULL: existing rows have no value for it",
          "Remove NOT NULL from the column definition.");
    }
    if (table.schema().columns().size() >= TableDefinition.COLUMNS_MAX) {
      throw new WeirException(
          ErrorCode.TOO_MANY_COLUMNS,
          "the table already has the maximum of " + TableDefinition.COLUMNS_MAX + " columns",
          "Drop a column, or group related columns in a STRUCT.");
    }
    Type type = IcebergTypeMapping.declared(column, add.column().type(), new AtomicInteger());
    IcebergCatalogCalls.run(
        "add the column " + column,
        () -> table.updateSchema().addColumn(null, column, type, add.column().comment()).commit());
    return CommandResults.status("column " + column + " added");
  }

  private CommandResult dropColumn(TableCommand.DropColumn drop, QueryContext context) {
    TableIdentifier name = require(drop.table(), Privilege.ALTER, context);
    Table table = load(name, context);
    Optional<Types.NestedField> column = findColumn(table, drop.column());
    if (column.isEmpty() && drop.ifExists()) {
      return CommandResults.status("column " + drop.column() + " does not exist");
    }
    Types.NestedField field = column.orElseThrow(() -> unknownColumn(table, drop.column()));
    boolean sorted =
        table.sortOrder().fields().stream().anyMatch(f -> f.sourceId() == field.fieldId())
            || table.spec().fields().stream().anyMatch(f -> f.sourceId() == field.fieldId());
    if (table.schema().identifierFieldIds().contains(field.fieldId()) || sorted) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot drop column "
              + field.name()
              + ": it is part of the primary key, the sort order or the partitioning",
          "Copy the table with a different key: CREATE TABLE … PRIMARY KEY (…) AS SELECT.");
    }
    IcebergCatalogCalls.run(
        "drop the column " + field.name(),
        () -> table.updateSchema().deleteColumn(field.name()).commit());
    return CommandResults.status("column " + field.name() + " dropped");
  }

  private CommandResult renameColumn(TableCommand.RenameColumn rename, QueryContext context) {
    TableIdentifier name = require(rename.table(), Privilege.ALTER, context);
    Table table = load(name, context);
    String old =
        findColumn(table, rename.column())
            .orElseThrow(() -> unknownColumn(table, rename.column()))
            .name();
    Optional<Types.NestedField> conflicting = findColumn(table, rename.newName());
    if (conflicting.isPresent() && !conflicting.get().name().equals(old)) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table already has a column " + conflicting.get().name(),
          "Choose another name.");
    }
    IcebergCatalogCalls.run(
        "rename the column " + old,
        () -> table.updateSchema().renameColumn(old, rename.newName()).commit());
    return CommandResults.status("column " + old + " renamed to " + rename.newName());
  }

  private CommandResult commentColumn(TableCommand.CommentColumn comment, QueryContext context) {
    TableIdentifier name = require(comment.table(), Privilege.ALTER, context);
    Table table = load(name, context);
    String column =
        findColumn(table, comment.column())
            .orElseThrow(() -> unknownColumn(table, comment.column()))
            .name();
    String text = comment.comment().isEmpty() ? null : comment.comment();
    IcebergCatalogCalls.run(
        "set the comment of the column " + column,
        () -> table.updateSchema().updateColumnDoc(column, text).commit());
    return CommandResults.status("comment of column " + column + " set");
  }

  private CommandResult setOptions(TableCommand.SetOptions set, QueryContext context) {
    TableIdentifier name = require(set.table(), Privilege.ALTER, context);
    Map<String, String> properties = TableOptions.changes(set.options());
    Table table = load(name, context);
    if (properties.containsKey(RowExpiration.COLUMN)
        || properties.containsKey(RowExpiration.DAYS)) {
      Map<String, String> merged = new HashMap<>(table.properties());
      merged.putAll(properties);
      var unused = RowExpiration.of(table.schema(), merged);
    }
    IcebergCatalogCalls.run(
        "set the options of " + name,
        () -> {
          UpdateProperties update = table.updateProperties();
          properties.forEach(update::set);
          update.commit();
        });
    return CommandResults.status("options of " + name + " set");
  }

  private CommandResult optimize(
      TableCommand.Optimize optimize, QueryContext context, Progress progress)
      throws InterruptedException {
    Compaction.Outcome outcome = data.compact(optimize.table(), context, progress);
    return CommandResults.table(
            "files_removed", "BIGINT", "files_added", "BIGINT", "rows", "BIGINT", "bytes", "BIGINT")
        .add(outcome.removed(), outcome.added(), outcome.rows(), outcome.bytes())
        .result();
  }

  private CommandResult vacuum(TableCommand.Vacuum vacuum, QueryContext context) {
    CommandResults.Table result =
        CommandResults.table(
            "table",
            "VARCHAR",
            "orphan_files",
            "BIGINT",
            "orphan_bytes",
            "BIGINT",
            "skipped",
            "VARCHAR");
    for (Vacuum.Finding found :
        IcebergCatalogCalls.call("vacuum", () -> data.vacuum().run(vacuum, context))) {
      result.add(found.name(), found.orphans().size(), found.bytes(), found.skipped());
    }
    return result.result();
  }

  private CommandResult renameTable(
      TableCommand.RenameRelation rename, QueryContext context, Progress progress) {
    TableIdentifier name = require(rename.name(), Privilege.ALTER, context);
    TableIdentifier newName = newName(rename, name, context);
    access.requireCreate(newName.namespace(), context);
    requireAbsent(access.find(newName, context), newName);
    IcebergCatalogCalls.run(
        "rename the table " + name,
        () -> catalogs.tables(context.caller()).renameTable(name, newName));
    progress.reportLineage(Derivation.renamed(name.toString(), newName.toString()), List.of());
    return CommandResults.status("table " + name + " renamed to " + newName);
  }

  /** Returns the qualified new name. An unqualified name stays in the namespace of the old name. */
  static TableIdentifier newName(
      TableCommand.RenameRelation rename, TableIdentifier old, QueryContext context) {
    return rename.newName().namespace().isEmpty()
        ? TableIdentifier.of(old.namespace(), rename.newName().name())
        : TableAccess.qualified(rename.newName(), context);
  }

  private TableIdentifier require(TableIdentifier name, Privilege privilege, QueryContext context) {
    return TableAccess.identifier(access.require(name, RelationKind.TABLE, privilege, context));
  }

  private Table load(TableIdentifier name, QueryContext context) {
    return IcebergCatalogCalls.call(
        "load the table " + name, () -> catalogs.tables(context.caller()).loadTable(name));
  }

  private static Optional<Types.NestedField> findColumn(Table table, String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    Types.NestedField exact = table.schema().asStruct().field(name);
    return exact != null
        ? Optional.of(exact)
        : table.schema().columns().stream()
            .filter(field -> field.name().toLowerCase(Locale.ROOT).equals(folded))
            .findFirst();
  }

  private static WeirException unknownColumn(Table table, String name) {
    return NearestName.unknownColumn(
        name, table.schema().columns().stream().map(Types.NestedField::name).toList());
  }
}
