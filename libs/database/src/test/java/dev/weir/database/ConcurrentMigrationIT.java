package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConcurrentMigrationIT {
  @Test
  void shouldReadAColumnThatAnotherProcessHasWidened() throws SQLException {
    try (TestingPostgresDatabase server = TestingPostgresDatabase.create();
        MetadataDatabase database = MetadataDatabase.open(server.config(2));
        Connection other = server.connect();
        Statement migration = other.createStatement()) {
      // Given a statement that has run often enough for the driver to prepare it on the server
      migration.execute("CREATE TABLE owners AS SELECT 'etl'::VARCHAR(10) AS name");
      for (int run = 0; run < 12; run++) {
        assertThat(owners(database)).containsExactly("etl");
      }

      // When
      migration.execute("ALTER TABLE owners ALTER COLUMN name SET DATA TYPE VARCHAR(20)");

      // Then
      assertThat(owners(database)).containsExactly("etl");
    }
  }

  private static List<String> owners(MetadataDatabase database) {
    return database.transact(
        connection ->
            JdbcStatements.list(connection, "SELECT name FROM owners", row -> row.getString(1)));
  }
}
