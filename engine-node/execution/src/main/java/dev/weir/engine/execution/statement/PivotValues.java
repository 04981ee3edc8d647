package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.PivotLists;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.duckdb.DuckDBConnection;

/**
 * Fills in the IN lists that {@link PivotLists} marked as unknown. When DuckDB plans a PIVOT
 * without a list, it reads the column and creates an enum type from its values. This class reads
 * the values from that type and then drops the type, which would otherwise remain on the pooled
 * connection.
 */
final class PivotValues {
  private static final String TYPES =
      " FROM duckdb_types() WHERE starts_with(type_name, '__pivot_enum_')";

  private static final String DESCRIBE = "DESCRIBE ";

  private static final String LIST_HINT =
      "A PIVOT has columns only for the values in its rows, after any filters. For fixed columns,"
          + " list the values: ON column IN (…).";

  private PivotValues() {}

  /** Returns edits that mark each unknown list in a query for {@link #fill} to replace. */
  static List<EditedText.Edit> placeholderEdits(String text) {
    List<EditedText.Edit> edits = new ArrayList<>();
    int at = text.indexOf(PivotLists.UNKNOWN);
    while (at >= 0) {
      int end = at + PivotLists.UNKNOWN.length();
      edits.add(new EditedText.Edit(at, end, mark(edits.size())));
      at = text.indexOf(PivotLists.UNKNOWN, end);
    }
    return edits;
  }

  private static String mark(int index) {
    return " IN ('\u0002" + index + "')";
  }

  /** Translates an error in SQL text that was run with a prefix of {@code before} characters. */
  @FunctionalInterface
  interface ErrorTranslator {
    WeirException of(SQLException failure, EditedText text, int before);
  }

  /**
   * Returns the SQL with each placeholder for a PIVOT value list replaced by the actual values.
   *
   * @param original the text from which {@code text} was derived
   */
  static EditedText fill(
      DuckDBConnection connection, String original, EditedText text, ErrorTranslator errors) {
    EditedText filled = text;
    for (int i = 0; filled.text().contains(mark(i)); i++) {
      // Resolve one list at a time, so that the enum type belongs unambiguously to that list.
      EditedText open = filled.replacing(original, mark(i), "");
      try {
        filled = filled.replacing(original, mark(i), values(connection, open.text()));
      } catch (SQLException e) {
        throw explain(errors.of(e, open, DESCRIBE.length()));
      }
    }
    return filled;
  }

  /** Adds the remedy for missing columns. DuckDB has no error type for a result without any. */
  private static WeirException explain(WeirException failure) {
    String message = String.valueOf(failure.getMessage());
    String hint = LIST_HINT;
    if (message.startsWith("SELECT list is empty")) {
      message = "the result has no columns";
    } else if (failure.code() != ErrorCode.COLUMN_NOT_FOUND) {
      return failure;
    } else if (failure.hint() != null) {
      hint = failure.hint() + " " + LIST_HINT;
    }
    return new WeirException(failure.code(), message, hint, failure.position(), failure.getCause());
  }

  private static String values(DuckDBConnection connection, String sql) throws SQLException {
    try {
      DuckEngine.execute(connection, DESCRIBE + sql);
      List<String> values = new ArrayList<>();
      try (Statement statement = connection.createStatement();
          ResultSet result = statement.executeQuery("SELECT unnest(labels)" + TYPES)) {
        while (result.next()) {
          values.add(SqlText.string(result.getString(1)));
        }
      }
      // With no values, omit the list; DuckDB then returns only the other columns.
      return values.isEmpty() ? "" : " IN (" + String.join(", ", values) + ")";
    } finally {
      drop(connection);
    }
  }

  private static void drop(DuckDBConnection connection) throws SQLException {
    List<String> types = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT type_name" + TYPES)) {
      while (result.next()) {
        types.add(result.getString(1));
      }
    }
    for (String type : types) {
      DuckEngine.execute(connection, "DROP TYPE " + SqlText.name(type));
    }
  }
}
