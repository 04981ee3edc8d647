package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.contracts.upload.FilePreview;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.contracts.upload.FileUploads;
import dev.weir.database.MetadataDatabase;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.queue.Coordination;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.LeftoverJobs;
import dev.weir.queue.redis.RedisCoordination;
import dev.weir.queue.redis.TestingRedis;
import dev.weir.storage.result.JobResultStore;
import dev.weir.worker.notebook.CellJobPublisher;
import dev.weir.worker.query.QueryRunner;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobMetrics;
import dev.weir.worker.run.Worker;
import io.prometheus.client.CollectorRegistry;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three users edit one notebook through two web servers, run it on a worker and search for it,
 * while one of the servers is killed.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@DisabledIfEnvironmentVariable(
    named = "WEIR_SKIP_BROWSER",
    matches = "1",
    disabledReason =
        "Chromium is not installed; ./weir test reports the skipped test in its summary")
@Tag("long")
class CollaborationIT {
  private static final String ADMIN = "weir_test-admin";

  /** This test uploads no files. */
  static final FileUploads NO_UPLOADS =
      new FileUploads() {
        @Override
        public QueryStatus load(FileUpload upload, InputStream body) {
          throw new UnsupportedOperationException();
        }

        @Override
        public FilePreview preview(FileUpload upload, InputStream body) {
          throw new UnsupportedOperationException();
        }
      };

  @Test
  void shouldEditRunAndSearchNotebookWhileServerIsKilled(@TempDir Path temp) throws Exception {
    try (TestingCluster cluster = new TestingCluster(temp.resolve("cluster"));
        ComputeNode compute = cluster.compute("one");
        GatewayRpcServer gateway =
            GatewayRpcServer.open(
                new MetaConfig.Listen("127.0.0.1", 0),
                ComponentToken.of(WebProcess.SECRET),
                cluster.gateway().gateway(),
                NO_UPLOADS,
                null);
        TestingPostgresDatabase postgres = TestingPostgresDatabase.create();
        TestingRedis redis = TestingRedis.start(Files.createDirectory(temp.resolve("redis")))) {
      String gateways = "127.0.0.1:" + gateway.port();
      DatabaseConfig database = postgres.config(2);
      Map<String, String> variables =
          Map.of(
              PodEnvironment.META_TARGET,
              "127.0.0.1:" + cluster.metaPort(),
              PodEnvironment.META_URL,
              "http://127.0.0.1:1",
              PodEnvironment.GATEWAY_TARGET,
              gateways,
              PodEnvironment.GATEWAY_ALL_TARGET,
              gateways,
              PodEnvironment.DATABASE_URL,
              database.url(),
              PodEnvironment.REDIS_URL,
              redis.config().address(),
              PodEnvironment.STORAGE_ENDPOINT,
              cluster.bucket().endpoint(),
              PodEnvironment.STORAGE_BUCKET,
              cluster.bucket().bucket(),
              PodEnvironment.STORAGE_PREFIX,
              cluster.bucket().prefix());
      try (WebProcess one = WebProcess.start(temp.resolve("one"), ADMIN, variables);
          WebProcess two = WebProcess.start(temp.resolve("two"), ADMIN, variables)) {
        cluster.run("CREATE ROLE writers");
        Map<String, String> tokens = new HashMap<>();
        for (String person : List.of("ben", "cleo", "eve")) {
          cluster.run("CREATE USER " + person);
          tokens.put(person, token(cluster, person));
        }
        cluster.run("GRANT ROLE writers TO USER ben");
        cluster.run("GRANT ROLE writers TO USER cleo");
        one.awaitReady();
        two.awaitReady();

        ProcessBuilder browser =
            new ProcessBuilder("bash", "../web/ui/e2e/run.sh", "e2e/together/together.e2e.mjs");
        Path go = temp.resolve("go");
        browser
            .environment()
            .putAll(
                Map.of(
                    "WEIR_URL", one.url(),
                    "WEIR_TOKEN", ADMIN,
                    "WEIR_TOKENS", new ObjectMapper().writeValueAsString(tokens),
                    "WEIR_OTHER_URL", two.url(),
                    "WEIR_OTHER_PID", Long.toString(two.pid()),
                    "WEIR_WORKER_GO", go.toString()));
        Path out = temp.resolve("browser");
        Process run = browser.redirectErrorStream(true).redirectOutput(out.toFile()).start();
        TestingCluster.await(() -> Files.exists(go) || !run.isAlive());

        try (MetadataDatabase metadata = MetadataDatabase.open(database);
            Coordination coordination =
                new RedisCoordination(
                    redis.config(), QueueLimits.standard(), new LeftoverJobs(metadata))) {
          assertThat(coordination.jobs().depth().waiting())
              .as("%s%nserver: %s", Files.readString(out), one.lastLines())
              .isEqualTo(1);
          try (Worker worker = worker(cluster, metadata, coordination)) {
            assertThat(run.waitFor())
                .as("%s%nserver: %s", Files.readString(out), one.lastLines())
                .isZero();
          }
        }
        try (Stream<String> lines = Files.lines(out)) {
          lines.filter(line -> line.contains(" ms ")).forEach(System.out::println);
        }
        // The result's rows are stored in the bucket, in chunks.
        assertThat(cluster.store().list("jobs/", "", 10))
            .extracting(part -> part.key().replaceAll(".*/", ""))
            .containsExactly(
                "result.arrow",
                "rows-000000000000.json.gz",
                "rows-000000010000.json.gz",
                "rows-000000020000.json.gz");
      }
    }
  }

  private static String token(TestingCluster cluster, String person) {
    return cluster
        .meta()
        .createToken(
            CreateTokenRequest.newBuilder().setTenant("default").setPrincipal(person).build())
        .getToken();
  }

  private static Worker worker(
      TestingCluster cluster, MetadataDatabase metadata, Coordination coordination) {
    QueryRunner queries =
        new QueryRunner(
            cluster.gateway().gateway(),
            new JobAuthorResolver(cluster.meta()),
            () -> new JobResultStore(cluster.store()),
            new CellJobPublisher(metadata, coordination.topics()));
    return new Worker(
        coordination.jobs(),
        List.of(queries),
        "worker",
        1,
        new JobMetrics(new CollectorRegistry(), coordination.jobs()));
  }
}
