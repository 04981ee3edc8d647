package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.OUT_OF_RANGE;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.Locale;

/** Returns a floating-point result unless it is due to an overflow or underflow. Stateless. */
final class FloatChecks {
  private static final String RESCALE = "Rescale the values, or compute with their logarithms.";

  private FloatChecks() {}

  static double requireFinite(double result, double a, double b) {
    if (!Double.isFinite(result) && Double.isFinite(a) && Double.isFinite(b)) {
      throw new FunctionException(OUT_OF_RANGE, "value out of range: overflow", RESCALE);
    }
    return result;
  }

  /** Checks the product or quotient of nonzero operands for an underflow and an overflow. */
  static double requireNonzero(double result, double a, double b) {
    if (result == 0 && Double.isFinite(b)) {
      throw new FunctionException(OUT_OF_RANGE, "value out of range: underflow", RESCALE);
    }
    return requireFinite(result, a, b);
  }

  /** Refuses a text whose cast has overflowed or underflowed, unless it denotes an infinity. */
  static double requireInfinity(String text, double result) {
    if (!text.toLowerCase(Locale.ROOT).contains("inf")) {
      throw new FunctionException(
          OUT_OF_RANGE,
          quote(text) + " is out of range for its floating-point type",
          "A real holds magnitudes from 1e-45 to 3.402e38, and a double precision from 5e-324 to 1.797e308.");
    }
    return result;
  }
}
