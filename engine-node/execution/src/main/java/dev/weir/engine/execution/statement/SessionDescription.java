package dev.weir.engine.execution.statement;

import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.engine.result.IntervalGuard;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the result columns and parameters of a session's statement without running it. */
public final class SessionDescription {
  /** The statement kind of every query. */
  public static final String KIND = "SELECT";

  private SessionDescription() {}

  /** Returns the result columns, assuming parameter values of the inferred types. */
  public static List<ResultColumn> listColumns(DuckSession session) {
    try {
      PreparedStatement statement = session.prepared();
      List<String> types =
          statement.getParameterMetaData().getParameterCount() == 0
              ? List.of()
              : ParameterTypes.find(session.connection(), session.sql(), Map.of());
      return columns(session, statement, types);
    } catch (SQLException e) {
      throw session.failure(e);
    }
  }

  /**
   * Describes the statement.
   *
   * @param parameters values that determine the column types; if empty, values of the inferred
   *     parameter types are assumed
   * @throws dev.weir.contracts.error.WeirException if the statement fails to bind
   */
  public static StatementDescription describe(
      DuckSession session, List<@Nullable Object> parameters) {
    try {
      PreparedStatement statement = session.prepared();
      int count = statement.getParameterMetaData().getParameterCount();
      List<String> types =
          count == 0
              ? List.of()
              : ParameterTypes.findForClient(
                  session.connection(), session.sql(), Map.of(), number -> number);
      List<String> tables = session.tables().stream().map(PinnedTable::name).toList();
      List<ResultColumn> columns =
          count > 0 && parameters.size() == count
              ? columns(session, parameters)
              : columns(session, statement, types);
      return new StatementDescription(
          KIND, columns, types, tables, session.tableColumns(), StatementEffect.READ_ONLY);
    } catch (SQLException e) {
      throw session.failure(e);
    }
  }

  private static List<ResultColumn> columns(
      DuckSession session, PreparedStatement statement, List<String> types) throws SQLException {
    ResultSetMetaData meta = statement.getMetaData();
    if (types.isEmpty() && session.hasDataDependentColumns() && isUnresolved(meta)) {
      // A PIVOT of no rows has no value list, so DuckDB binds it only when it runs.
      return columns(session, List.of());
    }
    if (types.isEmpty() || !isUnresolved(meta)) {
      return columns(meta);
    }
    List<ResultColumn> untyped = columns(session, Collections.nCopies(types.size(), null));
    String sql = ParameterTypes.withCasts(session.sql(), types);
    try (PreparedStatement typed = session.connection().prepareStatement(sql)) {
      return withNames(columns(typed.getMetaData()), untyped);
    } catch (SQLException wrongGuess) {
      return untyped;
    }
  }

  /**
   * Restores the original result column names. DuckDB names a column without an alias after its
   * expression, so the casts added around parameters changed those names.
   */
  private static List<ResultColumn> withNames(
      List<ResultColumn> columns, List<ResultColumn> names) {
    List<ResultColumn> named = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      named.add(new ResultColumn(names.get(i).name(), columns.get(i).type(), true));
    }
    return named;
  }

  /**
   * Returns whether DuckDB left the result columns unresolved, as it does when they depend on a
   * parameter of unknown type.
   */
  static boolean isUnresolved(ResultSetMetaData meta) throws SQLException {
    String type = meta.getColumnTypeName(1);
    return meta.getColumnCount() == 1 && (type.equals("INVALID") || type.equals("UNKNOWN"));
  }

  private static List<ResultColumn> columns(DuckSession session, List<@Nullable Object> values)
      throws SQLException {
    String sql = "SELECT * FROM (" + session.sql().strip().replaceAll(";+$", "") + "\n) LIMIT 0";
    try (PreparedStatement statement = session.connection().prepareStatement(sql)) {
      ParameterBinding.bind(statement, values);
      try (ResultSet result = statement.executeQuery()) {
        return columns(result.getMetaData());
      }
    }
  }

  private static List<ResultColumn> columns(ResultSetMetaData meta) throws SQLException {
    List<ResultColumn> columns = new ArrayList<>();
    for (int i = 1; i <= meta.getColumnCount(); i++) {
      String name = IntervalGuard.resultName(meta.getColumnName(i));
      columns.add(new ResultColumn(name, meta.getColumnTypeName(i), true));
    }
    return columns;
  }
}
