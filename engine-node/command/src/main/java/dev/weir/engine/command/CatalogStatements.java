package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.TableReplacement;
import dev.weir.engine.write.ddl.TableRestorer;
import dev.weir.engine.write.dml.QueryColumns;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.engine.write.maintenance.Vacuum;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.ResettableOption;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.engine.write.table.TableOptions;
import dev.weir.storage.iceberg.RowExpiration;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Creates and renames namespaces and tables, and dispatches all other DDL. */
final class CatalogStatements {
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final DataStatementExecutor data;
  private final ViewStatements views;
  private final QueryColumns queries;
  private final DropStatements drops;
  private final DroppedTables dropped;
  private final ColumnStatements columns;
  private final CommentStatements comments;
  private final TagStatements tags;
  private final DdlRetries retries = new DdlRetries();

  CatalogStatements(
      CatalogProvider catalogs,
      TableAccess access,
      DataStatementExecutor data,
      ViewStatements views,
      QueryColumns queries,
      DropStatements drops,
      DroppedTables dropped) {
    this.catalogs = catalogs;
    this.access = access;
    this.data = data;
    this.views = views;
    this.queries = queries;
    this.drops = drops;
    this.dropped = dropped;
    this.columns = new ColumnStatements(catalogs, access, data);
    this.tags = new TagStatements(catalogs, access);
    this.comments = new CommentStatements(catalogs, access);
  }

  CommandResult run(TableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return retries.run(command, context, () -> runOnce(command, context, progress));
  }

  private CommandResult runOnce(TableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case TableCommand.CreateNamespace create -> createNamespace(create, context);
      case TableCommand.DropNamespace drop -> drops.namespace(drop, context, progress);
      case TableCommand.CreateTable create -> createTable(create, context, progress);
      case TableCommand.CreateTableAs create -> createTableAs(create, context, progress);
      case TableCommand.CreateTableLike create ->
          createTable(
              new CopiedDefinition(catalogs, access).expand(create, context), context, progress);
      case TableCommand.DropRelation drop -> drops.relation(drop, context, progress);
      case TableCommand.Undrop undrop -> dropped.undrop(undrop, context, progress);
      case TableCommand.Purge purge -> dropped.purge(purge, context);
      case TableCommand.Restore restore -> restore(restore, context, progress);
      case TableCommand.AlterIfExists alter ->
          access.find(alter.name(), context).isPresent()
              ? run(alter.change(), context, progress)
              : CommandResults.status(
                  TableAccess.qualified(alter.name(), context) + " does not exist");
      case TableCommand.CreateView create -> views.create(create, context, progress);
      case TableCommand.AddColumn add -> columns.addColumn(add, context, progress);
      case TableCommand.DropColumn drop -> columns.dropColumn(drop, context);
      case TableCommand.AlterColumns alter -> columns.alterColumns(alter, context);
      case TableCommand.RenameColumn rename -> columns.renameColumn(rename, context);
      case TableCommand.SetDefault set -> columns.setDefault(set, context);
      case TableCommand.SetType set -> columns.setType(set, context);
      case TableCommand.SetRequired set -> columns.setRequired(set, context);
      case TableCommand.CommentColumn comment -> comments.column(comment, context);
      case TableCommand.CommentRelation comment -> comments.relation(comment, context);
      case TableCommand.CommentNamespace comment -> comments.namespace(comment, context);
      case TableCommand.SetOptions set -> setOptions(set, context);
      case TableCommand.CreateTag create -> tags.create(create, context);
      case TableCommand.DropTag drop -> tags.drop(drop, context);
      case TableCommand.Optimize optimize -> optimize(optimize, context, progress);
      case TableCommand.Vacuum vacuum -> vacuum(vacuum, context);
      case TableCommand.RenameRelation rename
          when rename.view() || isView(rename.name(), context) ->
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
    // Iceberg's REST client looks up a null key, which Map.of rejects.
    Map<String, String> properties = new HashMap<>();
    if (create.comment() != null) {
      properties.put(CommentStatements.PROPERTY, create.comment());
    }
    IcebergCatalogCalls.run(
        "create the namespace " + namespace,
        () -> catalogs.namespaces(context.caller()).createNamespace(namespace, properties));
    return CommandResults.status("namespace " + namespace + " created");
  }

  private CommandResult createTable(
      TableCommand.CreateTable create, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(create.table(), context);
    TableDefinition definition = TableDefinition.declared(create.columns(), create.clauses());
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandResults.status("table " + name + " already exists");
    }
    progress.reportLineage(Derivation.ofEmptyTable(name.toString()), List.of());
    if (existing.isPresent() && create.orReplace()) {
      access.require(name, RelationKind.TABLE, Privilege.DROP, context);
      replace(TableAccess.identifier(existing.get()), definition, context, progress);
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
    if (!create.withData()) {
      TableDefinition definition =
          TableDefinition.derived(
              queries.describe(create.query(), List.of(), context), create.clauses());
      progress.reportLineage(Derivation.ofEmptyTable(name.toString()), List.of());
      if (existing.isPresent()) {
        replace(TableAccess.identifier(existing.get()), definition, context, progress);
      } else {
        data.creation().create(name, definition, context);
      }
      return CommandResults.count(0);
    }
    return CommandResults.count(
        data.createAs(create, existing.isPresent(), context, progress).rows());
  }

  private void replace(
      TableIdentifier name, TableDefinition definition, QueryContext context, Progress progress)
      throws InterruptedException {
    Table existing = data.creation().loadReplaced(name, context);
    new TableReplacement(data.writer(), data.creation(), name, existing, definition, context)
        .writeEmpty(progress);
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

  private CommandResult setOptions(TableCommand.SetOptions set, QueryContext context) {
    TableIdentifier name = require(set.table(), Privilege.ALTER, context);
    Map<String, String> properties = TableOptions.changes(set.options());
    Table table = load(name, context);
    if (properties.containsKey(RowExpiration.COLUMN)
        || properties.containsKey(RowExpiration.DAYS)) {
      // Maintenance deletes the expired rows with its own privileges.
      RowPolicyCheck.requireUnrestricted(
          access.require(name, RelationKind.TABLE, Privilege.DELETE, context));
      Map<String, String> merged = new HashMap<>(table.properties());
      merged.putAll(properties);
      var unused = RowExpiration.of(table.schema(), merged);
    }
    if (!properties.getOrDefault(StreamOptions.VERSION_COLUMN, "").isEmpty()) {
      var unused = StreamOptions.versionColumn(table.schema(), properties);
    }
    IcebergCatalogCalls.run(
        "set the options of " + name,
        () -> {
          UpdateProperties update = table.updateProperties();
          properties.forEach(
              (property, value) -> {
                if (ResettableOption.isReset(property, value)) {
                  update.remove(property);
                } else {
                  update.set(property, value);
                }
              });
          update.commit();
        });
    return CommandResults.status("options of " + name + " set");
  }

  private CommandResult restore(
      TableCommand.Restore restore, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation =
        access.require(restore.table(), RelationKind.TABLE, Privilege.SELECT, context);
    for (Privilege privilege : List.of(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE)) {
      TableAccess.requirePrivilege(relation, privilege, context.caller());
    }
    RowPolicyCheck.requireUnrestricted(relation);
    TableIdentifier name = TableAccess.identifier(relation);
    long snapshot =
        new TableRestorer(data.writer())
            .restore(
                RelationName.of(relation.getName()),
                VerifiedCommits.load(catalogs, name, context),
                pinOf(restore),
                context.caller().admin()
                    || relation.getPolicy().getPrivilegesList().contains(Privilege.ALTER),
                context,
                progress);
    return CommandResults.status("table " + name + " restored to snapshot " + snapshot);
  }

  private static Pin pinOf(TableCommand.Restore restore) {
    try {
      return Pin.parse(restore.byTime(), restore.target());
    } catch (WeirException invalid) {
      throw new WeirException(
          invalid.code(),
          String.valueOf(invalid.getMessage()),
          "Write TO VERSION and an ID from SHOW SNAPSHOTS, or TO TIMESTAMP '2026-01-31 12:00:00'.",
          invalid);
    }
  }

  private CommandResult optimize(
      TableCommand.Optimize optimize, QueryContext context, Progress progress)
      throws InterruptedException {
    Compaction.Outcome outcome = data.compact(optimize, context, progress);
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

  /** As in PostgreSQL, ALTER TABLE … RENAME TO also renames a view. */
  private boolean isView(TableIdentifier name, QueryContext context) {
    return access.relation(name, context).getKind() == RelationKind.VIEW;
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
}
