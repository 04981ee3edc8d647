package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** A client that repeatedly submits a statement as a job and waits for it to finish. */
final class BackgroundWrites implements AutoCloseable {
  private static final long PAUSE_MILLIS = 300;

  private final AcceptanceRestClient web;
  private final String request;
  private final AtomicInteger succeeded = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private volatile boolean stopping;

  /** Starts submitting. Closing this object also closes {@code web}. */
  BackgroundWrites(AcceptanceRestClient web, String sql) {
    this.web = web;
    this.request =
        AcceptanceSuite.JSON.createObjectNode().put("sql", sql).put("async", true).toString();
    this.thread = Thread.ofPlatform().name("background-writes").start(this::run);
  }

  private void run() {
    while (!stopping) {
      String id;
      try {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        id = web.call("POST", "/api/v1/queries", request).path("id").asText();
      } catch (Exception | AssertionError unacknowledged) {
        continue;
      }
      follow("/api/v1/jobs/" + id);
    }
  }

  /**
   * Waits for a job that the server has accepted. The job must succeed despite any injected faults.
   */
  private void follow(String path) {
    try {
      AtomicReference<JsonNode> job = new AtomicReference<>();
      Eventually.holds(
          () -> {
            job.set(web.call("GET", path, null));
            assertThat(job.get().path("state").asText()).as("%s", job).isNotIn("QUEUED", "RUNNING");
          });
      assertThat(job.get().path("state").asText()).as("%s", job).isEqualTo("SUCCEEDED");
      succeeded.incrementAndGet();
    } catch (Exception | AssertionError e) {
      failures.add(e.toString());
    }
  }

  /** Waits until the given number of additional jobs have succeeded. */
  void awaitMore(int jobs) throws Exception {
    int target = succeeded.get() + jobs;
    Eventually.holds(
        () ->
            assertThat(succeeded.get())
                .as("jobs; failures: %s", failures)
                .isGreaterThanOrEqualTo(target));
  }

  long succeeded() {
    return succeeded.get();
  }

  /** Returns the acknowledged jobs that failed or never finished. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() throws InterruptedException, IOException {
    stopping = true;
    thread.join();
    web.close();
  }
}
