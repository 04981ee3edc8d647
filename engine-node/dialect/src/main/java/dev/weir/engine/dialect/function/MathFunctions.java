package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.DIVISION_BY_ZERO;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_BUCKET_ARGUMENT;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_POWER_ARGUMENT;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_TEXT;
import static dev.weir.engine.analyzer.function.FunctionException.OUT_OF_RANGE;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.function.Rounding;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Mathematical functions that are exact for decimals, or that check their domain. Stateless. */
final class MathFunctions {
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d{1,40}(\\.\\d{0,40})?|\\.\\d{1,40})([eE][+-]?\\d{1,3})?");

  private static final int QUOTIENT_SCALE = 18;

  /** The significant digits that a rounded product must retain, which are those of a real. */
  private static final int PRODUCT_DIGITS_MIN = 6;

  /** A numeric with more decimal places is assumed to be a rounded quotient. */
  private static final int EXACT_PLACES_MAX = 12;

  /** A smaller numeric is assumed to be the rounding error of quotients, as in 1 / 3.0 * 3 - 1. */
  private static final double RESIDUE_END = 1e-16;

  private static final double TOTAL_RESIDUE_END = 1e-9;

  private MathFunctions() {}

  static BigDecimal decimal(String text) {
    if (!DECIMAL.matcher(text.strip()).matches()) {
      throw new FunctionException(
          INVALID_TEXT, "invalid input syntax for type numeric: " + quote(text));
    }
    return new BigDecimal(text.strip());
  }

  /** Returns the quotient, truncated towards zero. */
  static String divide(String dividend, String divisor) {
    return divide(dividend, divisor, 0, RoundingMode.DOWN);
  }

  /** Returns the quotient with the scale of a numeric that has no precision. */
  static String quotient(String dividend, String divisor) {
    return divide(dividend, divisor, QUOTIENT_SCALE, RoundingMode.HALF_UP);
  }

  /**
   * Returns the product with the scale of a quotient. The factors are not rounded, and their texts
   * have the scales of their types.
   *
   * @param watch the ID of the statement's {@link RoundingWatch}
   * @throws FunctionException if rounding loses more than the factors permit
   */
  static String product(String left, String right, long watch) {
    BigDecimal a = decimal(left);
    BigDecimal b = decimal(right);
    BigDecimal exact = a.multiply(b);
    BigDecimal rounded = exact.setScale(QUOTIENT_SCALE, RoundingMode.HALF_UP);
    if (rounded.compareTo(exact) == 0) {
      return rounded.toPlainString();
    }
    boolean small = rounded.precision() < PRODUCT_DIGITS_MIN;
    if (small) {
      // Statistics multiply small differences of quotients, which may be mere rounding errors.
      boolean mayBeQuotient = a.scale() == QUOTIENT_SCALE || b.scale() == QUOTIENT_SCALE;
      if (!mayBeQuotient || (rounded.signum() == 0 && !looksRounded(a) && !looksRounded(b))) {
        throw new FunctionException(
            OUT_OF_RANGE,
            "the product of %s and %s needs more than %d decimal places"
                .formatted(left, right, QUOTIENT_SCALE),
            rounded.signum() == 0
                ? "Cast a factor to double precision."
                : "Cast a factor to numeric to accept the rounding, or to double precision.");
      }
    }
    if (small ? !isResidue(a) && !isResidue(b) : !looksRounded(a) && !looksRounded(b)) {
      RoundingWatch.report(watch, Rounding.PRODUCT);
    }
    return rounded.toPlainString();
  }

  /** Reports a small quotient unless it is exact, or its dividend may be a mere rounding error. */
  static void reportSmallQuotient(String dividend, String divisor, long watch) {
    BigDecimal a = decimal(dividend);
    BigDecimal quotient = new BigDecimal(quotient(dividend, divisor));
    // The total of an average adds up the rounding errors of its rows.
    boolean residue =
        isResidue(a)
            || (looksRounded(a)
                && isResidue(quotient)
                && a.abs().doubleValue() < TOTAL_RESIDUE_END);
    if (quotient.multiply(decimal(divisor)).compareTo(a) != 0 && !residue) {
      RoundingWatch.report(watch, Rounding.SMALL_RESULT);
    }
  }

  private static boolean isResidue(BigDecimal value) {
    return value.scale() == QUOTIENT_SCALE && value.abs().doubleValue() < RESIDUE_END;
  }

  private static boolean looksRounded(BigDecimal factor) {
    return factor.scale() == QUOTIENT_SCALE
        && factor.stripTrailingZeros().scale() > EXACT_PLACES_MAX;
  }

  private static String divide(String dividend, String divisor, int scale, RoundingMode rounding) {
    if (decimal(divisor).signum() == 0) {
      throw new FunctionException(DIVISION_BY_ZERO, "division by zero");
    }
    return decimal(dividend).divide(decimal(divisor), scale, rounding).toPlainString();
  }

  static double power(double base, double exponent) {
    if (base == 0 && exponent < 0) {
      throw new FunctionException(
          INVALID_POWER_ARGUMENT, "zero raised to a negative power is undefined");
    }
    if (base < 0 && Math.floor(exponent) < exponent) {
      throw new FunctionException(
          INVALID_POWER_ARGUMENT,
          "a negative number raised to a non-integer power yields a complex result");
    }
    double result =
        base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
    if (Double.isInfinite(result) && Double.isFinite(base) && Double.isFinite(exponent)) {
      throw new FunctionException(OUT_OF_RANGE, "value out of range: overflow");
    }
    if (result == 0 && base != 0 && Double.isFinite(base) && Double.isFinite(exponent)) {
      throw new FunctionException(OUT_OF_RANGE, "value out of range: underflow");
    }
    return result;
  }

  /** Returns a logarithm, which is exact for a whole power of the base. */
  static double log(double base, double x) {
    double result = Math.log(x) / Math.log(base);
    return Math.pow(base, Math.rint(result)) == x ? Math.rint(result) : result;
  }

  static long bucket(double operand, double low, double high, long count) {
    if (Double.isNaN(operand) || !Double.isFinite(low) || !Double.isFinite(high)) {
      throw new FunctionException(
          INVALID_BUCKET_ARGUMENT, "the operand cannot be NaN, and the bounds must be finite");
    }
    requireBuckets(count, low == high);
    if (low < high ? operand < low : operand > low) {
      return 0;
    }
    if (low < high ? operand >= high : operand <= high) {
      return count + 1;
    }
    double scaled = count * (operand - low);
    if (Double.isInfinite(scaled) || Double.isInfinite(high - low)) {
      throw new FunctionException(OUT_OF_RANGE, "value out of range: overflow");
    }
    return (long) (scaled / (high - low) + 1);
  }

  static long bucket(String operand, String low, String high, long count) {
    BigDecimal width = decimal(high).subtract(decimal(low));
    requireBuckets(count, width.signum() == 0);
    BigDecimal buckets = BigDecimal.valueOf(count);
    BigDecimal before =
        decimal(operand)
            .subtract(decimal(low))
            .multiply(buckets)
            .divide(width, 0, RoundingMode.FLOOR);
    return before.signum() < 0 ? 0 : before.min(buckets).longValue() + 1;
  }

  private static void requireBuckets(long count, boolean equalBounds) {
    if (count <= 0 || count >= Integer.MAX_VALUE) {
      throw new FunctionException(
          INVALID_BUCKET_ARGUMENT, "count must be a positive 32-bit integer");
    }
    if (equalBounds) {
      throw new FunctionException(INVALID_BUCKET_ARGUMENT, "lower bound cannot equal upper bound");
    }
  }
}
