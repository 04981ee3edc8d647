package dev.weir.database.activity;

import dev.weir.contracts.testing.TestingMySqlServer;
import org.junit.jupiter.api.BeforeAll;

/** Runs the contract against a real MariaDB server. */
class MariaDbQueryHistoryIT extends InnoDbQueryHistoryContractTest {
  @BeforeAll
  static void createDatabase() throws Exception {
    openOn(TestingMySqlServer.sharedMariaDb());
  }
}
