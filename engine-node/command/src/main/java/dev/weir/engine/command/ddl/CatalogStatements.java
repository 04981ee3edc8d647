package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ConstraintCommand;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.transaction.TemporaryNames;
import dev.weir.engine.write.ddl.TableCreator;
import dev.weir.engine.write.ddl.TableReplacement;
import dev.weir.engine.write.dml.QueryColumns;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.ReplicaGuard;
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
public final class CatalogStatements {
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final WriteServices data;
  private final TableCreator creation;
  private final ViewStatements views;
  private final QueryColumns queries;
  private final DropStatements drops;
  private final DynamicTableHandler dynamicTables;
  private final ColumnStatements columns;
  private final ConstraintStatements constraints;
  private final CommentStatements comments;
  private final MaintenanceStatements maintenance;

  public CatalogStatements(
      CatalogProvider catalogs,
      TableAccess access,
      WriteServices data,
      ViewStatements views,
      QueryColumns queries,
      DropStatements drops,
      DroppedTables dropped,
      DynamicTableHandler dynamicTables) {
    this.catalogs = catalogs;
    this.access = access;
    this.data = data;
    this.creation = new TableCreator(catalogs, access);
    this.views = views;
    this.queries = queries;
    this.drops = drops;
    this.dynamicTables = dynamicTables;
    this.columns = new ColumnStatements(catalogs, access, data.writer());
    this.constraints = new ConstraintStatements(catalogs, access, data);
    this.maintenance = new MaintenanceStatements(catalogs, access, data, dropped);
    this.comments = new CommentStatements(catalogs, access);
  }

  public CommandOutput run(TableCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case TableCommand.CreateNamespace create -> createNamespace(create, context, progress);
      case TableCommand.DropNamespace drop -> drops.namespace(drop, context, progress);
      case TableCommand.CreateTable create -> createTable(create, context, progress);
      case TableCommand.CreateTableAs create -> createTableAs(create, context, progress);
      case TableCommand.CreateTableLike create ->
          createTable(
              new CopiedDefinition(catalogs, access).expand(create, context), context, progress);
      case TableCommand.DropRelation drop -> drops.relation(drop, context, progress);
      case TableCommand.DropDynamic(TableCommand.DropRelation drop) -> {
        access.find(drop.names().getFirst(), context).ifPresent(dynamicTables::requireDynamic);
        yield drops.relation(drop, context, progress);
      }
      case TableCommand.AlterIfExists alter -> alterIfExists(alter, context, progress);
      case TableCommand.CreateView create -> {
        TemporaryNames.requireSession(create.name(), context);
        yield views.create(create, context, progress);
      }
      case TableCommand.CommentRelation comment -> comments.relation(comment, context);
      case TableCommand.CommentNamespace comment -> comments.namespace(comment, context);
      case TableCommand.SetOptions set -> setOptions(set, context);
      case TableCommand.RenameRelation rename -> rename(rename, context, progress);
      case MacroCommand macro ->
          new MacroStatements(catalogs, access, queries.sessions(), drops)
              .run(macro, context, progress);
      case ColumnCommand change ->
          columns.run(new NamedTypes(catalogs, access, context).resolve(change), context, progress);
      case ConstraintCommand change -> constraints.run(change, context, progress);
      case MaintenanceCommand operation -> maintenance.run(operation, context, progress);
    };
  }

  private CommandOutput alterIfExists(
      TableCommand.AlterIfExists alter, QueryContext context, Progress progress)
      throws InterruptedException {
    return Retries.getInterruptibly(
        ConflictRetries.MISSING_TABLE,
        () ->
            access.find(alter.name(), context).isPresent()
                ? run(alter.change(), context, progress)
                : CommandOutput.status(
                    TableAccess.qualified(alter.name(), context) + " does not exist"));
  }

  private CommandOutput createNamespace(
      TableCommand.CreateNamespace create, QueryContext context, Progress progress) {
    Namespace namespace = create.namespace();
    TemporaryNames.requirePermanent(namespace);
    access.requireCreate(namespace, context);
    boolean existing = catalogs.namespaces(context.caller()).namespaceExists(namespace);
    if (existing && create.ifNotExists()) {
      return CommandOutput.status("namespace " + namespace + " already exists");
    }
    Optional<Namespace> variant =
        access.listClosestNamespaces(namespace, context).stream()
            .map(TableAccess::namespace)
            .findFirst();
    // Iceberg's REST client looks up a null key, which Map.of rejects.
    Map<String, String> properties = new HashMap<>();
    if (create.comment() != null) {
      properties.put(CommentStatements.PROPERTY, create.comment());
    }
    IcebergCatalogCalls.run(
        "create the namespace " + namespace,
        () -> catalogs.namespaces(context.caller()).createNamespace(namespace, properties));
    variant.ifPresent(
        other ->
            progress.warn(
                WarningCode.SIDE_EFFECT.of(
                    "The namespaces %s and %s differ only in case, so a statement that names a table in one can read, replace or drop that table in the other. Use only one of them."
                        .formatted(namespace, other))));
    return CommandOutput.status("namespace " + namespace + " created");
  }

  private CommandOutput createTable(
      TableCommand.CreateTable create, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(create.table(), context);
    TemporaryNames.requireSession(name, context);
    TableDefinition declared =
        TableDefinition.declared(
            new NamedTypes(catalogs, access, context).resolve(create.columns()), create.clauses());
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandOutput.status("table " + name + " already exists");
    }
    TableDefinition definition =
        constraints.declare(name, declared, create.clauses().constraints(), context);
    ConstraintStatements.warn(definition, context, progress);
    progress.reportLineage(Derivation.ofEmptyTable(name.toString()), List.of());
    if (existing.isPresent() && create.orReplace()) {
      access.require(name, RelationKind.TABLE, Privilege.DROP, context);
      replace(TableAccess.identifier(existing.get()), definition, context, progress);
      return CommandOutput.status("table " + name + " replaced");
    }
    requireAbsent(existing, name);
    creation.create(name, definition, context);
    return CommandOutput.status("table " + name + " created");
  }

  private CommandOutput createTableAs(
      TableCommand.CreateTableAs create, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(create.table(), context);
    TemporaryNames.requireSession(name, context);
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandOutput.skipped("table " + name + " already exists");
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
        creation.create(name, definition, context);
      }
      return CommandOutput.count(0);
    }
    return CommandOutput.count(
        data.scheduled().createAs(create, existing.isPresent(), context, progress).rows());
  }

  private void replace(
      TableIdentifier name, TableDefinition definition, QueryContext context, Progress progress)
      throws InterruptedException {
    Table existing = creation.loadReplaced(name, context);
    new TableReplacement(data.writer(), creation, name, existing, definition, context)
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

  private CommandOutput setOptions(TableCommand.SetOptions set, QueryContext context) {
    access
        .find(set.table(), context)
        .ifPresent(found -> dynamicTables.checkOptions(found, set.options()));
    TableIdentifier name = require(set.table(), Privilege.ALTER, context);
    Map<String, String> properties = TableOptions.changes(set.options());
    Table table = catalogs.loadTable(name, context.caller());
    if (properties.containsKey(RowExpiration.COLUMN)
        || properties.containsKey(RowExpiration.DAYS)) {
      // Maintenance deletes the expired rows with its own privileges.
      Relation relation = access.require(name, RelationKind.TABLE, Privilege.DELETE, context);
      RowPolicyCheck.requireUnrestricted(relation);
      RowPolicyCheck.requireAllRows(relation, Privilege.DELETE);
      Map<String, String> merged = new HashMap<>(table.properties());
      merged.putAll(properties);
      var unused = RowExpiration.of(table.schema(), merged);
    }
    if (!properties.getOrDefault(StreamOptions.VERSION_COLUMN, "").isEmpty()) {
      ReplicaGuard.check(table.properties());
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
    return CommandOutput.status("options of " + name + " set");
  }

  private CommandOutput rename(
      TableCommand.RenameRelation rename, QueryContext context, Progress progress) {
    Relation relation = access.relation(rename.name(), context);
    if (relation.getKind() == RelationKind.VIEW
        && !Scopes.isTemporary(relation.getName().getNamespaceList())) {
      TemporaryNames.requirePermanent(TableAccess.qualified(rename.newName(), context).namespace());
    }
    TableIdentifier newName = newName(rename, TableAccess.identifier(relation), context);
    access.requireRename(relation, newName, context);
    // As in PostgreSQL, ALTER TABLE … RENAME TO also renames a view.
    CommandOutput result =
        rename.view() || relation.getKind() == RelationKind.VIEW
            ? views.rename(rename, context, progress)
            : renameTable(rename, context, progress);
    ClosedTableWarnings warnings = new ClosedTableWarnings(access);
    warnings.warnIfClosed(newName, context, progress);
    warnings.warnOfRemoval(relation, context, progress);
    return result;
  }

  private CommandOutput renameTable(
      TableCommand.RenameRelation rename, QueryContext context, Progress progress) {
    Relation table = access.require(rename.name(), RelationKind.TABLE, Privilege.ALTER, context);
    TableIdentifier name = TableAccess.identifier(table);
    TableIdentifier newName = newName(rename, name, context);
    Runnable moveDefinition = dynamicTables.prepareRename(table, newName, context.caller());
    access.requireCreate(newName.namespace(), context);
    requireAbsent(access.find(newName, context), newName);
    IcebergCatalogCalls.run(
        "rename the table " + name,
        () -> catalogs.tables(context.caller()).renameTable(name, newName));
    moveDefinition.run();
    ReplicaGuard.release(catalogs, newName, context);
    progress.reportLineage(Derivation.renamed(name.toString(), newName.toString()), List.of());
    return CommandOutput.status("table " + name + " renamed to " + newName);
  }

  /**
   * Returns the qualified new name. Unless the statement names another namespace, that is the
   * relation's own, whose case can differ from the written name.
   */
  static TableIdentifier newName(
      TableCommand.RenameRelation rename, TableIdentifier old, QueryContext context) {
    return rename.newName().namespace().equals(rename.name().namespace())
        ? TableIdentifier.of(old.namespace(), rename.newName().name())
        : TableAccess.qualified(rename.newName(), context);
  }

  private TableIdentifier require(TableIdentifier name, Privilege privilege, QueryContext context) {
    return TableAccess.identifier(access.require(name, RelationKind.TABLE, privilege, context));
  }
}
