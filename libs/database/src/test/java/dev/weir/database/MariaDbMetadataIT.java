package dev.weir.database;

import dev.weir.contracts.testing.TestingMySqlServer;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against a real MariaDB server. */
class MariaDbMetadataIT extends InnoDbMetadataContractTest {
  @BeforeAll
  static void startServer(@TempDir Path folder) throws Exception {
    openOn(TestingMySqlServer.startMariaDb(folder));
  }
}
