package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.function.RoundingWatch;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.WarningScope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Warns if PostgreSQL's dialect rounds a product of decimals. The macros in {@code operators.sql}
 * report such a product to the {@link RoundingWatch} that a variable of the connection names.
 * Stateless.
 */
public final class RoundedProducts {
  private static final String HINT = "Round the factors, or cast one to double precision.";

  public static final String WARNING =
      "A product was rounded to 18 decimal places, whereas PostgreSQL retains all digits. " + HINT;

  private static final Pattern PRODUCT = Pattern.compile("pg_op_multiply(_once)?\\(");

  private RoundedProducts() {}

  /** Returns the reaction to a rounded product; empty outside a {@link WarningScope}. */
  static Optional<Runnable> findListener(QueryContext context) {
    return WarningScope.find()
        .map(
            warnings ->
                context.deliversWarnings()
                    ? () -> warnings.accept(WARNING)
                    : () -> refuse("Flight SQL cannot send a warning"));
  }

  static void refuse(String reason) {
    throw new FunctionException(
        FunctionException.NOT_SUPPORTED,
        "a product needs more than 18 decimal places, and " + reason,
        HINT);
  }

  static boolean multiplies(ParsedStatement statement, Resolution resolution) {
    return resolution.texts(statement).anyMatch(PRODUCT.asPredicate());
  }

  static void set(Connection connection, RoundingWatch watch) throws SQLException {
    DuckEngine.execute(connection, "SET VARIABLE weir_rounding = " + watch.id());
  }
}
