package dev.weir.server.cluster;

import static dev.weir.server.cluster.RandomOrders.pick;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.access.GuestDisclosure;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.RollupUse;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.server.cluster.RandomAggregate.Kind;
import dev.weir.server.cluster.RollupComparison.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares queries with rollups on and off. {@code -Dweir.seed} and {@code -Dweir.seeds} select the
 * first seed and the number of seeds of the long test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RollupDifferentialIT {
  private static final Path EDGE_CASES = Path.of("src/test/resources/rollups/edge-cases.sql");
  private static final ZoneId[] ZONES = {
    ZoneId.of("UTC"), ZoneId.of("America/Los_Angeles"), ZoneId.of("Asia/Kathmandu")
  };

  private RollupComparison nodes;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    nodes = new RollupComparison(root);
    new RandomOrders(new Random(0)).create().forEach(nodes.without::run);
  }

  @AfterEach
  void checkResults() {
    nodes.assertNoDifference("results");
  }

  @AfterAll
  void stop() throws Exception {
    nodes.close();
  }

  @Test
  void shouldAgreeThroughAFewChanges() {
    compareHistory(1, 3, 12);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("seeds")
  void shouldAgreeThroughManyChanges(long seed) {
    compareHistory(seed, 10, 24);
  }

  static LongStream seeds() {
    long first = Long.getLong("weir.seed", 100);
    return LongStream.range(first, first + Long.getLong("weir.seeds", 4));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // A ratio of sums is not a sum of ratios.
        "SELECT g, sum(price) / sum(q), avg(n) FROM orders WHERE status <> '7' GROUP BY g",
        // A count over no rows is 0, but a sum of no counts is NULL.
        "SELECT count(*), count(n), sum(n), avg(n) FROM orders WHERE g = 'aa'",
        "SELECT g, count(*) FILTER (WHERE q = 9) FROM orders GROUP BY g",
        // Distinct counts do not add up.
        "SELECT count(DISTINCT g) FROM orders WHERE q > 1"
      })
  void shouldCombinePartialAggregates(String sql) {
    assertThat(nodes.compare(request(sql), false)).isEqualTo(Outcome.ROLLUP);
  }

  @Test
  void shouldNotReusePeriodsOfAnotherGrainOrTimeZone() {
    for (ZoneId zone : ZONES) {
      for (String grain : List.of("week", "month")) {
        String sql = "SELECT date_trunc('" + grain + "', ts), count(*) FROM orders GROUP BY 1";
        assertThat(nodes.compare(request(sql).withTimeZone(zone), false)).isEqualTo(Outcome.ROLLUP);
      }
    }
  }

  @Test
  @Tag("long")
  void shouldAgreeOnEdgeCases() throws IOException {
    nodes.without.run(
        "CREATE TABLE edges (z DOUBLE, span INTERVAL, size ENUM('s', 'l'), huge HUGEINT, s STRUCT(a INT, b INT), doc JSON)");
    nodes.without.run(
        """
        INSERT INTO edges SELECT ['0', '-0.0', 'nan'][1 + range % 3]::DOUBLE,
          ['1 month', '30 days'][1 + range % 2]::INTERVAL, ['s', 'l'][1 + range % 2],
          100000000000000000001, {'a': range % 2, 'b': range}, '{"a": 1}' FROM range(60)""");
    List<String> failed = new ArrayList<>();
    for (String sql : Files.readAllLines(EDGE_CASES)) {
      if (!sql.startsWith("--")) {
        if (nodes.compare(request(sql), false) == Outcome.ERROR) {
          failed.add(sql);
        }
        nodes.compare(request(sql).withDialect(SqlDialect.POSTGRESQL), false);
      }
    }
    assertThat(failed).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "America/Los_Angeles, 2026-11-01",
    "America/Sao_Paulo, 2017-10-15",
    "America/Havana, 2026-11-01",
    "America/St_Johns, 2009-11-01",
    "Australia/Lord_Howe, 2026-04-05",
    "Asia/Kathmandu, 2026-02-01"
  })
  void shouldAgreeOnRangesAroundAClockChange(ZoneId zone, LocalDate day) {
    nodes.without.run(
        "CREATE OR REPLACE TABLE ticks AS SELECT '%s'::TIMESTAMPTZ + to_minutes(15 * range) AS ts FROM range(-200, 200)"
            .formatted(day));
    List<Outcome> outcomes = new ArrayList<>();
    // The coarsest rollups are built first, so that the later queries could wrongly reuse them.
    for (String bound :
        List.of(
            ">= '#'", "< DATE '#' + 1", ">= '# 01:00'", "< '# 02:00'", ">= '# 00:00Z'", "<= '#'")) {
      for (String key : List.of("date_trunc('day', ts)", "ts::DATE", "date_trunc('month', ts)")) {
        String sql =
            "SELECT %s, count(*) FROM ticks WHERE ts %s GROUP BY 1"
                .formatted(key, bound.replace("#", day.toString()));
        outcomes.add(nodes.compare(request(sql).withTimeZone(zone), false));
      }
    }
    assertThat(outcomes).contains(Outcome.ROLLUP).doesNotContain(Outcome.ERROR);
  }

  @Test
  void shouldRemoveAGroupWhoseRowsAreDeleted() {
    nodes.without.run(
        "CREATE TABLE shrinking AS SELECT range AS id, range % 50 AS k, if(range < 50, range, NULL) AS v FROM range(1000)");
    for (String deleted : List.of("false", "k = 49 OR id = 1")) {
      nodes.without.run("DELETE FROM shrinking WHERE " + deleted);
      for (String sql :
          List.of(
              "SELECT k, sum(v) FROM shrinking GROUP BY k",
              "SELECT count(DISTINCT k), median(k) FROM shrinking",
              "SELECT max(v) FROM shrinking")) {
        assertThat(nodes.compare(request(sql), false)).as(sql).isEqualTo(Outcome.ROLLUP);
      }
    }
  }

  @Test
  void shouldReportTheRollupOrTheReason() {
    String sql = "SELECT g, sum(q) FROM orders WHERE status = 'paid' GROUP BY g";
    RollupUse use = rollup(request(sql));

    assertThat(use.used()).as(use.detail()).isTrue();
    assertThat(use.detail()).contains("orders", "status").doesNotContain("paid");
    for (String explain : List.of("EXPLAIN ", "EXPLAIN ANALYZE ", "EXPLAIN (FORMAT JSON) ")) {
      assertThat(nodes.with.rows(explain + sql.replace("paid", "open")))
          .contains("Rollup: used " + use.detail(), "ReadRollup")
          .doesNotContain("paid", ".parquet");
    }
    String unsupported = "SELECT count(*), stddev(q) FROM orders";
    assertThat(nodes.with.rows("EXPLAIN " + unsupported))
        .contains("Rollup: none, because " + rollup(request(unsupported)).detail());
    assertThat(rollup(request("SELECT id FROM orders"))).isNull();
  }

  @Test
  void shouldNotDiscloseAPolicy() {
    QueryRequest query = request(nodes.reader, "SELECT g, sum(q) FROM orders GROUP BY g");
    Grant orders = Grant.newBuilder().setObject("default.orders").build();

    nodes.grant(orders.toBuilder().putColumnMasks("g", "md5(g || 'salt')"));
    assertThat(nodes.compare(query, false)).isNotEqualTo(Outcome.ERROR);
    assertThat(rollup(query).detail()).doesNotContain("salt", "md5");

    nodes.grant(orders.toBuilder().setRowFilter("status = 'paid'"));
    assertThat(nodes.compare(query, false)).isEqualTo(Outcome.ROLLUP);
    assertThat(rollup(query)).isNull();
    assertThat(json(nodes.with.run(query.withSql("EXPLAIN " + query.sql()))))
        .doesNotContain("Rollup");
  }

  @Test
  void shouldGiveEachUserOfOneRowFilterTheirOwnTotal() {
    nodes.without.run(
        "CREATE TABLE owned AS FROM (VALUES ('reader', 1), ('second', 20)) v(name, n)");
    nodes.grant(Grant.newBuilder().setObject("default.owned").setRowFilter("name = current_user"));
    QueryRequest first = request(nodes.reader, "SELECT sum(n)::INT FROM owned").withoutCache();
    QueryRequest second =
        first.withCaller(TestingCallers.user("default", "second", "Second", "readers"));

    assertServed(first, "[[1]]");
    assertServed(second, "[[20]]");
    assertServed(first, "[[1]]");
  }

  @Test
  void shouldKeepTheRowsOfAnOpenTransactionPrivate() {
    nodes.with.run("CREATE TABLE staged AS SELECT 1 AS n");
    QueryRequest outside = request("SELECT sum(n)::INT FROM staged").withoutCache();
    assertServed(outside, "[[1]]");
    Caller session = outside.caller().withSession("staging");
    String begun = json(nodes.with.run(request(session, "BEGIN")));
    Caller writer = session.withTransaction(begun.split("\"", -1)[1]);

    nodes.with.run(request(writer, "INSERT INTO staged VALUES (20)"));

    assertThat(json(nodes.with.run(outside.withCaller(writer)))).isEqualTo("[[21]]");
    assertServed(outside, "[[1]]");
    nodes.with.run(request(writer, "ROLLBACK"));
    assertServed(outside, "[[1]]");
  }

  private void assertServed(QueryRequest query, String rows) {
    assertThat(nodes.compare(query, false)).isEqualTo(Outcome.ROLLUP);
    assertThat(json(nodes.with.run(query))).isEqualTo(rows);
  }

  @Test
  void shouldNotReportTheRollupToAGuest() {
    nodes.grant(Grant.newBuilder().setObject("default.orders"));
    Caller guest = TestingCallers.user("default", "role/readers", "Guest", "readers");
    QueryRequest query = request(guest, "SELECT g, sum(q) FROM orders GROUP BY g");

    assertThat(nodes.compare(query, false)).isEqualTo(Outcome.ROLLUP);
    assertThat(rollup(query)).isNull();
    assertThat(rollup(query.withCaller(nodes.reader)).used()).isTrue();
  }

  private RollupUse rollup(QueryRequest request) {
    return GuestDisclosure.stats(request.caller(), nodes.with.run(request.withoutCache()).status())
        .rollup();
  }

  /** Repeats query shapes with new values after each change, and replaces a few every round. */
  private void compareHistory(long seed, int rounds, int queries) {
    Random random = new Random(seed);
    long[] shapes = random.longs(queries).toArray();
    RandomOrders orders = new RandomOrders(random);
    String namespace = "seed" + seed;
    nodes.without.run("CREATE NAMESPACE " + namespace);
    List<Outcome> outcomes = new ArrayList<>();
    Set<Kind> served = EnumSet.noneOf(Kind.class);
    for (int round = 0; round < rounds; round++) {
      List<String> changes =
          new ArrayList<>(round == 0 ? orders.create() : List.of(orders.changeRows(round - 1)));
      if (round % 4 == 2) {
        changes.addAll(orders.changeSchema());
      }
      changes.forEach(sql -> nodes.without.run(request(sql).withDefaultNamespace(namespace)));
      if (round % 2 == 0) {
        nodes.grant(orders.grants(namespace));
      }
      for (int i = 0; i < queries; i++) {
        Kind kind = Kind.values()[i % Kind.values().length];
        RandomAggregate query = new RandomAggregate(kind, shapes[i], random);
        QueryRequest request =
            query.request(namespace, pick(random, ZONES[1], pick(random, ZONES)));
        outcomes.add(
            nodes.compare(
                pick(random, request, request, request.withCaller(nodes.reader)), query.ordered()));
        if (outcomes.getLast() == Outcome.ROLLUP) {
          served.add(kind);
        }
        if (random.nextInt(4) == 0) {
          shapes[i] = random.nextLong();
        }
      }
    }
    nodes.assertNoDifference("seed " + seed);
    assertThat(served).as("kinds that used a rollup").containsExactly(Kind.values());
    assertThat(Collections.frequency(outcomes, Outcome.ROLLUP))
        .as("queries that used a rollup")
        .isGreaterThan(outcomes.size() / 3);
    assertThat(Collections.frequency(outcomes, Outcome.ERROR))
        .as("queries that failed on both nodes")
        .isLessThan(outcomes.size() / 8);
  }
}
