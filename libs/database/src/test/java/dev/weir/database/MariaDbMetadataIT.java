package dev.weir.database;

import dev.weir.contracts.testing.TestingMySqlServer;
import org.junit.jupiter.api.BeforeAll;

/** Runs the contract against a real MariaDB server. */
class MariaDbMetadataIT extends InnoDbMetadataContractTest {
  @BeforeAll
  static void createDatabase() throws Exception {
    openOn(TestingMySqlServer.sharedMariaDb());
  }
}
