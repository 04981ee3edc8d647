package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.cli.output.TextTable;
import dev.weir.contracts.json.JsonMappers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A side-by-side comparison of a chart's current rows with the rows it would have after a change.
 * Single-use.
 */
final class RowsDifference {
  /** The maximum number of differing rows to print; the rest are only counted. */
  static final int ROWS_SHOWN = 5;

  /**
   * The relative tolerance for numbers, which absorbs differences in floating-point summation
   * order.
   */
  private static final double RELATIVE_TOLERANCE = 1e-9;

  private static final MathContext SHOWN = new MathContext(6);

  /** Enough digits to show any difference beyond the tolerance. */
  private static final MathContext PRECISE = new MathContext(10);

  private static final JsonNode ABSENT = TextNode.valueOf("–");

  private final JsonNode old;
  private final JsonNode now;
  private final List<String> before;
  private final List<String> after;

  private RowsDifference(JsonNode old, JsonNode now) {
    this.old = old;
    this.now = now;
    this.before = names(old);
    this.after = names(now);
  }

  /** A summary of the differences, and the first rows that differ. */
  record Table(String summary, ArrayNode columns, ArrayNode rows) {
    String text() {
      return rows.isEmpty() ? summary : summary + "\n" + TextTable.render(columns, rows);
    }
  }

  private record Pair(@Nullable JsonNode old, @Nullable JsonNode now) {}

  /**
   * Returns a summary of the differences and a table of the differing rows.
   *
   * @param old the chart's current result, with {@code columns} and {@code rows}
   * @param now the result after the change
   * @param keyCandidates columns that may identify a row; rows are matched by the fewest leading
   *     columns that are unique together
   * @param displayed the columns that the chart displays; empty to compare all columns
   */
  static Table compare(
      JsonNode old, JsonNode now, List<String> keyCandidates, List<String> displayed) {
    RowsDifference difference = new RowsDifference(old, now);
    return difference.compare(difference.keys(keyCandidates), displayed);
  }

  /**
   * Returns the fewest leading columns of {@code keyCandidates} that together identify each row, or
   * an empty list if even all of them do not.
   */
  private List<String> keys(List<String> keyCandidates) {
    return IntStream.rangeClosed(1, keyCandidates.size())
        .mapToObj(count -> keyCandidates.subList(0, count))
        .filter(
            keys ->
                byKey(old, before, keys).size() == old.path("rows").size()
                    && byKey(now, after, keys).size() == now.path("rows").size())
        .findFirst()
        .orElse(List.of());
  }

  private Table compare(List<String> keys, List<String> displayed) {
    Set<String> columns = new LinkedHashSet<>(displayed);
    if (displayed.isEmpty()) {
      columns.addAll(before);
      columns.addAll(after);
    }
    List<Pair> all =
        keys.isEmpty() ? pairs() : pairs(byKey(old, before, keys), byKey(now, after, keys));
    columns.removeAll(keys);
    List<Pair> different =
        all.stream()
            .filter(
                pair ->
                    pair.old() == null
                        || pair.now() == null
                        || columns.stream().anyMatch(column -> differs(pair, column)))
            .toList();
    String scope =
        old.path("truncated").asBoolean() || now.path("truncated").asBoolean()
            ? " within the chart's row limit"
            : "";
    if (different.isEmpty()) {
      return table("the data is unchanged" + scope, different, keys, columns);
    }
    List<Pair> shown = different.subList(0, Math.min(ROWS_SHOWN, different.size()));
    String head = different.size() + " of " + all.size() + " rows differ" + scope;
    String more = different.size() > ROWS_SHOWN ? ", the first " + ROWS_SHOWN + ":" : ":";
    return table(head + more, shown, keys, columns);
  }

  private Table table(String summary, List<Pair> shown, List<String> keys, Set<String> columns) {
    ArrayNode headers = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (String key : keys) {
      headers.addObject().put("name", key).put("type", type(key));
    }
    List<String> compared =
        columns.stream()
            .filter(column -> shown.stream().anyMatch(pair -> differs(pair, column)))
            .toList();
    for (String column : compared) {
      headers.addObject().put("name", column).put("type", type(column));
      headers.addObject().put("name", column + " (new)").put("type", type(column));
    }
    ArrayNode rows = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (Pair pair : shown) {
      ArrayNode row = rows.addArray();
      for (String key : keys) {
        row.add(
            pair.now() == null
                ? cell(pair.old(), before.indexOf(key))
                : cell(pair.now(), after.indexOf(key)));
      }
      for (String column : compared) {
        JsonNode a = cell(pair.old(), before.indexOf(column));
        JsonNode b = cell(pair.now(), after.indexOf(column));
        boolean hidden =
            differs(pair, column)
                && a.isNumber()
                && b.isNumber()
                && a.decimalValue().round(SHOWN).compareTo(b.decimalValue().round(SHOWN)) == 0;
        MathContext digits = hidden ? PRECISE : SHOWN;
        row.add(rounded(a, digits)).add(rounded(b, digits));
      }
    }
    return new Table(summary, headers, rows);
  }

  private static List<String> names(JsonNode result) {
    List<String> names = new ArrayList<>();
    result.path("columns").forEach(column -> names.add(column.path("name").asText()));
    return names;
  }

  private static Map<String, JsonNode> byKey(
      JsonNode result, List<String> names, List<String> keys) {
    Map<String, JsonNode> found = new LinkedHashMap<>();
    for (JsonNode row : result.path("rows")) {
      StringBuilder name = new StringBuilder();
      keys.forEach(key -> name.append(cell(row, names.indexOf(key))).append('\n'));
      found.put(name.toString(), row);
    }
    return found;
  }

  private static List<Pair> pairs(Map<String, JsonNode> old, Map<String, JsonNode> now) {
    Set<String> keys = new LinkedHashSet<>(now.keySet());
    keys.addAll(old.keySet());
    return keys.stream().map(key -> new Pair(old.get(key), now.get(key))).toList();
  }

  /** Pairs rows by position, for results without a unique key. */
  private List<Pair> pairs() {
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < Math.max(old.path("rows").size(), now.path("rows").size()); i++) {
      pairs.add(new Pair(old.path("rows").get(i), now.path("rows").get(i)));
    }
    return pairs;
  }

  private boolean differs(Pair pair, String column) {
    JsonNode a = cell(pair.old(), before.indexOf(column));
    JsonNode b = cell(pair.now(), after.indexOf(column));
    if (a.isNumber() && b.isNumber() && !(a.isIntegralNumber() && b.isIntegralNumber())) {
      double magnitude = Math.max(Math.abs(a.asDouble()), Math.abs(b.asDouble()));
      return Math.abs(a.asDouble() - b.asDouble()) > RELATIVE_TOLERANCE * magnitude;
    }
    return !a.equals(b);
  }

  private static JsonNode cell(@Nullable JsonNode row, int at) {
    return row == null || at < 0 ? ABSENT : row.path(at);
  }

  /** Rounds a fractional number for display. */
  private static JsonNode rounded(JsonNode cell, MathContext digits) {
    if (!cell.isNumber() || cell.isIntegralNumber()) {
      return cell;
    }
    BigDecimal brief = cell.decimalValue().round(digits).stripTrailingZeros();
    return TextNode.valueOf(brief.toPlainString());
  }

  private String type(String column) {
    for (JsonNode result : List.of(now, old)) {
      for (JsonNode candidate : result.path("columns")) {
        if (candidate.path("name").asText().equals(column)) {
          return candidate.path("type").asText();
        }
      }
    }
    return "";
  }
}
