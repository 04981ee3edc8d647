package dev.weir.worker.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.report.AlertCondition;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportContent;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.report.WebhookRecipient;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentRepository;
import dev.weir.database.ContentSummary;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.ReportRun;
import dev.weir.database.ReportRunRepository;
import dev.weir.database.StoredContent;
import dev.weir.queue.Job;
import dev.weir.report.document.Document;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportRows;
import dev.weir.storage.ObjectStore;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.RetryDecision;
import dev.weir.worker.run.Worker;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Generates and sends a report. Each recipient gets the rows that they may see, and recipients with
 * identical rows share one file. A retry continues with the remaining recipients. After a crash
 * between sending and checkpointing, one message is sent again with the same ID. Thread-safe.
 */
public final class ReportRunner implements JobHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ReportRunner.class);

  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private final ContentRepository contents;
  private final ReportRunRepository runs;
  private final QueryGateway gateway;
  private final JobAuthorResolver authors;
  private final Dependencies dependencies;
  private final ReportSender sender;
  private final InstantSource clock;

  /**
   * The dependencies for generating and sending reports.
   *
   * @param reader runs a report's queries as a user
   * @param writer writes the results to files
   * @param settings the delivery configuration
   */
  public record Dependencies(
      ReportReader reader, DocumentWriter writer, ReportDeliveryConfig settings) {}

  public ReportRunner(
      MetadataDatabase database,
      QueryGateway gateway,
      JobAuthorResolver authors,
      Dependencies dependencies,
      Supplier<ObjectStore> store,
      InstantSource clock) {
    this.contents = new ContentRepository(database);
    this.runs = new ReportRunRepository(database);
    this.gateway = gateway;
    this.authors = authors;
    this.dependencies = dependencies;
    this.sender = new ReportSender(dependencies.settings(), store);
    this.clock = clock;
  }

  @Override
  public String kind() {
    return ContentKind.REPORT.label();
  }

  @Override
  public @Nullable String run(JobRun run) throws InterruptedException {
    Job job = run.job();
    JsonNode arguments = read(job.arguments());
    ContentKey key =
        new ContentKey(job.tenant(), ContentKind.REPORT, arguments.path("slug").asText());
    StoredContent stored = contents.find(key).orElseThrow(() -> deleted(job));
    Report report = report(stored.resource());
    AttemptState attempt =
        new AttemptState(
            run,
            key,
            report,
            DeliveryCheckpoint.read(job.progress().checkpoint(), clock.instant()),
            clock.millis());
    run.checkpoint(attempt.delivered.checkpoint());
    try {
      Caller author = authors.load(run, stored.summary(), findContent(job.tenant(), report));
      attempt.access = OutputAccess.personal(author);
      attempt.audience = new Audience(authors, author);
      AlertCondition condition = report.getSpec().condition();
      if (condition != null) {
        attempt.alert = alert(attempt, condition, author);
        boolean shouldSend =
            attempt.alert.holds() && !(condition.onlyOnChange() && wasAlerting(key, job));
        if (!shouldSend && !arguments.path("asked").asBoolean()) {
          recordRun(attempt, ReportRun.State.QUIET, "not sent: " + attempt.alert.text());
          return null;
        }
      }
      int failedCharts = sendAll(attempt, attempt.audience, author);
      recordRun(
          attempt,
          ReportRun.State.SENT,
          failedCharts == 0 ? "" : "sent; failed charts: " + failedCharts);
      return null;
    } catch (RetryDecision decision) {
      fail(attempt, decision.failure(), decision.isRetried());
      throw decision;
    } catch (RuntimeException e) {
      ErrorCode code = e instanceof WeirException known ? known.code() : ErrorCode.INTERNAL;
      fail(attempt, e, Worker.isTransient(code) && job.attempt() < job.attemptsMax());
      throw e;
    }
  }

  /** The mutable state of one attempt. Not thread-safe. */
  private static final class AttemptState {
    private final JobRun run;
    private final ContentKey key;
    private final Report report;
    private final DeliveryCheckpoint delivered;
    private final long started;
    private @Nullable Alert alert;
    private @Nullable OutputAccess alertAccess;

    /**
     * The permissions needed to see this attempt's error message. None are needed until the author
     * is resolved, because no query has run and no error can contain table data.
     */
    private OutputAccess access = OutputAccess.PUBLIC;

    private @Nullable Audience audience;

    private AttemptState(
        JobRun run, ContentKey key, Report report, DeliveryCheckpoint delivered, long started) {
      this.run = run;
      this.key = key;
      this.report = report;
      this.delivered = delivered;
      this.started = started;
    }

    private String alertText(@Nullable String address) {
      if (alert == null) {
        return "";
      }
      if (audience != null && audience.maySee(address, alertAccess)) {
        return alert.text();
      }
      return alert.holds() ? "The condition of this report is met." : "";
    }

    private ReportSender.Envelope envelope(String alertText) {
      return new ReportSender.Envelope(
          run.job().id(),
          ReportReader.name(report),
          run.job().principal(),
          alertText,
          delivered.asOf());
    }
  }

  private Alert alert(AttemptState attempt, AlertCondition condition, Caller author) {
    ReportSpec spec = attempt.report.getSpec();
    QueryRequest query =
        new QueryRequest(
            author,
            condition.sql(),
            List.of(),
            List.of(),
            spec.namespace(),
            new Origin(Origin.Kind.REPORT, ReportReader.name(attempt.report), "condition"),
            spec.computeClusterRef() == null ? null : spec.computeClusterRef().name(),
            attempt.delivered.asOf(),
            0,
            Alert.ROWS_MAX,
            true);
    QueryHandle result = gateway.run(query.withTimeZone(ReportReader.zone(spec)));
    attempt.alertAccess = result.status().access();
    return Alert.of(condition, result);
  }

  /**
   * Returns the dashboard or notebook that the report sends, or null if it has none or it was
   * deleted.
   */
  private @Nullable ContentSummary findContent(String tenant, Report report) {
    ReportContent content = report.getSpec().content();
    ObjectRef shown =
        content.dashboardRef() == null ? content.notebookRef() : content.dashboardRef();
    if (shown == null) {
      return null;
    }
    ContentKind kind =
        content.dashboardRef() == null ? ContentKind.NOTEBOOK : ContentKind.DASHBOARD;
    return contents
        .find(new ContentKey(tenant, kind, ReportReader.slug(report, shown.name())))
        .map(StoredContent::summary)
        .orElse(null);
  }

  /**
   * Returns whether the condition was met in the last completed run. Failed runs are skipped
   * because they may not have notified the recipients.
   */
  private boolean wasAlerting(ContentKey key, Job job) {
    return runs.list(key.tenant(), key.slug(), ReportRunRepository.RUNS_MAX).stream()
        .filter(run -> run.state() != ReportRun.State.FAILED && !run.job().equals(job.id()))
        .findFirst()
        .map(run -> Boolean.TRUE.equals(run.alerting()))
        .orElse(false);
  }

  /**
   * Performs all pending deliveries and returns the highest number of failed charts in any
   * recipient's copy.
   */
  private int sendAll(AttemptState attempt, Audience audience, Caller author)
      throws InterruptedException {
    List<Delivery> all = Delivery.of(attempt.report.getSpec().recipients());
    Map<Caller, ReportRows> rows = new HashMap<>();
    Map<ReportRows, Document> files = new HashMap<>();
    WeirException transientFailure = null;
    WeirException permanentFailure = null;
    List<WeirException> deferred = new ArrayList<>();
    for (Delivery delivery : all) {
      if (attempt.delivered.contains(delivery.key())) {
        continue;
      }
      attempt.run.progress(
          100.0 * attempt.delivered.size() / all.size(),
          "sent to " + attempt.delivered.size() + " of " + all.size());
      try {
        requireSecretAccess(delivery, author);
        Caller reader = audience.reader(delivery.address());
        ReportRows seen = rows.get(reader);
        if (seen == null) {
          seen = dependencies.reader().read(attempt.report, reader, attempt.delivered.asOf());
          rows.put(reader, seen);
        }
        Document file =
            files.computeIfAbsent(
                seen, one -> dependencies.writer().write(one, attempt.report.getSpec().format()));
        deliver(attempt, delivery, seen, file).ifPresent(deferred::add);
      } catch (WeirException e) {
        transientFailure =
            transientFailure == null && Worker.isTransient(e.code()) ? e : transientFailure;
        permanentFailure =
            permanentFailure == null && !Worker.isTransient(e.code()) ? e : permanentFailure;
      }
    }
    if (!deferred.isEmpty()) {
      WeirException summary = summarize(deferred.getFirst(), attempt, all.size());
      throw DeliveryRetries.decide(summary, deferred, attempt.delivered.asOf(), clock.instant());
    }
    WeirException failure = transientFailure == null ? permanentFailure : transientFailure;
    if (failure != null) {
      throw summarize(failure, attempt, all.size());
    }
    return rows.values().stream().mapToInt(seen -> (int) seen.failures()).max().orElse(0);
  }

  /**
   * Checks access to a webhook's secret before reading it, so that errors do not reveal which
   * secrets exist.
   */
  private static void requireSecretAccess(Delivery delivery, Caller author) {
    WebhookRecipient webhook = delivery.recipient().webhook();
    if (webhook != null) {
      webhook.requireUsableBy(author);
    }
  }

  /**
   * Sends the report to one recipient. A temporary failure is returned so that it can be retried; a
   * permanent failure is thrown.
   */
  private Optional<WeirException> deliver(
      AttemptState attempt, Delivery delivery, ReportRows rows, Document file)
      throws InterruptedException {
    try {
      sender.send(delivery, attempt.envelope(attempt.alertText(delivery.address())), rows, file);
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE) {
        return Optional.of(e);
      }
      throw e;
    }
    attempt.delivered.add(delivery.key());
    attempt.run.checkpoint(attempt.delivered.checkpoint());
    return Optional.empty();
  }

  private static WeirException summarize(
      WeirException failure, AttemptState attempt, int recipients) {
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

  private void recordRun(AttemptState attempt, ReportRun.State state, String message) {
    Alert alert = attempt.alert;
    if (contents.findVersion(attempt.key).isPresent()) {
      runs.put(
          new ReportRun(
              attempt.key.tenant(),
              attempt.key.slug(),
              attempt.run.job().id(),
              state,
              attempt.started,
              clock.millis(),
              alert == null ? null : alert.holds(),
              attempt.delivered.size(),
              message,
              attempt.alertAccess == null
                  ? attempt.access
                  : attempt.access.and(attempt.alertAccess)));
    }
  }

  private void fail(AttemptState attempt, RuntimeException failure, boolean retried) {
    boolean known = failure instanceof WeirException;
    String message =
        known
            ? String.valueOf(failure.getMessage())
            : "The report failed with an internal error: "
                + failure.getClass().getSimpleName()
                + ".";
    recordRun(attempt, ReportRun.State.FAILED, message);
    Job job = attempt.run.job();
    String configured = attempt.report.getSpec().failuresTo();
    String address =
        configured == null && job.principal().contains("@") ? job.principal() : configured;
    if (address == null || retried) {
      return;
    }
    try {
      boolean shown = attempt.audience == null || attempt.audience.maySee(address, attempt.access);
      sender.notifyFailure(
          address,
          attempt.envelope(""),
          attempt.report.getSpec().title(),
          shown ? message : OutputGuard.HIDDEN_ERROR);
    } catch (WeirException e) {
      LOG.atWarn()
          .addKeyValue("job", job.id())
          .addKeyValue("reason", e.getMessage())
          .log("failed to send the report failure notification");
    }
  }

  private static WeirException deleted(Job job) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND, job.subject() + " was deleted.", "No action is required.");
  }

  private static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the stored job arguments are not valid JSON", e);
    }
  }

  private static Report report(String json) {
    try {
      return JSON.readValue(json, Report.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("failed to parse a stored report", e);
    }
  }
}
