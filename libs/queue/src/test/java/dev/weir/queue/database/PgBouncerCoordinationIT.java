package dev.weir.queue.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.contracts.testing.TestingWait;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.TestingPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the contract and the migrations against PostgreSQL behind a real PgBouncer in transaction
 * mode.
 */
class PgBouncerCoordinationIT extends CoordinationContractTest {
  private static final Deque<AutoCloseable> OPENED = new ArrayDeque<>();

  @TempDir static Path folder;
  private static TestingPostgresDatabase postgres;
  private static MetadataDatabase database;

  @BeforeAll
  static void startServers() throws IOException {
    List<String> command = new ArrayList<>(List.of(TestingPrograms.require("pgbouncer")));
    postgres = TestingPostgresDatabase.create();
    OPENED.push(postgres);
    int port = TestingPorts.findFree();
    Path settings =
        Files.writeString(
            folder.resolve("pgbouncer.ini"),
            """
            [databases]
            %s = host=127.0.0.1 port=%d user=postgres
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = 4
            server_round_robin = 1
            """
                .formatted(postgres.name(), postgres.port(), port));
    if (System.getProperty("user.name").equals("root")) {
      // PgBouncer refuses to run as root.
      command.addAll(List.of("--user", "nobody"));
    }
    command.add(settings.toString());
    Process pooler =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    OPENED.push(() -> pooler.destroyForcibly().waitFor());
    TestingWait.until(
        "PgBouncer accepts connections",
        () -> {
          database = open(port);
          return true;
        });
    OPENED.push(database);
  }

  private static MetadataDatabase open(int port) {
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/" + postgres.name();
    return MetadataDatabase.open(new DatabaseConfig(url, "postgres", "any", null, 12));
  }

  @AfterAll
  static void stopServers() throws Exception {
    while (!OPENED.isEmpty()) {
      OPENED.pop().close();
    }
  }

  @Override
  protected Coordination open(QueueLimits limits) {
    return new DatabaseCoordination(database, limits);
  }

  @Override
  protected void clear() {
    database.transact(connection -> JdbcStatements.update(connection, "TRUNCATE job, held_lock"));
  }

  @Test
  void shouldDetectThePooler() {
    try (MetadataDatabase direct = open(postgres.port())) {
      assertThat(direct.isProxied()).isFalse();
      assertThat(database.isProxied()).isTrue();
    }
  }
}
