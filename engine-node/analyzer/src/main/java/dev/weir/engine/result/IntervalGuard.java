package dev.weir.engine.result;

import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * A projection that fails on the intervals whose overflow {@link ArrowDrain} cannot detect. Time
 * parts that differ by 2^61 microseconds are equal after DuckDB's export to Arrow, so only SQL can
 * distinguish them. Stateless.
 */
public final class IntervalGuard {
  /** Matches 100 million hours or more in the text of a value, which includes nested intervals. */
  private static final String GUARDED =
      """
      CASE WHEN regexp_matches(CAST(#%1$s AS VARCHAR), '\\d{9}:\\d\\d:\\d\\d') \
      THEN error('the result has an interval whose time part exceeds 2,562,047 hours; cast it to VARCHAR') \
      ELSE #%1$s END""";

  private IntervalGuard() {}

  /** Returns a query with the same result and the guard; empty if no column has intervals. */
  public static Optional<String> add(String sql, ResultSetMetaData columns) throws SQLException {
    StringJoiner items = new StringJoiner(", ");
    boolean found = false;
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      boolean intervals = columns.getColumnTypeName(i).contains("INTERVAL");
      found |= intervals;
      String value = intervals ? GUARDED.formatted(i) : "#" + i;
      items.add(value + " AS " + SqlText.name(columns.getColumnName(i)));
    }
    return found
        ? Optional.of(
            "SELECT %s FROM (%s)".formatted(items, TokenSpan.of(sql).withoutSemicolons().text()))
        : Optional.empty();
  }

  /** Like {@link #add(String, ResultSetMetaData)}, but plans the query to find its columns. */
  public static Optional<String> add(String sql, Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return add(sql, statement.getMetaData());
    }
  }
}
