package dev.weir.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.analyzer.command.parse.CommandParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WritePlannerTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t VALUES (1, 'SELECT * FROM u') -- FROM u",
        "INSERT INTO t (\"from\", \"table\") VALUES (?, TIMESTAMP WITH TIME ZONE '2025-01-01')",
        "INSERT INTO t VALUES (extract(year FROM now()))",
        "INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET n = 1 WHERE n IS DISTINCT FROM 1",
        "INSERT INTO t VALUES (substring('abc' FROM 2))",
        "INSERT INTO t DEFAULT VALUES"
      })
  void shouldRecognizeAnInsertOfValuesOnly(String sql) {
    assertThat(mayReadTables(sql)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t select 1",
        "INSERT INTO t FROM u, (VALUES (1))",
        "INSERT INTO t TABLE u",
        "INSERT INTO t VALUES ((FROM u))",
        "INSERT INTO t VALUES (1) UNION DISTINCT FROM u",
        "INSERT INTO t (PIVOT u ON a)",
        "INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET n = (SELECT max(n) FROM u)"
      })
  void shouldFindAQuery(String sql) {
    assertThat(mayReadTables(sql)).isTrue();
  }

  private static boolean mayReadTables(String sql) {
    return CommandParser.parse(sql)
        .orElseThrow()
        .descriptor()
        .execution()
        .sources()
        .mayQueryTables();
  }
}
