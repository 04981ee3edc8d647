package dev.weir.database.activity;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.database.MetadataDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class H2QueryHistoryIT extends QueryHistoryContractTest {
  private static MetadataDatabase database;

  @BeforeAll
  static void open(@TempDir Path folder) {
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder));
  }

  @AfterAll
  static void closeDatabase() {
    database.close();
  }

  @Override
  MetadataDatabase database() {
    return database;
  }
}
