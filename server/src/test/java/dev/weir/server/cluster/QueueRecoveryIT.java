package dev.weir.server.cluster;

import static dev.weir.contracts.testing.TestingWait.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Coordination;
import dev.weir.queue.Job;
import dev.weir.queue.JobState;
import dev.weir.queue.Locks;
import dev.weir.queue.NewJob;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.TestingProxy;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.queue.database.LeftoverJobs;
import dev.weir.queue.redis.RedisCoordination;
import dev.weir.queue.redis.TestingRedis;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobMetrics;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.Worker;
import io.prometheus.client.CollectorRegistry;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests workers, locks and messages while a real PostgreSQL or Redis restarts under load. */
@Timeout(240)
class QueueRecoveryIT {
  private static final QueueLimits LIMITS = QueueLimits.standard();

  @TempDir Path folder;
  private final int port = TestingPorts.findFree();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private final AtomicInteger refused = new AtomicInteger();
  private final AtomicInteger longJobStarts = new AtomicInteger();
  private final CountDownLatch longJobMayEnd = new CountDownLatch(1);
  private EmbeddedPostgres postgres;

  @FunctionalInterface
  private interface Step {
    void run() throws Exception;
  }

  @BeforeEach
  void startPostgres() throws IOException {
    postgres =
        EmbeddedPostgres.builder()
            .setPort(port)
            .setDataDirectory(folder.resolve("postgres"))
            .setCleanDataDirectory(false)
            .start();
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
    postgres.close();
  }

  @Test
  void shouldResumeAfterPostgresRestarts() throws Exception {
    MetadataDatabase database = open(port);
    Coordination coordination = closing(new DatabaseCoordination(database, LIMITS));

    assertRecovery(
        "PostgreSQL restarts",
        database,
        coordination,
        () -> {
          postgres.close();
          awaitUnready(database);
        },
        this::startPostgres);
  }

  @Test
  @Tag("long")
  void shouldResumeAfterPostgresDropsAllPackets() throws Exception {
    TestingProxy proxy = closing(new TestingProxy(port));
    MetadataDatabase database = open(proxy.port());
    Coordination coordination = closing(new DatabaseCoordination(database, LIMITS));

    assertRecovery(
        "PostgreSQL drops all packets",
        database,
        coordination,
        () -> {
          proxy.blackHole();
          awaitUnready(database);
        },
        proxy::restore);
  }

  @Test
  @Tag("long")
  void shouldResumeAfterRedisRestarts() throws Exception {
    TestingRedis redis = startRedis();
    MetadataDatabase database = open(port);

    assertRecovery(
        "Redis is killed", database, open(redis.config(), database), redis::kill, redis::start);
  }

  @Test
  @Tag("long")
  void shouldResumeAfterRedisDropsAllPackets() throws Exception {
    TestingProxy proxy = closing(new TestingProxy(startRedis().port()));
    MetadataDatabase database = open(port);
    RedisConfig config = RedisConfig.parse("redis://127.0.0.1:" + proxy.port());

    assertRecovery(
        "Redis drops all packets",
        database,
        open(config, database),
        proxy::blackHole,
        proxy::restore);
  }

  @Test
  @Tag("long")
  void shouldLeaveJobsInRedisWhilePostgresIsDown() throws Exception {
    // Given
    MetadataDatabase database = open(port);
    Coordination coordination = open(startRedis().config(), database);
    startWorker(database, coordination);
    postgres.close();
    awaitUnready(database);

    // When a job with a single attempt needs the database
    String id = coordination.jobs().submit(job("short").withAttemptsMax(1)).id();
    startPostgres();

    // Then
    assertThat(awaitEnd(coordination, id).state()).isEqualTo(JobState.SUCCEEDED);
  }

  private void assertRecovery(
      String fault, MetadataDatabase database, Coordination coordination, Step outage, Step repair)
      throws Exception {
    // Given a running job, a lock, a subscriber and a stream of new jobs
    startWorker(database, coordination);
    String longJob = coordination.jobs().submit(job("long")).id();
    until("the long job runs", () -> longJobStarts.get() == 1);
    Locks.Held lock = coordination.locks().tryLock("scheduler").orElseThrow();
    AtomicBoolean heard = new AtomicBoolean();
    closing(coordination.topics().subscribe("news", unused -> heard.set(true)));
    CountDownLatch stop = new CountDownLatch(1);
    Thread load = Thread.ofPlatform().daemon().start(() -> submitUntil(stop, coordination));
    closing(stop::countDown);
    until("jobs flow", () -> acknowledged.size() >= 20);

    // When the server is down for longer than a job's lease
    long claimsExpire =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMITS.leaseMillis() + 1_000);
    outage.run();
    until("claims have expired", () -> refused.get() > 0 && System.nanoTime() - claimsExpire > 0);
    assertThatThrownBy(lock::close).isInstanceOf(WeirException.class);
    repair.run();
    FaultReport report = new FaultReport(fault);
    report.startRecovery();

    // Then jobs, locks and messages all work again
    int before = acknowledged.size();
    until("jobs are accepted", () -> acknowledged.size() >= before + 20);
    stop.countDown();
    load.join();
    until(
        "messages arrive",
        () -> {
          coordination.topics().publish("news", "back");
          return heard.get();
        });
    until("the lock is free", () -> coordination.locks().tryLock("scheduler").isPresent());
    List<Job> lost =
        acknowledged.stream()
            .map(id -> awaitEnd(coordination, id))
            .filter(job -> job.state() != JobState.SUCCEEDED)
            .toList();
    report.endRecovery();
    report
        .failedRequests(refused.get(), refused.get() + acknowledged.size())
        .lostWrites(lost.size(), acknowledged.size())
        .print();
    assertThat(lost).isEmpty();

    // And the running job was not started again
    longJobMayEnd.countDown();
    assertThat(awaitEnd(coordination, longJob).attempt()).isEqualTo(1);
    assertThat(longJobStarts).hasValue(1);
  }

  private void submitUntil(CountDownLatch stop, Coordination coordination) {
    try {
      while (!stop.await(20, TimeUnit.MILLISECONDS)) {
        try {
          acknowledged.add(coordination.jobs().submit(job("short")).id());
        } catch (WeirException e) {
          refused.incrementAndGet();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void startWorker(MetadataDatabase database, Coordination coordination) {
    JobHandler handler =
        new JobHandler() {
          @Override
          public String kind() {
            return "test";
          }

          @Override
          public String run(JobRun run) throws InterruptedException {
            if (run.job().subject().equals("long")) {
              longJobStarts.incrementAndGet();
              longJobMayEnd.await();
            }
            return Long.toString(database.transact(JdbcStatements::now));
          }
        };
    JobMetrics metrics = new JobMetrics(new CollectorRegistry(), coordination.jobs());
    closing(
        new Worker(
            coordination.jobs(), List.of(handler), "w", 4, metrics, database::requireAvailable));
  }

  private static void awaitUnready(MetadataDatabase database) {
    until(
        "the database is reported unavailable",
        () -> {
          try {
            database.requireAvailable();
            return false;
          } catch (WeirException e) {
            return true;
          }
        });
  }

  private static Job awaitEnd(Coordination coordination, String id) {
    List<Job> seen = new CopyOnWriteArrayList<>();
    until(
        "job " + id + " ends",
        () -> {
          Optional<Job> ended = coordination.jobs().find(id).filter(job -> job.state().isFinal());
          ended.ifPresent(seen::add);
          return ended.isPresent();
        });
    return seen.getFirst();
  }

  private static NewJob job(String subject) {
    return NewJob.of("default", "ada", "test", subject, "{}");
  }

  private TestingRedis startRedis() throws Exception {
    return closing(TestingRedis.start(Files.createDirectories(folder.resolve("redis"))));
  }

  private MetadataDatabase open(int through) {
    String url = "jdbc:postgresql://127.0.0.1:" + through + "/postgres";
    return closing(MetadataDatabase.open(new DatabaseConfig(url, "postgres", "any", null, 16)));
  }

  private Coordination open(RedisConfig config, MetadataDatabase database) {
    return closing(new RedisCoordination(config, LIMITS, new LeftoverJobs(database)));
  }

  private <T extends AutoCloseable> T closing(T resource) {
    opened.push(resource);
    return resource;
  }
}
