package dev.weir.content.dependency;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryMeasure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Applies the renames of a model to the JSON of a chart with a structured query on it. */
final class ChartRenamer {
  /** The paths in a chart that name a result column. A path covers every element of a list. */
  private static final List<String> RESULT_COLUMNS =
      List.of(
          "structuredQuery/dimensions/top/by",
          "structuredQuery/measures/within",
          "structuredQuery/filters/measure",
          "structuredQuery/sort/by",
          "structuredQuery/sort/total",
          "structuredQuery/totals/columns",
          "encoding/*",
          "columns/name",
          "crossFilter/field",
          "display/measures/column",
          "display/cellColors/column",
          "links/filters/field");

  private ChartRenamer() {}

  /**
   * Changes a chart in place. A result column that is named after its field or measure follows it,
   * unless another column has the new name.
   *
   * @param fixed the result columns that must retain their names, because alerts compare them
   */
  static void apply(ObjectNode chart, ModelRenames renames, Set<String> fixed) {
    JsonNode query = chart.path("structuredQuery");
    List<JsonNode> items = new ArrayList<>();
    query.path("dimensions").forEach(items::add);
    query.path("measures").forEach(items::add);
    int dimensions = query.path("dimensions").size();
    List<String> before = new ArrayList<>();
    List<String> after = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      before.add(columnName(items.get(i), i < dimensions));
      renameItem((ObjectNode) items.get(i), renames);
      after.add(columnName(items.get(i), i < dimensions));
    }
    Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    before.stream()
        .filter(name -> after.get(before.indexOf(name)).equals(name))
        .forEach(taken::add);
    boolean pinned = false;
    for (int i = 0; i < items.size(); i++) {
      pinned |=
          !after.get(i).equals(before.get(i))
              && (fixed.stream().anyMatch(before.get(i)::equalsIgnoreCase)
                  || !taken.add(after.get(i)));
    }
    Map<String, String> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (int i = 0; i < items.size(); i++) {
      // Retaining only some names could make them collide with the new ones.
      if (pinned && !after.get(i).equals(before.get(i))) {
        ((ObjectNode) items.get(i)).put("name", before.get(i));
      } else if (!after.get(i).equals(before.get(i))) {
        columns.put(before.get(i), after.get(i));
      }
    }
    replace(query, "filters/field", renames::field);
    replace(chart, "filterJoins/roles", renames::join);
    // Without dimensions and measures, the result columns are fields.
    UnaryOperator<String> column =
        items.isEmpty() ? renames::field : name -> columns.getOrDefault(name, name);
    RESULT_COLUMNS.forEach(path -> replace(chart, path, column));
  }

  private static String columnName(JsonNode item, boolean dimension) {
    return dimension
        ? JsonMappers.LENIENT.convertValue(item, QueryDimension.class).columnName()
        : JsonMappers.LENIENT.convertValue(item, QueryMeasure.class).columnName();
  }

  private static void renameItem(ObjectNode item, ModelRenames renames) {
    String key = item.has("measure") ? "measure" : "field";
    String from = item.path(key).asText();
    replace(item, key, item.has("measure") ? renames::measure : renames::field);
    String name = item.path("name").asText();
    // The builder derives names such as previous_revenue, from which the labels are derived.
    if (item.has(key)
        && (name.equals(from) || (item.has("calculation") && name.endsWith("_" + from)))) {
      item.put("name", name.substring(0, name.length() - from.length()) + item.path(key).asText());
    }
  }

  /** Replaces the strings at a path, in which {@code *} stands for every property. */
  static void replace(JsonNode node, String path, UnaryOperator<String> rename) {
    if (node instanceof ArrayNode array) {
      array.forEach(element -> replace(element, path, rename));
    } else if (node instanceof ObjectNode object) {
      String[] steps = path.split("/", 2);
      for (Map.Entry<String, JsonNode> property : object.properties()) {
        if (!steps[0].equals("*") && !steps[0].equals(property.getKey())) {
          continue;
        }
        JsonNode value = property.getValue();
        if (steps.length > 1) {
          replace(value, steps[1], rename);
        } else if (value instanceof ArrayNode names) {
          for (int i = 0; i < names.size(); i++) {
            names.set(i, rename.apply(names.get(i).asText()));
          }
        } else if (value.isTextual()) {
          property.setValue(object.textNode(rename.apply(value.asText())));
        }
      }
    }
  }
}
