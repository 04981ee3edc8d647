package dev.weir.engine.execution.duckdb;

import dev.weir.sql.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;

/**
 * Makes DuckDB's functions of the current time return the start of a transaction. Macros of the
 * same names read a variable of the connection, and are on its search path only for a statement of
 * a transaction. Stateless.
 */
public final class TransactionTime {
  private static final String SCHEMA = "memory.weir_transaction";

  /** The result type by function. Keywords such as {@code current_timestamp} call these too. */
  private static final Map<String, String> FUNCTIONS =
      Map.of(
          "now", "TIMESTAMPTZ",
          "get_current_timestamp", "TIMESTAMPTZ",
          "transaction_timestamp", "TIMESTAMPTZ",
          "current_localtimestamp", "TIMESTAMP",
          "current_date", "DATE",
          "today", "DATE",
          "get_current_time", "TIMETZ",
          "current_localtime", "TIMESTAMP::TIME");

  private TransactionTime() {}

  public static boolean replaces(String function) {
    return FUNCTIONS.containsKey(function);
  }

  static void defineMacros(Connection connection) throws SQLException {
    StringBuilder sql = new StringBuilder("CREATE SCHEMA " + SCHEMA);
    FUNCTIONS.forEach(
        (name, type) ->
            sql.append(
                "; CREATE MACRO %s.%s() AS getvariable('weir_now')::TIMESTAMPTZ::%s"
                    .formatted(SCHEMA, SqlText.name(name), type)));
    DuckEngine.execute(connection, sql.toString());
  }

  public static void set(Connection connection, Instant start) throws SQLException {
    DuckEngine.execute(connection, "SET VARIABLE weir_now = TIMESTAMPTZ '" + start + "'");
    DuckEngine.execute(
        connection,
        "SET search_path = coalesce(nullif(current_setting('search_path'), ''), 'memory.main') || ',"
            + SCHEMA
            + "'");
  }

  public static void reset(Connection connection) throws SQLException {
    DuckEngine.execute(
        connection,
        "SET search_path = replace(current_setting('search_path'), '," + SCHEMA + "', '')");
  }
}
