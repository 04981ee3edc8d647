package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedDatabaseTest {
  private static final int ROWS = 3000;
  private static final int ROW_BYTES = 200;

  @TempDir Path folder;

  @Test
  void shouldReuseTheSpaceOfReplacedPages() throws Exception {
    Path file = folder.resolve("web.mv.db");
    Path copy = Files.createDirectory(folder.resolve("copy"));
    try (EmbeddedDatabase database = new EmbeddedDatabase(DatabaseConfig.onDisk(folder))) {
      // By default, H2 retains everything that it wrote in the last 45 seconds.
      execute(database, "SET RETENTION_TIME 0");
      execute(database, "CREATE TABLE t (id INT PRIMARY KEY, scattered INT UNIQUE, s VARCHAR)");

      for (int id = 0; id < ROWS; id++) {
        execute(
            database,
            "INSERT INTO t VALUES (%d, %d, repeat('x', %d))"
                .formatted(id, id * 7919 % ROWS, ROW_BYTES));
      }

      // The copy of an open file is what a killed process leaves.
      assertThat(Files.size(Files.copy(file, copy.resolve("web.mv.db"))))
          .isLessThan(8L * ROWS * ROW_BYTES);
    }
    try (EmbeddedDatabase database = new EmbeddedDatabase(DatabaseConfig.onDisk(copy))) {
      assertThat(execute(database, "SELECT sum(length(s)) FROM t")).isEqualTo(ROWS * ROW_BYTES);
    }
  }

  private static long execute(EmbeddedDatabase database, String sql) throws SQLException {
    return database.transact(
        connection -> {
          try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
              return statement.getLargeUpdateCount();
            }
            ResultSet result = statement.getResultSet();
            result.next();
            return result.getLong(1);
          }
        });
  }
}
