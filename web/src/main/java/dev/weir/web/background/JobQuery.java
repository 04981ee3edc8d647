package dev.weir.web.background;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.storage.result.JobResultStore;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A handle for a query that runs as a job on any worker. Thread-safe. */
final class JobQuery implements QueryHandle {
  private static final Logger LOG = LoggerFactory.getLogger(JobQuery.class);
  private static final long POLL_MILLIS = 250;

  /**
   * Maximum interval between status updates. An unchanged status is sent again because proxies
   * close idle connections.
   */
  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final JobQueue jobs;
  private final JobResultStore results;
  private volatile Job job;

  JobQuery(Job job, JobQueue jobs, JobResultStore results) {
    this.job = job;
    this.jobs = jobs;
    this.results = results;
  }

  @Override
  public String id() {
    return job.id();
  }

  @Override
  public QueryStatus status() {
    if (!job.state().isFinal()) {
      job = jobs.find(job.id()).orElse(job);
    }
    return JobStatus.of(job);
  }

  @Override
  public QueryStatus await() throws InterruptedException {
    return await(Duration.ofMillis(Long.MAX_VALUE));
  }

  @Override
  public QueryStatus await(Duration max) throws InterruptedException {
    long start = System.nanoTime();
    QueryStatus status = status();
    while (!status.state().isFinal()
        && Duration.ofNanos(System.nanoTime() - start).compareTo(max) < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      status = status();
    }
    return status;
  }

  @Override
  public Subscription follow(Consumer<QueryStatus> listener) {
    CountDownLatch closed = new CountDownLatch(1);
    Thread.ofVirtual().name("job-news").start(() -> notifyUntilFinal(listener, closed));
    return closed::countDown;
  }

  private void notifyUntilFinal(Consumer<QueryStatus> listener, CountDownLatch closed) {
    try {
      QueryStatus previous = status();
      listener.accept(previous);
      long since = System.nanoTime();
      while (!previous.state().isFinal() && !closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        QueryStatus now = status();
        boolean changed =
            now.state() != previous.state() || now.stats().percent() != previous.stats().percent();
        if (changed || System.nanoTime() - since > HEARTBEAT_NANOS) {
          listener.accept(now);
          since = System.nanoTime();
        }
        previous = now;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (WeirException e) {
      LOG.atWarn()
          .addKeyValue("job", id())
          .setCause(e)
          .log("stopped following the status of a background query's job after an error");
    }
  }

  @Override
  public void cancel() {
    var unused = jobs.cancel(id());
  }

  @Override
  public void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException {
    results.writeJsonRows(id(), requireResult().stats().rowsReturned(), offset, rowsMax, out);
  }

  @Override
  public void writeArrow(OutputStream out) throws IOException {
    QueryStatus unused = requireResult();
    results.writeArrow(id(), out);
  }

  private QueryStatus requireResult() {
    QueryStatus status = status();
    if (status.state() == QueryState.SUCCEEDED) {
      return status;
    }
    if (status.error() != null) {
      throw new WeirException(
          ErrorCode.valueOf(status.error().code()),
          status.error().message(),
          status.error().hint());
    }
    throw new WeirException(
        ErrorCode.QUERY_NOT_FOUND,
        "the query has not finished",
        "Wait until the query's state is SUCCEEDED.");
  }
}
