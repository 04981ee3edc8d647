package dev.weir.web.chart;

import java.util.Locale;
import java.util.regex.Pattern;

/** Classifies SQL type names for use in charts and filters. Pure functions. */
public final class ColumnTypes {
  private static final Pattern NUMERIC =
      Pattern.compile(
          "U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|FLOAT|REAL|DOUBLE|DECIMAL(\\(.*)?");
  private static final Pattern TEMPORAL = Pattern.compile("(DATE|TIMESTAMP).*");

  private ColumnTypes() {}

  /** Returns whether the type is numeric. */
  public static boolean isNumber(String type) {
    return NUMERIC.matcher(type.toUpperCase(Locale.ROOT)).matches();
  }

  /** Returns whether the type is a date or timestamp. */
  public static boolean isTime(String type) {
    return TEMPORAL.matcher(type.toUpperCase(Locale.ROOT)).matches();
  }
}
