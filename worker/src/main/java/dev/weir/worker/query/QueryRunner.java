package dev.weir.worker.query;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.queue.Job;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.result.JobResultStore;
import dev.weir.worker.notebook.CellJobPublisher;
import dev.weir.worker.notebook.CellJobRun;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobQueries;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.ResumableQuery;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a background query and stores its result. A worker that takes over the job reattaches to the
 * running query. If the query no longer exists, it is resubmitted only if that cannot apply a
 * change twice. Thread-safe.
 */
public final class QueryRunner implements JobHandler {
  /** Errors that leave data unchanged and may not recur on resubmission. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of(ErrorCode.UNAVAILABLE.name(), ErrorCode.CANCELLED.name());

  private static final ObjectMapper JSON = JsonMappers.LENIENT_LONGS;

  private final QueryGateway gateway;
  private final JobAuthorResolver authors;
  private final Supplier<JobResultStore> results;
  private final CellJobPublisher cells;

  /**
   * Creates the runner.
   *
   * @param cells publishes the progress of jobs that run notebook cells
   */
  public QueryRunner(
      QueryGateway gateway,
      JobAuthorResolver authors,
      Supplier<JobResultStore> results,
      CellJobPublisher cells) {
    this.gateway = gateway;
    this.authors = authors;
    this.results = results;
    this.cells = cells;
  }

  @Override
  public String kind() {
    return BackgroundQuery.JOB_KIND;
  }

  @Override
  public @Nullable String run(JobRun run) throws InterruptedException {
    BackgroundQuery submitted =
        InternalJson.read(JSON, run.job().arguments(), BackgroundQuery.class);
    if (submitted.cell() == null) {
      return run(run, submitted, (status, query) -> {});
    }
    try (CellJobRun cellRun = cells.wrap(run, submitted.cell())) {
      return run(cellRun, submitted, cellRun::storeResult);
    }
  }

  /**
   * Runs the query and stores its result.
   *
   * @param onStored called after the result is written to the object store
   */
  private String run(
      JobRun run, BackgroundQuery submitted, BiConsumer<QueryStatus, QueryHandle> onStored)
      throws InterruptedException {
    Job job = run.job();
    QueryRequest request = JobQueries.request(submitted, authors.load(run), job);
    Instant now = Instant.now();
    QueryCheckpoint previous = QueryCheckpoint.parse(job.progress().checkpoint());
    QueryHandle running = previous == null ? null : findRunning(previous, request, now);
    QueryCheckpoint begun = new QueryCheckpoint(null, previous == null ? now : previous.since());
    if (running == null) {
      run.checkpoint(begun.format());
    }
    // Whether the write ID prevents a second commit. It does not if an older Weir version started
    // the running query, because that query has no write ID.
    boolean deduplicated = running == null || begun.isDeduplicatedAt(now);
    ResumableQuery.Outcome outcome =
        new ResumableQuery(gateway, deduplicated ? request : request.withWriteId(null))
            .run(
                running,
                execution -> {
                  if (running == null || !running.id().equals(execution.id())) {
                    checkpoint(run, begun, execution);
                  }
                  return JobQueries.await(execution, run);
                });
    QueryHandle query = outcome.query();
    QueryStatus status = JobQueries.requireSuccess(outcome.status(), run);
    run.progress(100, "storing the result");
    try {
      JobResultStore store = results.get();
      store.write(job.id(), status.stats().rowsReturned(), query);
      store.sweep(Instant.now());
      onStored.accept(status, query);
      return InternalJson.write(JSON, status);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("storing the result", e);
    }
  }

  private static void checkpoint(JobRun run, QueryCheckpoint begun, QueryHandle query)
      throws InterruptedException {
    try {
      run.checkpoint(new QueryCheckpoint(query.id(), begun.since()).format());
    } catch (InterruptedException | WeirException e) {
      // Cancel the query now: its ID could not be saved, so no later attempt could find or cancel
      // it.
      query.cancel();
      throw e;
    }
  }

  /**
   * Returns an earlier attempt's query if it is still running, or null if it is safe to resubmit.
   *
   * @throws WeirException COMMIT_STATE_UNKNOWN if the query may have modified data
   */
  private @Nullable QueryHandle findRunning(
      QueryCheckpoint previous, QueryRequest request, Instant now) {
    String id = previous.queryId();
    QueryHandle found = id == null ? null : gateway.find(id, request.caller()).orElse(null);
    QueryStatus status = found == null ? null : found.status();
    if (status != null && !status.state().isFinal()) {
      return found;
    }
    boolean withoutEffect =
        status != null && status.error() != null && WITHOUT_EFFECT.contains(status.error().code());
    QueryRequest again = previous.isDeduplicatedAt(now) ? request : request.withWriteId(null);
    if (!withoutEffect && !new ResumableQuery(gateway, again).isSafeToResubmit()) {
      throw ResumableQuery.unknownOutcome();
    }
    return null;
  }
}
