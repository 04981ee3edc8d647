package dev.weir.worker.report;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * The link in a report's message.
 *
 * @param note a sentence that states how long the link shows the report's data; empty for a link
 *     that always shows current data
 */
record ReportLink(String url, String note) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM yyyy, HH:mm 'UTC'", Locale.UK).withZone(ZoneOffset.UTC);

  /** Returns the note for data that is retained until a time, or could not be retained. */
  static String describe(Optional<Instant> retainedUntil) {
    return retainedUntil
        .map(until -> "The link shows this data until " + TIME.format(until) + ".")
        .orElse("This data could not be retained, so the link may fail or show other data.");
  }
}
