package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats the differences between two resource specs, one line per field. Stateless. */
final class SpecDifference {
  /** The maximum number of differences to print; the rest are only counted. */
  static final int LINES_MAX = 20;

  private static final int VALUE_MAX = 60;

  /** The number of characters to show before the first difference between two strings. */
  private static final int CONTEXT = 16;

  /** The fields that identify an item of a list. */
  private static final List<String> NAMES = List.of("name", "chart", "object");

  private SpecDifference() {}

  /** Returns lines such as {@code charts[late].title: "Late" → "Late flights"}. */
  static List<String> lines(JsonNode old, JsonNode now) {
    List<String> lines = new ArrayList<>();
    compare("", old, now, lines);
    if (lines.size() <= LINES_MAX) {
      return lines;
    }
    List<String> shown = new ArrayList<>(lines.subList(0, LINES_MAX));
    shown.add("… and " + (lines.size() - LINES_MAX) + " more");
    return shown;
  }

  private static void compare(
      String path, @Nullable JsonNode old, @Nullable JsonNode now, List<String> lines) {
    if (old == null || now == null) {
      lines.add(path + (old == null ? ": new" + value(now, 0) : ": removed"));
    } else if (old.isObject() && now.isObject()) {
      Set<String> fields = new LinkedHashSet<>();
      old.fieldNames().forEachRemaining(fields::add);
      now.fieldNames().forEachRemaining(fields::add);
      String before = path.isEmpty() ? "" : path + ".";
      fields.forEach(field -> compare(before + field, old.get(field), now.get(field), lines));
    } else if (old.isArray() && now.isArray() && isNamed(old) && isNamed(now)) {
      Map<String, JsonNode> before = byName(old);
      Map<String, JsonNode> after = byName(now);
      Set<String> names = new LinkedHashSet<>(before.keySet());
      names.addAll(after.keySet());
      names.forEach(
          name -> compare(path + "[" + name + "]", before.get(name), after.get(name), lines));
    } else if (!old.equals(now)) {
      int same = omittedPrefixLength(old, now);
      lines.add(path + ":" + value(old, same) + " →" + value(now, same));
    }
  }

  private static boolean isNamed(JsonNode list) {
    return byName(list).size() == list.size();
  }

  private static Map<String, JsonNode> byName(JsonNode list) {
    Map<String, JsonNode> items = new LinkedHashMap<>();
    for (JsonNode item : list) {
      NAMES.stream()
          .filter(item::hasNonNull)
          .findFirst()
          .ifPresent(name -> items.put(item.path(name).asText(), item));
    }
    return items;
  }

  /** Returns the number of leading characters to omit because two long values share them. */
  private static int omittedPrefixLength(JsonNode old, JsonNode now) {
    String a = oneLine(old);
    String b = oneLine(now);
    int same = 0;
    while (same < Math.min(a.length(), b.length()) && a.charAt(same) == b.charAt(same)) {
      same++;
    }
    return same < VALUE_MAX / 2 ? 0 : same - CONTEXT;
  }

  private static String oneLine(JsonNode value) {
    return value.toString().replaceAll("(\\\\n|\\s)+", " ");
  }

  /** Formats a value on one line, truncated if necessary. Returns an empty string for an object. */
  private static String value(@Nullable JsonNode value, int from) {
    if (value == null || value.isObject()) {
      return "";
    }
    String text = (from == 0 ? "" : "…") + oneLine(value).substring(from);
    return " " + (text.length() <= VALUE_MAX ? text : text.substring(0, VALUE_MAX - 1) + "…");
  }
}
