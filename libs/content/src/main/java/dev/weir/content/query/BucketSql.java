package dev.weir.content.query;

import dev.weir.crds.query.Grain;
import dev.weir.sql.FractionalBins;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the SQL that assigns a value to a time bucket or a bin. The SQL works for DATE, TIMESTAMP
 * and TIMESTAMPTZ alike, because the compiler does not know a field's type. Pure functions.
 */
final class BucketSql {
  private static final double WIDTH_MIN = 1e-12;
  private static final double WIDTH_MAX = 1e18;

  private BucketSql() {}

  /** Returns the bucket of {@code value}, or the value itself without a grain or width. */
  static String of(
      String value, @Nullable Grain grain, @Nullable Double binWidth, QueryCalendar calendar) {
    if (grain != null && binWidth != null) {
      throw QueryErrors.invalid("A field has both 'grain' and 'binWidth'.", "Remove one of them.");
    }
    if (grain == null) {
      return binWidth == null ? value : bin(value, binWidth);
    }
    return switch (grain) {
      case YEAR -> months(value, "year", 12, calendar.fiscalYearStart());
      case QUARTER -> months(value, "quarter", 3, calendar.fiscalYearStart());
      case MONTH -> truncate("month", value);
      case WEEK -> week(value, calendar.weekStart());
      case DAY -> truncate("day", value);
      case HOUR -> hour(value, calendar);
      case HOUR_OF_DAY -> "hour(" + value + ")";
      case WEEKDAY -> "dayname(" + value + ")";
      case MONTH_OF_YEAR -> "monthname(" + value + ")";
    };
  }

  private static String months(String value, String unit, int length, Month first) {
    int offset = first.ordinal() % length;
    return offset == 0
        ? truncate(unit, value)
        : truncate(
            "month",
            "%1$s - to_months((month(%1$s) + %2$s) %% %3$s)"
                .formatted(value, length - 1 - offset, length));
  }

  private static String week(String value, DayOfWeek first) {
    return first == DayOfWeek.MONDAY
        ? truncate("week", value)
        : truncate(
            "day",
            "%1$s - to_days((isodow(%1$s) + %2$s) %% 7)".formatted(value, 7 - first.getValue()));
  }

  /** {@code date_trunc} would merge the two hours that share a name when daylight saving ends. */
  private static String hour(String value, QueryCalendar calendar) {
    return calendar.now().getZone().getRules().isFixedOffset()
        ? truncate("hour", value)
        : "(%1$s - to_microseconds(minute(%1$s) * 60000000 + microsecond(%1$s)))".formatted(value);
  }

  private static String truncate(String unit, String value) {
    return "date_trunc('" + unit + "', " + value + ")";
  }

  private static String bin(String value, double binWidth) {
    if (!(binWidth >= WIDTH_MIN && binWidth <= WIDTH_MAX)) {
      throw QueryErrors.invalid(
          "'binWidth' is out of range: " + binWidth + ".", "Use a number from 1e-12 to 1e18.");
    }
    BigDecimal width = BigDecimal.valueOf(binWidth).stripTrailingZeros();
    return width.scale() <= 0
        ? "floor(%s / %2$s) * %2$s".formatted(value, width.toPlainString())
        : FractionalBins.lowerBound(value, width.toPlainString(), width.scale());
  }

  /** Returns the sort key of a bucket. Names of days and months sort in calendar order. */
  static String sortKey(String bucket, @Nullable Grain grain, QueryCalendar calendar) {
    if (grain != Grain.WEEKDAY && grain != Grain.MONTH_OF_YEAR) {
      return bucket;
    }
    List<String> cycle =
        grain == Grain.WEEKDAY
            ? IntStream.range(0, 7).mapToObj(i -> calendar.weekStart().plus(i).name()).toList()
            : IntStream.range(0, 12)
                .mapToObj(i -> calendar.fiscalYearStart().plus(i).name())
                .toList();
    return "list_position(" + SqlText.strings(cycle) + ", upper(" + bucket + "))";
  }
}
