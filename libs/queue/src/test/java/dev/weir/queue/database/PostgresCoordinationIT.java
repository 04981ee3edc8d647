package dev.weir.queue.database;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.QueueLimits;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the contract against a real PostgreSQL server. */
class PostgresCoordinationIT extends CoordinationContractTest {
  private static EmbeddedPostgres server;
  private static MetadataDatabase database;

  @BeforeAll
  static void startServer() throws IOException {
    server = EmbeddedPostgres.start();
    database =
        MetadataDatabase.open(
            new DatabaseConfig(
                "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres",
                "postgres",
                "any",
                null,
                12));
  }

  @AfterAll
  static void stopServer() throws IOException {
    database.close();
    server.close();
  }

  @Override
  protected Coordination open(QueueLimits limits) {
    return new DatabaseCoordination(database, limits);
  }

  @Override
  protected void clear() {
    database.transact(
        connection -> {
          for (String table : List.of("job", "held_lock")) {
            JdbcStatements.update(connection, "DELETE FROM " + table);
          }
          return true;
        });
  }
}
