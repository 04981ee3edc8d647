package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.meta.rest.RestResponse;
import dev.weir.storage.s3.TestingS3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests statements while the S3 server is stopped and restarted. */
@Timeout(180)
class StoreRestartIT {
  /**
   * How long the S3 server stays down. It outlasts the S3 client's ordinary retries, so a statement
   * succeeds only if Weir waits for the outage to end.
   */
  private static final Duration OUTAGE = Duration.ofSeconds(2);

  @TempDir Path root;
  private TestingS3Server s3;
  private TestingRestWarehouse warehouse;
  private TestingRestWarehouse.Gateway gateway;

  private void start(long outageWaitMillis, Map<String, String> client) throws Exception {
    s3 = TestingS3Server.start();
    Path keys = Files.createDirectories(root.resolve("keys"));
    Files.writeString(keys.resolve("access-key-id"), TestingS3Server.ACCESS_KEY);
    Files.writeString(keys.resolve("secret-access-key"), TestingS3Server.SECRET_KEY);
    StorageConfig.S3 bucket = s3.createBucket("tables", "");
    StorageConfig.S3 config =
        new StorageConfig.S3(
            bucket.endpoint(),
            bucket.region(),
            bucket.bucket(),
            "",
            true,
            "file:" + keys,
            2_000,
            10_000,
            2,
            bucket.partBytes(),
            outageWaitMillis,
            null,
            null);
    warehouse = new TestingRestWarehouse(root, StorageConfig.s3(config), client);
    gateway = warehouse.startGateway();
    gateway.rows("CREATE TABLE t (id BIGINT, v BIGINT, PRIMARY KEY (id))");
    gateway.rows("INSERT INTO t VALUES (1, 1)");
  }

  @AfterEach
  void stop() throws Exception {
    warehouse.close();
    s3.close();
  }

  @Test
  void shouldCompleteStatementsOnceTheStoreIsBack() throws Exception {
    start(StorageConfig.S3.OUTAGE_WAIT_MILLIS, Map.of());
    s3.stop();

    List<QueryHandle> waiting =
        List.of(
            gateway.sql().submit(request("INSERT INTO t VALUES (2, 2)")),
            gateway.sql().submit(request("SELECT sum(v) FROM t")),
            gateway.sql().submit(request("CREATE TABLE u (id BIGINT, PRIMARY KEY (id))")));
    QueryHandle write = gateway.sql().submit(request("INSERT INTO t VALUES (3, 3)"));
    QueryHandle read = gateway.sql().submit(request("SELECT max(v) FROM t"));
    assertThat(write.await(OUTAGE).state().isFinal()).isFalse();
    write.cancel();
    read.cancel();
    assertThat(write.await().state()).isEqualTo(QueryState.CANCELLED);
    assertThat(read.await().state()).isEqualTo(QueryState.CANCELLED);
    s3.restart();
    FaultReport report = new FaultReport("the object store restarts");
    report.startRecovery();
    long failed = 0;
    for (QueryHandle statement : waiting) {
      failed += statement.await().error() == null ? 0 : 1;
    }
    report.endRecovery();
    report.failedRequests(failed, waiting.size()).print();

    for (QueryHandle statement : waiting) {
      assertThat(statement.await().error()).isNull();
    }
    assertThat(gateway.rows("SELECT id FROM t ORDER BY id")).isEqualTo("[[1],[2]]");
  }

  @Test
  @Tag("long")
  void shouldFailAsUnavailableWhenTheOutageOutlastsTheWait() throws Exception {
    start(100, Map.of("rest.client.max-retries", "1"));
    warehouse.onNextCommit(
        catalog -> {
          s3.stop();
          return catalog.get();
        });

    for (String sql :
        List.of(
            "INSERT INTO t VALUES (2, 2)",
            "INSERT INTO t VALUES (1, 2)",
            "INSERT OR REPLACE INTO t VALUES (1, 2)",
            "INSERT INTO t VALUES (1, 2) ON CONFLICT DO NOTHING",
            "UPDATE t SET v = 2",
            "DELETE FROM t WHERE v = 1",
            "TRUNCATE t",
            "OPTIMIZE TABLE t",
            "VACUUM TABLE t",
            "SELECT sum(v) FROM t",
            "SHOW FILES FROM t",
            "ALTER TABLE t ADD COLUMN w BIGINT",
            "CREATE TABLE u (id BIGINT, PRIMARY KEY (id))",
            "CREATE TABLE u PRIMARY KEY (id) AS SELECT 1 AS id",
            "CREATE VIEW w AS SELECT 1 AS id")) {
      QueryStatus status = gateway.sql().submit(request(sql)).await();

      assertThat(status.error()).as(sql).isNotNull();
      assertThat(status.error().code()).as(sql + ": " + status.error()).isEqualTo("UNAVAILABLE");
      assertThat(status.error().message()).as(sql).containsAnyOf("object store", "S3 server");
    }
    s3.restart();
    gateway.rows("INSERT INTO t VALUES (2, 2)");
    assertThat(gateway.rows("SELECT * FROM t ORDER BY id")).isEqualTo("[[1,1],[2,2]]");
  }

  @Test
  @Tag("long")
  void shouldCommitOnceWhenTheOutageOutlastsOneCatalogRequest() throws Exception {
    start(StorageConfig.S3.OUTAGE_WAIT_MILLIS, Map.of());
    CompletableFuture<RestResponse> first = new CompletableFuture<>();
    warehouse.onNextCommit(
        catalog -> {
          s3.stop();
          first.complete(catalog.get());
          return first.get();
        });

    QueryHandle insert = gateway.sql().submit(request("INSERT INTO t VALUES (2, 2)"));
    assertThat(first.get().status()).isEqualTo(503);
    assertThat(first.get().headers()).containsKey("Retry-After");
    assertThat(insert.await(Duration.ofSeconds(25)).state().isFinal()).isFalse();
    s3.restart();

    assertThat(insert.await().error()).isNull();
    assertThat(gateway.rows("SELECT id FROM t ORDER BY id")).isEqualTo("[[1],[2]]");
  }
}
