package dev.weir.worker.report;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.report.BucketRecipient;
import dev.weir.crds.report.WebhookRecipient;
import dev.weir.report.document.Document;
import dev.weir.report.rows.ReportRows;
import dev.weir.worker.run.TeamContent;
import dev.weir.worker.run.Worker;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The deliveries of one attempt. Each recipient gets the rows that they may see, and recipients
 * with identical rows share one file. Not thread-safe.
 */
final class ReportDispatch {
  /** The errors that a query returns to a user who lacks a privilege. */
  private static final Set<ErrorCode> DENIALS =
      Set.of(
          ErrorCode.PERMISSION_DENIED,
          ErrorCode.RESOURCE_NOT_FOUND,
          ErrorCode.NAMESPACE_NOT_FOUND,
          ErrorCode.TABLE_NOT_FOUND);

  private final ReportAttempt attempt;
  private final Audience audience;
  private final ReportRunner.Dependencies dependencies;
  private final ReportSender sender;
  private final TeamContent teams;
  private final Map<Caller, ReportRows> rows = new HashMap<>();
  private final Map<ReportRows, Document> files = new HashMap<>();
  private final List<WeirException> deferred = new ArrayList<>();

  ReportDispatch(
      ReportAttempt attempt,
      Audience audience,
      ReportRunner.Dependencies dependencies,
      ReportSender sender,
      TeamContent teams) {
    this.teams = teams;
    this.attempt = attempt;
    this.audience = audience;
    this.dependencies = dependencies;
    this.sender = sender;
  }

  /**
   * Performs all pending deliveries and returns the highest number of failed charts in any
   * recipient's copy.
   */
  int sendAll(List<Delivery> all, InstantSource clock) throws InterruptedException {
    List<WeirException> failures = new ArrayList<>();
    for (Delivery delivery : all) {
      if (attempt.delivered.contains(delivery.key())) {
        continue;
      }
      attempt.run.progress(
          100.0 * attempt.delivered.size() / all.size(),
          "sent to " + attempt.delivered.size() + " of " + all.size());
      try {
        send(delivery);
      } catch (WeirException e) {
        failures.add(e);
      }
    }
    if (!deferred.isEmpty()) {
      WeirException summary = summarize(deferred.getFirst(), all.size());
      throw DeliveryRetries.decide(summary, deferred, attempt.delivered.asOf(), clock.instant());
    }
    if (!failures.isEmpty()) {
      WeirException failure =
          failures.stream()
              .filter(each -> Worker.isTransient(each.code()))
              .findFirst()
              .orElse(failures.getFirst());
      throw summarize(failure, all.size());
    }
    return files.keySet().stream().mapToInt(seen -> (int) seen.failures()).max().orElse(0);
  }

  /** Sends one message. A temporary delivery failure is deferred, and any other is thrown. */
  private void send(Delivery delivery) throws InterruptedException {
    // Check access to a webhook's secret before reading it, so that errors do not reveal which
    // secrets exist.
    WebhookRecipient webhook = delivery.recipient().webhook();
    if (webhook != null) {
      webhook.requireUsableBy(audience.author(), attempt.report.namespaceOrDefault());
    }
    // The teams may have changed since the report was validated.
    BucketRecipient bucket = delivery.recipient().bucket();
    if (bucket != null) {
      teams.requireUsable(audience.author(), bucket);
    }
    ReportRows seen;
    try {
      seen = read(audience.reader(delivery));
    } catch (WeirException e) {
      if (delivery.subscriber() == null || !DENIALS.contains(e.code())) {
        throw e;
      }
      // If the author's queries fail too, the report is broken, and this call fails the run.
      ReportRows unused = read(audience.author());
      attempt.skipped.add(delivery.subscriber(), "no privilege to read the report's data");
      return;
    }
    Document file =
        files.computeIfAbsent(
            seen,
            one -> dependencies.writer().writeForDelivery(one, attempt.report.getSpec().format()));
    try {
      sender.send(
          delivery,
          attempt.envelope(attempt.alertText(delivery)),
          seen,
          file,
          secret -> teams.resolveSecret(audience.author(), secret));
    } catch (WeirException e) {
      if (e.code() != ErrorCode.UNAVAILABLE) {
        throw e;
      }
      deferred.add(e);
      return;
    }
    attempt.delivered.add(delivery.key());
    attempt.run.checkpoint(attempt.delivered.checkpoint());
  }

  private ReportRows read(Caller reader) throws InterruptedException {
    ReportRows seen = rows.get(reader);
    if (seen == null) {
      seen =
          attempt.target.read(
              report -> dependencies.reader().read(report, reader, attempt.delivered.asOf()));
      rows.put(reader, seen);
    }
    return seen;
  }

  private WeirException summarize(WeirException failure, int recipients) {
    int missing = recipients - attempt.delivered.size();
    return recipients == 1
        ? failure
        : new WeirException(
            failure.code(),
            missing
                + " of "
                + recipients
                + " recipients did not receive the report. "
                + failure.getMessage(),
            failure.hint(),
            failure);
  }
}
