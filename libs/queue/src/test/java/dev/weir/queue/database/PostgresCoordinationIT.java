package dev.weir.queue.database;

import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.QueueLimits;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the contract against a real PostgreSQL server. */
class PostgresCoordinationIT extends CoordinationContractTest {
  private static MetadataDatabase database;

  @BeforeAll
  static void createDatabase() {
    database = MetadataDatabase.open(TestingPostgresDatabase.create().config(12));
  }

  @AfterAll
  static void closeDatabase() {
    database.close();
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
