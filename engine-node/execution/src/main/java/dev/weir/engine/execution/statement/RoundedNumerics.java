package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.WarningCode;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.dialect.function.RoundingWatch;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.WarningScope;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Warns if PostgreSQL's dialect rounds a numeric for one of the causes in {@link Rounding}. The
 * macros in {@code operators.sql} report it to the {@link RoundingWatch} that a variable of the
 * connection names. Stateless.
 */
public final class RoundedNumerics {
  private static final Pattern WATCHED =
      Pattern.compile(
          "pg_op_((multiply|divide)(_once)?|power|average|statistic|watched(_doubles)?)\\(");

  private RoundedNumerics() {}

  /**
   * Watches generated SQL, which can contain column defaults and CHECK constraints. Returns null if
   * that is needless, or if the connection has a watch already.
   */
  public static @Nullable RoundingWatch watch(
      Connection connection, String sql, QueryContext context) throws SQLException {
    Consumer<Rounding> listener = findListener(context).orElse(null);
    if (listener == null || !mayRound(sql) || isWatched(connection)) {
      return null;
    }
    RoundingWatch watch = RoundingWatch.open(listener);
    try {
      set(connection, watch);
      return watch;
    } catch (SQLException failure) {
      watch.close();
      throw failure;
    }
  }

  private static boolean isWatched(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT getvariable('weir_rounding')::BIGINT")) {
      return rows.next() && RoundingWatch.isOpen(rows.getLong(1));
    }
  }

  /** Returns the reaction to a rounded value; empty outside a {@link WarningScope}. */
  static Optional<Consumer<Rounding>> findListener(QueryContext context) {
    return WarningScope.find()
        .map(
            warnings ->
                context.deliversWarnings()
                    ? cause -> warnings.accept(WarningCode.ROUNDED_VALUE.of(cause.warning()))
                    : cause -> refuse(cause, "Flight SQL cannot send a warning"));
  }

  static void refuse(Rounding cause, String reason) {
    throw new FunctionException(
        FunctionException.NOT_SUPPORTED, cause.refusal() + ", and " + reason, cause.hint());
  }

  public static boolean mayRound(String sql) {
    return WATCHED.matcher(sql).find();
  }

  static boolean mayRound(ParsedStatement statement, Resolution resolution) {
    return resolution.texts(statement).anyMatch(RoundedNumerics::mayRound);
  }

  /** Makes the connection's later statements report to a watch. */
  public static void set(Connection connection, RoundingWatch watch) throws SQLException {
    DuckEngine.execute(connection, "SET VARIABLE weir_rounding = " + watch.id());
  }
}
