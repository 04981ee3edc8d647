package dev.weir.engine.gateway;

import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which commands are audited and which object their audit log entries name. Audited
 * commands are loads, TRUNCATE, and changes to permissions, the catalog and connections. A
 * statement that may contain row values is logged by table name, never by its text.
 */
final class AuditObjects {
  private AuditObjects() {}

  /**
   * Returns the name of the object that a command acts on, for the audit log, or null if the
   * command is not audited.
   */
  static @Nullable String of(Command command, QueryContext context) {
    return switch (command) {
      case TableCommand.CreateTableAs create -> label("Table", create.table(), context);
      case TableCommand.CreateView create -> label("View", create.name(), context);
      case TableCommand.CreateTable create -> label("Table", create.table(), context);
      case TableCommand.DropRelation drop ->
          label(drop.view() ? "View" : "Table", drop.name(), context)
              + (drop.dependents() == TableCommand.Dependents.CASCADE ? " CASCADE" : "")
              + (drop.purge() ? " PURGE" : "");
      case TableCommand.CreateTableLike create -> of(create.declared(), context);
      case TableCommand.Undrop undrop -> label("Table", undrop.table(), context);
      case TableCommand.Purge purge -> label("Table", purge.table(), context);
      case TableCommand.Optimize optimize -> null;
      case TableCommand other -> context.request().sql();
      case DataCommand.Copy load -> label("Table", load.table(), context);
      case DataCommand.Truncate truncate -> label("Table", truncate.table(), context);
      case AccessCommand access -> context.request().sql();
      case ConnectionCommand.CreateConnection create -> "Connection " + create.name();
      case ConnectionCommand.DropConnection drop -> "Connection " + drop.name();
      case StreamCommand.CreateStream create -> "Stream " + create.name();
      case StreamCommand.DropStream drop -> "Stream " + drop.name();
      default -> null;
    };
  }

  private static String label(String kind, TableIdentifier name, QueryContext context) {
    return kind
        + " "
        + (name.hasNamespace() ? name : context.defaultNamespace() + "." + name.name());
  }
}
