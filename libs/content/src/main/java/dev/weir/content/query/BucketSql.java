package dev.weir.content.query;

import dev.weir.crds.query.Grain;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the SQL that assigns a value to a time bucket or a bin. Pure functions. */
final class BucketSql {
  private static final double WIDTH_MIN = 1e-12;
  private static final double WIDTH_MAX = 1e18;

  private BucketSql() {}

  /** Returns the bucket of {@code value}, or the value itself without a grain or width. */
  static String of(String value, @Nullable Grain grain, @Nullable Double binWidth) {
    if (grain != null && binWidth != null) {
      throw QueryErrors.invalid("A field has both 'grain' and 'binWidth'.", "Remove one of them.");
    }
    if (grain == null) {
      return binWidth == null ? value : bin(value, binWidth);
    }
    return switch (grain) {
      case HOUR_OF_DAY -> "hour(" + value + ")";
      case WEEKDAY -> "dayname(" + value + ")";
      case MONTH_OF_YEAR -> "monthname(" + value + ")";
      default -> "date_trunc('" + grain.name().toLowerCase(Locale.ROOT) + "', " + value + ")";
    };
  }

  private static String bin(String value, double binWidth) {
    if (!(binWidth >= WIDTH_MIN && binWidth <= WIDTH_MAX)) {
      throw QueryErrors.invalid(
          "'binWidth' is out of range: " + binWidth + ".", "Use a number from 1e-12 to 1e18.");
    }
    BigDecimal width = BigDecimal.valueOf(binWidth).stripTrailingZeros();
    // In binary, 0.3 / 0.1 is slightly less than 3, and 3 * 0.1 slightly more than 0.3.
    return width.scale() <= 0
        ? "floor(%s / %2$s) * %2$s".formatted(value, width.toPlainString())
        : "round(floor(round(%s / %2$s, 9)) * %2$s, %3$s)"
            .formatted(value, width.toPlainString(), width.scale());
  }

  /** Returns the sort key of a bucket. Names of days and months sort in calendar order. */
  static String sortKey(String bucket, @Nullable Grain grain) {
    if (grain != Grain.WEEKDAY && grain != Grain.MONTH_OF_YEAR) {
      return bucket;
    }
    Enum<?>[] cycle = grain == Grain.WEEKDAY ? DayOfWeek.values() : Month.values();
    return "list_position("
        + SqlText.strings(Arrays.stream(cycle).map(Enum::name).toList())
        + ", upper("
        + bucket
        + "))";
  }

  /** Moves a date or timestamp forward by whole periods. */
  static String shift(String value, Grain grain, int periods) {
    String interval =
        grain == Grain.QUARTER
            ? 3 * periods + " months"
            : periods + " " + grain.name().toLowerCase(Locale.ROOT) + "s";
    return "(" + value + " + INTERVAL '" + interval + "')";
  }
}
