package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingWarehouse.select;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.Grant;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Applies the same policies on the native engine and on Trino, and compares every value. */
final class PolicyComparison {
  private static final long SEED = Long.getLong("weir.seed", 41);
  private static final int ROUNDS = Integer.getInteger("weir.rounds", 80);
  private static final int FILES = 6;
  private static final int ROWS_PER_FILE = 10;

  private final TestingWarehouse warehouse;
  private final TestingTrinoGrants grants;
  private final RandomPolicies random = new RandomPolicies(SEED);
  private final List<String> differences = new ArrayList<>();
  private long comparedRows;

  PolicyComparison(TestingWarehouse warehouse, TestingTrinoGrants grants) {
    this.warehouse = warehouse;
    this.grants = grants;
  }

  /**
   * Compares each production once, and then random expressions. Every column is masked while the
   * other masks and the filter read it, so the order of filters and masks is compared too.
   */
  void compareExpressions() throws Exception {
    Map<String, String> columns = new TreeMap<>(RandomPolicies.COLUMNS);
    columns.put("wide", "DECIMAL(30,6)");
    createTable(columns);
    Caller user = warehouse.createUser("expressions");
    List<String> filters = random.each("bool");
    Map<String, List<String>> masks = new HashMap<>();
    columns.keySet().forEach(kind -> masks.put(kind, random.each(kind)));
    for (int round = 0; round < ROUNDS; round++) {
      Grant.Builder grant = select("mixed");
      for (String kind : columns.keySet()) {
        List<String> each = masks.get(kind);
        grant.putColumnMasks(
            kind, round < each.size() ? each.get(round) : random.expression(kind, 3));
      }
      compare(user, "mixed", grant);
      compare(
          user,
          "mixed",
          grant.setRowFilter(
              round < filters.size() ? filters.get(round) : random.expression("bool", 3)));
    }
    assertThat(differences).as("seed %d", SEED).isEmpty();
    assertThat(comparedRows).isGreaterThan((long) ROUNDS * FILES * ROWS_PER_FILE);
  }

  /** Compares the functions that depend on Unicode's tables, for every code point. */
  void compareCharacters() throws Exception {
    warehouse.administer(
        "CREATE TABLE characters PRIMARY KEY (id) AS SELECT range AS id, chr(range::INTEGER) AS c, '' AS low, '' AS up, '' AS trimmed"
            + " FROM range(1114112) WHERE range NOT BETWEEN 55296 AND 57343");
    compare(
        warehouse.createUser("characters"),
        "characters",
        select("characters")
            .setRowFilter(
                "lower(c) <> c OR upper(c) <> c OR trim(c) <> c OR length(c) <> 1 OR c NOT LIKE '_'")
            .putColumnMasks("low", "lower('a' || c)")
            .putColumnMasks("up", "upper(c)")
            .putColumnMasks("trimmed", "trim(c)"));
    assertThat(differences).isEmpty();
    assertThat(comparedRows).isGreaterThan(2_000);
  }

  /** Compares the lists with NULL that Trino could turn into a range. */
  void compareListsWithNull() throws Exception {
    warehouse.administer(
        "CREATE TABLE levels PRIMARY KEY (id) AS SELECT range AS id, nullif(range, 0) AS n, true AS hit FROM range(5)");
    Caller user = warehouse.createUser("levels");
    for (String condition :
        List.of(
            "n IN (2, 3, NULL)",
            "n NOT IN (2, NULL::INTEGER, 3)",
            "n IN (nullif(1, 1), 2, 3)",
            "n = 2 OR n = 3 OR n = NULL",
            "NOT (n <> 2 AND n <> 3 AND n <> NULL)")) {
      compare(user, "levels", select("levels").setRowFilter(condition));
      compare(user, "levels", select("levels").putColumnMasks("hit", condition));
    }
    assertThat(differences).isEmpty();
  }

  private void createTable(Map<String, String> columns) {
    warehouse.administer(
        columns.entrySet().stream()
            .map(column -> "\"" + column.getKey() + "\" " + column.getValue())
            .collect(
                Collectors.joining(", ", "CREATE TABLE mixed (id INTEGER PRIMARY KEY, ", ")")));
    // Several small files, so that each engine's pruning by column bounds takes part.
    for (int file = 0; file < FILES; file++) {
      List<String> rows = new ArrayList<>();
      for (int row = 0; row < ROWS_PER_FILE; row++) {
        rows.add(
            columns.entrySet().stream()
                .map(
                    column ->
                        "CAST("
                            + (column.getKey().equals("wide") ? "0" : random.value(column.getKey()))
                            + " AS "
                            + column.getValue()
                            + ")")
                .collect(Collectors.joining(", ", "(" + (file * ROWS_PER_FILE + row) + ", ", ")")));
      }
      warehouse.administer("INSERT INTO mixed VALUES " + String.join(", ", rows));
    }
  }

  private void compare(Caller user, String table, Grant.Builder grant) throws Exception {
    warehouse.putRole(user.principal(), user, grant);
    String sql = "SELECT * FROM " + table + " ORDER BY id";
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    TestingTrinoClient.Outcome trino;
    try {
      warehouse.run(request(user, sql)).writeJsonRows(0, 10_000, json);
      trino = grants.client().run(grants.open(user, sql), sql);
    } catch (WeirException e) {
      differences.add(
          e.getMessage() + " with " + grant.getRowFilter() + " and " + grant.getColumnMasksMap());
      return;
    }
    if (!trino.error().isEmpty()) {
      differences.add(
          trino.error() + " with " + grant.getRowFilter() + " and " + grant.getColumnMasksMap());
      return;
    }
    Map<Long, JsonNode> expected = byId(JsonMappers.STRICT.readTree(json.toByteArray()));
    Map<Long, JsonNode> actual = byId(trino.rows());
    if (!expected.keySet().equals(actual.keySet())) {
      differences.add(
          "filter %s: only in DuckDB %s, only in Trino %s"
              .formatted(
                  grant.getRowFilter(),
                  expected.keySet().stream().filter(id -> !actual.containsKey(id)).toList(),
                  actual.keySet().stream().filter(id -> !expected.containsKey(id)).toList()));
    }
    expected.keySet().retainAll(actual.keySet());
    comparedRows += expected.size();
    List<String> names =
        warehouse.rest().table(table).schema().columns().stream()
            .map(column -> column.name())
            .toList();
    for (int index = 0; index < names.size(); index++) {
      int column = index;
      String name = names.get(column);
      List<String> values =
          expected.keySet().stream()
              .filter(
                  id ->
                      !canonical(name, expected.get(id).get(column))
                          .equals(canonical(name, actual.get(id).get(column))))
              .map(
                  id ->
                      "row "
                          + id
                          + ": "
                          + expected.get(id).get(column)
                          + " in DuckDB, "
                          + actual.get(id).get(column)
                          + " in Trino")
              .limit(10)
              .toList();
      if (!values.isEmpty()) {
        differences.add("mask " + grant.getColumnMasksMap().get(name) + ": " + values);
      }
    }
  }

  private static Map<Long, JsonNode> byId(JsonNode rows) {
    Map<Long, JsonNode> byId = new TreeMap<>();
    rows.forEach(row -> byId.put(row.get(0).asLong(), row));
    return byId;
  }

  /** Removes the differences between the two JSON encodings of one value. */
  private static String canonical(String column, JsonNode value) {
    String text = value.asText();
    if (value.isNull()) {
      return "NULL";
    }
    return switch (column) {
      case "small", "big", "money", "wide" ->
          new BigDecimal(text).stripTrailingZeros().toPlainString();
      case "float" -> String.valueOf(Double.parseDouble(text) + 0.0); // -0.0 equals 0.0
      case "wall", "instant" ->
          text.replaceAll("( UTC|Z)$", "")
              .replace('T', ' ')
              .replaceAll("(\\.\\d*[1-9])0*$|\\.0+$", "$1");
      default -> "'" + text + "'";
    };
  }
}
