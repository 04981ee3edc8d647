package dev.weir.web.background;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.queue.Job;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Converts a background query's job to a query status. Pure functions. */
final class JobStatus {
  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private static final int SQL_CHARS_MAX = 10_000;

  private JobStatus() {}

  static QueryStatus of(Job job) {
    QueryStatus ended =
        job.result() == null ? null : InternalJson.read(JSON, job.result(), QueryStatus.class);
    if (ended != null) {
      return ended.ofJob(job.id(), job.createdEpochMillis());
    }
    String sql = InternalJson.readTree(JSON, job.arguments()).path("sql").asText();
    return new QueryStatus(
            job.id(),
            sql.substring(0, Math.min(SQL_CHARS_MAX, sql.length())),
            job.principal(),
            new Origin(Origin.Kind.JOB, job.id(), null),
            state(job),
            null,
            List.of(),
            stats(job),
            error(job),
            job.createdEpochMillis(),
            List.of(),
            null)
        .withAccess(job.errorAccess());
  }

  private static QueryState state(Job job) {
    return switch (job.state()) {
      case QUEUED -> QueryState.QUEUED;
      case RUNNING -> QueryState.RUNNING;
      case SUCCEEDED -> QueryState.SUCCEEDED;
      case FAILED -> QueryState.FAILED;
      case CANCELLED -> QueryState.CANCELLED;
    };
  }

  private static ErrorBody.Detail error(Job job) {
    return switch (job.state()) {
      case FAILED -> job.error();
      case CANCELLED ->
          ErrorBody.of(new WeirException(ErrorCode.CANCELLED, "the query was cancelled"), job.id())
              .error();
      default -> null;
    };
  }

  private static QueryStats stats(Job job) {
    long end = job.endedEpochMillis() == null ? System.currentTimeMillis() : job.endedEpochMillis();
    long micros = TimeUnit.MILLISECONDS.toMicros(Math.max(0, end - job.createdEpochMillis()));
    return QueryStats.ofProgress(micros, job.progress().percent());
  }
}
