package dev.weir.sql;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the values of filters for an operand of unknown type. Stateless. */
public final class FilterLiterals {
  /** The macro that the SQL may call. */
  public static final String MACRO = "pg_op_filter_value";

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern INTERVAL = Pattern.compile("-?PT?-?\\d[-\\d.YMWDTH]*[YMWDHS]");

  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d{1,400}(\\.\\d{0,400})?|\\.\\d{1,400})([eE][-+]?\\d{1,3})?");
  private static final int DIGITS_MAX = 38;
  private static final String INTEGER_TYPES = "[A-Z]*INT(EGER)?";

  /** Covers every {@link #NUMBER}. Rounding a number of any scale could exhaust the memory. */
  private static final int SCALE_MAX = 1400;

  /** The integer types, or the DECIMAL types of one scale, at their greatest width. */
  private record ExactType(boolean integer, int scale) {
    boolean holds(BigDecimal number) {
      if (number.signum() == 0) {
        return true;
      }
      long digits = (long) number.precision() - number.scale() + scale;
      boolean hugeint =
          integer && digits == DIGITS_MAX + 1 && number.toBigInteger().bitLength() < 128;
      return (digits <= DIGITS_MAX || hugeint) && number.stripTrailingZeros().scale() <= scale;
    }

    String literal(BigDecimal value) {
      return integer ? value.toBigInteger().toString() : number(value.stripTrailingZeros());
    }
  }

  private FilterLiterals() {}

  /** Returns the number that a value spells, if any. */
  public static Optional<BigDecimal> parseNumber(String text) {
    return Optional.of(text.strip()).filter(NUMBER.asMatchPredicate()).map(BigDecimal::new);
  }

  /**
   * Returns conditions of which one holds if the operand equals a value. A string is cast to the
   * operand's type, which rounds: {@code '2.5'} alone would match the integer 3. A fraction
   * therefore also requires a type with enough decimal places, which DuckDB decides while planning.
   */
  public static List<String> memberships(List<String> values, String operand) {
    Map<Integer, StringJoiner> byScale = new TreeMap<>();
    for (String text : values) {
      byScale
          .computeIfAbsent(scale(text), _ -> new StringJoiner(", ", operand + " IN (", ")"))
          .add(value(text, operand));
    }
    List<String> conditions = new ArrayList<>();
    byScale.forEach(
        (scale, in) ->
            conditions.add(in + (scale == 0 ? "" : " AND NOT " + rounds(operand, scale))));
    return conditions;
  }

  /**
   * Returns whether the operand equals a number: exactly if its type is exact, or else in its
   * floating-point precision.
   */
  public static String numberMembership(List<BigDecimal> numbers, String operand) {
    return "CASE%2$s WHEN %3$s THEN %1$s IN (%4$s) ELSE %1$s IN (%5$s) END"
        .formatted(
            operand,
            exactBranches(operand, type -> exactMembership(numbers, operand, type)),
            hasType(operand, "FLOAT"),
            doubles(numbers.stream().map(FilterLiterals::nearestFloat)),
            doubles(numbers.stream()));
  }

  private static String exactMembership(List<BigDecimal> numbers, String operand, ExactType type) {
    String list =
        numbers.stream().filter(type::holds).map(type::literal).collect(Collectors.joining(", "));
    return list.isEmpty() ? unlessNull(operand, false) : operand + " IN (" + list + ")";
  }

  /**
   * Compares the operand with a bound, in the same precision as {@link #numberMembership}.
   *
   * @param operator {@code <}, {@code <=}, {@code >} or {@code >=}
   */
  public static String numberComparison(String operand, String operator, BigDecimal bound) {
    String left = operand + " " + operator + " ";
    if (Math.abs((long) bound.scale()) > SCALE_MAX) {
      return left + number(bound);
    }
    RoundingMode equivalent =
        operator.equals(">=") || operator.equals("<") ? RoundingMode.CEILING : RoundingMode.FLOOR;
    Function<ExactType, String> exact =
        type -> {
          BigDecimal rounded = bound.setScale(type.scale(), equivalent);
          return type.holds(rounded)
              ? left + type.literal(rounded)
              : unlessNull(operand, operator.startsWith("<") == (bound.signum() > 0));
        };
    return "CASE%2$s WHEN %3$s THEN %1$s'%4$s' ELSE %1$s%5$s END"
        .formatted(
            left,
            exactBranches(operand, exact),
            hasType(operand, fitsFloat(bound) ? "FLOAT|DOUBLE" : "DOUBLE"),
            bound,
            number(bound));
  }

  /**
   * Returns the WHEN clauses for all exact types, of which DuckDB selects one while planning. A
   * single literal would not do: DuckDB casts both sides to the greater scale, and fails if either
   * then has more than 38 digits.
   */
  private static String exactBranches(String operand, Function<ExactType, String> condition) {
    Map<String, StringJoiner> types = new LinkedHashMap<>();
    for (int scale = 0; scale <= DIGITS_MAX; scale++) {
      types
          .computeIfAbsent(
              condition.apply(new ExactType(false, scale)),
              _ -> new StringJoiner("|", "DECIMAL.*, ?(", ")[)]"))
          .add(String.valueOf(scale));
    }
    StringBuilder branches =
        new StringBuilder(when(operand, INTEGER_TYPES, condition.apply(new ExactType(true, 0))));
    types.forEach((sql, pattern) -> branches.append(when(operand, pattern.toString(), sql)));
    return branches.toString();
  }

  private static String when(String operand, String types, String condition) {
    return " WHEN " + hasType(operand, types) + " THEN " + condition;
  }

  private static String unlessNull(String operand, boolean result) {
    return operand + (result ? " = " : " <> ") + operand;
  }

  private static boolean fitsFloat(BigDecimal number) {
    return number.floatValue() != 0 && Float.isFinite(number.floatValue());
  }

  /** A number beyond the range of a FLOAT is unchanged, so that it matches no value. */
  private static BigDecimal nearestFloat(BigDecimal number) {
    return fitsFloat(number) ? BigDecimal.valueOf((double) number.floatValue()) : number;
  }

  private static String doubles(Stream<BigDecimal> numbers) {
    return numbers
        .map(number -> "CAST('" + number + "' AS DOUBLE)")
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns a literal that is exact if a DECIMAL can hold the number. DuckDB reads a DOUBLE if a
   * literal has an exponent or more than 38 digits, including a zero before the point.
   */
  public static String number(BigDecimal number) {
    for (BigDecimal form : List.of(number, number.stripTrailingZeros())) {
      long whole = Math.max(0, (long) form.precision() - form.scale());
      if (whole + Math.max(0, form.scale()) <= DIGITS_MAX) {
        String text = form.toPlainString();
        return form.scale() == DIGITS_MAX ? text.replace("0.", ".") : text;
      }
    }
    return number.toString();
  }

  /** Returns the decimal places that a value needs; 0 if it is not a number. */
  private static int scale(String text) {
    return parseNumber(text)
        .map(number -> Math.clamp(number.stripTrailingZeros().scale(), 0, DIGITS_MAX + 1))
        .orElse(0);
  }

  private static String rounds(String operand, int scale) {
    String smaller =
        IntStream.range(0, scale).mapToObj(String::valueOf).collect(Collectors.joining("|"));
    return hasType(operand, INTEGER_TYPES + "|DECIMAL.*, ?(" + smaller + ").");
  }

  private static String hasType(String operand, String pattern) {
    return "regexp_full_match(typeof(" + operand + "), '" + pattern + "')";
  }

  /** Returns a value for an equality. DuckDB's cast does not read an interval in ISO 8601. */
  public static String value(String text, String operand) {
    return INTERVAL.matcher(text).matches() ? typed(text, operand) : SqlText.string(text);
  }

  /** Returns a bound. DuckDB would compare an enum with a plain literal alphabetically. */
  public static String bound(String text, String operand) {
    return DATE.matcher(text).lookingAt() ? SqlText.string(text) : typed(text, operand);
  }

  private static String typed(String text, String operand) {
    return MACRO + "(" + SqlText.string(text) + ", " + operand + ")";
  }
}
