package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A generated row, with a value for each column that its table had at that time. */
record Row(long key, long version, Map<Column, Object> values) {
  static Row generate(World world, TableState state, long key) {
    long number = world.next();
    return generate(state, key, number, number);
  }

  static Row generate(TableState state, long key, long version, long number) {
    Map<Column, Object> values = new LinkedHashMap<>();
    for (Column column : state.columns) {
      values.put(
          column,
          switch (column.name()) {
            case "id" -> key;
            case "region" -> isVisible(key) ? "eu" : "us";
            case "n" -> number;
            case "ver" -> version;
            case "items" -> List.of(number);
            default ->
                (column.secret() ? Markers.MASKED : isVisible(key) ? Markers.OPEN : Markers.HIDDEN)
                    + number;
          });
    }
    return new Row(key, version, values);
  }

  /** Returns whether the row filter shows the row with this key. */
  static boolean isVisible(long key) {
    return key % 2 == 0;
  }

  String tuple() {
    return "(" + literals(Map.of()) + ")";
  }

  /** Returns the values as SQL, with other expressions for the named columns. */
  String literals(Map<String, String> overrides) {
    return values.entrySet().stream()
        .map(
            cell ->
                overrides.getOrDefault(
                    cell.getKey().name(),
                    cell.getValue() instanceof String text
                        ? "'" + text + "'"
                        : cell.getValue().toString()))
        .collect(Collectors.joining(", "));
  }

  String json() {
    ObjectNode json = TestingApi.JSON.createObjectNode();
    values.forEach((column, value) -> json.putPOJO(column.name(), value));
    return json.toString();
  }
}
