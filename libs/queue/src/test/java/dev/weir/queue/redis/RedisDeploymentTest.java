package dev.weir.queue.redis;

import static dev.weir.contracts.testing.TestingWait.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Claim;
import dev.weir.queue.Coordination;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.Topics;
import dev.weir.queue.database.LeftoverJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Base class of tests that start their own Redis servers. */
@Timeout(180)
abstract class RedisDeploymentTest {
  @TempDir static Path folder;
  private static MetadataDatabase database;

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  @BeforeAll
  static void openDatabase() {
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder));
  }

  @AfterAll
  static void closeDatabase() {
    database.close();
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  <T extends AutoCloseable> T closing(T resource) {
    opened.push(resource);
    return resource;
  }

  static Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "redis");
  }

  TestingRedis start(String... settings) throws IOException, InterruptedException {
    return closing(TestingRedis.start(newFolder(), settings));
  }

  TestingRedis startInstalled(String... settings) throws IOException, InterruptedException {
    return closing(TestingRedis.startInstalled(newFolder(), settings));
  }

  Coordination open(RedisConfig config) {
    return closing(
        new RedisCoordination(config, QueueLimits.standard(), new LeftoverJobs(database)));
  }

  static NewJob job() {
    return NewJob.of("default", "ada", "query", "Query", "{}");
  }

  static Claim claim(JobQueue jobs) throws InterruptedException {
    return jobs.claim(Set.of("query"), "worker-1", Duration.ofSeconds(30)).orElseThrow();
  }

  static void awaitUnhealthy(Coordination coordination, String cause) {
    try {
      until(
          "it reports " + cause,
          () -> coordination.backendStatus().orElseThrow().detail().contains(cause));
    } catch (AssertionError e) {
      throw new AssertionError(coordination.backendStatus().toString(), e);
    }
    assertThat(coordination.backendStatus().orElseThrow().available()).isFalse();
  }

  /**
   * Waits until the backend is healthy without warnings, and then exercises jobs, locks and
   * messages.
   */
  static void assertWorks(Coordination coordination) throws InterruptedException {
    until("it is healthy", () -> coordination.backendStatus().orElseThrow().available());
    assertThat(coordination.backendStatus().orElseThrow().detail()).isEqualTo(RedisHealth.HEALTHY);
    JobQueue jobs = coordination.jobs();
    until("it accepts a job", () -> !jobs.submit(job()).id().isEmpty());
    assertThat(jobs.end(claim(jobs), new JobEnd.Succeeded(null))).isTrue();
    coordination.locks().tryLock("lock").orElseThrow().close();
    AtomicBoolean heard = new AtomicBoolean();
    try (Topics.Subscription _ = coordination.topics().subscribe("news", _ -> heard.set(true))) {
      until(
          "a message arrives",
          () -> {
            coordination.topics().publish("news", "hello");
            return heard.get();
          });
    }
  }
}
