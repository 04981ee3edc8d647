package dev.weir.types;

import dev.weir.types.Conversion.Cast;
import dev.weir.types.SqlType.Family;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.OptionalDouble;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** The {@link Conversion} rules of the numeric types. */
public final class NumberValues {
  static final Conversion INTEGER =
      new Conversion(NumberValues::toInt, NumberValues::losesFraction, Conversion.NEVER);
  static final Conversion BIGINT =
      new Conversion(NumberValues::toLong, NumberValues::losesFraction, Conversion.NEVER);
  static final Conversion DECIMAL =
      new Conversion(
          NumberValues::toDecimal, NumberValues::losesFraction, NumberValues::exceedsScale);
  static final Conversion FLOAT =
      new Conversion(NumberValues::toFloat, NumberValues::overflows, NumberValues::exceedsFloat);
  static final Conversion DOUBLE =
      new Conversion(NumberValues::toDouble, NumberValues::overflows, NumberValues::exceedsFloat);

  /** Limits the time to parse a number, which is quadratic in its length. */
  private static final int CHARACTERS_MAX = 1_100;

  /** Significant digits that every normal DOUBLE retains. */
  private static final int DOUBLE_DIGITS = 15;

  /** Significant digits that every normal FLOAT retains. */
  private static final int FLOAT_DIGITS = 6;

  private static final int LONG_DIGITS = 19;
  private static final int FLOAT_EXPONENT_MAX = 38;
  private static final int PRINTED_DIGITS_MAX = 100;

  private NumberValues() {}

  private static int toInt(Object value, Type type) {
    long number = toLong(value, type);
    if (number != (int) number) {
      throw InvalidValueException.outOfRange(value, type);
    }
    return (int) number;
  }

  private static long toLong(Object value, Type type) {
    if (isSmallInteger(value)) {
      return ((Number) value).longValue();
    }
    BigDecimal number =
        isBinaryFraction(value) && Double.isFinite(((Number) value).doubleValue())
            ? new BigDecimal(((Number) value).doubleValue())
            : decimal(value, type);
    try {
      return rescale(number, LONG_DIGITS, 0, value, type).longValueExact();
    } catch (ArithmeticException overflow) {
      throw InvalidValueException.outOfRange(value, type);
    }
  }

  /** A floating-point number is taken by its shortest string form, so 0.1 has one digit. */
  private static BigDecimal toDecimal(Object value, Type type) {
    Types.DecimalType digits = (Types.DecimalType) type;
    return rescale(decimal(value, type), digits.precision(), digits.scale(), value, type);
  }

  private static double toDouble(Object value, Type type) {
    return isBinaryFraction(value) ? ((Number) value).doubleValue() : parse(value, type, false);
  }

  private static float toFloat(Object value, Type type) {
    return isBinaryFraction(value)
            && value instanceof Number wide
            && wide.floatValue() == wide.doubleValue()
        ? wide.floatValue()
        : (float) parse(value, type, true);
  }

  private static double parse(Object value, Type type, boolean single) {
    String text = text(value, type);
    int digits = countDigits(text);
    if (digits < 0) {
      return findNonFinite(text).orElseThrow(() -> InvalidValueException.mismatch(value, type));
    }
    double stored = nearest(text, single);
    if (Double.isInfinite(stored)) {
      throw InvalidValueException.outOfRange(value, type);
    }
    if (isRounded(text, digits, stored, single)) {
      throw InvalidValueException.lossy(value, type);
    }
    return stored;
  }

  /**
   * Returns whether a number reads back with other digits from a FLOAT, if {@code single}, or a
   * DOUBLE. Both the shortest form of a number (0.1) and a longer printed form
   * (0.10000000000000001) count as unchanged.
   */
  public static boolean isRounded(String text, boolean single) {
    int digits = isShort(text, single ? FLOAT_DIGITS : DOUBLE_DIGITS) ? 0 : countDigits(text);
    return digits > 0 && isRounded(text, digits, nearest(text, single), single);
  }

  /** Returns whether a decimal number is too large for a FLOAT, if {@code single}, or a DOUBLE. */
  public static boolean isOutOfRange(String text, boolean single) {
    return !isShort(text, FLOAT_EXPONENT_MAX) && Double.isInfinite(nearest(text, single));
  }

  private static boolean isShort(String text, int digitsMax) {
    return text.length() <= digitsMax && text.indexOf('e') < 0 && text.indexOf('E') < 0;
  }

  private static double nearest(String text, boolean single) {
    return single ? Float.parseFloat(text) : Double.parseDouble(text);
  }

  private static boolean isRounded(String text, int digits, double stored, boolean single) {
    if (stored == 0 || Double.isInfinite(stored)) {
      return digits > 0;
    }
    boolean normal = Math.abs(stored) >= (single ? Float.MIN_NORMAL : Double.MIN_NORMAL);
    if (normal && digits <= (single ? FLOAT_DIGITS : DOUBLE_DIGITS)) {
      return false;
    }
    String shortest = single ? Float.toString((float) stored) : Double.toString(stored);
    if (text.equals(shortest)) {
      return false;
    }
    BigDecimal written = new BigDecimal(text).stripTrailingZeros();
    BigDecimal error = written.subtract(new BigDecimal(stored)).abs();
    return written.compareTo(new BigDecimal(shortest)) != 0
        && written.compareTo(BigDecimal.valueOf(stored)) != 0
        && error.multiply(BigDecimal.TWO).compareTo(written.ulp()) > 0;
  }

  /** Returns the NaN or infinity that a string denotes, in any case. */
  public static OptionalDouble findNonFinite(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "nan" -> OptionalDouble.of(Double.NaN);
      case "inf", "+inf", "infinity", "+infinity" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "-inf", "-infinity" -> OptionalDouble.of(Double.NEGATIVE_INFINITY);
      default -> OptionalDouble.empty();
    };
  }

  private static BigDecimal rescale(
      BigDecimal number, int precision, int scale, Object value, Type type) {
    if (number.signum() == 0) {
      return BigDecimal.valueOf(0, scale);
    }
    // Both checks precede setScale, which would expand an exponent such as 1e999999999.
    if ((long) number.precision() - number.scale() > precision - scale) {
      throw InvalidValueException.outOfRange(value, type);
    }
    BigDecimal reduced = number.scale() > scale ? number.stripTrailingZeros() : number;
    if (reduced.scale() > scale) {
      throw InvalidValueException.lossy(value, type);
    }
    return reduced.setScale(scale, RoundingMode.UNNECESSARY);
  }

  private static BigDecimal decimal(Object value, Type type) {
    if (value instanceof BigDecimal number) {
      return number;
    }
    if (isSmallInteger(value)) {
      return BigDecimal.valueOf(((Number) value).longValue());
    }
    String text = text(value, type);
    if (countDigits(text) < 0) {
      throw InvalidValueException.mismatch(value, type);
    }
    try {
      return new BigDecimal(text);
    } catch (NumberFormatException exponentOverflow) {
      throw InvalidValueException.outOfRange(value, type);
    }
  }

  private static String text(Object value, Type type) {
    if (!(value instanceof String || value instanceof NumberLiteral || value instanceof Number)) {
      throw InvalidValueException.mismatch(value, type);
    }
    String text = value.toString();
    if (text.length() > CHARACTERS_MAX) {
      throw InvalidValueException.mismatch(value, type);
    }
    return text;
  }

  /**
   * Returns the number of digits after any leading zeros, or -1 if the text is not a decimal
   * number. The JDK's parsers also accept suffixes, hexadecimal forms and non-ASCII digits.
   */
  private static int countDigits(String text) {
    int position = skipSign(text, 0);
    int digits = 0;
    boolean any = false;
    boolean point = false;
    for (; position < text.length(); position++) {
      char next = text.charAt(position);
      if (isDigit(next)) {
        any = true;
        digits += digits > 0 || next != '0' ? 1 : 0;
      } else if (next == '.' && !point) {
        point = true;
      } else {
        break;
      }
    }
    return any && (position == text.length() || isExponent(text, position)) ? digits : -1;
  }

  private static boolean isExponent(String text, int start) {
    int first = skipSign(text, start + 1);
    return (text.charAt(start) == 'e' || text.charAt(start) == 'E')
        && first < text.length()
        && text.chars().skip(first).allMatch(NumberValues::isDigit);
  }

  private static int skipSign(String text, int position) {
    return text.startsWith("-", position) || text.startsWith("+", position)
        ? position + 1
        : position;
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  private static boolean isSmallInteger(Object value) {
    return value instanceof Long
        || value instanceof Integer
        || value instanceof Short
        || value instanceof Byte;
  }

  private static boolean isBinaryFraction(Object value) {
    return value instanceof Double || value instanceof Float;
  }

  private static @Nullable String losesFraction(Cast cast) {
    if (cast.target() instanceof Types.DecimalType decimal && decimal.scale() > 0) {
      return null;
    }
    if (cast.isFromText()) {
      return cast.differsAs("DECIMAL(38,18)");
    }
    return isFractional(cast.source()) ? "%1$s <> trunc(%1$s)".formatted(cast.value()) : null;
  }

  private static boolean isFractional(SqlType type) {
    return type.family() == Family.DECIMAL || type.family() == Family.FLOATING;
  }

  private static @Nullable String overflows(Cast cast) {
    return cast.isFromText()
        ? "isinf(%s) AND %s NOT ILIKE '%%inf%%'".formatted(cast.result(), cast.value())
        : null;
  }

  /**
   * Returns a SQL condition that is true if the value has more than the column's fractional digits.
   * A floating-point number is measured by its shortest string form, so 0.1 has one fractional
   * digit.
   */
  private static @Nullable String exceedsScale(Cast cast) {
    if (!cast.isFromText() && !isFractional(cast.source())) {
      return null;
    }
    return ("length(rtrim(regexp_extract(%1$s, '\\.(\\d*)', 1), '0'))"
            + " - coalesce(TRY_CAST(regexp_extract(%1$s, '[eE]([-+]?\\d+)', 1) AS BIGINT), 0) > %2$s"
            + " AND TRY_CAST(%1$s AS DOUBLE) <> 0")
        .formatted(Cast.text(cast.value()), ((Types.DecimalType) cast.target()).scale());
  }

  /**
   * Returns a SQL condition that is true if the value loses digits as a FLOAT or DOUBLE. Nothing is
   * lost if the value is stored exactly or reads back with the same digits.
   */
  private static @Nullable String exceedsFloat(Cast cast) {
    String value = cast.value();
    String result = cast.result();
    String integer = cast.differsAs("HUGEINT");
    if (cast.source().family() == Family.INTEGER) {
      return integer;
    }
    if (cast.source() == SqlType.DECIMAL) {
      return "TRY_CAST(%s AS %s) IS DISTINCT FROM %s"
          .formatted(Cast.text(result), cast.sourceName().name(), value);
    }
    if (SqlType.of(cast.target()) == SqlType.FLOAT
        && (cast.source() == SqlType.DOUBLE || cast.isFromText())) {
      return "TRY_CAST(%s AS DOUBLE) NOT IN (CAST(%s AS DOUBLE), CAST(%s AS DOUBLE))"
          .formatted(value, result, Cast.text(result));
    }
    return cast.isFromText()
        ? "CASE WHEN %s THEN coalesce(%s, %3$s) ELSE %3$s END"
            .formatted(cast.matches("^-?\\d+$"), integer, changesDigits(value, result))
        : null;
  }

  /**
   * Returns a SQL condition that is true if converting the string to a double changes its digits.
   * Both the shortest form of a double (0.1) and a longer printed form (0.10000000000000001) count
   * as unchanged.
   */
  private static String changesDigits(String text, String cast) {
    String written = digits(text);
    String printed =
        "printf('%%.' || least(length(%s) - 1, %d) || 'e', %s)"
            .formatted(written, PRINTED_DIGITS_MAX, cast);
    return "CASE WHEN length(%1$s) > %2$d THEN %1$s NOT IN (%3$s, %4$s) ELSE %5$s = 0 AND %1$s <> '' END"
        .formatted(written, DOUBLE_DIGITS, digits(Cast.text(cast)), digits(printed), cast);
  }

  private static String digits(String text) {
    return "trim(regexp_replace(" + text + ", '[eE].*|\\D', '', 'g'), '0')";
  }
}
