package dev.weir.web.background;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.BackgroundQuery;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.KeptResults;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The gateway, with queries that are jobs: they are read by the same calls as all others.
 * Thread-safe.
 */
public final class BackgroundGateway extends ForwardingQueryGateway {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int SUBJECT_CHARS = 200;

  private final Supplier<JobQueue> jobs;
  private final Supplier<ObjectStore> store;

  /**
   * @param gateway runs everything else
   * @param jobs asked for when there is a job: the queue starts after the gateway
   * @param store where workers keep results; asked for as {@code jobs}
   */
  public BackgroundGateway(
      QueryGateway gateway, Supplier<JobQueue> jobs, Supplier<ObjectStore> store) {
    super(gateway);
    this.jobs = jobs;
    this.store = store;
  }

  /**
   * As the port says.
   *
   * @throws WeirException what is wrong with the statement, as far as that is known without running
   */
  @Override
  public QueryHandle submitInBackground(QueryRequest request) {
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
                    json(BackgroundQuery.of(request))));
    return query(job);
  }

  private static String json(BackgroundQuery query) {
    try {
      return JSON.writeValueAsString(query);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a query cannot be written", e);
    }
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
    return new JobQuery(job, jobs.get(), new KeptResults(store.get()));
  }
}
