package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.OUT_OF_RANGE;

import dev.weir.engine.analyzer.function.FunctionException;

/**
 * Trigonometry in degrees. Results are scaled so that they are exact where the true value is 0, 0.5
 * or 1, as PostgreSQL promises. Stateless.
 */
final class Degrees {
  private static final double SIN_30 = Math.sin(Math.toRadians(30));
  private static final double VERSINE_60 = 1 - Math.cos(Math.toRadians(60));

  private Degrees() {}

  static double sin(double degrees) {
    double angle = reduce(degrees);
    double inHalf = angle > 180 ? 360 - angle : angle;
    double inQuadrant = inHalf > 90 ? 180 - inHalf : inHalf;
    double value = inQuadrant <= 30 ? nearSin(inQuadrant) : nearCos(90 - inQuadrant);
    return (angle > 180) == (degrees < 0) ? value : -value;
  }

  static double cos(double degrees) {
    double angle = reduce(degrees);
    double inHalf = angle > 180 ? 360 - angle : angle;
    double inQuadrant = inHalf > 90 ? 180 - inHalf : inHalf;
    double value = inQuadrant <= 60 ? nearCos(inQuadrant) : nearSin(90 - inQuadrant);
    return inHalf > 90 ? -value : value;
  }

  static double tan(double degrees) {
    // Adding zero removes the sign of a negative zero.
    return sin(degrees) / cos(degrees) / (sin(45) / cos(45)) + 0.0;
  }

  static double cot(double degrees) {
    return cos(degrees) / sin(degrees) / (cos(45) / sin(45)) + 0.0;
  }

  static double asin(double x) {
    double size = requireUnit(x);
    return Math.copySign(size <= 0.5 ? nearAsin(size) : 90 - nearAcos(size), x);
  }

  static double acos(double x) {
    double size = requireUnit(x);
    return x < 0 ? 90 + asin(size) : size <= 0.5 ? 90 - nearAsin(size) : nearAcos(size);
  }

  private static double nearSin(double degrees) {
    return Math.sin(Math.toRadians(degrees)) / SIN_30 / 2;
  }

  private static double nearCos(double degrees) {
    return 1 - (1 - Math.cos(Math.toRadians(degrees))) / VERSINE_60 / 2;
  }

  private static double nearAsin(double x) {
    return Math.asin(x) / Math.asin(0.5) * 30;
  }

  private static double nearAcos(double x) {
    return Math.acos(x) / Math.acos(0.5) * 60;
  }

  private static double reduce(double degrees) {
    if (Double.isInfinite(degrees)) {
      throw new FunctionException(OUT_OF_RANGE, "input is out of range");
    }
    return Math.abs(degrees % 360);
  }

  private static double requireUnit(double x) {
    if (Math.abs(x) > 1) {
      throw new FunctionException(OUT_OF_RANGE, "input is out of range");
    }
    return Math.abs(x);
  }
}
