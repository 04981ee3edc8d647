package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

/** Checks that the migration that adds authors gives existing content no additional permissions. */
class AuthorMigrationIT {
  @Test
  void shouldMakeTheOwnerAndTheLastEditorAuthors() throws SQLException {
    String url = "jdbc:h2:mem:authors";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      migrate(url, "12");
      for (String editor : List.of("ada", "eve")) {
        statement.execute(
            "INSERT INTO content (tenant, kind, slug, title, parts, resource, version, owner, created_at, updated_at)"
                + " VALUES ('t', 'notebook', '"
                + editor
                + "', 'T', 1, '{}', 2, 'ada', 1, 5)");
        statement.execute(
            "INSERT INTO content_version VALUES ('t', 'notebook', '"
                + editor
                + "', 1, 'bob', 1, '{}'),"
                + " ('t', 'notebook', '"
                + editor
                + "', 2, '"
                + editor
                + "', 5, '{}')");
      }

      migrate(url, "13");

      assertThat(
              JdbcStatements.list(
                  connection,
                  "SELECT authors, authored_at FROM content ORDER BY slug",
                  row -> row.getString(1) + " " + row.getLong(2)))
          .containsExactly("ada 5", "eve\nada 5");
    }
  }

  private static void migrate(String url, String version) {
    Flyway.configure()
        .dataSource(url, "", "")
        .locations("classpath:dev/weir/database/migration")
        .placeholders(SchemaMigrations.H2.placeholders())
        .target(version)
        .load()
        .migrate();
  }
}
