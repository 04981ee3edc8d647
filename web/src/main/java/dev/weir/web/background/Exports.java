package dev.weir.web.background;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.BackgroundExport;
import dev.weir.contracts.query.BackgroundQuery;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.ExportFormat;
import dev.weir.contracts.query.ExportedFile;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.KeptResults;
import dev.weir.web.api.ExportRequest;
import dev.weir.web.api.JobAnswer;
import dev.weir.web.job.JobService;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Files of whole results, which workers write. Thread-safe. */
public final class Exports {
  private static final ObjectMapper JSON = JsonMappers.LENIENT;
  private static final String NAME_DEFAULT = "result";
  private static final int NAME_CHARS_MAX = 100;
  private static final int SUBJECT_CHARS = 200;

  private final QueryGateway gateway;
  private final OutputGuard guard;
  private final Supplier<JobQueue> jobs;
  private final Supplier<ObjectStore> store;

  /**
   * @param jobs asked for when there is an export: the queue starts after this
   * @param store where workers keep files; asked for as {@code jobs}
   */
  public Exports(
      QueryGateway gateway,
      OutputGuard guard,
      Supplier<JobQueue> jobs,
      Supplier<ObjectStore> store) {
    this.gateway = gateway;
    this.guard = guard;
    this.jobs = jobs;
    this.store = store;
  }

  /** A file and what is known of it. The caller closes the content. */
  public record Content(ExportedFile file, InputStream bytes) {}

  /**
   * Leaves an export to the workers.
   *
   * @throws WeirException BAD_REQUEST, QUEUE_FULL, what is wrong with the query as far as that is
   *     known without running; STATEMENT_NOT_SUPPORTED when it is none
   */
  public JobAnswer submit(Caller caller, ExportRequest request) {
    String sql = request.sql();
    ExportFormat format = request.format();
    if (sql == null || sql.isBlank() || format == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field '" + (format == null ? "format" : "sql") + "' is missing.",
          "For example: {\"sql\": \"SELECT * FROM flights\", \"format\": \"PARQUET\"}");
    }
    QueryRequest query =
        new QueryRequest(
            caller,
            sql,
            List.of(),
            List.of(),
            request.namespace(),
            Origin.of(Origin.Kind.REST),
            request.cluster(),
            null,
            0,
            0,
            true);
    String kind = gateway.describe(query).kind();
    if (!kind.equals("SELECT")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Only the rows of a query can be exported, and this is " + kind + ".",
          "Run it without an export.");
    }
    String name = fileName(request.name()) + "." + format.ending();
    String text = sql.strip().replaceAll("\\s+", " ");
    String subject = name + ": " + text.substring(0, Math.min(SUBJECT_CHARS, text.length()));
    return JobAnswer.of(
        jobs.get()
            .submit(
                NewJob.of(
                    caller.tenant(),
                    caller.id(),
                    BackgroundExport.JOB_KIND,
                    subject,
                    json(new BackgroundExport(BackgroundQuery.of(query), format, name)))));
  }

  /** Letters of every language, and no character that a file system or a header takes for more. */
  private static String fileName(@Nullable String wanted) {
    String name =
        Objects.requireNonNullElse(wanted, "").replaceAll("[^\\p{L}\\p{M}\\p{N} ._-]", "_").strip();
    String visible = name.replaceAll("^\\.+", "");
    return visible.isEmpty()
        ? NAME_DEFAULT
        : visible.substring(0, Math.min(NAME_CHARS_MAX, visible.length()));
  }

  private static String json(BackgroundExport export) {
    try {
      return JSON.writeValueAsString(export);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an export cannot be written", e);
    }
  }

  /**
   * The file of an export that has ended.
   *
   * @throws WeirException RESOURCE_NOT_FOUND when there is no such export of this caller, or not
   *     yet; QUERY_NOT_FOUND when the file has expired; PERMISSION_DENIED when the caller could not
   *     export it now
   */
  public Content open(Caller caller, String id) throws IOException {
    Job job = new JobService(jobs.get(), guard).require(caller, id);
    ExportedFile file = JobAnswer.of(job).file();
    if (file == null) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "The job " + id + " has no file.",
          "An export has one when its state is SUCCEEDED: GET /api/v1/jobs/" + id + " tells.");
    }
    requireAccess(caller, job);
    return new Content(file, new KeptResults(store.get()).openFile(id));
  }

  private void requireAccess(Caller caller, Job job) throws JsonProcessingException {
    OutputAccess access =
        JSON.treeToValue(
            JSON.readTree(job.result()).get(ExportedFile.ACCESS_FIELD), OutputAccess.class);
    if (access == null && !caller.admin()) {
      // An earlier version stored no permissions; the query must at least still be authorized.
      BackgroundQuery query = JSON.readValue(job.arguments(), BackgroundExport.class).query();
      var unused =
          gateway.describe(
              new QueryRequest(
                  caller,
                  query.sql(),
                  List.of(),
                  List.of(),
                  query.namespace(),
                  Origin.of(Origin.Kind.REST),
                  null,
                  null,
                  0,
                  0,
                  true));
    } else if (!guard.forViewer(caller).allows(access)) {
      throw OutputGuard.denied();
    }
  }
}
