package dev.weir.engine.execution.statement;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.result.IntervalGuard;
import dev.weir.sql.EditedText;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts a statement, with an {@link IntervalGuard} if its result needs one. Stateless. */
final class GuardedStart {
  private GuardedStart() {}

  /**
   * Finding the column types in advance takes another planning pass, which most statements skip. A
   * statement that returns intervals unexpectedly starts again, before any row is sent.
   */
  static ResultSet execute(DuckSession session, List<@Nullable Object> parameters)
      throws SQLException {
    List<EditedText.Edit> guard =
        session.needsTypesInAdvance()
            ? IntervalGuard.edits(session.sql(), plan(session, parameters))
            : List.of();
    if (guard.isEmpty()) {
      ResultSet result = session.execute(parameters);
      guard = IntervalGuard.edits(session.sql(), IntervalGuard.columns(result.getMetaData()));
      if (guard.isEmpty()) {
        return result;
      }
    }
    session.restartWith(guard);
    return session.execute(parameters);
  }

  private static List<ResultColumn> plan(DuckSession session, List<@Nullable Object> parameters)
      throws SQLException {
    try (PreparedStatement statement = session.connection().prepareStatement(session.sql())) {
      if (parameters.isEmpty() || !SessionDescription.isUnresolved(statement.getMetaData())) {
        return IntervalGuard.columns(statement.getMetaData());
      }
    }
    return describe(session, parameters);
  }

  /** Finds columns whose types depend on the parameters; empty if the values cannot be bound. */
  private static List<ResultColumn> describe(
      DuckSession session, List<@Nullable Object> parameters) {
    try (PreparedStatement statement =
        session.connection().prepareStatement("DESCRIBE " + session.sql())) {
      ParameterBinding.bind(statement, parameters);
      List<ResultColumn> columns = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          columns.add(new ResultColumn(rows.getString(1), rows.getString(2), true));
        }
      }
      return columns;
    } catch (SQLException e) {
      // The execution reports the error with its position, and a cancellation interrupts again.
      return List.of();
    }
  }
}
