package dev.weir.database.activity;

import dev.weir.contracts.testing.TestingMySqlServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the contract against a real MySQL server. */
@Tag("long")
class MySqlQueryHistoryIT extends InnoDbQueryHistoryContractTest {
  @BeforeAll
  static void createDatabase() throws Exception {
    openOn(TestingMySqlServer.sharedMySql());
  }
}
