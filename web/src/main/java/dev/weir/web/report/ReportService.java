package dev.weir.web.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.OutputGuard;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.ResourceDocument;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.DraftMark;
import dev.weir.crds.report.Report;
import dev.weir.crds.schedule.CronSchedule;
import dev.weir.crds.schedule.Schedule;
import dev.weir.crds.validation.Problem;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportRun;
import dev.weir.database.report.ReportRunRepository;
import dev.weir.database.report.ReportSubscribers;
import dev.weir.database.schedule.ScheduleRepository;
import dev.weir.queue.ContentJobs;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import dev.weir.report.document.Document;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportTarget;
import dev.weir.web.api.job.JobResponse;
import dev.weir.web.api.report.ReportResponse;
import dev.weir.web.api.report.ReportRunResponse;
import dev.weir.web.api.report.ReportSummary;
import dev.weir.web.api.report.ResumedReports;
import dev.weir.web.content.ContentStore;
import dev.weir.web.session.Administrators;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Lists, reads, stores, deletes, runs and previews reports. A report is visible only to its owner
 * and administrators, because its history reveals data values and addresses. Thread-safe.
 */
public final class ReportService {
  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private static final int RUNS_SHOWN = 50;
  private static final String SUSPENDED_BY_RESTORE =
      "The report is suspended, because it was restored from a backup. To send the restored reports"
          + " from this warehouse, run 'weir reports resume' as an administrator.";

  private final ContentStore<Report, Report> store;
  private final ContentCache<Report> cache;
  private final ContentRepository contents;
  private final ReportRunRepository runs;
  private final ScheduleRepository schedules;
  private final AuditLog audit;
  private final ReportSubscribers subscribers;
  private final JobQueue queue;
  private final OutputGuard guard;
  private final ReportReader reader;
  private final DocumentWriter writer;
  private final InstantSource clock = InstantSource.system();

  ReportService(
      ContentStore<Report, Report> store,
      ContentCache<Report> cache,
      MetadataDatabase database,
      ReportSubscribers subscribers,
      JobQueue queue,
      OutputGuard guard,
      ReportReader reader,
      DocumentWriter writer,
      AuditLog audit) {
    this.store = store;
    this.cache = cache;
    this.contents = new ContentRepository(database);
    this.runs = new ReportRunRepository(database);
    this.schedules = new ScheduleRepository(database);
    this.audit = audit;
    this.subscribers = subscribers;
    this.queue = queue;
    this.guard = guard;
    this.reader = reader;
    this.writer = writer;
  }

  /** Lists the caller's reports, or all reports for an administrator, sorted by title. */
  public List<ReportSummary> list(Caller caller) {
    return store.list(caller).stream()
        .flatMap(summary -> cache.find(caller.tenant(), summary.key().slug()).stream())
        .filter(entry -> isOwn(caller, entry.stored()))
        .map(entry -> summary(caller, entry.stored(), entry.parsed()))
        .toList();
  }

  private ReportSummary summary(Caller caller, StoredContent stored, Report report) {
    ObjectNode document = store.document(stored);
    Optional<ContentKey> content = target(stored, report).content().map(ContentSummary::key);
    return new ReportSummary(
        stored.key().slug(),
        stored.summary().title(),
        stored.summary().owner(),
        content
            .filter(key -> key.kind() == ContentKind.DASHBOARD)
            .map(ContentKey::slug)
            .orElse(null),
        content
            .filter(key -> key.kind() == ContentKind.NOTEBOOK)
            .map(ContentKey::slug)
            .orElse(null),
        report.getSpec().condition() != null,
        report.getSpec().suspend() || schedules.isSuspendedByRestore(stored.key()),
        next(stored.key(), document).map(Instant::toEpochMilli).orElse(null),
        last(caller, stored.key(), 1).stream().findFirst().map(ReportRunResponse::of).orElse(null));
  }

  /**
   * Returns a report with its recent runs.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public ReportResponse read(Caller caller, String slug) {
    return toResponse(caller, find(caller, slug).stored());
  }

  /**
   * Validates and stores a report. On failure the stored version is unchanged.
   *
   * @param json the Report resource
   * @param version the expected current version; empty to overwrite any version
   * @throws WeirException INVALID_RESOURCE listing all problems, TABLE_NOT_FOUND if every problem
   *     is a missing table, dashboard or notebook, PERMISSION_DENIED, COMMIT_CONFLICT
   */
  public ReportResponse put(Caller caller, String slug, String json, OptionalLong version) {
    Slug name = Slug.parse(slug);
    List<String> before =
        store
            .find(caller, name)
            .map(old -> report(old).getSpec().subscriberNames())
            .orElse(List.of());
    StoredContent stored = store.put(caller, name, json, version);
    subscribers.bind(stored.key(), before, report(stored).getSpec().subscriberNames());
    return toResponse(caller, stored);
  }

  /**
   * Performs a dry run of {@link #put}.
   *
   * @throws WeirException if {@link #put} would fail
   */
  public void check(Caller caller, String slug, String json) {
    store.check(caller, Slug.parse(slug), json);
  }

  /** Lists the problems that changes to its tables have caused in a report. Runs no query. */
  public List<Problem> listQueryProblems(Caller caller, StoredContent stored) {
    return store.listQueryProblems(caller, stored);
  }

  /**
   * Deletes a report and its history. Messages and files that were sent are not deleted.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, String slug) {
    store.delete(caller, Slug.parse(slug));
  }

  /**
   * Resumes the reports that a restore has suspended.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public ResumedReports resume(Caller caller) {
    Administrators.require(caller, "resume restored reports");
    int resumed = schedules.resumeRestored(caller.tenant());
    audit.record(caller, "resume", "Restored reports (" + resumed + ")", AuditLog.OK);
    return new ResumedReports(resumed);
  }

  /**
   * Sends a report now, even if it is suspended or its condition is not met.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; BAD_REQUEST for a draft
   */
  public JobResponse run(Caller caller, String slug) {
    StoredContent stored = find(caller, slug).stored();
    // A draft of a team's report has the team's recipients, but an administrator's rows and
    // Secrets.
    if (DraftMark.isDraft(ResourceDocument.read(stored.resource()))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A draft cannot be sent to the recipients of its source.",
          "Choose Preview to download its file.");
    }
    return JobResponse.of(
        queue.submit(
            NewJob.of(
                caller.tenant(),
                // Submit the job as the report's owner, so that the owner can follow it even if
                // another user last changed the report.
                stored.summary().ownerId(),
                ContentKind.REPORT.label(),
                "Report " + Slug.parse(slug).label(),
                ContentJobs.arguments(stored.key(), stored.summary().id())
                    .put("asked", true)
                    .toString())));
  }

  /**
   * Generates the report file with the caller's privileges, without sending it.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, or the first query failure if every chart fails
   */
  public Document file(Caller caller, String slug) {
    ContentCache.Entry<Report> found = find(caller, slug);
    try {
      return target(found.stored(), found.parsed())
          .read(
              report ->
                  writer.write(
                      reader.read(report, caller, clock.instant()), report.getSpec().format()));
    } catch (InterruptedException e) {
      throw WeirException.interrupted("Report generation was interrupted.", e);
    }
  }

  /**
   * Adds the last and next run to the status of the given Report resource, which the caller has
   * read from another store.
   */
  public void addRuns(Caller caller, Slug slug, ObjectNode resource) {
    addTo(
        caller,
        new ContentKey(caller.tenant(), ContentKind.REPORT, slug.text()),
        store.find(caller, slug).map(this::findContentError).orElse(null),
        resource);
  }

  private ReportTarget target(StoredContent stored, Report report) {
    return new ReportTarget(contents, Referrer.of(stored.summary()), report);
  }

  private @Nullable String findContentError(StoredContent stored) {
    return target(stored, report(stored))
        .findProblem()
        .map(problem -> problem.getMessage() + " " + problem.hint())
        .orElse(null);
  }

  private void addTo(
      Caller caller, ContentKey key, @Nullable String contentError, ObjectNode resource) {
    addLastRun(caller, key, resource);
    if (contentError != null) {
      resource.withObject("/status").put("lastError", contentError);
    } else if (schedules.isSuspendedByRestore(key)) {
      resource.withObject("/status").put("lastError", SUSPENDED_BY_RESTORE);
    }
  }

  private void addLastRun(Caller caller, ContentKey key, ObjectNode resource) {
    ObjectNode status = resource.withObject("/status");
    next(key, resource).ifPresent(next -> status.put("nextRunTime", text(next)));
    List<ReportRun> last = last(caller, key, 1);
    if (last.isEmpty()) {
      return;
    }
    ReportRun run = last.getFirst();
    status.put("lastRunTime", text(Instant.ofEpochMilli(run.startedEpochMillis())));
    status.put("lastRunState", run.state() == ReportRun.State.FAILED ? "Failed" : "Succeeded");
    status.put("sent", run.sent());
    if (run.alerting() != null) {
      status.put("alerting", run.alerting());
    }
    if (run.state() == ReportRun.State.FAILED) {
      status.put(
          "lastError",
          StatusText.ofStored(
              run.message(), "the report's page and GET /api/v1/reports/" + key.slug()));
    }
  }

  private ContentCache.Entry<Report> find(Caller caller, String slug) {
    String text = Slug.parse(slug).text();
    return cache
        .find(caller.tenant(), text)
        .filter(entry -> isOwn(caller, entry.stored()))
        .orElseThrow(
            () ->
                ContentWriter.notFound(new ContentKey(caller.tenant(), ContentKind.REPORT, text)));
  }

  private ReportResponse toResponse(Caller caller, StoredContent stored) {
    ObjectNode document = store.document(stored);
    String contentError = findContentError(stored);
    addTo(caller, stored.key(), contentError, document);
    return new ReportResponse(
        stored.key().slug(),
        document,
        stored.version(),
        stored.summary().owner(),
        store.isEditable(caller, stored, document),
        last(caller, stored.key(), RUNS_SHOWN).stream().map(ReportRunResponse::of).toList(),
        contentError,
        schedules.isSuspendedByRestore(stored.key()) ? SUSPENDED_BY_RESTORE : null);
  }

  /** Returns the latest runs, hiding messages and alert states that the caller may not see. */
  private List<ReportRun> last(Caller caller, ContentKey key, int limit) {
    OutputGuard.Check check = guard.forViewer(caller);
    return runs.list(key.tenant(), key.slug(), limit).stream()
        .map(run -> check.allows(run.access()) ? run : hidden(run))
        .toList();
  }

  private static ReportRun hidden(ReportRun run) {
    return new ReportRun(
        run.tenant(),
        run.slug(),
        run.job(),
        run.state(),
        run.startedEpochMillis(),
        run.endedEpochMillis(),
        null,
        run.sent(),
        run.message().isEmpty() ? "" : OutputGuard.HIDDEN_ERROR,
        null);
  }

  private static boolean isOwn(Caller caller, StoredContent stored) {
    return stored.summary().isOwnedBy(caller);
  }

  private Optional<Instant> next(ContentKey key, JsonNode resource) {
    JsonNode schedule = resource.at("/spec/schedule");
    if (!schedule.isObject()
        || resource.at("/spec/suspend").asBoolean()
        || DraftMark.isDraft(resource)
        || schedules.isSuspendedByRestore(key)) {
      return Optional.empty();
    }
    return CronSchedule.of(InternalJson.read(JSON, schedule, Schedule.class)).next(clock.instant());
  }

  static Report report(StoredContent stored) {
    return InternalJson.read(JSON, stored.resource(), Report.class);
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
