package dev.weir.sql;

import java.util.regex.Pattern;

/** Writes the string values of filters for an operand of unknown type. Stateless. */
public final class FilterLiterals {
  /** The macro that the SQL may call. */
  public static final String MACRO = "pg_op_filter_value";

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern INTERVAL = Pattern.compile("-?PT?-?\\d[-\\d.YMWDTH]*[YMWDHS]");

  private FilterLiterals() {}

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
