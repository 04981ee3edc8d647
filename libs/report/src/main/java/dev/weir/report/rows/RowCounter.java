package dev.weir.report.rows;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.TokenSpan;
import org.jspecify.annotations.Nullable;

/** Counts the rows of a query whose result was truncated, for "first N of M rows". Thread-safe. */
public final class RowCounter {
  /** Timeout of the count query. It is short because the count is optional and delays the chart. */
  private static final long TIMEOUT_MILLIS = 5_000;

  private RowCounter() {}

  /**
   * Counts the rows that {@code query} returns without its row limit, for the same caller, filters
   * and point in time.
   *
   * @return null if counting fails or times out, or if the statement cannot be a subquery; the
   *     chart is then marked as truncated without a total
   */
  public static @Nullable Long count(QueryGateway gateway, QueryRequest query) {
    QueryRequest counting =
        query
            .withSql("SELECT count(*) FROM (\n" + withoutTerminator(query.sql()) + "\n)")
            .withTimeoutMillis(TIMEOUT_MILLIS)
            .withRowsMax(1);
    try {
      return gateway.runForJson(counting).readJsonRows(JsonMappers.STRICT, 1).at("/0/0").asLong();
    } catch (WeirException e) {
      return null;
    }
  }

  private static String withoutTerminator(String sql) {
    return TokenSpan.of(sql).withoutSemicolons().text();
  }
}
