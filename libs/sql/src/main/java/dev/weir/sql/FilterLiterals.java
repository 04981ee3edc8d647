package dev.weir.sql;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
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

  private FilterLiterals() {}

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
    return "CASE WHEN %2$s THEN %1$s IN (%3$s) WHEN %4$s THEN %1$s IN (%5$s) ELSE %1$s IN (%6$s) END"
        .formatted(
            operand,
            hasType(operand, INTEGER_TYPES + "|DECIMAL.*"),
            numbers.stream().map(FilterLiterals::number).collect(Collectors.joining(", ")),
            hasType(operand, "FLOAT"),
            doubles(numbers.stream().map(FilterLiterals::nearestFloat)),
            doubles(numbers.stream()));
  }

  /** A number beyond the range of a FLOAT is unchanged, so that it matches no value. */
  private static BigDecimal nearestFloat(BigDecimal number) {
    double rounded = number.floatValue();
    return rounded == 0 || Double.isInfinite(rounded) ? number : BigDecimal.valueOf(rounded);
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
    return NUMBER.matcher(text.strip()).matches()
        ? Math.clamp(new BigDecimal(text.strip()).stripTrailingZeros().scale(), 0, DIGITS_MAX + 1)
        : 0;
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
