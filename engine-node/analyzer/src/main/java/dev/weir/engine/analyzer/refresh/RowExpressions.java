package dev.weir.engine.analyzer.refresh;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes expressions whose value depends on one row only. It is an allow list: an expression
 * that it does not know causes a full refresh, which is always correct. Stateless.
 */
final class RowExpressions {
  /** Deterministic scalar functions, operators, and macros that expand to them. */
  static final Set<String> FUNCTIONS =
      Set.of(
          """
          + - * / // % ** ^ & | ~ << >> || ->> ~~ ~~* ~~~ !~~ !~~* ^@ abs acos array_length
          array_to_string ascii asin atan atan2 bit_count cbrt ceil ceiling century char_length chr
          concat concat_ws contains cos date_add date_diff date_part date_sub date_trunc datediff
          datepart datetrunc day dayname dayofmonth dayofweek dayofyear decade degrees element_at
          ends_with epoch epoch_ms epoch_us exp floor format from_base64 greatest hash hex hour if
          ilike_escape instr isfinite isinf isnan isodow isoyear json_array_length json_exists
          json_extract json_extract_string json_type json_valid json_value last_day lcase least left
          len length levenshtein like_escape list_contains list_extract list_value ln log log10 log2
          lower lpad ltrim make_date make_time make_timestamp map_extract map_keys map_values md5
          microsecond millisecond minute mod month monthname nullif pi position pow power prefix
          printf quarter radians regexp_extract regexp_full_match regexp_matches regexp_replace
          repeat replace reverse right round round_even row rpad rtrim second sha1 sha256 sign sin
          split split_part sqrt starts_with str_split strftime string_split strip_accents strlen
          strpos strptime struct_extract struct_pack substr substring suffix tan time_bucket timezone
          to_base64 to_days to_hours to_json to_microseconds to_milliseconds to_minutes to_months
          to_quarters to_seconds to_timestamp to_weeks to_years translate trim trunc try_strptime
          ucase upper url_decode url_encode week weekday weekofyear xor year yearweek
          """
              .strip()
              .split("\\s+"));

  private static final Set<String> CLASSES =
      Set.of(
          "BETWEEN",
          "CASE",
          "CAST",
          "COLUMN_REF",
          "COMPARISON",
          "CONJUNCTION",
          "CONSTANT",
          "OPERATOR",
          "STAR",
          "TYPE");

  private RowExpressions() {}

  /** Names the first part of a syntax tree that is not allowed; empty if there is none. */
  static Optional<String> findUnsupported(JsonNode tree) {
    for (JsonNode node : expressions(tree)) {
      String type = SyntaxTree.text(node, "class");
      if (type.equals("FUNCTION")) {
        if (!FUNCTIONS.contains(functionName(node))) {
          return Optional.of("the function " + functionName(node) + " in this position");
        }
      } else if (SyntaxTree.text(node, "type").equals("GROUPING_FUNCTION")) {
        return Optional.of("GROUPING");
      } else if (!CLASSES.contains(type)) {
        return Optional.of("a " + type.toLowerCase(Locale.ROOT).replace('_', ' ') + " expression");
      }
    }
    return Optional.empty();
  }

  static String functionName(JsonNode node) {
    return SyntaxTree.text(node, "function_name").toLowerCase(Locale.ROOT);
  }

  /** Returns all expressions in a syntax tree, the outer ones first. */
  static List<JsonNode> expressions(JsonNode tree) {
    List<JsonNode> found = new ArrayList<>();
    Deque<JsonNode> pending = new ArrayDeque<>(List.of(tree));
    while (!pending.isEmpty()) {
      JsonNode node = pending.poll();
      if (node.has("class")) {
        found.add(node);
      }
      node.forEach(pending::add);
    }
    return found;
  }

  /** Returns a copy of an expression that equals the copies of the same expression elsewhere. */
  static JsonNode normalize(JsonNode expression) {
    ObjectNode copy = expression.deepCopy();
    // An inner alias is significant: it names a field of a struct.
    copy.remove("alias");
    for (JsonNode node : expressions(copy)) {
      ((ObjectNode) node).remove(List.of("query_location", "query_location_length"));
    }
    return copy;
  }
}
