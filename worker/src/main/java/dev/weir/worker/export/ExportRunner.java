package dev.weir.worker.export;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundExport;
import dev.weir.contracts.job.ExportFormat;
import dev.weir.contracts.job.ExportedFile;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.queue.Job;
import dev.weir.report.file.FileOptions;
import dev.weir.report.file.ResultFile;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.result.JobResultStore;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobQueries;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.ResumableQuery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an export job, storing the complete result of a query as one file. Rows are streamed from
 * the gateway to the file with constant memory. An interrupted export restarts from the beginning.
 * Thread-safe.
 */
public final class ExportRunner implements JobHandler {
  private static final ObjectMapper JSON = JsonMappers.LENIENT_LONGS;

  private final QueryGateway gateway;
  private final JobAuthorResolver authors;
  private final Supplier<JobResultStore> results;
  private final SharedCache cache;

  public ExportRunner(
      QueryGateway gateway,
      JobAuthorResolver authors,
      Supplier<JobResultStore> results,
      SharedCache cache) {
    this.gateway = gateway;
    this.authors = authors;
    this.results = results;
    this.cache = cache;
  }

  @Override
  public String kind() {
    return BackgroundExport.JOB_KIND;
  }

  @Override
  public String run(JobRun run) throws InterruptedException {
    Job job = run.job();
    try {
      BackgroundExport export = InternalJson.read(JSON, job.arguments(), BackgroundExport.class);
      QueryRequest request = JobQueries.request(export.query(), authors.load(run), job);
      String resultKey = findResultKey(request);
      ResumableQuery.Outcome outcome =
          new ResumableQuery(gateway, request).run(null, query -> await(query, run));
      QueryStatus status = JobQueries.requireSuccess(outcome.status(), run);
      if (status.stats().truncated()) {
        throw new WeirException(
            ErrorCode.RESULT_TOO_LARGE,
            "The query result exceeds the row limit, so the exported file would be incomplete.",
            "Split the export into several queries with WHERE clauses.");
      }
      run.progress(-1, "writing %,d rows".formatted(status.stats().rowsReturned()));
      long bytes = storeFile(job.id(), outcome.query(), export.format());
      // After a commit or a policy change, the file may not be the result that the key stands for.
      if (resultKey != null && resultKey.equals(findResultKey(request))) {
        cache.put(
            export.cacheKey(request.caller(), resultKey),
            job.id().getBytes(StandardCharsets.UTF_8));
      }
      ObjectNode result =
          JSON.valueToTree(
              new ExportedFile(
                  export.name(),
                  export.format(),
                  bytes,
                  status.stats().rowsReturned(),
                  job.createdEpochMillis() + JobResultStore.RETENTION.toMillis(),
                  status.warnings()));
      return result.set(ExportedFile.ACCESS_FIELD, JSON.valueToTree(status.access())).toString();
    } catch (IOException e) {
      throw StorageFailures.toWeirException("writing the export file", e);
    }
  }

  /** Returns null if the file cannot be reused. Running the query reports any error. */
  private @Nullable String findResultKey(QueryRequest request) {
    try {
      return cache.isAvailable()
          ? gateway.describe(request.withOrigin(Origin.EXPORT)).resultKey()
          : null;
    } catch (WeirException e) {
      return null;
    }
  }

  private static QueryStatus await(QueryHandle query, JobRun run) throws InterruptedException {
    try {
      return JobQueries.await(query, run);
    } catch (InterruptedException e) {
      query.cancel();
      throw e;
    }
  }

  private long storeFile(String job, QueryHandle query, ExportFormat format) throws IOException {
    try (ResultFile file = ResultFile.create(FileOptions.EXPORT)) {
      switch (format) {
        case CSV -> file.writeCsv(query::writeArrow);
        case PARQUET -> file.writeParquet(query::writeArrow);
        case XLSX -> {
          List<String> unused = file.writeWorkbook(Map.of("Rows", query::writeArrow), List.of());
        }
      }
      long bytes = Files.size(file.path());
      JobResultStore store = results.get();
      store.moveFile(job, file.path());
      store.sweep(Instant.now());
      return bytes;
    }
  }
}
