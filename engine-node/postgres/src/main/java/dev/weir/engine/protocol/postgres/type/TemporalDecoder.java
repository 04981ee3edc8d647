package dev.weir.engine.protocol.postgres.type;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.types.PgType;
import dev.weir.types.TemporalText;
import dev.weir.types.TemporalText.DateTime;
import dev.weir.types.TemporalValues.Infinity;
import dev.weir.types.TimeScale;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Decodes dates, times, timestamps and intervals to query parameters.
 *
 * @param zone the time zone of a {@code timestamptz} that has no offset
 */
record TemporalDecoder(ZoneId zone, SqlDialect dialect) {
  private static final int YEAR_MAX = 9999;

  /** PostgreSQL reads the first field as the month, and DuckDB as the year. */
  private static final Pattern SHORT_FIRST_FIELD = Pattern.compile("\\d\\d?\\D");

  /** DuckDB applies daylight saving time to PST, and gives UTC+3 the opposite sign. */
  private static final Pattern ZONE_ABBREVIATION =
      Pattern.compile("(?i)\\d\\s++(?!(UTC|GMT)$)[a-z]{3,5}([+-][\\d:]++)?$");

  private static final LocalDateTime EPOCH =
      LocalDate.ofEpochDay(TemporalEncoders.EPOCH_DAYS).atStartOfDay();

  /** Decodes a date or timestamp. As in PostgreSQL, a type without a zone ignores the offset. */
  Object text(String text, PgType type) {
    DateTime parsed = TemporalText.find(text).orElse(null);
    if (parsed == null) {
      requireSameMeaning(text, type);
      return text;
    }
    if (type == PgType.DATE) {
      return parameter(parsed.local().toLocalDate());
    }
    // Rounds to microseconds, as PostgreSQL does.
    LocalDateTime local = parsed.local().plusNanos(500).truncatedTo(ChronoUnit.MICROS);
    return parameter(
        type == PgType.TIMESTAMP ? local : new DateTime(local, parsed.offset()).toInstant(zone));
  }

  /** In PostgreSQL's dialect, refuses a notation for which DuckDB would return another value. */
  private void requireSameMeaning(String text, PgType type) {
    if (dialect == SqlDialect.POSTGRESQL
        && (SHORT_FIRST_FIELD.matcher(text).lookingAt()
            || (type == PgType.TIMESTAMPTZ && ZONE_ABBREVIATION.matcher(text).find()))) {
      throw new PgException(
          SqlState.INVALID_DATETIME_FORMAT,
          "a value of type " + type.displayName() + " is not in the ISO format",
          "Write the date as YYYY-MM-DD, and the time zone as an offset such as -08:00.");
    }
  }

  Object binary(ByteBuffer in, PgType type) {
    if (type == PgType.DATE) {
      int days = in.getInt();
      boolean infinite = days == Integer.MAX_VALUE || days == Integer.MIN_VALUE;
      return parameter(infinite ? Infinity.of(days) : EPOCH.toLocalDate().plusDays(days));
    }
    long micros = in.getLong();
    if (type == PgType.INTERVAL) {
      // DuckDB reads each amount as a 32-bit number.
      long seconds = micros / TimeScale.MICROS.perSecond();
      return String.format(
          Locale.ROOT,
          "%d days %d months %d hours %d seconds %d microseconds",
          in.getInt(),
          in.getInt(),
          seconds / 3_600,
          seconds % 3_600,
          micros % TimeScale.MICROS.perSecond());
    }
    if (type == PgType.TIME) {
      return parameter(TimeScale.MICROS.time(micros));
    }
    if (micros == Long.MAX_VALUE || micros == Long.MIN_VALUE) {
      return parameter(Infinity.of(micros));
    }
    LocalDateTime time = EPOCH.plus(micros, ChronoUnit.MICROS);
    return parameter(type == PgType.TIMESTAMP ? time : time.toInstant(ZoneOffset.UTC));
  }

  /**
   * A date or timestamp retains its Java type, which prunes data files, unless its year is extreme.
   * Any other value becomes a string, which DuckDB casts and checks.
   */
  private static Object parameter(Object value) {
    Object local = value instanceof Instant instant ? instant.atOffset(ZoneOffset.UTC) : value;
    boolean dated =
        local instanceof Temporal time
            && time.isSupported(ChronoField.YEAR)
            && Math.abs(time.get(ChronoField.YEAR)) <= YEAR_MAX;
    return dated ? value : value.toString().replace("+", "");
  }
}
