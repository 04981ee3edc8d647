package dev.weir.engine.execution.duckdb;

import dev.weir.sql.SqlText;
import dev.weir.sql.UserFunctions;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Replaces DuckDB's {@link UserFunctions}, which always return "duckdb", with macros that read a
 * variable of the connection. They fail on a connection that has no user. Stateless.
 */
public final class SessionUser {
  /** DuckDB folds this CASE to a constant, but would not fold the equivalent COALESCE. */
  private static final String MACRO =
      "CREATE MACRO %s() AS CASE WHEN getvariable('weir_user') IS NULL"
          + " THEN error('%s is not available in this expression')"
          + " ELSE getvariable('weir_user')::VARCHAR END";

  private SessionUser() {}

  static void defineMacros(Connection connection) throws SQLException {
    for (String name : UserFunctions.NAMES) {
      DuckEngine.execute(connection, MACRO.formatted(SqlText.name(name), name));
    }
  }

  public static void set(Connection connection, String user) throws SQLException {
    DuckEngine.execute(connection, "SET VARIABLE weir_user = " + SqlText.string(user));
  }

  public static void reset(Connection connection) throws SQLException {
    DuckEngine.execute(connection, "RESET VARIABLE weir_user");
  }
}
