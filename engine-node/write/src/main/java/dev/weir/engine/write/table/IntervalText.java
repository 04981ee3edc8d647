package dev.weir.engine.write.table;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats a duration that is an integer and a unit, such as '5s' or '2 minutes'. */
public final class IntervalText {
  private static final Pattern FORM = Pattern.compile("([0-9]{1,9})\\s*([a-z]+)");

  /** The units, from the longest to the shortest. */
  private static final List<Unit> UNITS =
      List.of(
          new Unit(Duration.ofDays(1), "day", "d"),
          new Unit(Duration.ofHours(1), "hour", "h"),
          new Unit(Duration.ofMinutes(1), "minute", "m|mins?"),
          new Unit(Duration.ofSeconds(1), "second", "s|secs?"),
          new Unit(Duration.ofMillis(1), "millisecond", "ms"));

  private record Unit(Duration length, String name, String abbreviations) {}

  private IntervalText() {}

  /** Returns the duration, or empty if the text has another form. */
  public static Optional<Duration> parse(String text) {
    Matcher form = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!form.matches()) {
      return Optional.empty();
    }
    return UNITS.stream()
        .filter(unit -> form.group(2).matches(unit.name() + "s?|" + unit.abbreviations()))
        .findFirst()
        .map(unit -> unit.length().multipliedBy(Long.parseLong(form.group(1))));
  }

  /** Formats a duration in the longest unit that divides it. */
  public static String format(Duration duration) {
    long millis = duration.toMillis();
    Unit unit =
        UNITS.stream()
            .filter(each -> millis % each.length().toMillis() == 0)
            .findFirst()
            .orElseThrow();
    long count = millis / unit.length().toMillis();
    return count + " " + unit.name() + (count == 1 ? "" : "s");
  }
}
