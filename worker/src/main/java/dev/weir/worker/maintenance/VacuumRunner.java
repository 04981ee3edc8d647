package dev.weir.worker.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.queue.Job;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobQueries;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.ResumableQuery;

/**
 * Runs the daily job that deletes orphan files. The job's result contains the totals. Thread-safe.
 */
public final class VacuumRunner implements JobHandler {
  static final String KIND = "vacuum";

  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final QueryGateway gateway;
  private final JobAuthorResolver authors;

  public VacuumRunner(QueryGateway gateway, JobAuthorResolver authors) {
    this.gateway = gateway;
    this.authors = authors;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public String run(JobRun run) throws InterruptedException {
    Job job = run.job();
    QueryRequest request =
        QueryRequest.of(
            authors.load(run), "VACUUM WAREHOUSE", new Origin(Origin.Kind.JOB, job.id(), null));
    ResumableQuery.Outcome outcome =
        new ResumableQuery(gateway, request).run(null, query -> JobQueries.await(query, run));
    QueryStatus status = JobQueries.requireSuccess(outcome.status(), run);
    return totals(
        outcome.query().readJsonRows(JSON, Math.toIntExact(status.stats().rowsReturned())));
  }

  /** Sums the VACUUM result, whose columns are table, orphan_files, orphan_bytes and skipped. */
  private static String totals(JsonNode rows) {
    long files = 0;
    long bytes = 0;
    long skipped = 0;
    for (JsonNode row : rows) {
      files += row.path(1).asLong();
      bytes += row.path(2).asLong();
      skipped += row.path(3).isNull() ? 0 : 1;
    }
    return JSON.createObjectNode()
        .put("files", files)
        .put("bytes", bytes)
        .put("tablesSkipped", skipped)
        .toString();
  }
}
