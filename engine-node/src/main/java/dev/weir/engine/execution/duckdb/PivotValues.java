package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.EditedText;
import dev.weir.engine.analyzer.parse.PivotLists;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.duckdb.DuckDBConnection;

/**
 * Finds the values for {@link PivotLists} that are unknown. The engine does it when it plans a
 * PIVOT without a list: it reads the column and makes a type of its values, which would stay with
 * the connection; so the values are taken from there, and the type goes.
 */
final class PivotValues {
  private static final String TYPES =
      " FROM duckdb_types() WHERE starts_with(type_name, '__pivot_enum_')";

  private static final String DESCRIBE = "DESCRIBE ";

  private PivotValues() {}

  /** Edits that let {@link #fill} replace each unknown list of a query's text. */
  static List<EditedText.Edit> places(String text) {
    List<EditedText.Edit> places = new ArrayList<>();
    int at = text.indexOf(PivotLists.UNKNOWN);
    while (at >= 0) {
      int end = at + PivotLists.UNKNOWN.length();
      places.add(new EditedText.Edit(at, end, mark(places.size())));
      at = text.indexOf(PivotLists.UNKNOWN, end);
    }
    return places;
  }

  private static String mark(int index) {
    return " IN ('\u0002" + index + "')";
  }

  /** Tells a failure of a text that stood behind some other chars. */
  @FunctionalInterface
  interface Failures {
    WeirException of(SQLException failure, EditedText text, int before);
  }

  /**
   * The text with the values in their places.
   *
   * @param original what {@code text} was made of
   */
  static EditedText fill(
      DuckDBConnection connection, String original, EditedText text, Failures failures) {
    EditedText filled = text;
    for (int i = 0; filled.text().contains(mark(i)); i++) {
      // One at a time, so that it is certain whose values they are.
      EditedText open = filled.replacing(original, mark(i), "");
      try {
        filled = filled.replacing(original, mark(i), values(connection, open.text()));
      } catch (SQLException e) {
        throw failures.of(e, open, DESCRIBE.length());
      }
    }
    return filled;
  }

  private static String values(DuckDBConnection connection, String sql) throws SQLException {
    try {
      execute(connection, DESCRIBE + sql);
      List<String> values = new ArrayList<>();
      try (Statement statement = connection.createStatement();
          ResultSet made = statement.executeQuery("SELECT unnest(labels)" + TYPES)) {
        while (made.next()) {
          values.add(SqlText.string(made.getString(1)));
        }
      }
      // Without any, the engine answers with the other columns alone.
      return values.isEmpty() ? "" : " IN (" + String.join(", ", values) + ")";
    } finally {
      drop(connection);
    }
  }

  private static void drop(DuckDBConnection connection) throws SQLException {
    List<String> types = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet made = statement.executeQuery("SELECT type_name" + TYPES)) {
      while (made.next()) {
        types.add(made.getString(1));
      }
    }
    for (String type : types) {
      execute(connection, "DROP TYPE " + SqlText.name(type));
    }
  }

  private static void execute(DuckDBConnection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
