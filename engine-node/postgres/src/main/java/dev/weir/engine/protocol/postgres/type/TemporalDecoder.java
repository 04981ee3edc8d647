package dev.weir.engine.protocol.postgres.type;

import dev.weir.types.PgType;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes dates, times, timestamps and intervals. A value becomes a LocalDate, LocalDateTime or
 * Instant if possible, because those prune data files, and otherwise a string that DuckDB casts.
 *
 * @param zone the time zone of a {@code timestamptz} that has no offset
 */
record TemporalDecoder(ZoneId zone) {
  /** The ISO formats that drivers send. pgjdbc writes the era of a date before its offset. */
  private static final Pattern ISO =
      Pattern.compile(
          "(?<year>\\d{4,7})-(?<month>\\d\\d?)-(?<day>\\d\\d?)"
              + "(?:[ T](?<time>\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?))?(?<era> BC)?"
              + " ?(?<offset>Z|[+-]\\d\\d(?::?\\d\\d){0,2})?(?<lateEra> BC)?");

  /** Outside these years, Java's date types may not reach DuckDB unchanged. */
  private static final int YEAR_MIN = 1600;

  private static final int YEAR_MAX = 9999;

  private static final LocalDateTime EPOCH =
      LocalDate.ofEpochDay(TemporalEncoders.EPOCH_DAYS).atStartOfDay();

  /** Decodes a date or timestamp. As in PostgreSQL, a type without a zone ignores the offset. */
  Object text(String text, PgType type) {
    Matcher parts = ISO.matcher(text);
    if (!parts.matches() || text.contains("24:00:00")) {
      return text;
    }
    int year = Integer.parseInt(parts.group("year"));
    boolean beforeChrist = parts.group("era") != null || parts.group("lateEra") != null;
    LocalDate date =
        LocalDate.of(
            beforeChrist ? 1 - year : year,
            Integer.parseInt(parts.group("month")),
            Integer.parseInt(parts.group("day")));
    if (type == PgType.DATE) {
      return date(date);
    }
    String time = parts.group("time");
    // Rounds to microseconds, as PostgreSQL does.
    LocalDateTime local =
        date.atTime(time == null ? LocalTime.MIDNIGHT : LocalTime.parse(time))
            .plusNanos(500)
            .truncatedTo(ChronoUnit.MICROS);
    if (type == PgType.TIMESTAMP) {
      return timestamp(local, type);
    }
    String offset = parts.group("offset");
    Instant instant =
        local
            .atZone(offset == null ? zone : ZoneOffset.of(offset))
            .withLaterOffsetAtOverlap()
            .toInstant();
    return timestamp(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), type);
  }

  Object binary(ByteBuffer in, PgType type) {
    if (type == PgType.DATE) {
      int days = in.getInt();
      boolean infinite = days == Integer.MAX_VALUE || days == Integer.MIN_VALUE;
      return infinite ? infinity(days) : date(EPOCH.toLocalDate().plusDays(days));
    }
    long micros = in.getLong();
    if (type == PgType.INTERVAL) {
      // DuckDB reads each amount as a 32-bit number.
      long seconds = micros / TemporalEncoders.MICROS_PER_SECOND;
      return String.format(
          Locale.ROOT,
          "%d days %d months %d hours %d seconds %d microseconds",
          in.getInt(),
          in.getInt(),
          seconds / 3_600,
          seconds % 3_600,
          micros % TemporalEncoders.MICROS_PER_SECOND);
    }
    if (type == PgType.TIME) {
      return micros == TemporalEncoders.SECONDS_PER_DAY * TemporalEncoders.MICROS_PER_SECOND
          ? "24:00:00"
          : DateTimeFormatter.ISO_LOCAL_TIME.format(
              LocalTime.ofNanoOfDay(Math.multiplyExact(micros, 1_000)));
    }
    boolean infinite = micros == Long.MAX_VALUE || micros == Long.MIN_VALUE;
    return infinite ? infinity(micros) : timestamp(EPOCH.plus(micros, ChronoUnit.MICROS), type);
  }

  private static String infinity(long sign) {
    return sign > 0 ? "infinity" : "-infinity";
  }

  private static Object date(LocalDate date) {
    return isCommon(date.getYear()) ? date : date.toString().replace("+", "");
  }

  /** Converts a local timestamp, or the UTC time of a {@code timestamptz}. */
  private static Object timestamp(LocalDateTime time, PgType type) {
    boolean local = type == PgType.TIMESTAMP;
    if (isCommon(time.getYear())) {
      return local ? time : time.toInstant(ZoneOffset.UTC);
    }
    return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time).replace("+", "") + (local ? "" : "Z");
  }

  private static boolean isCommon(int year) {
    return year >= YEAR_MIN && year <= YEAR_MAX;
  }
}
