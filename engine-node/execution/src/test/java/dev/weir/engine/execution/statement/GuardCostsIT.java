package dev.weir.engine.execution.statement;

import static dev.weir.engine.testing.TestingEngine.context;
import static dev.weir.engine.testing.TestingEngine.request;
import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.session.SqlSession;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.sql.FilterLiterals;
import dev.weir.types.ColumnTypes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the guards of intervals and of fractions cause no needless work. */
class GuardCostsIT {
  @TempDir static Path folder;
  private static TestingEngine engine;

  @BeforeAll
  static void start() throws IOException {
    engine = new TestingEngine(folder);
    engine
        .warehouse()
        .table(
            "trips",
            optional(1, "started", Types.TimestampType.withoutZone()),
            optional(2, "ended", Types.TimestampType.withoutZone()),
            optional(3, "fare", Types.DecimalType.of(9, 2)));
    engine
        .warehouse()
        .table("spans", optional(1, "span", Types.StringType.get()))
        .updateProperties()
        .set(ColumnTypes.PREFIX + 1, "INTERVAL")
        .commit();
    engine
        .warehouse()
        .view(
            "durations",
            "SELECT ended - started AS d FROM trips",
            optional(1, "d", Types.StringType.get()));
  }

  @AfterAll
  static void stop() throws IOException {
    engine.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | SELECT avg(ended - started) FROM trips
          true  | SELECT now() - max(t.Ended) FROM trips t
          true  | SELECT age(ended, started) FROM trips
          true  | SELECT count(*) * INTERVAL 1 MINUTE FROM trips
          true  | WITH t AS (SELECT min(started) AS a, max(ended) AS b FROM trips) SELECT b - a FROM t
          true  | SELECT max(d) FROM durations
          true  | FROM spans
          false | SELECT count(*) FROM spans
          false | SELECT sum(fare * (1 - fare)) FROM trips WHERE ended - started > INTERVAL 1 HOUR
          false | SELECT date_trunc('month', started) - INTERVAL 1 YEAR FROM trips
          false | SELECT avg(epoch(ended - started)) FROM trips
          """)
  void shouldPlanFirstOnlyForIntervals(boolean expected, String sql) {
    try (SqlSession session = engine.sessions().open(context(request(sql)), sql)) {
      assertThat(((DuckSession) session).needsTypesInAdvance()).isEqualTo(expected);
    }
  }

  @Test
  void shouldSkipFilesForAFilterOnFractions() {
    for (String fare : List.of("1.25", "2.5", "7")) {
      engine
          .warehouse()
          .insert("trips", "SELECT NULL::TIMESTAMP, NULL::TIMESTAMP, " + fare + "::DECIMAL(9, 2)");
    }
    String sql =
        "SELECT fare FROM trips WHERE "
            + String.join(" OR ", FilterLiterals.memberships(List.of("2.5", "9"), "fare"));

    try (SqlSession session = engine.sessions().open(context(request(sql)), sql)) {
      assertThat(((DuckSession) session).plan().filesRead()).isOne();
    }
    assertThat(engine.rows(sql)).containsExactly("2.50");
  }
}
