package dev.weir.contracts.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeriodicTaskTest {
  private static final Duration SHORT = Duration.ofMillis(1);
  private static final Duration LONG = Duration.ofDays(1);
  private static final String FAILURES = "weir_task_failures_total";
  private static final String LAST_SUCCESS = "weir_task_last_success_timestamp_seconds";

  private final Semaphore entered = new Semaphore(0);
  private final Semaphore proceed = new Semaphore(0);
  private final AtomicInteger runs = new AtomicInteger();

  private void block() throws InterruptedException {
    entered.release();
    proceed.acquire();
    runs.incrementAndGet();
  }

  private static Double metric(String name, String task) {
    return CollectorRegistry.defaultRegistry.getSampleValue(
        name, new String[] {"task"}, new String[] {task});
  }

  @Test
  void shouldSurviveAndReportFailures() throws Exception {
    Action<Exception> work =
        () -> {
          block();
          if (runs.get() == 1) {
            throw new IOException("unavailable");
          } else if (runs.get() == 2) {
            throw new StackOverflowError();
          }
        };
    try (PeriodicTask unused = PeriodicTask.every("failing", SHORT, work).start()) {
      Double started = metric(LAST_SUCCESS, "failing");
      proceed.release(2);
      entered.acquire(3);
      assertThat(metric(FAILURES, "failing")).isEqualTo(2);
      assertThat(metric(LAST_SUCCESS, "failing")).isEqualTo(started);

      proceed.release();
      entered.acquire();
      assertThat(metric(LAST_SUCCESS, "failing")).isGreaterThan(started);
    }
    assertThat(metric(LAST_SUCCESS, "failing")).isNull();
  }

  @Test
  void shouldCoalesceWakeupsDuringRun() throws Exception {
    try (ScheduledExecutorService shared = Executors.newSingleThreadScheduledExecutor();
        PeriodicTask task = PeriodicTask.every("woken", LONG, this::block).on(shared).start()) {
      task.wake();
      entered.acquire();
      task.wake();
      task.wake();
      proceed.release(10);
      entered.acquire();

      assertThat(shared.submit(runs::get).get()).isEqualTo(2);
      task.close();
      assertThat(shared.isShutdown()).isFalse();
    }
  }

  @Test
  void shouldFinishRunBeforeCleanup() throws Exception {
    AtomicInteger runsAtCleanup = new AtomicInteger();
    PeriodicTask task = PeriodicTask.every("stopped", SHORT, this::block).onVirtualThread().start();
    entered.acquire();

    var cleaned = task.stopThen(() -> runsAtCleanup.set(runs.get()));
    proceed.release(10);
    cleaned.join();

    assertThat(runsAtCleanup).hasValue(1);
    assertThat(runs).hasValue(1);
  }

  @Test
  void shouldInterruptOnCloseWithoutCountingFailure() throws Exception {
    PeriodicTask task = PeriodicTask.every("closed", LONG, this::block).startNow();
    entered.acquire();

    task.closeAndWait();

    assertThat(runs).hasValue(0);
    assertThat(metric(FAILURES, "closed")).isZero();
  }

  @Test
  void shouldRunOnCurrentThreadUntilDoneOrInterrupted() throws Exception {
    PeriodicTask.paced("done", LONG, () -> runs.incrementAndGet() < 3 ? SHORT : PeriodicTask.DONE)
        .runOnCurrentThread();
    assertThat(runs).hasValue(3);

    PeriodicTask interrupted = PeriodicTask.every("interrupted", LONG, this::block);
    Thread.currentThread().interrupt();
    assertThatThrownBy(interrupted::runOnCurrentThread).isInstanceOf(InterruptedException.class);
  }

  @Test
  void shouldProcessItemsAfterFailure() {
    List<Integer> parsed = new ArrayList<>();

    assertThatThrownBy(
            () ->
                PeriodicTask.forEach(List.of("x", "1"), item -> parsed.add(Integer.valueOf(item))))
        .isInstanceOf(NumberFormatException.class);
    assertThat(parsed).containsExactly(1);
  }

  @Test
  void shouldDocumentMetrics() throws IOException {
    PeriodicTask.every("documented", LONG, () -> {}).close();
    String reference = Files.readString(Path.of("../../docs/reference/metrics.md"));

    assertThat(Collections.list(CollectorRegistry.defaultRegistry.metricFamilySamples()))
        .filteredOn(family -> family.name.startsWith("weir_task_"))
        .hasSize(2)
        .allSatisfy(
            family ->
                assertThat(reference)
                    .contains("| `" + family.name, "| `task` | " + family.help + " |"));
  }
}
