package dev.weir.types;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/**
 * Converts input values to numeric types without loss. Every method throws {@link
 * InvalidValueException} instead of rounding.
 */
final class NumberValues {
  /** Limits the time to parse a number, which is quadratic in its length. */
  private static final int CHARACTERS_MAX = 1_100;

  /** Significant digits that every normal DOUBLE retains. */
  private static final int DOUBLE_DIGITS = 15;

  /** Significant digits that every normal FLOAT retains. */
  private static final int FLOAT_DIGITS = 6;

  private static final int LONG_DIGITS = 19;

  private NumberValues() {}

  static int toInt(Object value, Type type) {
    long number = toLong(value, type);
    if (number != (int) number) {
      throw InvalidValueException.outOfRange(value, type);
    }
    return (int) number;
  }

  static long toLong(Object value, Type type) {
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
  static BigDecimal toDecimal(Object value, Types.DecimalType type) {
    return rescale(decimal(value, type), type.precision(), type.scale(), value, type);
  }

  /** Accepts a number that is stored exactly or reads back with the same digits. */
  static double toDouble(Object value, Type type) {
    if (isBinaryFraction(value)) {
      return ((Number) value).doubleValue();
    }
    String text = text(value, type);
    int digits = countDigits(text);
    if (digits < 0) {
      return nonFinite(text, value, type);
    }
    double number = Double.parseDouble(text);
    if (Double.isInfinite(number)) {
      throw InvalidValueException.outOfRange(value, type);
    }
    if (digits > DOUBLE_DIGITS || (digits > 0 && Math.abs(number) < Double.MIN_NORMAL)) {
      requireSameDigits(text, number, Double.toString(number), value, type);
    }
    return number;
  }

  /** Accepts a number that is stored exactly or reads back with the same digits. */
  static float toFloat(Object value, Type type) {
    if (isBinaryFraction(value)) {
      double wide = ((Number) value).doubleValue();
      if ((float) wide == wide) {
        return (float) wide;
      }
    }
    String text = text(value, type);
    int digits = countDigits(text);
    if (digits < 0) {
      return (float) nonFinite(text, value, type);
    }
    float number = Float.parseFloat(text);
    if (Float.isInfinite(number)) {
      throw InvalidValueException.outOfRange(value, type);
    }
    if (digits > FLOAT_DIGITS || (digits > 0 && Math.abs(number) < Float.MIN_NORMAL)) {
      requireSameDigits(text, number, Float.toString(number), value, type);
    }
    return number;
  }

  /**
   * Both the shortest form of a number (0.1) and a longer printed form (0.10000000000000001) count
   * as unchanged.
   */
  private static void requireSameDigits(
      String text, double stored, String shortest, Object value, Type type) {
    if (text.equals(shortest)) {
      return;
    }
    if (stored != 0) {
      BigDecimal written = new BigDecimal(text).stripTrailingZeros();
      if (written.compareTo(new BigDecimal(shortest)) == 0
          || written.compareTo(BigDecimal.valueOf(stored)) == 0
          || written.compareTo(new BigDecimal(stored, new MathContext(written.precision()))) == 0) {
        return;
      }
    }
    throw InvalidValueException.lossy(value, type);
  }

  private static double nonFinite(String text, Object value, Type type) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "nan" -> Double.NaN;
      case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
      case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
      default -> throw InvalidValueException.mismatch(value, type);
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
}
