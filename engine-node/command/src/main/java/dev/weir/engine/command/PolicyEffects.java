package dev.weir.engine.command;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.WriteStep;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the effects of DDL on privileges, row filters and masks. Thread-safe. */
public final class PolicyEffects {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyEffects.class);

  private final TableAccess access;

  public PolicyEffects(TableAccess access) {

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
      WriteStep<CommandResult> execution)
      throws InterruptedException {
    TableCommand change =
        command instanceof TableCommand.AlterIfExists alter ? alter.change() : command;
    TableIdentifier target =
        change instanceof TableCommand.RenameRelation rename
            ? authorize(rename, context)
            : targetOf(change, context);
    CommandResult result = execution.run();
    if (target != null) {
      warnIfClosed(target, context, progress);
    }
    return result;
  }

  /**
   * Warns of each role to which a changed table is closed. Never fails, because the change has been
   * made.
   */
  public void warnIfClosed(TableIdentifier name, QueryContext context, Progress progress) {
    try {
      access.find(name, context).ifPresent(table -> warn(table, context, progress));
    } catch (WeirException failure) {
      LOG.warn("cannot check the policies of a changed table: table={}", name, failure);
    }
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

    for (ClosedTable closed : access.listClosed(table, context.caller())) {
      progress.warn(
          "%s is closed to the role %s: %s. Change the role's row filter or column masks to reopen it; if they are still right, add a SQL comment to them."
              .formatted(closed.getTable(), closed.getRole(), closed.getReason()));
    }
  }
}
