package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a result has its exact intervals or fails. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class IntervalResultsIT {
  /** One microsecond more than 2^61, which DuckDB exports to Arrow as one microsecond. */
  private static final String WRAPS = "to_microseconds(2305843009213693953)";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;

  private TestingApi admin() {
    return new TestingApi(base, node.adminToken());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT " + WRAPS,
        "FROM (VALUES (" + WRAPS + "))",
        "SELECT 1, [{'a': -" + WRAPS + "}]",
        "SELECT to_microseconds(9223372036854775807)",
        "SELECT " + WRAPS + " * (range // 199999) FROM range(200000)"
      })
  void shouldRefuseAnIntervalThatWrapsToAValidOne(String sql) {
    assertThat(admin().fail(sql).toString()).contains("VALUE_ERROR", "2,562,047 hours");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT to_hours(range) FROM range(1, 4) ORDER BY -range; -- end | [["PT3H"],["PT2H"],["PT1H"]]
          SELECT array_value(to_hours(1)), NULL::INTERVAL, NULL | [[["PT1H"],null,null]]
          SELECT {a: array_value(to_hours(1))}, union_value(a := to_hours(1)) IS NULL | [[{"a":["PT1H"]},false]]
          FROM (VALUES (to_hours(1)), (to_hours(2))) ORDER BY 1 DESC | [["PT2H"],["PT1H"]]
          PIVOT (SELECT 1 AS k, to_hours(1) AS v) ON k USING max(v) | [["PT1H"]]
          """)
  void shouldReturnOtherIntervalsUnchanged(String sql, String rows) {
    assertThat(admin().rows(sql)).hasToString(rows);
  }

  @Test
  void shouldRetainColumnNames() {
    JsonNode status = admin().succeed("SELECT 1 AS a, to_hours(1) AS a, to_hours(2)");

    assertThat(status.path("columns").findValuesAsText("name"))
        .containsExactly("a", "a", "to_hours(2)");
  }

  @Test
  void shouldBindParametersOfTheGuardedQuery() {
    String body =
        "{\"sql\": \"SELECT to_microseconds($n)\", \"parameters\": [2305843009213693953]}";
    String id = TestingApi.json(admin().post("/api/v1/queries", body)).path("id").asText();

    assertThat(admin().await(id).path("error").toString()).contains("2,562,047 hours");
  }

  @Test
  void shouldCallASequenceOnce() {
    admin().succeed("CREATE SEQUENCE interval_numbers");

    assertThat(admin().rows("SELECT to_hours(nextval('interval_numbers'))"))
        .hasToString("[[\"PT1H\"]]");
  }

  @Test
  void shouldStartOnceIfTheTypesDependOnParameters() {
    admin().succeed("CREATE SEQUENCE interval_calls");
    String body =
        """
        {"sql": "SELECT $n AS a, to_hours(nextval('interval_calls')) AS a, $n + $n", "parameters": [2]}""";
    String id = TestingApi.json(admin().post("/api/v1/queries", body)).path("id").asText();

    assertThat(admin().await(id).path("columns").findValuesAsText("name"))
        .hasSize(3)
        .startsWith("a", "a");
    assertThat(admin().rows("SELECT nextval('interval_calls')::INTEGER")).hasToString("[[2]]");
  }

  @Test
  void shouldLocateAnErrorInTheGuardedQuery() {
    String sql = "SELECT %s,\n('x' || range)::INTEGER FROM range(2)";

    assertThat(admin().fail(sql.formatted("to_hours(1)")).findValue("line"))
        .isEqualTo(admin().fail(sql.formatted("1")).findValue("line"))
        .hasToString("2");
  }

  @Test
  void shouldWriteNothingIfAReturnedIntervalOverflows() {
    admin().succeed("CREATE TABLE interval_rows (n INTEGER)");
    String insert = "INSERT INTO interval_rows VALUES (1) RETURNING ";

    assertThat(admin().fail(insert + WRAPS).toString()).contains("2,562,047 hours");
    assertThat(admin().rows(insert + "to_hours(n)")).hasToString("[[\"PT1H\"]]");
    assertThat(admin().rows("FROM interval_rows")).hasToString("[[1]]");
  }
}
