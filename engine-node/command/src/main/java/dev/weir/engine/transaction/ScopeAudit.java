package dev.weir.engine.transaction;

import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.Audit;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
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
    if (statement.audit() instanceof Audit.OfRelation
        && statement.target() instanceof Target.Table table
        && !table.change().creates()
        && !table.name().hasNamespace()) {
      TableIdentifier temporary = TableIdentifier.of(Scopes.TEMPORARY, table.name().name());
      if (access.find(temporary, context).isPresent()) {
        object = "Table " + temporary;
      }
    }
    usage.auditAs(
        caller.inTransaction()
            ? object + " (pending in transaction " + caller.transaction() + ")"
            : object);
  }
}
