package dev.weir.server.app;

import static dev.weir.contracts.backup.BackupEnvironment.ROLE_BACKUP;
import static dev.weir.contracts.backup.BackupEnvironment.ROLE_RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.testing.TestingLogicalPostgres;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.sql.SqlText;
import dev.weir.storage.PutCondition;
import dev.weir.storage.s3.TestingS3Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Streams leak no slot and no secret across resyncs, restarts, outages and restores. */
@Tag("long")
@Timeout(600)
class StreamLifecycleIT {
  @TempDir static Path databases;
  private static TestingLogicalPostgres postgres;

  @TempDir Path temp;

  @BeforeAll
  static void start() throws Exception {
    postgres = new TestingLogicalPostgres(databases, Map.of());
    postgres.run("CREATE TABLE items (id bigint PRIMARY KEY); INSERT INTO items VALUES (1), (2)");
  }

  @AfterAll
  static void stop() throws IOException {
    postgres.close();
  }

  private static String replica(String fields) {
    return "{\"postgres\": {\"connection\": \"shop\", \"tables\": [\"items\"],"
        + " \"namespace\": \"replica\"}"
        + fields
        + "}";
  }

  private static String createConnection(Path data) throws IOException {
    TestingLogicalPostgres.writeSecret(data.resolve("secrets/login"));
    return "CREATE CONNECTION shop AS " + SqlText.string(postgres.connectionJson("login"));
  }

  private static List<String> slots() throws SQLException {
    return postgres.rows("SELECT slot_name FROM pg_replication_slots WHERE NOT temporary");
  }

  private static void allowLogin(boolean allowed) throws SQLException {
    postgres.runAsSuperuser(
        "ALTER ROLE " + TestingLogicalPostgres.USER + (allowed ? " LOGIN" : " NOLOGIN"));
  }

  @Test
  void shouldDropTheSlotAfterAResyncAndAfterAnOutageWithARestart() throws Exception {
    try (TestingLocal node = new TestingLocal(temp)) {
      // Given
      TestingStreams streams = new TestingStreams(node);
      node.run(createConnection(temp));
      streams.create("items", replica(""));
      String first = streams.await("items", "phase", "Running").path("id").asText();
      assertThat(slots()).containsExactly("weir_" + first);

      // When
      streams.create("items", replica(", \"resync\": \"1\""));

      // Then
      String second = streams.await("items", "phase", "Running").path("id").asText();
      assertThat(slots()).containsExactly("weir_" + second).doesNotContain("weir_" + first);

      // When the connection is dropped first, and the server refuses connections
      node.run("DROP CONNECTION shop");
      allowLogin(false);
      assertThat(node.rows("DROP STREAM items")).contains("is being dropped");
      JsonNode dropping = streams.await("items", "error", "rejected the user name");
      assertThat(dropping.path("phase").asText()).isEqualTo("Dropping");
      assertThat(dropping.toString()).doesNotContain(TestingLogicalPostgres.PASSWORD);
    } finally {
      allowLogin(true);
    }
    assertThat(slots()).hasSize(1);

    try (TestingLocal node = new TestingLocal(temp)) {
      // Then
      new TestingStreams(node).await("items", JsonNode::isEmpty);
      assertThat(slots()).isEmpty();
      assertThat(postgres.rows("SELECT pubname FROM pg_publication")).isEmpty();
      assertThat(node.rows("SELECT count(*) FROM replica.items")).isEqualTo("[[2]]");
    }
  }

  @Test
  void shouldNameTheSlotThatAForcedDropLeaves() throws Exception {
    String slot;
    try (TestingLocal node = new TestingLocal(temp)) {
      TestingStreams streams = new TestingStreams(node);
      node.run(createConnection(temp));
      streams.create("items", replica(""));
      slot = "weir_" + streams.await("items", "phase", "Running").path("id").asText();
      allowLogin(false);

      var dropped =
          node.node().engine().gateway().run(TestingQueryRunner.request("DROP STREAM items FORCE"));

      assertThat(dropped.status().warnings()).singleElement().asString().contains(slot);
      assertThat(streams.show("items")).isEmpty();
    } finally {
      allowLogin(true);
    }
    postgres.run("SELECT pg_drop_replication_slot('" + slot + "')");
    postgres.run("DROP PUBLICATION " + slot);
  }

  @Test
  void shouldNotSendAKafkaSecretToAnotherHost() throws Exception {
    Path secret = Files.createDirectories(temp.resolve("secrets/login"));
    TestingLogicalPostgres.writeSecret(secret);
    Files.writeString(secret.resolve("host"), "a.example\nb.example\n");
    try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        TestingLocal node = new TestingLocal(temp)) {
      node.run("CREATE TABLE t (id BIGINT PRIMARY KEY)");
      TestingStreams streams = new TestingStreams(node);

      streams.create(
          "topic",
          """
          {"kafka": {"bootstrapServers": ["127.0.0.1:%d"], "topic": "t", "table": "t",
           "requireTls": false, "saslMechanism": "PLAIN", "saslSecret": "login"}}"""
              .formatted(broker.getLocalPort()));

      assertThat(streams.await("topic", "phase", "Failed").path("error").asText())
          .isEqualTo("the secret login is not for the host 127.0.0.1");
    }
  }

  @Test
  void shouldLeaveTheOriginalSlotAloneInACloneAndContinueABucketStreamOnS3() throws Exception {
    try (TestingS3Server s3 = TestingS3Server.start();
        TestingClusterStores prod = new TestingClusterStores("prod", 1, temp, s3);
        TestingClusterStores clone = new TestingClusterStores("clone", 1, temp, s3)) {
      // Given
      prod.run(createConnection(temp.resolve("prod/gateway")));
      prod.run(TestingStreams.createSql("items", replica("")));
      prod.run("CREATE TABLE files (n BIGINT)");
      prod.run(TestingStreams.createSql("files", TestingStreams.bucket("files", "", "")));
      put(prod, "files/b.csv", "n\n1\n");
      await(prod, "SHOW STREAMS LIKE 'items'", "Running");
      await(prod, "SELECT sum(n) FROM files", "[[1]]");
      List<String> original = slots();
      StorageConfig.S3 backups = s3.createBucket("backups", "weir");
      assertThat(prod.runJob(ROLE_BACKUP, backups).error()).isNull();

      // When
      assertThat(clone.runJob(ROLE_RESTORE, backups).error()).isNull();
      createConnection(temp.resolve("clone/gateway"));
      put(clone, "files/b.csv", "n\n1\n");
      put(clone, "files/a.csv", "n\n10\n");

      // Then
      await(clone, "SELECT sum(n) FROM files", "[[11]]");
      await(clone, "SHOW STREAMS LIKE 'items'", "restored from a backup");

      // When the clone gets its own slot and then drops it
      clone.run(TestingStreams.createSql("items", replica(", \"resync\": \"clone\"")));
      await(clone, "SHOW STREAMS LIKE 'items'", "Running");
      assertThat(slots()).hasSize(2).containsAll(original);
      assertThat(clone.run("DROP STREAM items")).contains("items dropped");

      // Then
      assertThat(slots()).isEqualTo(original);
      assertThat(prod.run("SHOW STREAMS LIKE 'items'")).contains("Running");
      assertThat(prod.run("DROP STREAM items")).contains("items dropped");
    }
  }

  private static void put(TestingClusterStores cluster, String key, String content)
      throws IOException {
    var unused =
        cluster.store().put(key, content.getBytes(StandardCharsets.UTF_8), PutCondition.NONE);
  }

  private static void await(TestingClusterStores cluster, String sql, String text)
      throws IOException {
    try {
      TestingAccess.await(
          text,
          () -> {
            try {
              return cluster.run(sql).contains(text);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (AssertionError timeout) {
      throw new AssertionError(cluster.run("SHOW STREAMS"), timeout);
    }
  }
}
