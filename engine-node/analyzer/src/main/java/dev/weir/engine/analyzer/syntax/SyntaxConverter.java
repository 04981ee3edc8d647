package dev.weir.engine.analyzer.syntax;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;

/** A DuckDB instance that converts between SQL and the JSON of syntax trees. */
@FunctionalInterface
public interface SyntaxConverter {
  /** Runs a query that has one string parameter and returns one string. */
  String convert(String query, String input);

  /**
   * Defines functions of the {@link dev.weir.engine.analyzer.function.FunctionLibrary} that a
   * parsed statement calls. An instance that never binds statements need not.
   */
  default void define(Set<String> functions) {}

  /** Implements {@link #convert} on a connection. */
  static String run(Connection connection, String query, String input) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      return run(statement, input);
    }
  }

  /** Implements {@link #convert} with the prepared query. */
  static String run(PreparedStatement query, String input) throws SQLException {
    query.setString(1, input);
    try (ResultSet result = query.executeQuery()) {
      result.next();
      return result.getString(1);
    }
  }
}
