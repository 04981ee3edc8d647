package dev.weir.web.background;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.access.OutputGuard;
import dev.weir.contracts.cache.CacheKey;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundExport;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.job.ExportFormat;
import dev.weir.contracts.job.ExportedFile;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.JsonParameters;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.JobResultStore;
import dev.weir.web.api.job.ExportRequest;
import dev.weir.web.api.job.JobResponse;
import dev.weir.web.job.JobService;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Submits export jobs and serves the files that workers write for them. Thread-safe. */
public final class ExportService {
  private static final ObjectMapper JSON = JsonMappers.LENIENT;
  private static final String NAME_DEFAULT = "result";
  private static final int NAME_CHARS_MAX = 100;
  private static final int SUBJECT_CHARS = 200;

  private final QueryGateway gateway;
  private final OutputGuard guard;
  private final Supplier<JobQueue> jobs;
  private final Supplier<ObjectStore> store;
  private final SharedCache cache;

  /**
   * Creates the service.
   *
   * @param jobs resolved lazily because the queue starts after this service
   * @param store holds the files that workers write; also resolved lazily
   */
  public ExportService(
      QueryGateway gateway,
      OutputGuard guard,
      Supplier<JobQueue> jobs,
      Supplier<ObjectStore> store,
      SharedCache cache) {
    this.gateway = gateway;
    this.guard = guard;
    this.jobs = jobs;
    this.store = store;
    this.cache = cache;
  }

  /** An exported file's metadata and content. The caller must close the stream. */
  public record Content(ExportedFile file, InputStream bytes) {}

  /**
   * Validates the query and submits an export job. Returns the caller's earlier job instead if its
   * file has the same name and content.
   *
   * @throws WeirException BAD_REQUEST, QUEUE_FULL, STATEMENT_NOT_SUPPORTED if the statement is not
   *     a query, or any query error that is detectable without running it
   */
  public JobResponse submit(Caller caller, ExportRequest request) {
    String sql = request.sql();
    ExportFormat format = request.format();
    if (sql == null || sql.isBlank() || format == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field '" + (format == null ? "format" : "sql") + "' is missing.",
          "For example: {\"sql\": \"SELECT * FROM flights\", \"format\": \"PARQUET\"}");
    }
    QueryRequest query =
        QueryRequest.of(caller, sql, Origin.EXPORT)
            .withParameters(JsonParameters.convert(request.parameters()))
            .withDefaultNamespace(request.namespace())
            .withCluster(request.cluster())
            .withTimeZone(zone(request.timeZone()));
    StatementDescription description = gateway.describe(query);
    String kind = description.kind();
    if (!kind.equals("SELECT")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Only queries can be exported, but the statement kind is " + kind + ".",
          "Run the statement directly instead of exporting it.");
    }
    String name = fileName(request.name()) + "." + format.extension();
    BackgroundExport export = new BackgroundExport(BackgroundQuery.of(query), format, name);
    Optional<Job> earlier =
        Optional.ofNullable(description.resultKey())
            .flatMap(key -> findReusable(caller, export.cacheKey(caller, key)));
    if (earlier.isPresent()) {
      return JobResponse.of(earlier.get());
    }
    String text = sql.strip().replaceAll("\\s+", " ");
    String subject = name + ": " + text.substring(0, Math.min(SUBJECT_CHARS, text.length()));
    return JobResponse.of(
        jobs.get()
            .submit(
                NewJob.of(
                    caller.tenant(),
                    caller.id(),
                    BackgroundExport.JOB_KIND,
                    subject,
                    InternalJson.write(JSON, export))));
  }

  private Optional<Job> findReusable(Caller caller, CacheKey key) {
    return cache
        .find(key)
        .flatMap(id -> jobs.get().find(new String(id, StandardCharsets.UTF_8)))
        .filter(job -> job.state() == JobState.SUCCEEDED && isDownloadable(caller, job));
  }

  private boolean isDownloadable(Caller caller, Job job) {
    try {
      open(caller, job.id()).bytes().close();
      return true;
    } catch (IOException | WeirException e) {
      return false;
    }
  }

  /**
   * Parses the {@code timeZone} of a request, which defaults to UTC.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static ZoneId zone(@Nullable String name) {
    try {
      return name == null ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'timeZone' is not a known time zone.",
          "Use an IANA name such as Europe/Oslo.",
          e);
    }
  }

  /**
   * Sanitizes a file name. Letters of any script are allowed; characters that are special in paths
   * or HTTP headers are replaced.
   */
  private static String fileName(@Nullable String requested) {
    String name =
        Objects.requireNonNullElse(requested, "")
            .replaceAll("[^\\p{L}\\p{M}\\p{N} ._-]", "_")
            .strip();
    String visible = name.replaceAll("^\\.+", "");
    return visible.isEmpty()
        ? NAME_DEFAULT
        : visible.substring(0, Math.min(NAME_CHARS_MAX, visible.length()));
  }

  /**
   * Opens the file of a finished export.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the caller has no such export or it has not
   *     finished; QUERY_NOT_FOUND if the file has expired; PERMISSION_DENIED if the caller no
   *     longer has the required privileges
   */
  public Content open(Caller caller, String id) throws IOException {
    Job job = new JobService(jobs.get(), guard).require(caller, id);
    ExportedFile file = JobResponse.of(job).file();
    if (file == null) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "The job " + id + " has no file.",
          "The file is available once the export has SUCCEEDED. Check its state with "
              + "GET /api/v1/jobs/"
              + id
              + ".");
    }
    requireAccess(caller, job);
    return new Content(file, new JobResultStore(store.get()).openFile(id));
  }

  private void requireAccess(Caller caller, Job job) throws JsonProcessingException {
    OutputAccess access =
        JSON.treeToValue(
            JSON.readTree(job.result()).get(ExportedFile.ACCESS_FIELD), OutputAccess.class);
    if (access == null && !caller.admin()) {
      // Exports created by older Weir versions do not record the permissions needed to read them,
      // so authorize their query again.
      BackgroundQuery query = JSON.readValue(job.arguments(), BackgroundExport.class).query();
      StatementDescription statement =
          gateway.describe(
              QueryRequest.of(caller, query.sql(), Origin.of(Origin.Kind.REST))
                  .withDefaultNamespace(query.namespace()));
      if (!guard.forFetch(caller).allowsTables(statement.tables())) {
        throw OutputGuard.denied();
      }
    } else if (!guard
        .forFetch(caller)
        .allows(
            access, job.principalId(), Objects.requireNonNullElse(job.endedEpochMillis(), 0L))) {
      throw OutputGuard.denied();
    }
  }
}
