package dev.weir.database;

import dev.weir.contracts.testing.TestingMySqlServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the contract against a real MySQL server. */
@Tag("long")
class MySqlMetadataIT extends InnoDbMetadataContractTest {
  @BeforeAll
  static void createDatabase() throws Exception {
    openOn(TestingMySqlServer.sharedMySql());
  }
}
