package dev.weir.database.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ReloadingPostgresDriverIT {
  @TempDir Path secret;

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void shouldOpenNewConnectionsAtEveryStepOfARotation() throws Exception {
    try (EmbeddedPostgres server = EmbeddedPostgres.start();
        Connection admin = server.getPostgresDatabase().getConnection()) {
      execute(admin, "CREATE ROLE weir SUPERUSER LOGIN PASSWORD 'old'");
      String rules =
          JdbcStatements.find(admin, "SHOW hba_file", row -> row.getString(1)).orElseThrow();
      Files.writeString(Path.of(rules), "host all all all scram-sha-256\n");
      execute(admin, "SELECT pg_reload_conf()");
      Files.writeString(secret.resolve("password"), "old");
      String url = "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres";
      // Each connection is held, so that the pool must open another.
      List<Connection> held = new ArrayList<>();
      try (MetadataDatabase database =
          MetadataDatabase.open(new DatabaseConfig(url, "weir", "old", null, 8, secret))) {
        Files.writeString(secret.resolve("previous-password"), "old");
        Files.writeString(secret.resolve("password"), "new");
        held.add(database.connect());

        execute(admin, "ALTER ROLE weir PASSWORD 'new'");
        held.add(database.connect());

        Files.delete(secret.resolve("previous-password"));
        held.add(database.connect());

        execute(admin, "CREATE ROLE other SUPERUSER LOGIN PASSWORD 'new'");
        Files.writeString(secret.resolve("username"), "other");
        held.add(database.connect());

        assertThat(held.getLast().getMetaData().getUserName()).isEqualTo("other");
        for (Connection connection : held) {
          assertThat(connection.isValid(5)).isTrue();
          connection.close();
        }
        assertThatThrownBy(
                () -> MetadataDatabase.open(new DatabaseConfig(url, "weir", "old", null, 1)))
            .isInstanceOf(WeirException.class);
      }
    }
  }
}
