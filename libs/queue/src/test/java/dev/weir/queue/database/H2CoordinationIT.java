package dev.weir.queue.database;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Coordination;
import dev.weir.queue.CoordinationContractTest;
import dev.weir.queue.InProcessTopics;
import dev.weir.queue.QueueLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the contract against the embedded H2 database. Only one process can open it, so messages
 * stay within one {@link Coordination}.
 */
class H2CoordinationIT extends CoordinationContractTest {
  @TempDir static Path folder;
  private static MetadataDatabase database;
  private Coordination only;

  @BeforeAll
  static void openDatabase() {
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder));
  }

  @AfterAll
  static void closeDatabase() {
    database.close();
  }

  @Override
  protected Coordination open(QueueLimits limits) {
    InProcessTopics shared = only == null ? null : (InProcessTopics) only.topics();
    only =
        new DatabaseCoordination(database, limits, shared == null ? new InProcessTopics() : shared);
    return only;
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
