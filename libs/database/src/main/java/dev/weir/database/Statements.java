package dev.weir.database;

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

/** The ways in which repositories use a prepared statement. Values only ever go in by place. */
public final class Statements {
  private static final char NUL = 0;
  private static final char REPLACEMENT = 0xFFFD;

  private Statements() {}

  /** Makes a value of the current row. */
  @FunctionalInterface
  public interface Row<T> {
    /** The value; the cursor is not moved. */
    T read(ResultSet row) throws SQLException;
  }

  /** Runs a change and says how many rows it touched. */
  public static int update(Connection connection, String sql, @Nullable Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      return statement.executeUpdate();
    }
  }

  /**
   * As {@link #update}, for a log: U+0000 in a string is replaced instead of refused, because one
   * entry must not block those after it.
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

  /** Every row, in the order of the statement. */
  public static <T> List<T> list(
      Connection connection, String sql, Row<T> row, @Nullable Object... values)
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

  /** The first row, or none. */
  public static <T> Optional<T> find(
      Connection connection, String sql, Row<T> row, @Nullable Object... values)
      throws SQLException {
    List<T> found = list(connection, sql, row, values);
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
  }

  /**
   * Deletes the oldest rows of a tenant.
   *
   * @param table with a column {@code tenant}
   * @param time its column that says how old a row is
   * @param kept so many rows stay, or fewer when some are equally old
   * @return how many went
   */
  static int keepNewest(Connection connection, String table, String time, String tenant, int kept)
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
            kept);
    return newestTooOld.isEmpty()
        ? 0
        : update(
            connection,
            "DELETE FROM " + table + " WHERE tenant = ? AND " + time + " <= ?",
            tenant,
            newestTooOld.get());
  }

  /**
   * The time by the clock of the database, the same for every process that uses it, in milliseconds
   * since 1970; of the start of the transaction.
   */
  public static long now(Connection connection) throws SQLException {
    return find(
            connection,
            "SELECT CURRENT_TIMESTAMP",
            row -> row.getObject(1, OffsetDateTime.class).toInstant().toEpochMilli())
        .orElseThrow();
  }

  private static void bind(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    for (int i = 0; i < values.length; i++) {
      // Also on H2, so that content from standalone mode can be applied to a cluster.
      if (values[i] instanceof String text && text.indexOf(NUL) >= 0) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "A value contains the character U+0000 (NUL) at position "
                + (text.indexOf(NUL) + 1)
                + ", which the metadata database cannot store.",
            "Remove the character and try again. In SQL, write chr(0) instead.");
      }
      statement.setObject(i + 1, values[i]);
    }
  }
}
