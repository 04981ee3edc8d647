package dev.weir.worker.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.report.AlertCondition;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportRun;
import dev.weir.database.report.ReportRunRepository;
import dev.weir.database.report.ReportSubscribers;
import dev.weir.database.report.Subscriber;
import dev.weir.queue.ContentJobs;
import dev.weir.queue.Job;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ConditionRows;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportTarget;
import dev.weir.storage.ObjectStore;
import dev.weir.worker.maintenance.ReportSnapshots;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.RetryDecision;
import dev.weir.worker.run.Worker;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a report's condition, sends the report and records the run. A retry continues with the
 * remaining recipients. After a crash between sending and checkpointing, one message is sent again
 * with the same ID. Thread-safe.
 */
public final class ReportRunner implements JobHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ReportRunner.class);

  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private final ContentRepository contents;
  private final ReportRunRepository runs;
  private final ReportSubscribers subscribers;
  private final QueryGateway gateway;
  private final JobAuthorResolver authors;
  private final Dependencies dependencies;
  private final ReportSender sender;
  private final ReportSnapshots snapshots;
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
      ReportSnapshots snapshots,
      InstantSource clock) {
    this.contents = new ContentRepository(database);
    this.runs = new ReportRunRepository(database);
    this.subscribers = new ReportSubscribers(database, authors.users());
    this.gateway = gateway;
    this.authors = authors;
    this.dependencies = dependencies;
    this.sender = new ReportSender(dependencies.settings(), store);
    this.snapshots = snapshots;
    this.clock = clock;
  }

  @Override
  public String kind() {
    return ContentKind.REPORT.label();
  }

  @Override
  public @Nullable String run(JobRun run) throws InterruptedException {
    Job job = run.job();
    JsonNode arguments = InternalJson.readTree(JSON, job.arguments());
    StoredContent stored =
        ContentJobs.find(contents, ContentKind.REPORT, job).orElseThrow(() -> deleted(job));
    ContentKey key = stored.key();
    Report report = InternalJson.read(JSON, stored.resource(), Report.class);
    ReportAttempt attempt =
        new ReportAttempt(
            run,
            stored.summary(),
            report,
            new ReportTarget(contents, Referrer.of(stored.summary()), report),
            DeliveryCheckpoint.read(job.progress().checkpoint(), clock.instant()),
            clock.millis());
    run.checkpoint(attempt.delivered.checkpoint());
    try {
      attempt.target.require();
      ContentSummary content = attempt.target.content().orElse(null);
      Caller author = authors.load(run, stored.summary(), Stream.ofNullable(content).toList());
      attempt.access = OutputAccess.personal(author);
      Audience audience = new Audience(authors, author);
      if (content != null && audience.receivesAuthorsRows(report.getSpec())) {
        authors.requireAuthors(content);
      }
      attempt.audience = audience;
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
      send(attempt, attempt.audience, content);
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

  private Alert alert(ReportAttempt attempt, AlertCondition condition, Caller author) {
    ReportSpec spec = attempt.report.getSpec();
    Origin origin = new Origin(Origin.Kind.REPORT, ReportReader.name(attempt.report), "condition");
    ZonedDateTime asOf = attempt.delivered.asOf().atZone(ReportReader.zone(spec));
    QueryRequest query =
        condition.chart() != null
            ? attempt
                .target
                .read(report -> dependencies.reader().load(report, author, asOf))
                .query(condition.chart())
            : QueryRequest.of(author, Objects.requireNonNull(condition.sql()), origin)
                .withDefaultNamespace(spec.namespace())
                .withCluster(
                    spec.computeClusterRef() == null ? null : spec.computeClusterRef().name())
                .withAsOf(asOf.toInstant())
                .withTimeZone(asOf.getZone());
    QueryHandle result = gateway.run(query.withOrigin(origin).withRowsMax(ConditionRows.ROWS_MAX));
    attempt.alertAccess = result.status().access();
    return Alert.of(condition, ConditionRows.read(result));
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
   * Sends the report to all recipients that can receive it, and records the run.
   *
   * @throws WeirException if a delivery fails, or if all recipients had to be skipped
   */
  private void send(ReportAttempt attempt, Audience audience, @Nullable ContentSummary content)
      throws InterruptedException {
    ReportSpec spec = attempt.report.getSpec();
    List<Subscriber> users = subscribers.resolve(attempt.key, spec.subscriberNames(), content);
    users.forEach(attempt.skipped::addIfUnreachable);
    if (spec.content().dashboardRef() != null
        && spec.recipients().stream().anyMatch(recipient -> recipient.bucket() == null)) {
      // Before the queries run, because thinning can remove a snapshot after two minutes.
      Instant asOf = attempt.delivered.asOf();
      Set<String> tables =
          attempt.target.read(
              report -> dependencies.reader().listTables(report, audience.author(), asOf));
      attempt.linkNote = ReportLink.describe(snapshots.retain(tables, asOf));
    }
    int failedCharts =
        new ReportDispatch(attempt, audience, dependencies, sender, authors.teams())
            .sendAll(Delivery.of(spec.recipients(), users), clock);
    if (attempt.delivered.size() > 0) {
      recordRun(
          attempt,
          ReportRun.State.SENT,
          failedCharts == 0 ? "" : "Failed charts: " + failedCharts + ".");
    } else if (attempt.skipped.describe().isEmpty()) {
      recordRun(attempt, ReportRun.State.QUIET, "not sent: all recipients have unsubscribed");
    } else {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "No recipient can receive the report.",
          "The report's page shows the reason for each recipient.");
    }
  }

  private void recordRun(ReportAttempt attempt, ReportRun.State state, String message) {
    Alert alert = attempt.alert;
    if (contents.holdsKey(attempt.stored)) {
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
              withSkipped(attempt, message),
              attempt.alertAccess == null
                  ? attempt.access
                  : attempt.access.and(attempt.alertAccess)));
    }
  }

  private static String withSkipped(ReportAttempt attempt, String message) {
    return (message + " " + attempt.skipped.describe()).strip();
  }

  private void fail(ReportAttempt attempt, RuntimeException failure, boolean retried) {
    boolean known = failure instanceof WeirException;
    String message =
        known
            ? String.valueOf(failure.getMessage())
            : "The report failed with an internal error: "
                + failure.getClass().getSimpleName()
                + ".";
    ErrorCode code = failure instanceof WeirException coded ? coded.code() : ErrorCode.INTERNAL;
    recordRun(attempt, ReportRun.State.FAILED, StatusText.withCode(code, message));
    Job job = attempt.run.job();
    if (retried) {
      return;
    }
    try {
      String address =
          Optional.ofNullable(attempt.report.getSpec().failuresTo())
              .or(() -> authors.users().findEmail(job.tenant(), job.principalId()))
              .orElse(job.principal().contains("@") ? job.principal() : null);
      if (address == null) {
        return;
      }
      boolean shown = attempt.audience == null || attempt.audience.maySee(address, attempt.access);
      sender.notifyFailure(
          address,
          attempt.envelope(""),
          attempt.report.getSpec().title(),
          shown ? withSkipped(attempt, message) : OutputGuard.HIDDEN_ERROR);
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
}
