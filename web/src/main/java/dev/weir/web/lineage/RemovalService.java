package dev.weir.web.lineage;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.web.catalog.TableService;
import dev.weir.web.lineage.DependencyFinder.Dependent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Drops tables and columns unless dashboards, notebooks or reports depend on them. SQL DROP
 * statements have no such check. Thread-safe.
 */
public final class RemovalService {
  /** Maximum number of dependents named in an error. The remainder is reported as a count. */
  private static final int NAMES_MAX = 20;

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
      List<Dependent> users = dependents.list(caller, target.table(), target.column());
      if (!users.isEmpty()) {
        throw new WeirException(
            ErrorCode.IN_USE,
            (target.column() == null ? target.table() : "Column " + target.column())
                + " is used by "
                + names(caller, users)
                + ".",
            "Update the dependent objects first, or drop the table, view or column"
                + " anyway with force=true.");
      }
    }
    tables.drop(caller, target);
  }

  private static String names(Caller caller, List<Dependent> users) {
    List<String> names =
        users.stream()
            .filter(user -> user.content().mayRead(caller))
            .map(RemovalService::name)
            .collect(Collectors.toCollection(ArrayList::new));
    int hidden = users.size() - names.size();
    if (names.size() > NAMES_MAX) {
      String more = (names.size() - NAMES_MAX) + " more";
      names.subList(NAMES_MAX, names.size()).clear();
      names.add(more);
    }
    if (hidden > 0) {
      names.add(hidden + " that " + (hidden == 1 ? "is" : "are") + " not shared with you");
    }
    return String.join(", ", names);
  }

  private static String name(Dependent user) {
    ContentSummary content = user.content();
    return "the "
        + content.key().kind().label()
        + " '"
        + content.title()
        + "'"
        + (user.certain() ? "" : " (possibly: some of its queries could not be analyzed)");
  }
}
