package dev.weir.operator.scaling;

import java.time.Duration;
import java.util.Locale;

/** Parses durations in the format used by resources, such as {@code 1h30m} or {@code 90s}. */
public final class Durations {
  private Durations() {}

  /**
   * @param text a value that has passed CRD schema validation
   */
  public static Duration parse(String text) {
    return Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }
}
