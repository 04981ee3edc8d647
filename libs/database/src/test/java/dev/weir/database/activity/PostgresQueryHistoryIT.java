package dev.weir.database.activity;

import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.database.MetadataDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresQueryHistoryIT extends QueryHistoryContractTest {
  private static MetadataDatabase database;

  @BeforeAll
  static void open() {
    database = MetadataDatabase.open(TestingPostgresDatabase.create().config(4));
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
