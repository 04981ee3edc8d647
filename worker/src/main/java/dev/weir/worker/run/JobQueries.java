package dev.weir.worker.run;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.queue.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds, awaits and checks the query of a background job. */
public final class JobQueries {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

  private JobQueries() {}

  /** Builds the gateway request, which runs with the privileges of the job's owner. */
  public static QueryRequest request(BackgroundQuery query, Caller owner, Job job) {
    return new QueryRequest(
            owner,
            query.sql(),
            query.values(),
            List.of(),
            query.namespace(),
            new Origin(Origin.Kind.JOB, job.id(), cell(query)),
            query.cluster(),
            query.asOf() == null ? null : Instant.parse(query.asOf()),
            query.timeoutMillis(),
            query.rowsMax(),
            query.cache())
        .withTimeZone(query.zone())
        .withWriteId(job.id());
  }

  private static @Nullable String cell(BackgroundQuery query) {
    return query.cell() == null ? null : query.cell().notebook() + "/" + query.cell().name();
  }

  /**
   * Returns the final status if the query succeeded.
   *
   * @throws WeirException the query's failure otherwise
   */
  public static QueryStatus requireSuccess(QueryStatus status, JobRun run) {
    if (status.access() != null) {
      run.errorAccess(status.access());
    }
    ErrorBody.Detail error = status.error();
    if (status.state() != QueryState.SUCCEEDED) {
      throw error == null
          ? new WeirException(ErrorCode.CANCELLED, "The query was cancelled.")
          : new WeirException(ErrorCode.valueOf(error.code()), error.message(), error.hint());
    }
    return status;
  }

  /**
   * Waits for the query's final status while reporting progress. If the thread is interrupted, the
   * query is cancelled only if a user cancelled the job; otherwise it keeps running for the next
   * attempt.
   */
  public static QueryStatus await(QueryHandle query, JobRun run) throws InterruptedException {
    try {
      while (true) {
        QueryStatus status = query.await(PROGRESS_INTERVAL);
        if (status.state().isFinal()) {
          return status;
        }
        run.progress(
            status.stats().percent(), "%,d rows read".formatted(status.stats().rowsRead()));
      }
    } catch (InterruptedException e) {
      if (run.isCancelled()) {
        query.cancel();
      }
      throw e;
    }
  }
}
