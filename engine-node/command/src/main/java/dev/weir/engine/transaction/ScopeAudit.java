package dev.weir.engine.transaction;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.analyzer.command.Audit;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;

/** Keeps audit log entries from claiming an effect on the permanent catalog. Stateless. */
public final class ScopeAudit {
  private ScopeAudit() {}

  /**
   * Names the temporary table that an unqualified target means, and marks a statement that takes
   * effect only with a COMMIT.
   */
  public static void amend(
      Descriptor statement, QueryContext context, TableAccess access, StatementUsage usage) {
    Caller caller = context.caller();
    String object = usage.auditObject();
    if (object == null || !Scopes.has(caller)) {
      return;
    }
    if (statement.audit() instanceof Audit.OfRelation audit
        && statement.target().tables().stream().anyMatch(table -> !table.change().creates())) {
      List<TableIdentifier> names =
          audit.names().stream().map(name -> preferTemporary(name, context, access)).toList();
      if (!names.equals(audit.names())) {
        object = new Audit.OfRelation(audit.type(), names, audit.options()).object(context);
      }
    }
    usage.auditAs(
        caller.inTransaction()
            ? object + " (pending in transaction " + caller.scope().transaction() + ")"
            : object);
  }

  private static TableIdentifier preferTemporary(
      TableIdentifier name, QueryContext context, TableAccess access) {
    TableIdentifier temporary = TableIdentifier.of(Scopes.TEMPORARY, name.name());
    return !name.hasNamespace() && access.find(temporary, context).isPresent() ? temporary : name;
  }
}
