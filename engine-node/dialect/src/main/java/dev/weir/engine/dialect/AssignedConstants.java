package dev.weir.engine.dialect;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.dialect.query.FloatRange;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TypeName;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the literals and parameters that a statement assigns to numeric and real columns. A macro
 * for each of them would slow down a large INSERT.
 *
 * @param parameters null for a batch, whose parameters are not constants
 * @param warnings receives a warning for each constant that its column rounds
 */
public record AssignedConstants(
    @Nullable List<@Nullable Object> parameters, Consumer<String> warnings) {
  private static final List<String> KEYWORDS = List.of("ARRAY", "NULL", "CAST", "AS");
  private static final List<String> TYPES =
      List.of("NUMERIC", "DECIMAL", "REAL", "FLOAT", "FLOAT4", "FLOAT8", "DOUBLE", "PRECISION");

  boolean isBatch() {
    return parameters == null;
  }

  /** Returns whether the parameters have values, so that their types need not be inferred. */
  boolean isBound() {
    return parameters == null || !parameters.isEmpty();
  }

  /** Returns whether a parameter's value may be a float, which a decimal or real can change. */
  boolean mayBeFloat(SqlSlice.Parameter parameter) {
    return isBatch() || listBound(List.of(parameter)).anyMatch(Double.class::isInstance);
  }

  /** Returns whether a conversion to numeric or real may change the value of a parameter. */
  boolean mayChange(List<SqlSlice.Parameter> used) {
    return listBound(used)
        .anyMatch(value -> value instanceof Double || NumericPlaces.changes(value));
  }

  /**
   * Returns whether a value is a literal, a parameter or an array of them, with no casts other than
   * those to a float or to a numeric without a precision.
   */
  boolean isConstant(TokenSpan value) {
    return IntStream.range(0, value.size()).allMatch(i -> belongsToConstant(value, i));
  }

  private boolean belongsToConstant(TokenSpan value, int index) {
    Token token = value.get(index);
    return switch (token.kind()) {
      case NUMBER, STRING -> true;
      case PARAMETER -> !isBatch();
      case SYMBOL ->
          token.isSymbolIn("()[],:")
              || (token.isSymbolIn("+-") && (index == 0 || value.get(index - 1).isSymbolIn("([,")));
      default ->
          token.isWordIn(KEYWORDS)
              || (token.isWordIn(TYPES)
                  && (value.is(index - 1, ":")
                      || value.is(index - 1, "AS")
                      || value.is(index - 1, "DOUBLE"))
                  && !value.is(index + 1, "("));
    };
  }

  /**
   * Warns if a numeric column rounds a constant, and refuses one that is too small for a real.
   *
   * @param type supplies the column's type, only if the value needs it
   */
  void check(TokenSpan value, List<SqlSlice.Parameter> used, Supplier<@Nullable TypeName> type) {
    if (!isConstant(value)) {
      return;
    }
    // A number that is too small for a real also has more than 18 decimal places.
    List<String> numbers = listValues(value, used).flatMap(NumericPlaces::listChanged).toList();
    TypeName target = numbers.isEmpty() ? null : AssignmentCasts.findElement(type.get());
    if (AssignmentCasts.isUnbounded(target)) {
      warnings.accept(Rounding.CONVERSION.warning());
    } else if (AssignmentCasts.isReal(target)) {
      numbers.forEach(FloatRange.REAL::requireInside);
    }
  }

  private Stream<Object> listValues(TokenSpan value, List<SqlSlice.Parameter> used) {
    return Stream.concat(
        value.stream()
            .filter(token -> token.kind() == Token.Kind.NUMBER || token.kind() == Token.Kind.STRING)
            .map(Token::value),
        listBound(used));
  }

  private Stream<Object> listBound(List<SqlSlice.Parameter> used) {
    List<@Nullable Object> bound = parameters == null ? List.of() : parameters;
    return used.stream()
        .filter(parameter -> parameter.index() < bound.size())
        .flatMap(parameter -> Stream.ofNullable(bound.get(parameter.index())));
  }
}
