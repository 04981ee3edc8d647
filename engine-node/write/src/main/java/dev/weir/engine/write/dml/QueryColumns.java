package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Determines the columns of a query without running it. Thread-safe. */
public final class QueryColumns {
  private final SessionOpener sessions;

  public QueryColumns(SessionOpener sessions) {
    this.sessions = sessions;
  }

  public SessionOpener sessions() {
    return sessions;
  }

  /**
   * Returns the names and types of the query's columns in order, as reported by DuckDB's DESCRIBE.
   *
   * @param names aliases for the columns; empty to keep the query's own names
   * @throws WeirException if the query is invalid, with the position in the statement
   */
  public List<Map.Entry<String, String>> describe(
      SqlSlice query, List<String> names, QueryContext context) throws InterruptedException {
    return describe(query, names, context, session -> {});
  }

  /**
   * Like {@link #describe(SqlSlice, List, QueryContext)}, but lets the caller inspect the query's
   * session.
   *
   * @param check may reject the query by throwing
   */
  public List<Map.Entry<String, String>> describe(
      SqlSlice query, List<String> names, QueryContext context, Consumer<SqlSession> check)
      throws InterruptedException {
    ComposedSql text = composed(query, names);
    QueryContext bound = text.bind(context);
    CancellableSqlRunner run = new CancellableSqlRunner(bound, (rows, bytes, percent) -> {});
    QuerySource.OpenQuery open = QuerySource.openForColumns(sessions, bound, text, run);
    try (SqlSession session = open.session()) {
      check.accept(session);
      return open.columns();
    }
  }

  /** Returns the query's SQL with the given column aliases, as stored in a view. */
  public String text(SqlSlice query, List<String> names) {
    if (!query.parameters().isEmpty()) {
      SqlSlice.Parameter first = query.parameters().getFirst();
      throw query
          .statement()
          .error(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              query.offset() + first.offset(),
              first.length(),
              "a view cannot have parameters",
              "Replace the parameter with a literal value.");
    }
    return composed(query, names).text();
  }

  private static ComposedSql composed(SqlSlice query, List<String> names) {
    ComposedSql text = new ComposedSql();
    if (names.isEmpty()) {
      return text.add(query);
    }
    return text.add("SELECT * FROM (")
        .add(query)
        .add("\n) AS weir_view(" + SqlText.names(names) + ")");
  }
}
