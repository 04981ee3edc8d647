package dev.weir.database.activity;

import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.database.MetadataDatabase;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;

/** The contract on MySQL or MariaDB. A subclass starts the server and calls {@link #openOn}. */
abstract class InnoDbQueryHistoryContractTest extends QueryHistoryContractTest {
  private static TestingMySqlServer server;
  private static MetadataDatabase database;

  static void openOn(TestingMySqlServer started) throws SQLException {
    server = started;
    database = MetadataDatabase.open(server.config(server.createDatabase()));
  }

  @AfterAll
  static void stopServer() {
    try (TestingMySqlServer _ = server;
        MetadataDatabase _ = database) {
      // Either is null if the server is not installed.
      server = null;
      database = null;
    }
  }

  @Override
  MetadataDatabase database() {
    return database;
  }
}
