package dev.weir.engine.protocol.postgres.session;

import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses the values of settings in PostgreSQL's notation. A method that returns a canonical form
 * returns null for an unsupported value.
 */
final class SettingValues {
  private static final Pattern DURATION = Pattern.compile("(\\d{1,10}) *(ms|s|min|h|d)?");
  private static final Pattern HOURS = Pattern.compile("[+-]?\\d{1,2}(\\.\\d{1,2})?");

  /** A fixed offset in POSIX notation, in which a positive offset is west of Greenwich. */
  private static final Pattern POSIX =
      Pattern.compile("(?:UTC|GMT|<[^>]*>)?([+-]?)(\\d{1,2})(?::(\\d\\d))?");

  private static final Map<String, String> REGIONS =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toUnmodifiableMap(Setting::key, id -> id));

  /** The entries of a search path that name no namespace of tables. */
  private static final Set<String> IMPLICIT = Set.of("$user", "pg_catalog", "pg_temp", "");

  private SettingValues() {}

  static @Nullable String onOrOff(String value) {
    return switch (Setting.key(value)) {
      case "on", "true", "yes", "1" -> "on";
      case "off", "false", "no", "0" -> "off";
      default -> null;
    };
  }

  static @Nullable String encoding(String value) {
    return switch (Setting.key(value).replaceAll("[^a-z0-9]", "")) {
      case "utf8", "unicode" -> "UTF8";
      // Means that the server converts nothing.
      case "sqlascii" -> "SQL_ASCII";
      default -> null;
    };
  }

  /** The order of day and month is irrelevant, because DuckDB reads only dates in ISO order. */
  static @Nullable String dateStyle(String value) {
    String style = value.toUpperCase(Locale.ROOT).replace(" ", "");
    if (!style.matches("ISO(,(MDY|DMY|YMD))?")) {
      return null;
    }
    return style.equals("ISO") ? "ISO, MDY" : style.replace(",", ", ");
  }

  static @Nullable String duration(String value) {
    Matcher parts = DURATION.matcher(value.strip());
    if (!parts.matches()) {
      return null;
    }
    long amount = Long.parseLong(parts.group(1));
    return amount == 0 ? "0" : amount + Objects.requireNonNullElse(parts.group(2), "ms");
  }

  /** Returns the length of a canonical duration. */
  static long millis(String duration) {
    Matcher parts = DURATION.matcher(duration);
    if (!parts.matches() || parts.group(2) == null) {
      return 0;
    }
    TimeUnit unit =
        switch (parts.group(2)) {
          case "s" -> TimeUnit.SECONDS;
          case "min" -> TimeUnit.MINUTES;
          case "h" -> TimeUnit.HOURS;
          case "d" -> TimeUnit.DAYS;
          default -> TimeUnit.MILLISECONDS;
        };
    return unit.toMillis(Long.parseLong(parts.group(1)));
  }

  static @Nullable String timeZone(String value) {
    if (HOURS.matcher(value).matches()) {
      // A plain number counts hours east of Greenwich.
      long minutes = Math.round(Double.parseDouble(value) * 60);
      String clock =
          "%02d:%02d".formatted(Math.abs(minutes) / 60, Math.abs(minutes) % 60).replace(":00", "");
      return timeZone(minutes < 0 ? "<-" + clock + ">+" + clock : "<+" + clock + ">-" + clock);
    }
    String name = REGIONS.getOrDefault(Setting.key(value), value.toUpperCase(Locale.ROOT));
    try {
      ZoneId unused = zone(name);
      return name;
    } catch (DateTimeException unknown) {
      return null;
    }
  }

  /** Returns the zone of a canonical name. */
  static ZoneId zone(String name) {
    Matcher posix = POSIX.matcher(name);
    if (!posix.matches()) {
      return ZoneId.of(name).normalized();
    }
    int sign = posix.group(1).equals("-") ? 1 : -1;
    return ZoneOffset.ofHoursMinutes(
        sign * Integer.parseInt(posix.group(2)),
        sign * Integer.parseInt(Objects.requireNonNullElse(posix.group(3), "0")));
  }

  /** Returns the namespaces of a search path, in order. */
  static List<String> namespaces(String searchPath) {
    return TokenSpan.of(searchPath).splitAtCommas().stream()
        .map(name -> name.stream().map(Token::folded).collect(Collectors.joining()))
        .filter(name -> !IMPLICIT.contains(name))
        .toList();
  }
}
