package dev.weir.web.catalog;

import dev.weir.sql.FractionalBins;
import dev.weir.types.SqlType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Equal bins with round bounds. Bin {@code i} covers the values from {@code i * width} to {@code (i
 * + 1) * width}, exclusive.
 */
record HistogramScale(BigDecimal width) {
  private static final int BINS_TARGET = 30;

  /** Beyond this bin number, a double no longer separates neighboring bins reliably. */
  private static final double INDEX_MAX = 1e12;

  private static final long DAY_MILLIS = 86_400_000;
  private static final List<Long> TIME_UNITS = List.of(DAY_MILLIS, 3_600_000L, 60_000L, 1_000L, 1L);

  /** The types that have a histogram. */
  enum Axis {
    INTEGER,
    REAL,
    DATE,
    TIMESTAMP;

    static Optional<Axis> of(String type) {
      return switch (SqlType.of(type).family()) {
        case INTEGER -> Optional.of(INTEGER);
        case DECIMAL -> Optional.of(type.matches(".*, ?0\\)") ? INTEGER : REAL);
        case FLOATING -> Optional.of(REAL);
        case DATE -> Optional.of(DATE);
        case TIMESTAMP -> Optional.of(TIMESTAMP);
        case BOOLEAN, STRING, BINARY, BITS, TIME, INTERVAL, LIST, MAP, STRUCT, UNION, NULL ->
            Optional.empty();
      };
    }

    /** Returns SQL for a value's position on the axis, which is NULL unless the value is finite. */
    String position(String value) {
      return this == DATE || this == TIMESTAMP
          ? "CASE WHEN isfinite(%1$s) THEN floor(epoch(%1$s) * 1000) END".formatted(value)
          : "CASE WHEN isfinite(%1$s::DOUBLE) THEN %1$s::DOUBLE END".formatted(value);
    }
  }

  /**
   * Chooses the bins for a range; empty if it is a single value or too narrow for its magnitude.
   */
  static Optional<HistogramScale> of(Axis axis, double low, double high) {
    double wanted = high / BINS_TARGET - low / BINS_TARGET;
    if (wanted <= 0) {
      return Optional.empty();
    }
    long unit =
        switch (axis) {
          case INTEGER, REAL -> 1;
          case DATE -> DAY_MILLIS;
          case TIMESTAMP ->
              TIME_UNITS.stream().filter(each -> each <= wanted).findFirst().orElse(1L);
        };
    BigDecimal units = roundUp(axis == Axis.REAL ? wanted : Math.max(1, wanted / unit));
    BigDecimal width = units.multiply(BigDecimal.valueOf(unit));
    double magnitude = Math.max(Math.abs(low), Math.abs(high));
    return magnitude / width.doubleValue() > INDEX_MAX
            || Double.isInfinite(magnitude + width.doubleValue())
        ? Optional.empty()
        : Optional.of(new HistogramScale(width));
  }

  /** Returns the next number of the series 1, 2, 5, 10, 20 and so on, in both directions. */
  private static BigDecimal roundUp(double value) {
    BigDecimal power = BigDecimal.ONE.scaleByPowerOfTen((int) Math.floor(Math.log10(value)));
    return IntStream.of(1, 2, 5)
        .mapToObj(factor -> power.multiply(BigDecimal.valueOf(factor)))
        .filter(step -> step.doubleValue() >= value)
        .findFirst()
        .orElse(power.scaleByPowerOfTen(1));
  }

  /** Returns SQL for the bin of a value. */
  String index(Axis axis, String value) {
    String divisor = "'" + width + "'::DOUBLE";
    String position = "(" + axis.position(value) + ")";
    String index =
        width.compareTo(BigDecimal.ONE) >= 0
            ? "floor(%s / %s)".formatted(position, divisor)
            : FractionalBins.index(position, divisor, width.scale());
    // The FLOAT 0.7 is 0.699999988, so it equals its bound only in single precision.
    String nearest = "round(%s / %s)".formatted(position, divisor);
    return "if(typeof(%s) = 'FLOAT' AND try_cast(%s * %s AS FLOAT) = %s, %s, %s)::BIGINT"
        .formatted(value, nearest, divisor, position, nearest, index);
  }

  double lowerBound(long index) {
    return width.multiply(BigDecimal.valueOf(index)).doubleValue();
  }
}
