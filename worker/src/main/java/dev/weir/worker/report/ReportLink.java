package dev.weir.worker.report;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.report.rows.ReportRows;
import dev.weir.worker.maintenance.ReportSnapshots;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * The link in a report's message.
 *
 * @param note a sentence that states how long the link shows the report's data; empty for a link
 *     that always shows current data
 */
record ReportLink(String url, String note) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM yyyy, HH:mm 'UTC'", Locale.UK).withZone(ZoneOffset.UTC);

  /** Creates the link, and retains its data if it opens a dashboard at the report's time. */
  static ReportLink create(
      String publicUrl, ReportRows rows, Instant asOf, ReportSnapshots snapshots) {
    String url = publicUrl + rows.link();
    if (rows.flow()) {
      return new ReportLink(url, "");
    }
    List<OutputAccess.Source> tables =
        rows.access().sources().stream()
            .filter(
                source ->
                    rows.tables()
                        .contains(String.join(".", source.namespace()) + "." + source.name()))
            .toList();
    return new ReportLink(
        url,
        snapshots
            .retain(tables, asOf)
            .map(until -> "The link shows this data until " + TIME.format(until) + ".")
            .orElse("This data could not be retained, so the link may fail or show other data."));
  }
}
