package dev.weir.engine.command;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.MetaServiceCalls;
import dev.weir.engine.write.TableAccess;
import dev.weir.engine.write.TableCreator;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the effects of DDL on privileges, row filters and masks. Thread-safe. */
final class PolicyEffects {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyEffects.class);

  private final MetaServiceCalls meta;
  private final TableAccess access;

  PolicyEffects(MetaServiceCalls meta, TableAccess access) {
    this.meta = meta;
    this.access = access;
  }

  /**
   * Authorizes a rename, runs the command, and warns of each role to which its table is then
   * closed.
   */
  CommandResult run(
      TableCommand command,
      QueryContext context,
      Progress progress,
      TableCreator.Step<CommandResult> execution)
      throws InterruptedException {
    TableCommand change =
        command instanceof TableCommand.AlterIfExists alter ? alter.change() : command;
    TableIdentifier target =
        change instanceof TableCommand.RenameRelation rename
            ? authorize(rename, context)
            : targetOf(change, context);
    CommandResult result = execution.run();
    if (target != null) {
      try {
        access.find(target, context).ifPresent(table -> warn(table, context, progress));
      } catch (WeirException failure) {
        // The change has been made, so the statement must not fail.
        LOG.warn("cannot check the policies of a changed table: table={}", target, failure);
      }
    }
    return result;
  }

  /** Returns the new name, or null if the relation does not exist. */
  private @Nullable TableIdentifier authorize(
      TableCommand.RenameRelation rename, QueryContext context) {
    Relation relation = access.find(rename.name(), context).orElse(null);
    if (relation == null) {
      return null;
    }
    TableIdentifier newName =
        CatalogStatements.newName(rename, TableAccess.identifier(relation), context);
    access.requireRename(relation, newName, context);
    return newName;
  }

  /** Returns the relation whose columns the command can change. */
  private static @Nullable TableIdentifier targetOf(TableCommand command, QueryContext context) {
    return switch (command) {
      case TableCommand.CreateTable create -> TableAccess.qualified(create.table(), context);
      case TableCommand.CreateTableAs create -> TableAccess.qualified(create.table(), context);
      case TableCommand.CreateTableLike create -> targetOf(create.declared(), context);
      case TableCommand.CreateView create -> TableAccess.qualified(create.name(), context);
      case TableCommand.Undrop undrop -> TableAccess.qualified(undrop.table(), context);
      case TableCommand.AddColumn add -> add.table();
      case TableCommand.DropColumn drop -> drop.table();
      case TableCommand.RenameColumn rename -> rename.table();
      case TableCommand.AlterColumns alter -> alter.table();
      case TableCommand.Restore restore -> restore.table();
      default -> null;
    };
  }

  private void warn(Relation table, QueryContext context, Progress progress) {
    if (Scopes.isTemporary(table.getName().getNamespaceList())) {
      return;
    }
    ListClosedTablesRequest request =
        ListClosedTablesRequest.newBuilder()
            .setTenant(context.caller().tenant())
            .setName(table.getName())
            .setScope(Scopes.of(context.caller()))
            .build();
    for (ClosedTable closed : meta.call(stub -> stub.listClosedTables(request)).getTablesList()) {
      progress.warn(
          "%s is closed to the role %s: %s. Change the role's row filter or column masks to reopen it."
              .formatted(closed.getTable(), closed.getRole(), closed.getReason()));
    }
  }
}
