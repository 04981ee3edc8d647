package dev.weir.engine.analyzer.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.testing.TestingEngine;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests columns whose names are reserved words. */
class ReservedWordsIT {
  @TempDir static Path folder;
  private static TestingEngine engine;

  @BeforeAll
  static void start() throws Exception {
    engine = new TestingEngine(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    engine.close();
  }

  @Test
  void shouldMatchDuckDbReservedWords() throws Exception {
    List<String> different = new ArrayList<>();
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:")) {
      for (String word : words(duck)) {
        if (isColumn(duck, word) == ReservedWords.contains(word)) {
          different.add(word);
        }
      }
    }
    assertThat(different).isEmpty();
  }

  private static List<String> words(Connection duck) throws SQLException {
    List<String> words = new ArrayList<>();
    try (Statement statement = duck.createStatement();
        ResultSet rows = statement.executeQuery("SELECT keyword_name FROM duckdb_keywords()")) {
      while (rows.next()) {
        words.add(rows.getString(1));
      }
    }
    return words;
  }

  private static boolean isColumn(Connection duck, String word) {
    String sql =
        "SELECT x FROM (SELECT 'me' AS \"" + word + "\", 5 AS x) WHERE " + word + " = 'me'";
    try (Statement statement = duck.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next();
    } catch (SQLException e) {
      return false;
    }
  }

  @Test
  void shouldAcceptAtAsColumnNameOutsideTimeTravel() {
    String table = "(SELECT 1 AS \"at\", TIMESTAMP '2026-01-01 12:00:00' AS t)";
    assertThat(engine.rows("SELECT at FROM " + table + " WHERE at < 2 ORDER BY at")).contains("1");
    assertThat(
            engine.rows(
                "SELECT max(at), t AT TIME ZONE 'UTC' IS NULL FROM " + table + " GROUP BY t"))
        .containsExactly("1,false");
  }

  @Test
  void shouldHintWhichNamesNeedQuotes() {
    assertHint("SELECT order FROM t", "\"order\".");
    assertHint("SELECT from, to FROM mails", "\"from\", \"to\".");
    assertHint("SELECT a FROM t WHERE desc = 'x'", "\"desc\".");
    assertHint("SELECT a FROM t WHERE", null);
    assertHint("SELECT a a a FROM t", null);
  }

  private static void assertHint(String sql, String end) {
    assertThatThrownBy(() -> engine.rows(sql))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).as(e.toString()).isEqualTo(ErrorCode.SYNTAX_ERROR);
              if (end == null) {
                assertThat(e.hint()).as(sql).isNull();
              } else {
                assertThat(e.hint()).as(sql).endsWith(end);
              }
            });
  }
}
