package dev.weir.worker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WorkerIT {
  @TempDir Path folder;
  private MetadataDatabase database;
  private Coordination coordination;
  private JobQueue queue;
  private final CollectorRegistry metrics = new CollectorRegistry();

  @BeforeEach
  void open() {
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder));
    coordination =
        new DatabaseCoordination(database, new QueueLimits(4_000, 10, 20, 100, 100, 100_000, 100));
    queue = coordination.jobs();
  }

  @AfterEach
  void close() {
    coordination.close();
    database.close();
  }

  @FunctionalInterface
  private interface Work {
    String run(JobRun run) throws InterruptedException;
  }

  private static JobHandler handler(Work work) {
    return new JobHandler() {
      @Override
      public String kind() {
        return "test";
      }

      @Override
      public String run(JobRun run) throws InterruptedException {
        return work.run(run);
      }
    };
  }

  private Worker worker(JobMetrics jobMetrics, Work work) {
    return new Worker(queue, List.of(handler(work)), "w", 2, jobMetrics);
  }

  private String submit() {
    return queue.submit(NewJob.of("default", "ada", "test", "Test", "{}")).id();
  }

  private Job await(String id, Predicate<Job> condition) throws InterruptedException {
    Job job = queue.find(id).orElseThrow();
    while (!condition.test(job)) {
      Thread.sleep(20);
      job = queue.find(id).orElseThrow();
    }
    return job;
  }

  @Test
  void shouldRunJobsAndRecordTheirOutcomes() throws InterruptedException {
    AtomicInteger tries = new AtomicInteger();
    JobMetrics jobMetrics = new JobMetrics(metrics, queue);
    try (Worker ignored =
        worker(
            jobMetrics,
            run -> {
              if (tries.incrementAndGet() == 1) {
                throw new WeirException(ErrorCode.UNAVAILABLE, "not now");
              }
              return "{\"tries\":" + tries + "}";
            })) {
      Job job = await(submit(), each -> each.state().isFinal());
      assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
      assertThat(job.result()).isEqualTo("{\"tries\":2}");
      assertThat(job.attempt()).isEqualTo(2);
    }
    assertThat(
            metrics.getSampleValue(
                "weir_jobs_total",
                new String[] {"kind", "end"},
                new String[] {"test", "succeeded"}))
        .isEqualTo(1);
    assertThat(metrics.getSampleValue("weir_jobs_waiting")).isZero();
  }

  @Test
  void shouldNotRetryPermanentFailuresAndSurviveUnexpectedExceptions() throws InterruptedException {
    try (Worker ignored =
        worker(
            new JobMetrics(metrics, queue),
            run -> {
              if (run.job().attempt() == 1) {
                throw new IllegalStateException("a defect");
              }
              throw new WeirException(ErrorCode.TABLE_NOT_FOUND, "no such table");
            })) {
      Job job = await(submit(), each -> each.state().isFinal());
      assertThat(job.state()).isEqualTo(JobState.FAILED);
      assertThat(job.attempt()).isEqualTo(2);
      assertThat(job.error().code()).isEqualTo("TABLE_NOT_FOUND");
    }
  }

  @Test
  void shouldStopACancelledJob() throws InterruptedException {
    try (Worker ignored =
        worker(
            new JobMetrics(metrics, queue),
            run -> {
              run.progress(50, "half");
              new CountDownLatch(1).await();
              return null;
            })) {
      String id = submit();
      await(id, job -> job.progress().percent() == 50);

      queue.cancel(id);

      assertThat(await(id, job -> job.state().isFinal()).state()).isEqualTo(JobState.CANCELLED);
    }
  }

  @Test
  void shouldReleaseItsJobsToAnotherWorkerOnShutdown() throws InterruptedException {
    // Given
    JobMetrics jobMetrics = new JobMetrics(metrics, queue);
    CountDownLatch begun = new CountDownLatch(1);
    Worker first =
        worker(
            jobMetrics,
            run -> {
              run.checkpoint("half way");
              begun.countDown();
              new CountDownLatch(1).await();
              return null;
            });
    String id = submit();
    begun.await();

    // When
    first.close();

    // Then
    assertThat(queue.find(id).orElseThrow().state()).isEqualTo(JobState.QUEUED);
    try (Worker ignored =
        worker(jobMetrics, run -> "\"" + run.job().progress().checkpoint() + "\"")) {
      Job job = await(id, each -> each.state().isFinal());
      assertThat(job.result()).isEqualTo("\"half way\"");
      assertThat(job.attempt()).isEqualTo(1);
    }
  }
}
