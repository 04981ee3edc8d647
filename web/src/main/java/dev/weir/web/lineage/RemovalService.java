package dev.weir.web.lineage;

import dev.weir.content.dependency.DependencyFinder;
import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.content.dependency.Dependent;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.Removal;
import dev.weir.database.content.ContentRepository;
import dev.weir.web.catalog.TableService;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Drops tables and columns unless that breaks content. SQL statements only warn of it. Thread-safe.
 */
public final class RemovalService {

  private final TableService tables;
  private final DependencyFinder dependents;

  public RemovalService(TableService tables, ContentRepository content, QueryGateway gateway) {
    this.tables = tables;
    this.dependents = new DependencyFinder(content, gateway);
  }

  /**
   * Drops a table or column with its data.
   *
   * @param column null for the whole table
   * @param force whether to skip the dependency check
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND, COLUMN_NOT_FOUND,
   *     PERMISSION_DENIED; BAD_REQUEST if a Table resource manages the table; IN_USE, naming the
   *     dependents
   */
  public void drop(
      Caller caller, String namespace, String name, @Nullable String column, boolean force) {
    TableService.Droppable target = tables.findDroppable(caller, namespace, name, column);
    if (!force) {
      Removal removal =
          new Removal(
              List.of(target.table()),
              target.column() == null ? Map.of() : Map.of(target.column(), Removal.DROPPED));
      List<Dependent> users = dependents.list(caller, removal, DependencyWarnings.EDIT_TIMEOUT);
      if (users.isEmpty() && target.column() == null) {
        // Content that is broken already can be repaired only while its table exists.
        users = dependents.listReaders(caller.tenant(), target.table());
      }
      if (!users.isEmpty()) {
        throw new WeirException(
            ErrorCode.IN_USE,
            (target.column() == null ? target.table() : "Column " + target.column())
                + " is used by "
                + String.join(", ", Dependent.describe(users, content -> content.mayRead(caller)))
                + ".",
            "Update the dependent objects first, or drop the table, view or column"
                + " anyway with force=true.");
      }
    }
    tables.drop(caller, target);
  }
}
