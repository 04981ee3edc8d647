package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warns where a cast to numeric rounds a parameter. No macro can check it, because DuckDB would no
 * longer infer the parameter's type. Stateless.
 */
public final class RoundedParameters {
  private RoundedParameters() {}

  /** Returns the warnings for a statement that was translated from PostgreSQL's dialect. */
  public static List<String> warnings(
      ParsedStatement statement, List<@Nullable Object> parameters) {
    ComparedValues values = new ComparedValues(List.of(), List.of(), parameters);
    boolean rounded =
        !parameters.isEmpty()
            && statement.root().findAll(Expr.Cast.class).stream()
                .filter(cast -> DecimalDigits.of(cast.type()).equals(DecimalDigits.UNBOUNDED))
                .filter(cast -> !isRoundedAgain(cast))
                .anyMatch(cast -> NumericPlaces.changes(values.findValue(cast.operand())));
    return rounded ? List.of(Rounding.CONVERSION.warning()) : List.of();
  }

  /** Recognizes the translation of {@code round($1::numeric, 2)}. */
  private static boolean isRoundedAgain(Expr.Cast cast) {
    return cast.parent() instanceof Expr.Cast outer && outer.type().name().equals("DECIMAL");
  }
}
