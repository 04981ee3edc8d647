package dev.weir.database.jdbc;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs prepared statements for the repositories. Values are always bound as positional parameters.
 */
public final class JdbcStatements {
  private static final char NUL = 0;
  private static final char REPLACEMENT = 0xFFFD;

  private JdbcStatements() {}

  /** Maps a result row to a value. */
  @FunctionalInterface
  public interface RowMapper<T> {
    /** Reads the current row without moving the cursor. */
    T read(ResultSet row) throws SQLException;
  }

  /** Runs a DML statement and returns the number of affected rows. */
  public static int update(Connection connection, String sql, @Nullable Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      return statement.executeUpdate();
    }
  }

  /**
   * Like {@link #update}, for log tables such as the audit log. The character U+0000 in a string is
   * replaced instead of rejected, because a rejected entry would block the entries after it.
   */
  public static int updateLog(Connection connection, String sql, @Nullable Object... values)
      throws SQLException {
    return update(
        connection,
        sql,
        Arrays.stream(values)
            .map(value -> value instanceof String text ? replaceNul(text) : value)
            .toArray());
  }

  /** Replaces U+0000, which PostgreSQL cannot store, with U+FFFD. The length stays the same. */
  public static String replaceNul(String text) {
    return text.replace(NUL, REPLACEMENT);
  }

  /** Runs a query and returns all rows in result order. */
  public static <T> List<T> list(
      Connection connection, String sql, RowMapper<T> row, @Nullable Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      try (ResultSet rows = statement.executeQuery()) {
        List<T> found = new ArrayList<>();
        while (rows.next()) {
          found.add(row.read(rows));
        }
        return found;
      }
    }
  }

  /** Runs a query and returns its first row, if any. */
  public static <T> Optional<T> find(
      Connection connection, String sql, RowMapper<T> row, @Nullable Object... values)
      throws SQLException {
    List<T> found = list(connection, sql, row, values);
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
  }

  /**
   * Deletes the oldest rows of a tenant.
   *
   * @param table a table with a {@code tenant} column
   * @param time the timestamp column that orders the rows
   * @param retained number of rows to retain; fewer remain if timestamps tie
   * @return the number of deleted rows
   */
  public static int keepNewest(
      Connection connection, String table, String time, String tenant, int retained)
      throws SQLException {
    Optional<Long> newestTooOld =
        find(
            connection,
            "SELECT "
                + time
                + " FROM "
                + table
                + " WHERE tenant = ? ORDER BY "
                + time
                + " DESC LIMIT 1 OFFSET ?",
            row -> row.getLong(1),
            tenant,
            retained);
    return newestTooOld.isEmpty()
        ? 0
        : update(
            connection,
            "DELETE FROM " + table + " WHERE tenant = ? AND " + time + " <= ?",
            tenant,
            newestTooOld.get());
  }

  /**
   * Returns the time in epoch milliseconds from the database's clock, which all processes share. It
   * is the start of the transaction, or in MySQL of this statement.
   */
  public static long now(Connection connection) throws SQLException {
    if (connection.isWrapperFor(org.mariadb.jdbc.Connection.class)) {
      // MySQL's CURRENT_TIMESTAMP has whole seconds and no time zone.
      return find(
              connection,
              "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(3)) DIV 1000",
              row -> row.getLong(1))
          .orElseThrow();
    }
    return find(
            connection,
            "SELECT CURRENT_TIMESTAMP",
            row -> row.getObject(1, OffsetDateTime.class).toInstant().toEpochMilli())
        .orElseThrow();
  }

  private static void bind(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    for (int i = 0; i < values.length; i++) {
      // PostgreSQL cannot store NUL. Reject it on H2 too, so that content created in standalone
      // mode can be applied to a Kubernetes installation.
      if (values[i] instanceof String text && text.indexOf(NUL) >= 0) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "A value contains the character U+0000 (NUL) at position "
                + (text.indexOf(NUL) + 1)
                + ", which the metadata database cannot store.",
            "Remove the NUL character and try again. In SQL, write chr(0) instead.");
      }
      statement.setObject(i + 1, values[i]);
    }
  }
}
