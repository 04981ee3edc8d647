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
                .filter(
                    cast ->
                        DecimalDigits.of(cast.type())
                            .withArray(false)
                            .equals(DecimalDigits.UNBOUNDED))
                .anyMatch(cast -> changes(cast, values.findValue(cast.operand())));
    return rounded ? List.of(Rounding.CONVERSION.warning()) : List.of();
  }

  /** A second cast to a decimal is also the translation of {@code round($1::numeric, 2)}. */
  private static boolean changes(Expr.Cast cast, @Nullable Object value) {
    if (!(cast.parent() instanceof Expr.Cast outer && outer.type().name().equals("DECIMAL"))) {
      return NumericPlaces.changes(value);
    }
    int places = DecimalDigits.of(outer.type()).scale();
    return places != NumericPlaces.ALL
        && NumericPlaces.listChanged(value)
            .anyMatch(number -> NumericPlaces.changes(number, Math.min(places, NumericPlaces.ALL)));
  }
}
