package dev.weir.engine.analyzer.refresh;

import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes expressions whose value depends on one row only. It is an allow list: an expression
 * that it does not know causes a full refresh, which is always correct. Stateless.
 */
public final class RowExpressions {
  /** Deterministic scalar functions, operators, and macros that expand to them. */
  static final Set<String> FUNCTIONS =
      Set.of(
          """
          + - * / // % ** ^ & | ~ << >> || ->> ~~ ~~* ~~~ !~~ !~~* ^@ abs acos array_length
          array_to_string ascii asin atan atan2 bit_count cbrt ceil ceiling century char_length chr
          concat concat_ws contains cos date_add date_diff date_part date_sub date_trunc datediff
          datepart datetrunc day dayname dayofmonth dayofweek dayofyear decade degrees element_at
          ends_with epoch epoch_ms epoch_us exp floor format from_base64 greatest hash hex hour if
          ilike_escape instr isfinite isinf isnan isodow isoyear json_array_length json_exists
          json_extract json_extract_string json_type json_valid json_value last_day lcase least left
          len length levenshtein like_escape list_contains list_extract list_value ln log log10 log2
          lower lpad ltrim make_date make_time make_timestamp map_extract map_keys map_values md5
          microsecond millisecond minute mod month monthname nullif pi position pow power prefix
          printf quarter radians regexp_extract regexp_full_match regexp_matches regexp_replace
          repeat replace reverse right round round_even row rpad rtrim second sha1 sha256 sign sin
          split split_part sqrt starts_with str_split strftime string_split strip_accents strlen
          strpos strptime struct_extract struct_pack substr substring suffix tan time_bucket timezone
          to_base64 to_days to_hours to_json to_microseconds to_milliseconds to_minutes to_months
          to_quarters to_seconds to_timestamp to_weeks to_years translate trim trunc try_strptime
          ucase upper url_decode url_encode week weekday weekofyear xor year yearweek
          """
              .strip()
              .split("\\s+"));

  private RowExpressions() {}

  /** Returns whether a function is scalar, and depends only on its arguments and the time zone. */
  public static boolean isDeterministic(String function) {
    return FUNCTIONS.contains(function) || isLibraryScalar(function);
  }

  /** Names the first part of a syntax tree that is not allowed; empty if there is none. */
  static Optional<String> findUnsupported(Node tree) {
    return tree.findAll(Expr.class).stream()
        .flatMap(expression -> Stream.ofNullable(nameIfUnsupported(expression)))
        .findFirst();
  }

  private static boolean isLibraryScalar(String name) {
    return FunctionLibrary.isScalar(name) && !FunctionPolicy.standard().isVolatile(name);
  }

  private static @Nullable String nameIfUnsupported(Expr expression) {
    return switch (expression) {
      case Expr.Call call when call.window() -> "a window expression";
      case Expr.Call call ->
          isDeterministic(call.name()) ? null : "the function " + call.name() + " in this position";
      case Expr.Operation operation ->
          operation.operator() == Operator.GROUPING ? "GROUPING" : null;
      case Expr.Case _, Expr.Cast _, Expr.Column _, Expr.Literal _, Expr.Star _, Expr.TypeName _ ->
          null;
      case Expr.Lambda _, Expr.Parameter _, Expr.Positional _, Expr.Subquery _, Expr.Other _ ->
          "a " + expression.origin().toString().toLowerCase(Locale.ROOT) + " expression";
    };
  }
}
