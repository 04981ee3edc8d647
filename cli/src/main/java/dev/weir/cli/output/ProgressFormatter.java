package dev.weir.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** Formats query progress, row counts and sizes for the terminal. */
public final class ProgressFormatter {
  private ProgressFormatter() {}

  /** Formats a {@code QueryStatus} as one line with percentage, rows, bytes and elapsed time. */
  public static String describe(JsonNode status) {
    JsonNode stats = status.path("stats");
    StringBuilder line = new StringBuilder();
    double percent = stats.path("percent").asDouble(-1);
    if (percent >= 0) {
      line.append(String.format(Locale.ROOT, "%.0f%% · ", percent));
    }
    long rows = Math.max(stats.path("rowsRead").asLong(), stats.path("rowsReturned").asLong());
    if (rows > 0) {
      line.append(rows(rows)).append(" · ");
    }
    long bytes = Math.max(stats.path("bytesRead").asLong(), stats.path("bytesReturned").asLong());
    if (bytes > 0) {
      line.append(bytes(bytes)).append(" · ");
    }
    line.append(
        String.format(
            Locale.ROOT,
            "%.1f s · %s · Ctrl-C cancels",
            stats.path("totalMicros").asLong() / 1e6,
            status.path("state").asText().toLowerCase(Locale.ROOT)));
    return line.toString();
  }

  /** Formats a row count, such as {@code 1 row} or {@code 1,000 rows}. */
  public static String rows(long count) {
    return String.format(Locale.ROOT, count == 1 ? "%,d row" : "%,d rows", count);
  }

  /** Formats a size in decimal units, as used for storage and metrics: {@code 1.7 MB}. */
  public static String bytes(long count) {
    if (count < 1_000) {
      return count + " B";
    }
    String[] units = {"kB", "MB", "GB", "TB", "PB"};
    double value = count;
    int unit = -1;
    do {
      value /= 1_000;
      unit++;
    } while (value >= 999.95 && unit < units.length - 1);
    return String.format(Locale.ROOT, "%.1f %s", value, units[unit]);
  }
}
