package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares dynamic tables with their queries after random changes to the source. */
@Tag("long")
class DynamicTableDifferentialIT {
  private static final int ROUNDS = 25;

  private static final List<String> INCREMENTAL =
      List.of(
          "SELECT id, upper(g) AS g, n * 2 AS m FROM s WHERE n > 0",
          "SELECT g, count(*) AS c, count(n) AS k, sum(n) AS s, sum(d) AS e, min(x) AS lo, max(x) AS hi FROM s GROUP BY g",
          "SELECT count(*) AS c, sum(n) FILTER (WHERE n > 40) AS s, max(g) AS g FROM s WHERE id % 3 = 0",
          "SELECT n % 3 AS r, date_trunc('month', t) AS m, max(t) AS latest FROM positive GROUP BY r, 2",
          "SELECT x, sum(d) AS d FROM s GROUP BY ALL",
          "SELECT g FROM s GROUP BY g",
          "SELECT g, sum(m) AS m FROM t0 GROUP BY g");

  private static final List<String> FULL =
      List.of(
          // GROUP BY n means the input column, so the result has the same n in several rows.
          "SELECT n % 2 AS n, count(*) AS c FROM s GROUP BY n",
          "SELECT count(*) AS c FROM s GROUP BY g",
          "SELECT g, count(DISTINCT n) AS c FROM s GROUP BY g",
          "SELECT g, sum(x) AS x FROM s GROUP BY g",
          "SELECT g, avg(n) AS a FROM s GROUP BY g",
          "SELECT g, count(*) AS c FROM s GROUP BY g HAVING count(*) > 3",
          "SELECT g, count(*) AS c FROM s GROUP BY ROLLUP (g)",
          "SELECT g, count(*) AS c, c * 2 AS twice FROM s GROUP BY g",
          "SELECT id, count(*) OVER () AS c FROM s",
          "SELECT DISTINCT g FROM s",
          "SELECT id FROM s ORDER BY id DESC LIMIT 3",
          "SELECT id FROM s WHERE n = (SELECT max(n) FROM s)",
          "SELECT * FROM totals",
          "SELECT t1.g, t1.c, count(s.id) AS again FROM t1 JOIN s ON s.g IS NOT DISTINCT FROM t1.g GROUP BY ALL");

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void shouldAlwaysEqualTheQuery(long seed, @TempDir Path root) throws Exception {
    try (TestingRestWarehouse warehouse = DynamicTableIT.newWarehouse(root);
        TestingDynamicGateway gateway =
            new TestingDynamicGateway(warehouse, root.resolve("gateway"), false)) {
      List<String> queries = Stream.concat(INCREMENTAL.stream(), FULL.stream()).toList();
      gateway.run(
          "CREATE TABLE s (id INT PRIMARY KEY, g VARCHAR, n INT, d DECIMAL(9,2), x DOUBLE, t TIMESTAMP) WITH (format_version = "
              + (1 + seed)
              + ")",
          "CREATE VIEW positive AS SELECT n, t FROM s WHERE n >= 0",
          "CREATE VIEW totals AS SELECT g, count(*) AS c FROM s GROUP BY g");
      for (int i = 0; i < queries.size(); i++) {
        String layout = i == 0 ? "PARTITION BY (g)" : i == 1 ? "PARTITION BY (g) ORDER BY (c)" : "";
        gateway.run(
            "CREATE DYNAMIC TABLE t%d TARGET_LAG = '1 hour' %s AS %s"
                .formatted(i, layout, queries.get(i)));
      }

      Random random = new Random(seed);
      Set<String> incremental = new HashSet<>();
      int nextId = 0;
      for (int round = 0; round < ROUNDS; round++) {
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
          gateway.run(change(random, nextId));
          nextId += 10;
        }
        for (int i = 0; i < queries.size(); i++) {
          if (round == ROUNDS - 1 || random.nextInt(i < INCREMENTAL.size() ? 5 : 2) > 0) {
            if (gateway.refresh("t" + i).contains("INCREMENTAL")) {
              incremental.add(queries.get(i));
            }
            assertThat(gateway.difference("t" + i, queries.get(i)))
                .as("round %d: %s", round, queries.get(i))
                .isEqualTo("[]");
          }
        }
      }

      assertThat(incremental).containsExactlyInAnyOrderElementsOf(INCREMENTAL);
    }
  }

  private static String change(Random random, int firstId) {
    return switch (random.nextInt(16)) {
      case 0 -> "UPDATE s SET n = n + 1 WHERE id % 7 = " + random.nextInt(7);
      case 1 -> "DELETE FROM s WHERE id % 9 = " + random.nextInt(9);
      case 2, 3, 4 -> "OPTIMIZE s";
      case 5 -> "OPTIMIZE t0";
      case 6 -> "COMMENT ON TABLE s IS '" + firstId + "'";
      default ->
          IntStream.rangeClosed(0, random.nextInt(6))
              .mapToObj(i -> row(random, firstId + i))
              .collect(Collectors.joining(", ", "INSERT INTO s VALUES ", ""));
    };
  }

  /** The values of x have exact sums, so that every order of addition gives the same result. */
  private static String row(Random random, int id) {
    return "(%d, %s, %s, %s, %s, %s)"
        .formatted(
            id,
            pick(random, "'a'", "'b'", "'B'", "''"),
            pick(random, "-1", "0", "7", "50", "1000000000"),
            pick(random, "0.01", "-3.33", "9999999.99"),
            pick(
                random,
                "0.5::DOUBLE",
                "'-0.0'::DOUBLE",
                "0::DOUBLE",
                "'nan'::DOUBLE",
                "'inf'::DOUBLE"),
            pick(random, "'2026-01-31 23:59:59.999999'", "'2026-02-01'"));
  }

  private static String pick(Random random, String... values) {
    int index = random.nextInt(values.length + 1);
    return index == values.length ? "NULL" : values[index];
  }
}
