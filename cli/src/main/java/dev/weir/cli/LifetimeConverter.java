package dev.weir.cli;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 90s}, {@code 15m}, {@code 12h}, {@code 30d} or {@code 4w}. */
final class LifetimeConverter implements ITypeConverter<Duration> {
  private static final Pattern TEXT = Pattern.compile("(\\d{1,9})([smhdw])");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of("s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS);
  private static final Map<String, Integer> DAYS = Map.of("d", 1, "w", 7);

  @Override
  public Duration convert(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new TypeConversionException(
          "'"
              + text
              + "' is not a valid duration. Use a number followed by s, m, h, d or w, such as"
              + " 30d.");
    }
    long amount = Long.parseLong(matcher.group(1));
    String unit = matcher.group(2);
    Integer days = DAYS.get(unit);
    return days == null ? Duration.of(amount, UNITS.get(unit)) : Duration.ofDays(amount * days);
  }
}
