package dev.weir.database.activity;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.database.MetadataDatabase;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresQueryHistoryIT extends QueryHistoryContractTest {
  private static EmbeddedPostgres postgres;
  private static MetadataDatabase database;

  @BeforeAll
  static void open() throws IOException {
    postgres = EmbeddedPostgres.builder().setPort(TestingPorts.findFree()).start();
    database =
        MetadataDatabase.open(
            new DatabaseConfig(postgres.getJdbcUrl("postgres", "postgres"), null, null, null, 4));
  }

  @AfterAll
  static void closeDatabase() throws IOException {
    database.close();
    postgres.close();
  }

  @Override
  MetadataDatabase database() {
    return database;
  }
}
