package dev.weir.server.cluster;

import dev.weir.contracts.meta.v1.Grant;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates the statements that create and change orders and their two dimension tables. */
final class RandomOrders {
  /**
   * Every column has NULLs. The times surround the end of a month and changes of the clock. The
   * values of x have exact sums, so that every order of addition gives the same result.
   */
  private static final String ROWS =
      """
      SELECT range AS id,
        ['a', 'b', 'B', '', 'O''x'][1 + (hash(range, 1, #) % 6)::INT] AS g,
        ['paid', 'open', '7'][1 + (hash(range * 3 + #) % 4)::INT] AS status,
        [-1, 0, 7, 50, 1000000000][1 + (hash(range * 5 + #) % 6)::INT] AS n,
        [1, 2, 3][1 + (hash(range * 7 + #) % 4)::INT] AS q,
        [0.01, -3.33, 9999999.99][1 + (hash(range * 11 + #) % 4)::INT]::DECIMAL(9, 2) AS price,
        [0.5, -2.25, 1024][1 + (hash(range * 13 + #) % 4)::INT]::DOUBLE AS x,
        DATE '2026-01-26' + nullif(hash(range * 17 + #) % 12, 3)::INT AS d,
        ['2026-01-31 23:30Z', '2026-02-01 05:00Z', '2026-03-29 00:30Z', '2026-03-31 18:20Z',
         '2026-11-01 08:30Z', '2026-11-01 09:30Z'][1 + (hash(range * 19 + #) % 7)::INT]::TIMESTAMPTZ AS ts,
        nullif(hash(range * 23 + #) % 8, 7)::INT AS shop_id
      """;

  private final Random random;
  private final boolean keyedShops;
  private int nextId;

  RandomOrders(Random random) {
    this.random = random;
    keyedShops = random.nextInt(3) > 0;
  }

  /** Some orders have no shop, and one shop has no region. */
  List<String> create() {
    return List.of(
        "CREATE TABLE orders PRIMARY KEY (id) %s WITH (format_version = %d) AS %s"
            .formatted(
                pick(random, "", "", "PARTITION BY (status)"), pick(random, 2, 3), newRows(400)),
        append(),
        "CREATE TABLE shops %s AS SELECT range::INT AS id, ['Oslo', 'Rome'][1 + range %% 3] AS city, range::INT %% 4 AS region_id, range::INT * 10 AS area FROM range(6)"
            .formatted(keyedShops ? "PRIMARY KEY (id)" : ""),
        "CREATE TABLE regions PRIMARY KEY (id) AS FROM (VALUES (0, 'north'), (1, 'south'), (2, 'north')) t(id, label)",
        "CREATE VIEW recent AS SELECT id, g, status, n, q, price, x, d, ts, shop_id FROM orders WHERE ts >= '2026-02-01'",
        "ALTER TABLE orders CREATE TAG loaded");
  }

  /** Returns a change of rows. Consecutive rounds go through all kinds. */
  String changeRows(int round) {
    int key = random.nextInt(6);
    return switch (round % 8) {
      case 0 -> "UPDATE orders SET n = " + key + ", g = 'b' WHERE id % 7 = " + key;
      case 1 -> "DELETE FROM orders WHERE id % 11 = " + key;
      case 2 -> "UPDATE shops SET city = 'Bern', area = area + 1 WHERE id = " + key;
      case 3 -> "DELETE FROM orders WHERE " + pick(random, "g = 'a'", "n > 50", "status = 'open'");
      case 4 -> pick(random, "OPTIMIZE orders", "DELETE FROM regions WHERE id = " + key);
      // Without a primary key, this makes the join many-to-many.
      case 5 -> "INSERT INTO shops SELECT %d, 'Rome', 1, 5".formatted(keyedShops ? round + 1 : key);
      default -> append();
    };
  }

  /** Returns a schema change after which the same names have other values or types. */
  List<String> changeSchema() {
    return switch (random.nextInt(4)) {
      case 0 ->
          List.of(
              "ALTER TABLE orders RENAME COLUMN n TO swapped",
              "ALTER TABLE orders RENAME COLUMN q TO n",
              "ALTER TABLE orders RENAME COLUMN swapped TO q");
      case 1 ->
          List.of(
              "ALTER TABLE orders DROP COLUMN q",
              "ALTER TABLE orders ADD COLUMN q INT" + pick(random, "", " DEFAULT 2"));
      case 2 -> List.of("ALTER TABLE orders ALTER COLUMN n TYPE BIGINT");
      default -> List.of("ALTER TABLE orders ALTER COLUMN price TYPE DECIMAL(20, 2)");
    };
  }

  /** Returns grants on all tables, some with row filters and masks. */
  Grant.Builder[] grants(String namespace) {
    return new Grant.Builder[] {
      Grant.newBuilder()
          .setObject(namespace + ".orders")
          .setRowFilter(
              pick(
                  random,
                  "",
                  "status = 'paid'",
                  "id % 3 = 0",
                  "ts::DATE > DATE '2026-01-31'",
                  "shop_id IN (SELECT id FROM " + namespace + ".shops WHERE city = 'Rome')"))
          .putAllColumnMasks(
              pick(random, Map.of(), Map.of("g", "'*'"), Map.of("g", "upper(g)", "x", "x * 2"))),
      Grant.newBuilder()
          .setObject(namespace + ".shops")
          .setRowFilter(pick(random, "", "", "id < 3"))
          .putAllColumnMasks(pick(random, Map.of(), Map.of("city", "left(city, 1)"))),
      Grant.newBuilder().setObject(namespace + ".regions"),
      Grant.newBuilder().setObject(namespace + ".recent")
    };
  }

  private String append() {
    return "INSERT INTO orders (id, g, status, n, q, price, x, d, ts, shop_id) "
        + newRows(random.nextInt(1, 150));
  }

  private String newRows(int count) {
    nextId += count;
    return ROWS.replace("#", Integer.toString(random.nextInt(1_000_000)))
        + "FROM range(%d, %d)".formatted(nextId - count, nextId);
  }

  @SafeVarargs
  static <T> T pick(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
