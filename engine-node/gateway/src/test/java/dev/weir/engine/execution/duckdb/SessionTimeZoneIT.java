package dev.weir.engine.execution.duckdb;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the effect of a request's time zone on DuckDB, the result cache and file pruning. */
class SessionTimeZoneIT {
  private static final List<String> ROWS =
      List.of(
          row(1, "2026-06-30 13:00:00"),
          row(2, "2026-06-30 22:00:00"),
          row(4, "2026-07-01 03:00:00"),
          row(8, "2026-07-01 15:00:00"),
          row(16, "2026-07-20 00:00:00"));

  @TempDir static Path folder;
  private static TestingNode node;

  private static String row(int amount, String utc) {
    return "(%d, TIMESTAMPTZ '%s+00', TIMESTAMP '%s')".formatted(amount, utc, utc);
  }

  @BeforeAll
  static void start() throws Exception {
    node = new TestingNode(folder);
    node.warehouse()
        .table(
            "sales",
            optional(1, "amount", Types.IntegerType.get()),
            optional(2, "sold", Types.TimestampType.withZone()),
            optional(3, "clock", Types.TimestampType.withoutZone()));
    // Write one file per row, so that wrongly skipping a file shows up as a missing row.
    ROWS.forEach(row -> node.warehouse().insert("sales", "VALUES " + row));
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static QueryRequest request(String sql, String zone) {
    return TestingEngine.request(sql).withTimeZone(ZoneId.of(zone));
  }

  private static String rows(String sql, String zone) {
    return TestingNode.json(node.gateway().run(request(sql, zone)));
  }

  @Test
  void shouldReturnTheRowsOfPlainDuckDbInEveryZone() throws Exception {
    List<String> conditions =
        List.of(
            "sold >= '2026-07-01' AND sold < '2026-07-02'",
            "sold < DATE '2026-07-01'",
            "sold = '2026-07-01 01:00:00' OR sold IN ('2026-06-30 20:00:00')",
            "clock >= TIMESTAMPTZ '2026-07-01 00:00:00'",
            "sold::DATE = '2026-07-01'");
    try (Connection plain = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = plain.createStatement()) {
      statement.execute(
          "CREATE TABLE sales AS FROM (VALUES %s) t(amount, sold, clock)"
              .formatted(String.join(", ", ROWS)));
      // UTC runs last, to check that it inherits neither a cached result nor a connection's time
      // zone from another zone.
      for (String zone : List.of("Pacific/Auckland", "America/Los_Angeles", "UTC")) {
        statement.execute("SET TimeZone = '" + zone + "'");
        for (String condition : conditions) {
          String sql = "SELECT coalesce(sum(amount), 0)::INT FROM sales WHERE " + condition;
          try (ResultSet expected = statement.executeQuery(sql)) {
            assertThat(expected.next()).isTrue();
            assertThat(rows(sql, zone))
                .as(zone + ": " + condition)
                .isEqualTo("[[" + expected.getInt(1) + "]]");
          }
        }
      }
    }
  }

  @Test
  void shouldStillSkipFilesThatAreFarFromTheBounds() {
    QueryRequest request =
        request("SELECT amount FROM sales WHERE sold > '2026-07-10'", "Asia/Tokyo");

    assertThat(node.gateway().run(request).status().stats().filesRead()).isEqualTo(1);
  }

  @Test
  void shouldTakeTheCurrentDateAndLocalTimesFromTheZone() {
    for (String zone : List.of("Pacific/Kiritimati", "Pacific/Pago_Pago", "+05:30", "GMT-3")) {
      LocalDate before = LocalDate.now(ZoneId.of(zone));
      String today = rows("SELECT current_date", zone);
      LocalDate after = LocalDate.now(ZoneId.of(zone));

      assertThat(today).isIn("[[\"" + before + "\"]]", "[[\"" + after + "\"]]");
      assertThat(rows("SELECT hour(sold) FROM sales WHERE amount = 2", zone))
          .isEqualTo(
              "[["
                  + Instant.parse("2026-06-30T22:00:00Z").atZone(ZoneId.of(zone)).getHour()
                  + "]]");
    }
  }
}
