package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Determines the names of a query's result columns from table schemas alone. Stateless. */
final class ResultNames {
  private ResultNames() {}

  /**
   * Returns the names in order. If the request has no parameter values, as when a statement is
   * prepared, values of the inferred types are assumed.
   *
   * @throws WeirException if the query is invalid, with the position in the statement
   */
  static List<String> of(ComposedSql query, SessionOpener sessions, QueryContext context) {
    boolean unbound = !query.indexes().isEmpty() && context.request().parameters().isEmpty();
    QueryContext bound = unbound ? context : query.bind(context);
    try (SqlSession session = sessions.openEmpty(bound, query.text())) {
      try {
        // Bind the query on its own first, because DESCRIBE would shift the position of an error.
        session.connection().prepareStatement(session.sql()).close();
        return unbound ? assumed(session) : described(session, bound);
      } catch (SQLException failure) {
        throw session.failure(failure);
      }
    } catch (WeirException failure) {
      throw query.mapPosition(failure);
    }
  }

  private static List<String> assumed(SqlSession session) throws SQLException {
    List<String> types = ParameterTypes.find(session.connection(), session.sql(), Map.of());
    String sql = ParameterTypes.withCasts(session.sql(), types);
    try (PreparedStatement statement = session.connection().prepareStatement(sql)) {
      ResultSetMetaData columns = statement.getMetaData();
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        names.add(columns.getColumnName(i));
      }
      return names;
    }
  }

  private static List<String> described(SqlSession session, QueryContext bound)
      throws SQLException {
    try (PreparedStatement statement =
        session.connection().prepareStatement("DESCRIBE " + session.sql())) {
      ParameterBinding.bind(statement, bound.request().parameters());
      try (ResultSet columns = statement.executeQuery()) {
        List<String> names = new ArrayList<>();
        while (columns.next()) {
          names.add(columns.getString(1));
        }
        return names;
      }
    }
  }
}
