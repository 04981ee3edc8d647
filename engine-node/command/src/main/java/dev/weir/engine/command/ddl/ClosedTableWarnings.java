package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the row filters and masks that DDL has invalidated. Thread-safe. */
public record ClosedTableWarnings(TableAccess access) {
  private static final Logger LOG = LoggerFactory.getLogger(ClosedTableWarnings.class);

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

  /**
   * Like {@link #warnIfClosed}, for the policies whose subqueries read a dropped or renamed table.
   */
  void warnOfRemoval(Relation removed, QueryContext context, Progress progress) {
    if (removed.getKind() == RelationKind.VIEW
        || Scopes.isTemporary(removed.getName().getNamespaceList())) {
      return;
    }
    try {
      for (ClosedTable closed : listClosed(removed, context)) {
        progress.warn(
            WarningCode.BROKEN_DEPENDENT.of(
                "%s is closed to the role %s: %s. Restore that table, or change the role's row filter or column masks."
                    .formatted(closed.getTable(), closed.getRole(), closed.getReason())));
      }
    } catch (WeirException failure) {
      LOG.warn(
          "cannot check the policies that read a removed table: table={}",
          TableAccess.identifier(removed),
          failure);
    }
  }

  /** A subquery can close another table, whose name and columns the caller may not know. */
  private List<ClosedTable> listClosed(Relation changed, QueryContext context) {
    return access.listClosed(changed, context.caller()).stream()
        .map(
            closed ->
                isVisible(closed, changed, context)
                    ? closed
                    : closed.toBuilder()
                        .setTable("A table")
                        .setReason("its policy depends on " + TableAccess.identifier(changed))
                        .build())
        .distinct()
        .toList();
  }

  private boolean isVisible(ClosedTable closed, Relation changed, QueryContext context) {
    // A quoted name is not found, and so is hidden too.
    return context.caller().admin()
        || closed.getTable().replace("\"", "").equals(TableAccess.identifier(changed).toString())
        || access.find(TableIdentifier.parse(closed.getTable()), context).isPresent();
  }

  private void warn(Relation table, QueryContext context, Progress progress) {
    if (Scopes.isTemporary(table.getName().getNamespaceList())) {
      return;
    }

    for (ClosedTable closed : listClosed(table, context)) {
      progress.warn(
          WarningCode.BROKEN_DEPENDENT.of(
              "%s is closed to the role %s: %s. Change the role's row filter or column masks to reopen it; if they are still right, add a SQL comment to them."
                  .formatted(closed.getTable(), closed.getRole(), closed.getReason())));
    }
  }
}
