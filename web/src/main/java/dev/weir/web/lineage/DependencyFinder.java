package dev.weir.web.lineage;

import dev.weir.content.ResourceDocument;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dashboards, notebooks and reports that depend on a table or column, directly or through
 * views. The gateway determines what each statement reads. Thread-safe.
 */
final class DependencyFinder {
  private static final List<ContentKind> KINDS =
      List.of(ContentKind.MODEL, ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.REPORT);

  /**
   * Maximum number of statements analyzed per search. Any further statement is assumed to possibly
   * use the table or column.
   */
  private static final int STATEMENTS_MAX = 2_000;

  private final ContentRepository content;
  private final QueryGateway gateway;

  DependencyFinder(ContentRepository content, QueryGateway gateway) {
    this.content = content;
    this.gateway = gateway;
  }

  /**
   * An object that reads a table or column.
   *
   * @param certain false if the dependency is assumed because a statement could not be analyzed
   */
  record Dependent(ContentSummary content, boolean certain) {}

  /**
   * Lists the dependents of a table or column.
   *
   * @param caller the requesting user; the result includes objects that they may not view
   * @param table the table as {@code namespace.table}
   * @param column a column of the table; null for any use of the table
   */
  List<Dependent> list(Caller caller, String table, @Nullable String column) {
    Search search = new Search(caller, table, column);
    for (ContentKind kind : KINDS) {
      content.list(caller.tenant(), kind).forEach(search::inspect);
    }
    return search.found;
  }

  private enum Use {
    NONE,
    POSSIBLE,
    CERTAIN
  }

  private final class Search {
    private final Caller caller;
    private final String table;
    private final @Nullable String column;
    private final List<Dependent> found = new ArrayList<>();
    private int statements;

    Search(Caller caller, String table, @Nullable String column) {
      this.caller = caller;
      this.table = table;
      this.column = column;
    }

    void inspect(ContentSummary summary) {
      boolean reads = summary.relations().contains(table);
      Use use = reads && column == null ? Use.CERTAIN : Use.NONE;
      // Analyze a notebook even if its recorded relations omit the table. That list may be
      // incomplete, because notebooks can be saved with invalid cells.
      if (use == Use.NONE && (reads || summary.key().kind() == ContentKind.NOTEBOOK)) {
        use = content.find(summary.key()).map(stored -> analyze(stored, reads)).orElse(Use.NONE);
      }
      if (use != Use.NONE) {
        found.add(new Dependent(summary, use == Use.CERTAIN));
      }
    }

    private Use analyze(StoredContent stored, boolean reads) {
      if (column != null && filtersOnColumn(stored)) {
        return Use.CERTAIN;
      }
      String name = table.substring(table.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
      Use strongest = Use.NONE;
      try {
        for (QueryRequest statement :
            ContentStatements.of(
                caller, stored, SourceResolver.current(content), gateway::describe)) {
          if (reads || statement.sql().toLowerCase(Locale.ROOT).contains(name)) {
            Use use = analyze(statement);
            strongest = use.compareTo(strongest) > 0 ? use : strongest;
          }
        }
      } catch (WeirException e) {
        return classifyFailure(e);
      }
      return strongest;
    }

    /**
     * Returns whether a dashboard filter targets the column. Such a use does not appear in the
     * dashboard's SQL.
     */
    private boolean filtersOnColumn(StoredContent stored) {
      return stored.key().kind() == ContentKind.DASHBOARD
          && ResourceWriter.fromTree(Dashboard.class, ResourceDocument.read(stored.resource()))
              .map(Dashboard::getSpec)
              .stream()
              .flatMap(
                  spec ->
                      spec.filters().stream()
                          .flatMap(filter -> filter.targets().stream())
                          .filter(
                              target ->
                                  target.table() != null
                                      && target.column().equalsIgnoreCase(column))
                          .map(
                              target ->
                                  target.table().contains(".")
                                      ? target.table()
                                      : spec.namespace() + "." + target.table()))
              .anyMatch(table::equalsIgnoreCase);
    }

    private Use analyze(QueryRequest statement) {
      if (++statements > STATEMENTS_MAX) {
        return Use.POSSIBLE;
      }
      try {
        StatementDescription description = gateway.describe(statement);
        if (!description.tables().contains(table)) {
          return Use.NONE;
        }
        Map<String, List<String>> columns = description.tableColumns();
        if (column == null) {
          return Use.CERTAIN;
        }
        if (columns == null) {
          return Use.POSSIBLE;
        }
        return columns.getOrDefault(table, List.of()).stream().anyMatch(column::equalsIgnoreCase)
            ? Use.CERTAIN
            : Use.NONE;
      } catch (WeirException e) {
        return classifyFailure(e);
      }
    }

    /**
     * Classifies a statement that could not be analyzed. An invalid or unauthorized statement is
     * assumed to possibly use the table or column. Server and authentication errors are rethrown.
     */
    private static Use classifyFailure(WeirException e) {
      if (e.code().httpStatus() >= 500 || e.code() == ErrorCode.UNAUTHENTICATED) {
        throw e;
      }
      return Use.POSSIBLE;
    }
  }
}
