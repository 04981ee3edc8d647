package dev.weir.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Claim;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.Job;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobProgress;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.queue.database.LeftoverJobs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against a real Redis, and tests crashes, TLS and passwords. */
class RedisCoordinationIT extends CoordinationContractTest {
  private static final String PASSWORD = "pass of the server";

  @TempDir static Path folder;
  private static TestingRedis server;
  private static MetadataDatabase database;

  @BeforeAll
  static void startServer() throws Exception {
    server = TestingRedis.start(folder);
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder.resolve("db")));
  }

  @AfterAll
  static void stopServer() throws Exception {
    database.close();
    server.close();
  }

  @Override
  protected Coordination open(QueueLimits limits) {
    return new RedisCoordination(server.config(), limits, new LeftoverJobs(database));
  }

  @Override
  protected void clear() {
    server.clear();
  }

  private static NewJob job(String principal) {
    return NewJob.of("default", principal, "query", "Query", "{}");
  }

  private static Claim claim(JobQueue jobs) throws InterruptedException {
    return jobs.claim(Set.of("query"), "worker-1", Duration.ofSeconds(30)).orElseThrow();
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    for (int i = 0; i < 1_500 && !condition.getAsBoolean(); i++) {
      Thread.sleep(20);
    }
    assertThat(condition.getAsBoolean()).isTrue();
  }

  @Test
  void shouldLoseNothingWhenRedisIsKilled() throws Exception {
    try (Coordination before = open(QueueLimits.standard())) {
      // Given jobs in every state, and a subscriber
      JobQueue jobs = before.jobs();
      BlockingQueue<String> heard = new LinkedBlockingQueue<>();
      before.topics().subscribe("news", heard::add);
      String done = jobs.submit(job("ada")).id();
      jobs.end(claim(jobs), new JobEnd.Succeeded("{\"rows\": 1}"));
      jobs.submit(job("bob"));
      Claim running = claim(jobs);
      jobs.submit(job("eve").withKey("once"));

      // When
      server.kill();
      assertThatThrownBy(() -> jobs.submit(job("ada")))
          .isInstanceOf(WeirException.class)
          .hasMessageContaining("Redis at redis://127.0.0.1:");
      try (Coordination begunWithout = open(QueueLimits.standard())) {
        server.start();

        // Then no state is lost, and both clients reconnect
        await(() -> begunWithout.backendStatus().orElseThrow().available());
        await(() -> before.backendStatus().orElseThrow().available());
        assertThat(jobs.find(done).orElseThrow().result()).isEqualTo("{\"rows\": 1}");
        assertThat(jobs.submit(job("eve").withKey("once")).state()).isEqualTo(JobState.QUEUED);
        assertThat(jobs.renew(running, JobProgress.NONE)).isEqualTo(Claim.RenewalResult.HELD);
        assertThat(jobs.end(running, new JobEnd.Succeeded(null))).isTrue();
        assertThat(claim(begunWithout.jobs()).job().principal()).isEqualTo("eve");
        assertThat(jobs.list(new JobFilter("default", null, null, 10))).hasSize(3);
        await(
            () -> {
              begunWithout.topics().publish("news", "back");
              return !heard.isEmpty();
            });
      }
    }
  }

  @Test
  void shouldMigrateJobsFromTheMetadataDatabase() throws Exception {
    // Given jobs that were submitted before Redis was configured
    Job waiting;
    Job ended;
    try (Coordination without = new DatabaseCoordination(database, QueueLimits.standard())) {
      waiting = without.jobs().submit(job("ada").withKey("once"));
      ended = without.jobs().submit(job("bob"));
      without.jobs().cancel(ended.id());
    }

    // When
    try (Coordination with = open(QueueLimits.standard())) {
      await(() -> with.jobs().find(ended.id()).isPresent());

      // Then
      assertThat(with.jobs().find(ended.id()).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
      assertThat(with.jobs().submit(job("ada").withKey("once")).id()).isEqualTo(waiting.id());
      assertThat(claim(with.jobs()).job().arguments()).isEqualTo(waiting.arguments());
    }
  }

  @Test
  void shouldFindFewJobsAmongMany() {
    try (Coordination coordination = open(QueueLimits.standard())) {
      JobQueue jobs = coordination.jobs();
      String first = jobs.submit(job("ada")).id();
      jobs.cancel(first);
      for (int i = 0; i < 600; i++) {
        jobs.submit(job("bob"));
      }

      List<Job> cancelled = jobs.list(new JobFilter("default", null, JobState.CANCELLED, 10));

      assertThat(cancelled).extracting(Job::id).containsExactly(first);
      assertThat(jobs.list(new JobFilter("default", "bob", null, 550))).hasSize(550);
      assertThat(jobs.list(new JobFilter("default", "ada", null, 700))).hasSize(1);
    }
  }

  @Test
  void shouldConnectWithTlsAndAPassword() throws Exception {
    // Given
    Path own = Files.createDirectories(folder.resolve("tls"));
    Path certificate = makeCertificate(own);
    int port = TestingPorts.findFree();
    try (TestingRedis secure =
        TestingRedis.start(
            own,
            "--tls-port",
            Integer.toString(port),
            "--tls-cert-file",
            certificate.toString(),
            "--tls-key-file",
            own.resolve("server.key").toString(),
            "--tls-auth-clients",
            "no",
            "--requirepass",
            PASSWORD,
            "--maxmemory-policy",
            "allkeys-lru")) {
      assertThat(secure.config().address()).doesNotContain(Integer.toString(port));
      RedisConfig config = RedisConfig.parse("rediss://127.0.0.1:" + port);

      // When
      try (Coordination with = open(config.withOverrides("", PASSWORD, certificate, "lake"));
          Coordination without = open(config.withOverrides("", "wrong", certificate, "lake"))) {
        with.jobs().submit(job("ada"));

        // Then the queue works, and the status warns about the server's settings
        assertThat(claim(with.jobs()).job().principal()).isEqualTo("ada");
        await(() -> with.backendStatus().orElseThrow().detail().contains("maxmemory-policy"));
        assertThatThrownBy(() -> without.jobs().depth())
            .isInstanceOf(WeirException.class)
            .hasMessageNotContaining("wrong");
      }
    }
  }

  private static Coordination open(RedisConfig config) {
    return new RedisCoordination(config, QueueLimits.standard(), new LeftoverJobs(database));
  }

  /** Generates a self-signed certificate that is valid for the loopback address. */
  private static Path makeCertificate(Path own) throws Exception {
    Path store = own.resolve("server.p12");
    String options =
        "-genkeypair -alias server -keyalg EC -groupname secp256r1 -dname CN=server"
            + " -ext SAN=ip:127.0.0.1 -storetype PKCS12 -storepass of-the-store -keystore ";
    List<String> command = new ArrayList<>(List.of((options + store).split(" ")));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    KeyStore keys = KeyStore.getInstance(store.toFile(), "of-the-store".toCharArray());
    byte[] key = keys.getKey("server", "of-the-store".toCharArray()).getEncoded();
    Files.writeString(own.resolve("server.key"), pem("PRIVATE KEY", key));
    return Files.writeString(
        own.resolve("server.crt"), pem("CERTIFICATE", keys.getCertificate("server").getEncoded()));
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content));
  }
}
