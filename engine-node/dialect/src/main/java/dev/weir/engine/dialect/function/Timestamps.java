package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.DATETIME_OVERFLOW;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between microseconds since 1970 and local times in a time zone. Stateless. */
final class Timestamps {
  static final long MICROS_PER_SECOND = 1_000_000;

  private static final Pattern POSIX_OFFSET =
      Pattern.compile("(?:[A-Za-z]{3,})?([+-])(\\d{1,2})(?::(\\d\\d))?");
  private static final PatternCache<ZoneId> SESSION_ZONES = new PatternCache<>(ZoneId::of);
  private static final PatternCache<ZoneId> NAMED_ZONES = new PatternCache<>(Timestamps::parseZone);

  /** Abbreviations with their offsets in minutes, on which Java and the IANA database agree. */
  private static final Set<String> ABBREVIATIONS =
      Set.of(
          """
          UTC0 GMT0 WET0 WEST60 BST60 IST60 CET60 CEST120 EET120 EEST180 MSK180 IST120 IDT180 WAT60
          CAT120 SAST120 EAT180 PKT300 IST330 WIB420 WITA480 WIT540 HKT480 CST480 JST540 KST540
          AWST480 ACST570 ACDT630 AEST600 AEDT660 NZST720 NZDT780 NST-210 NDT-150 AST-240 ADT-180
          EST-300 EDT-240 CST-360 CDT-300 MST-420 MDT-360 PST-480 PDT-420 AKST-540 AKDT-480 HST-600"""
              .split("\\s"));

  /** The abbreviations that PostgreSQL reads as another offset. */
  private static final Set<String> OTHER_MEANINGS = Set.of("IST60", "IST330", "CST480");

  private Timestamps() {}

  /** Returns the zone for DuckDB's TimeZone setting. */
  static ZoneId sessionZone(String name) {
    return SESSION_ZONES.get(name);
  }

  static ZoneOffset offsetAt(long micros, ZoneId zone) {
    return zone.getRules()
        .getOffset(Instant.ofEpochSecond(Math.floorDiv(micros, MICROS_PER_SECOND)));
  }

  static LocalDateTime toLocal(long micros, ZoneOffset offset) {
    int nanos = (int) Math.floorMod(micros, MICROS_PER_SECOND) * 1_000;
    return LocalDateTime.ofEpochSecond(Math.floorDiv(micros, MICROS_PER_SECOND), nanos, offset);
  }

  /** Like PostgreSQL, reads a repeated local time as the later instant. */
  static long toMicros(LocalDateTime local, ZoneId zone) {
    long seconds = local.atZone(zone).withLaterOffsetAtOverlap().toEpochSecond();
    if (Math.abs(seconds) >= Long.MAX_VALUE / MICROS_PER_SECOND) {
      throw new FunctionException(DATETIME_OVERFLOW, "timestamp out of range");
    }
    return seconds * MICROS_PER_SECOND + local.getNano() / 1_000;
  }

  /** Implements {@code make_timestamptz}, for which a bare offset has the sign of ISO 8601. */
  static long toInstant(long localMicros, String zoneName) {
    ZoneId zone = NAMED_ZONES.get(zoneName);
    if (zone instanceof ZoneOffset posix && !Character.isLetter(zoneName.charAt(0))) {
      zone = ZoneOffset.ofTotalSeconds(-posix.getTotalSeconds());
    }
    return toMicros(toLocal(localMicros, ZoneOffset.UTC), zone);
  }

  /** Implements {@code date_trunc}. A unit below a day retains the offset of the instant. */
  static long truncate(String field, long micros, String zoneName) {
    ZoneId zone = NAMED_ZONES.get(zoneName);
    ZoneOffset offset = offsetAt(micros, zone);
    LocalDateTime local = toLocal(micros, offset);
    String unit = field.toLowerCase(Locale.ROOT);
    return switch (unit) {
      case "microsecond", "microseconds" -> micros;
      case "millisecond", "milliseconds" -> toMicros(local.truncatedTo(ChronoUnit.MILLIS), offset);
      case "second", "seconds" -> toMicros(local.truncatedTo(ChronoUnit.SECONDS), offset);
      case "minute", "minutes" -> toMicros(local.truncatedTo(ChronoUnit.MINUTES), offset);
      case "hour", "hours" -> toMicros(local.truncatedTo(ChronoUnit.HOURS), offset);
      default -> toMicros(truncate(unit, local.toLocalDate()).atStartOfDay(), zone);
    };
  }

  private static LocalDate truncate(String unit, LocalDate date) {
    int year = date.getYear();
    return switch (unit) {
      case "day", "days" -> date;
      case "week", "weeks" -> date.with(DayOfWeek.MONDAY);
      case "month", "months" -> date.withDayOfMonth(1);
      case "quarter" -> date.with(IsoFields.DAY_OF_QUARTER, 1);
      case "year", "years" -> date.withDayOfYear(1);
      case "decade", "decades" -> LocalDate.ofYearDay(Math.floorDiv(year, 10) * 10, 1);
      case "century", "centuries" -> LocalDate.ofYearDay(Math.floorDiv(year - 1, 100) * 100 + 1, 1);
      case "millennium", "millennia" ->
          LocalDate.ofYearDay(Math.floorDiv(year - 1, 1000) * 1000 + 1, 1);
      default ->
          throw new FunctionException(
              INVALID_PARAMETER,
              "unit " + quote(unit) + " not recognized",
              "Use a unit such as hour, day, week, month or year.");
    };
  }

  static String abbreviation(long micros, ZoneId zone) {
    Instant instant = Instant.ofEpochSecond(Math.floorDiv(micros, MICROS_PER_SECOND));
    String name =
        TimeZone.getTimeZone(zone)
            .getDisplayName(zone.getRules().isDaylightSavings(instant), TimeZone.SHORT, Locale.US);
    if (!ABBREVIATIONS.contains(name + offsetAt(micros, zone).getTotalSeconds() / 60)) {
      throw new FunctionException(
          NOT_SUPPORTED,
          "the abbreviation of the time zone " + zone + " is not known",
          "Use the pattern OF or TZH:TZM instead of TZ.");
    }
    return name;
  }

  /** Reads an IANA name in any case, or an offset with the sign of POSIX: UTC+3 is west. */
  private static ZoneId parseZone(String name) {
    Matcher posix = POSIX_OFFSET.matcher(name);
    if (posix.matches() && Integer.parseInt(posix.group(2)) < 18) {
      int minutes =
          Integer.parseInt(posix.group(2)) * 60
              + (posix.group(3) == null ? 0 : Integer.parseInt(posix.group(3)) % 60);
      return ZoneOffset.ofTotalSeconds(minutes * (posix.group(1).equals("+") ? -60 : 60));
    }
    // PostgreSQL reads a name such as CET as a fixed offset, and Java as a zone with summer time.
    for (String known : ABBREVIATIONS) {
      String letters = known.replaceFirst("-?\\d+", "");
      if (letters.equalsIgnoreCase(name) && !OTHER_MEANINGS.contains(known)) {
        return ZoneOffset.ofTotalSeconds(60 * Integer.parseInt(known.substring(letters.length())));
      }
    }
    return ZoneId.getAvailableZoneIds().stream()
        .filter(
            id -> id.equalsIgnoreCase(name) && (id.contains("/") || id.matches("\\wST\\d\\wDT")))
        .map(ZoneId::of)
        .findFirst()
        .orElseThrow(
            () ->
                new FunctionException(
                    INVALID_PARAMETER,
                    "time zone " + quote(name) + " not recognized",
                    "Use an IANA name such as Europe/Oslo, or UTC."));
  }
}
