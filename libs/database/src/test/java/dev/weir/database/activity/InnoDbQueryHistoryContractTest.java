package dev.weir.database.activity;

import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.database.MetadataDatabase;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;

/** The contract on MySQL or MariaDB. A subclass selects the server and calls {@link #openOn}. */
abstract class InnoDbQueryHistoryContractTest extends QueryHistoryContractTest {
  private static MetadataDatabase database;

  static void openOn(TestingMySqlServer server) throws SQLException {
    database = MetadataDatabase.open(server.config(server.createDatabase()));
  }

  @AfterAll
  static void closeDatabase() {
    // Null if the server is not installed.
    if (database != null) {
      database.close();
      database = null;
    }
  }

  @Override
  MetadataDatabase database() {
    return database;
  }
}
