package dev.weir.worker.report;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.crds.report.Report;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportTarget;
import dev.weir.worker.run.JobRun;
import org.jspecify.annotations.Nullable;

/** The mutable state of one attempt at a report run. Not thread-safe. */
final class ReportAttempt {
  final JobRun run;
  final ContentKey key;
  final ContentSummary stored;
  final Report report;
  final ReportTarget target;
  final DeliveryCheckpoint delivered;
  final SkippedSubscribers skipped = new SkippedSubscribers();
  final long started;

  @Nullable Alert alert;
  @Nullable OutputAccess alertAccess;

  /**
   * The permissions needed to see this attempt's error message. None are needed until the author is
   * resolved, because no query has run and no error can contain table data.
   */
  OutputAccess access = OutputAccess.PUBLIC;

  @Nullable Audience audience;
  String linkNote = "";

  ReportAttempt(
      JobRun run,
      ContentSummary stored,
      Report report,
      ReportTarget target,
      DeliveryCheckpoint delivered,
      long started) {
    this.run = run;
    this.key = stored.key();
    this.stored = stored;
    this.target = target;
    this.report = report;
    this.delivered = delivered;
    this.started = started;
  }

  /** Describes the alert, without its value if the recipient could not compute it. */
  String alertText(Delivery delivery) {
    if (alert == null) {
      return "";
    }
    if (audience != null && audience.maySee(delivery, alertAccess)) {
      return alert.text();
    }
    return alert.holds() ? "The condition of this report is met." : "";
  }

  ReportSender.Envelope envelope(String alertText) {
    return new ReportSender.Envelope(
        run.job().id(),
        ReportReader.name(report),
        run.job().principal(),
        alertText,
        delivered.asOf(),
        linkNote);
  }
}
