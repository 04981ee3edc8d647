package dev.weir.engine.transaction;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.LogCommand;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.SetCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Decides which commands a transaction, or a request without a session, may run. Stateless. */
public final class ScopeRules {
  private ScopeRules() {}

  /**
   * Throws STATEMENT_NOT_SUPPORTED or PERMISSION_DENIED unless the caller's scope allows the
   * command.
   */
  public static void require(Command command, QueryContext context, TableAccess access) {
    Caller caller = context.caller();
    if (caller.inTransaction() && !takesPart(command)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          command.kind() + " cannot run in a transaction, because it could not be rolled back",
          TransactionStatements.OUTSIDE_HINT);
    }
    switch (command) {
      case TableCommand.CreateTable create -> requireSession(create.table(), context);
      case TableCommand.CreateTableAs create -> requireSession(create.table(), context);
      case TableCommand.CreateTableLike create ->
          requireSession(create.declared().table(), context);
      case TableCommand.CreateNamespace create -> requirePermanent(create.namespace());
      case TableCommand.CreateView create ->
          requirePermanent(TableAccess.qualified(create.name(), context).namespace());
      case TableCommand.RenameRelation rename when rename.view() ->
          requirePermanent(TableAccess.qualified(rename.newName(), context).namespace());
      default -> {}
    }
    requirePolicyRetained(command, context, access);
  }

  /**
   * Row filters and masks refer to columns by name. A caller who is subject to them could read past
   * them by moving a name.
   */
  private static void requirePolicyRetained(
      Command command, QueryContext context, TableAccess access) {
    switch (command) {
      case TableCommand.AlterIfExists alter ->
          requirePolicyRetained(alter.change(), context, access);
      case TableCommand.RenameColumn rename ->
          access.find(rename.table(), context).ifPresent(ScopeRules::requireUnrestricted);
      case TableCommand.AlterColumns alter ->
          alter.changes().forEach(change -> requirePolicyRetained(change, context, access));
      case TableCommand.DropColumn drop ->
          access.find(drop.table(), context).ifPresent(ScopeRules::requireUnrestricted);
      default -> {}
    }
  }

  private static void requireUnrestricted(Relation table) {
    if (table.getPolicy().getRowFiltersCount() > 0 || table.getPolicy().getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a row filter or column mask on "
              + TableAccess.identifier(table)
              + " applies to you, so you cannot rename or drop its columns",
          "Ask an administrator to change the table.");
    }
  }

  /** Returns whether all effects of the command go through the transaction's catalog. */
  public static boolean takesPart(Command command) {
    return switch (command) {
      case TableCommand.Optimize optimize -> false;
      case TableCommand.Vacuum vacuum -> false;
      case TableCommand.CommentNamespace comment -> false;
      case TableCommand.Undrop undrop -> false;
      case TableCommand.Purge purge -> false;
      case TableCommand.CreateTag create -> false;
      case TableCommand.DropTag drop -> false;
      case TableCommand.AlterIfExists alter -> takesPart(alter.change());
      case TableCommand other -> true;
      case DataCommand change -> true;
      case AccessCommand.ChangeGrant grant -> true;
      case ShowCommand show -> true;
      case LogCommand log -> !(log instanceof LogCommand.DiscardRecord);
      case SetCommand set -> true;
      case SessionCommand session -> session != SessionCommand.DISCARD_TEMP;
      default -> false;
    };
  }

  private static void requireSession(TableIdentifier table, QueryContext context) {
    if (isTemporary(TableAccess.qualified(table, context).namespace())
        && !Scopes.has(context.caller())) {
      throw needsSession("CREATE TEMP TABLE");
    }
  }

  static WeirException needsSession(String statement) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        statement + " needs a session, and this request has none",
        "Use the CLI, the console or Flight SQL, or send a session ID with the request.");
  }

  private static void requirePermanent(Namespace namespace) {
    if (isTemporary(namespace)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the namespace " + Scopes.TEMPORARY + " is reserved for temporary tables",
          "Choose another namespace.");
    }
  }

  private static boolean isTemporary(Namespace namespace) {
    return Scopes.isTemporary(List.of(namespace.levels()));
  }
}
