package dev.weir.web.background;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.JobResultStore;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A query gateway that adds background queries. They run as jobs but are accessed through the same
 * calls as other queries. Thread-safe.
 */
public final class BackgroundGateway extends ForwardingQueryGateway {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int SUBJECT_CHARS = 200;

  private final Supplier<JobQueue> jobs;
  private final Supplier<ObjectStore> store;

  /**
   * Creates the gateway.
   *
   * @param gateway runs all foreground queries
   * @param jobs resolved lazily because the queue starts after the gateway
   * @param store holds the results that workers write; also resolved lazily
   */
  public BackgroundGateway(
      QueryGateway gateway, Supplier<JobQueue> jobs, Supplier<ObjectStore> store) {
    super(gateway);
    this.jobs = jobs;
    this.store = store;
  }

  /**
   * Validates the statement and submits it as a job.
   *
   * @throws WeirException if the statement has an error that is detectable without running it
   */
  @Override
  public QueryHandle submitInBackground(QueryRequest request) {
    request.caller().requireNoViewer();
    StatementDescription unused = super.describe(request);
    String text = request.sql().strip().replaceAll("\\s+", " ");
    Caller caller = request.caller();
    Job job =
        jobs.get()
            .submit(
                NewJob.of(
                    caller.tenant(),
                    caller.id(),
                    BackgroundQuery.JOB_KIND,
                    text.substring(0, Math.min(SUBJECT_CHARS, text.length())),
                    InternalJson.write(JSON, BackgroundQuery.of(request))));
    return query(job);
  }

  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    if (!queryId.startsWith(Job.ID_PREFIX)) {
      return super.find(queryId, caller);
    }
    return jobs.get()
        .find(queryId)
        .filter(job -> job.kind().equals(BackgroundQuery.JOB_KIND))
        .filter(job -> job.tenant().equals(caller.tenant()))
        .filter(job -> caller.isAdminOr(job.principalId()))
        .map(this::query);
  }

  private QueryHandle query(Job job) {
    return new JobQuery(job, jobs.get(), new JobResultStore(store.get()));
  }
}
