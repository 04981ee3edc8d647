package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.notebook.NotebookResult;
import dev.weir.database.notebook.NotebookResultRepository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract on MySQL or MariaDB, and the cases that only InnoDB has. A subclass selects the
 * server and calls {@link #openOn}.
 */
abstract class InnoDbMetadataContractTest extends MetadataContractTest {
  private static TestingMySqlServer server;
  private static String name;

  static void openOn(TestingMySqlServer started) throws SQLException {
    server = started;
    name = server.createDatabase();
  }

  @Override
  protected MetadataDatabase open() {
    return MetadataDatabase.open(server.config(name));
  }

  /** Deletes the rows, which is much faster than creating the tables again. */
  @AfterEach
  void clearDatabase() throws SQLException {
    // MySQL truncates the list at 1,024 bytes by default, and MariaDB at 1 MiB.
    String tables =
        "SELECT /*+ SET_VAR(group_concat_max_len = 1048576) */"
            + " GROUP_CONCAT('DELETE FROM ', table_name SEPARATOR ';') FROM information_schema.tables"
            + " WHERE table_schema = DATABASE() AND table_name <> 'flyway_schema_history'";
    server.run(name, server.queryValue(name, tables));
  }

  /** Fails when a migration has no counterpart for MySQL. */
  @Test
  void shouldHaveTheSameSchemaAsH2(@TempDir Path folder) {
    try (MetadataDatabase h2 = MetadataDatabase.open(DatabaseConfig.onDisk(folder))) {
      assertThat(database.transact(InnoDbMetadataContractTest::describe))
          .hasSizeGreaterThan(200)
          .containsExactlyInAnyOrderElementsOf(h2.transact(InnoDbMetadataContractTest::describe));
    }
  }

  private static List<String> describe(Connection connection) throws SQLException {
    List<String> facts = new ArrayList<>();
    facts.addAll(
        JdbcStatements.list(
            connection,
            "SELECT MAX(CAST(\"version\" AS DECIMAL(10))) FROM \"flyway_schema_history\"",
            row -> "version " + row.getInt(1)));
    String ours = " WHERE table_schema = ? AND LOWER(table_name) <> 'flyway_schema_history'";
    String schema = Objects.requireNonNullElse(connection.getSchema(), connection.getCatalog());
    facts.addAll(
        JdbcStatements.list(
            connection,
            "SELECT LOWER(CONCAT_WS(' ', table_name, column_name, is_nullable,"
                + " CASE WHEN character_maximum_length < 100000 THEN character_maximum_length END))"
                + " FROM information_schema.columns"
                + ours
                + " AND LEFT(column_name, 1) <> '_'",
            row -> row.getString(1),
            schema));
    // The columns of primary, unique and foreign keys. A hash stands for its column.
    facts.addAll(
        JdbcStatements.list(
            connection,
            "SELECT LOWER(table_name), ordinal_position, LOWER(column_name)"
                + " FROM information_schema.key_column_usage"
                + ours
                + " AND column_name <> '_row'",
            row ->
                "key %s %s %s"
                    .formatted(
                        row.getString(1), row.getInt(2), row.getString(3).replaceFirst("^_", "")),
            schema));
    return facts;
  }

  @Test
  void shouldRepeatTheTransactionThatADeadlockRollsBack() throws Exception {
    server.run(name, "INSERT INTO use_log VALUES ('a', 0, 0), ('b', 0, 0)");
    Phaser bothLocked = new Phaser(2);
    AtomicInteger attempts = new AtomicInteger();
    String increment = "UPDATE use_log SET last_number = last_number + 1 WHERE id = ?";
    BiFunction<String, String, Integer> both =
        (first, second) ->
            database.transact(
                connection -> {
                  JdbcStatements.update(connection, increment, first);
                  if (attempts.incrementAndGet() <= 2) {
                    bothLocked.arriveAndAwaitAdvance();
                  }
                  return JdbcStatements.update(connection, increment, second);
                });

    CompletableFuture<Integer> other = CompletableFuture.supplyAsync(() -> both.apply("a", "b"));
    assertThat(both.apply("b", "a") + other.get()).isEqualTo(2);

    assertThat(attempts).hasValueGreaterThan(2);
    assertThat(server.queryValue(name, "SELECT SUM(last_number) FROM use_log")).isEqualTo("4");
  }

  @Test
  void shouldNameTheSettingThatLimitsAValue() throws SQLException {
    String large =
        "x".repeat(Integer.parseInt(server.queryValue("", "SELECT @@max_allowed_packet")));
    NotebookResultRepository results = new NotebookResultRepository(database);

    assertThatThrownBy(() -> results.put(new NotebookResult("t", "n", "c", "ada", 1, large)))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST))
        .hasMessageContaining("max_allowed_packet");
    assertThat(results.list("t", "n")).isEmpty();
  }

  @Test
  void shouldFinishAMigrationThatFailedHalfway() throws Exception {
    // Given a user who may create the first table, but not the second
    String fresh = server.createDatabase();
    server.run(
        fresh,
        "CREATE USER limited IDENTIFIED BY 'a secret';"
            + " GRANT ALL ON flyway_schema_history TO limited; GRANT ALL ON content TO limited");
    DatabaseConfig limited = new DatabaseConfig(server.url(fresh), "limited", "a secret", null, 4);
    assertThatThrownBy(() -> MetadataDatabase.open(limited))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.hint()).contains("privileges"))
        .hasMessageNotContaining("a secret");
    assertThat(server.queryValue(fresh, "SELECT COUNT(*) FROM content")).isEqualTo("0");

    // When the cause is removed, and two processes start together
    server.run(fresh, "GRANT ALL ON * TO limited");
    CompletableFuture<Void> other =
        CompletableFuture.runAsync(() -> MetadataDatabase.open(limited).close());
    MetadataDatabase.open(limited).close();
    other.get();

    // Then
    assertThat(server.queryValue(fresh, "SELECT COUNT(*) FROM notebook_run_history"))
        .isEqualTo("0");

    // And a migration that adds columns can run again
    server.run(fresh, "UPDATE flyway_schema_history SET success = 0 WHERE version > 20");
    MetadataDatabase.open(limited).close();

    // And the schema of a later release is refused
    server.run(
        fresh,
        "INSERT INTO flyway_schema_history VALUES (99, '9999', 'later', 'SQL', 'V9999__later.sql', 1, 'x', NOW(), 1, 1)");
    assertThatThrownBy(() -> MetadataDatabase.open(limited))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.hint()).contains("newer version"));
  }

  @Test
  void shouldLogInWithTheMountedPasswordThroughoutARotation(@TempDir Path secret) throws Exception {
    server.run(name, "CREATE USER rotated IDENTIFIED BY 'old'; GRANT ALL ON * TO rotated");
    Files.writeString(secret.resolve("previous-password"), "old");
    Files.writeString(secret.resolve("password"), "new");
    try (MetadataDatabase rotating =
            MetadataDatabase.open(
                new DatabaseConfig(server.url(name), "rotated", "old", null, 4, secret));
        Connection before = rotating.connect()) {
      server.run(name, "ALTER USER rotated IDENTIFIED BY 'new'");
      try (Connection after = rotating.connect()) {
        assertThat(before.isValid(5) && after.isValid(5)).isTrue();
      }
    }
    assertThatThrownBy(
            () ->
                MetadataDatabase.open(
                    new DatabaseConfig(server.url(name), "rotated", "a secret", null, 1)))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
        .hasMessageNotContaining("a secret");
  }
}
