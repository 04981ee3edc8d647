package dev.weir.web.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.crds.report.Report;
import dev.weir.crds.schedule.Schedule;
import dev.weir.crds.schedule.Timetable;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ReportRun;
import dev.weir.database.ReportRunRepository;
import dev.weir.database.StoredContent;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import dev.weir.report.document.Document;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ReportReader;
import dev.weir.web.api.JobAnswer;
import dev.weir.web.api.ReportAnswer;
import dev.weir.web.api.ReportRunAnswer;
import dev.weir.web.api.ReportSummary;
import dev.weir.web.content.ContentShelf;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reports: list, read, store, delete, run, and look at what would be sent. Only their owners and
 * administrators know of them, for their history tells figures and addresses. Thread-safe.
 */
public final class ReportService {
  // A newer version may have stored more.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private static final int RUNS_SHOWN = 50;

  private final ContentShelf<Report, Report> shelf;
  private final ContentCache<Report> cache;
  private final ReportRunRepository runs;
  private final JobQueue queue;
  private final OutputGuard guard;
  private final ReportReader reader;
  private final DocumentWriter writer;
  private final InstantSource clock;

  ReportService(
      ContentShelf<Report, Report> shelf,
      ContentCache<Report> cache,
      ReportRunRepository runs,
      JobQueue queue,
      OutputGuard guard,
      ReportReader reader,
      DocumentWriter writer,
      InstantSource clock) {
    this.shelf = shelf;
    this.cache = cache;
    this.runs = runs;
    this.queue = queue;
    this.guard = guard;
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
  }

  /** The caller's reports, by title; for an administrator, everybody's. */
  public List<ReportSummary> list(Caller caller) {
    return shelf.list(caller).stream()
        .flatMap(summary -> cache.find(caller.tenant(), summary.key().slug()).stream())
        .filter(entry -> isOwn(caller, entry.stored()))
        .map(entry -> summary(caller, entry.stored()))
        .toList();
  }

  private ReportSummary summary(Caller caller, StoredContent stored) {
    ObjectNode document = shelf.document(stored);
    return new ReportSummary(
        stored.key().slug(),
        stored.summary().title(),
        stored.summary().owner(),
        document.at("/spec/suspend").asBoolean(),
        next(document).map(Instant::toEpochMilli).orElse(null),
        last(caller, stored.key(), 1).stream().findFirst().map(ReportRunAnswer::of).orElse(null));
  }

  /**
   * One report with its last runs.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public ReportAnswer read(Caller caller, String slug) {
    return answer(caller, find(caller, slug).stored());
  }

  /**
   * Checks and stores a report.
   *
   * @param json the resource
   * @param version that the caller has read; empty: any
   * @throws WeirException INVALID_RESOURCE with every problem, TABLE_NOT_FOUND when all of them are
   *     things that are not there, PERMISSION_DENIED, COMMIT_CONFLICT: the old one stays
   */
  public ReportAnswer put(Caller caller, String slug, String json, OptionalLong version) {
    return answer(caller, shelf.put(caller, Slug.parse(slug), json, version));
  }

  /**
   * Whether {@link #put} would be refused; nothing is stored.
   *
   * @throws WeirException as {@link #put} does
   */
  public void check(Caller caller, String slug, String json) {
    shelf.check(caller, Slug.parse(slug), json);
  }

  /**
   * Deletes a report and its history. Messages and files that were sent are not deleted.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, String slug) {
    shelf.delete(caller, Slug.parse(slug));
  }

  /**
   * Sends a report now, also one that is suspended or whose condition does not hold.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public JobAnswer run(Caller caller, String slug) {
    StoredContent stored = find(caller, slug).stored();
    return JobAnswer.of(
        queue.submit(
            NewJob.of(
                caller.tenant(),
                // The owner must be able to follow the job, whoever its author is.
                stored.summary().ownerId(),
                ContentKind.REPORT.label(),
                "Report " + Slug.parse(slug).label(),
                JsonNodeFactory.instance
                    .objectNode()
                    .put("slug", slug)
                    .put("asked", true)
                    .toString())));
  }

  /**
   * The file that the caller would get now.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, or why no chart has rows
   */
  public Document file(Caller caller, String slug) {
    Report report = find(caller, slug).parsed();
    try {
      return writer.write(reader.read(report, caller, clock.instant()), report.getSpec().format());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, "The report was interrupted.", null, e);
    }
  }

  /** Puts the last and the next run into the status of a report, of which another copy is kept. */
  public void addRuns(Caller caller, Slug slug, ObjectNode resource) {
    addTo(caller, new ContentKey(caller.tenant(), ContentKind.REPORT, slug.text()), resource);
  }

  private void addTo(Caller caller, ContentKey key, ObjectNode resource) {
    ObjectNode status = resource.withObject("/status");
    next(resource).ifPresent(next -> status.put("nextRunTime", text(next)));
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
      status.put("lastError", run.message());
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

  private ReportAnswer answer(Caller caller, StoredContent stored) {
    ObjectNode document = shelf.document(stored);
    addTo(caller, stored.key(), document);
    return new ReportAnswer(
        stored.key().slug(),
        document,
        stored.version(),
        stored.summary().owner(),
        shelf.isEditable(caller, stored, document),
        last(caller, stored.key(), RUNS_SHOWN).stream().map(ReportRunAnswer::of).toList());
  }

  /** The latest runs, without the messages and alert states that the caller may not see. */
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

  private Optional<Instant> next(JsonNode resource) {
    JsonNode schedule = resource.at("/spec/schedule");
    if (!schedule.isObject() || resource.at("/spec/suspend").asBoolean()) {
      return Optional.empty();
    }
    try {
      return Timetable.of(JSON.treeToValue(schedule, Schedule.class)).next(clock.instant());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored schedule cannot be read", e);
    }
  }

  static Report report(StoredContent stored) {
    try {
      return JSON.readValue(stored.resource(), Report.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored report cannot be read", e);
    }
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
