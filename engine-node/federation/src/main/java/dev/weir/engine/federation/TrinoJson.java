package dev.weir.engine.federation;

import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the Trino expression that converts a nested value to JSON. Trino can cast only some types
 * to JSON, so the others are first converted to strings: binary as Base64, the rest with a cast to
 * varchar.
 */
final class TrinoJson {
  private static final Pattern NESTED =
      Pattern.compile("(array|map|row)\\((.*)\\)", Pattern.DOTALL);

  private static final String NUMBERS_AND_TEXT =
      "boolean|tinyint|smallint|integer|bigint|real|double|(decimal|varchar)(\\([\\d, ]+\\))?";
  private static final Pattern KEY = Pattern.compile(NUMBERS_AND_TEXT);
  private static final Pattern VALUE =
      Pattern.compile(NUMBERS_AND_TEXT + "|unknown|json|date|timestamp(\\(\\d+\\))?");

  /**
   * Matches a row field. Its name is optional, and is printed without quotes even if it contains
   * spaces.
   */
  private static final Pattern FIELD =
      Pattern.compile(
          "(?:(.*?) )??((?:array|map|row)\\(.*\\)|interval \\w+ to \\w+"
              + "|\\w+(?:\\([\\d, ]+\\))?(?: with time zone)?)",
          Pattern.DOTALL);

  private TrinoJson() {}

  /**
   * @param type the type of {@code value}, as reported by {@code information_schema.columns}
   */
  static String of(String value, String type) {
    return json(value, type, 0);
  }

  private static String json(String value, String type, int depth) {
    return "CAST(" + (isCastable(type) ? value : castable(value, type, depth)) + " AS json)";
  }

  private static boolean isCastable(String type) {
    Matcher nested = NESTED.matcher(type);
    if (!nested.matches()) {
      return VALUE.matcher(type).matches();
    }
    List<String> parts = split(nested.group(2));
    return switch (nested.group(1)) {
      case "array" -> isCastable(nested.group(2));
      case "map" -> KEY.matcher(parts.getFirst()).matches() && isCastable(parts.getLast());
      default -> fields(parts).stream().map(Field::type).allMatch(TrinoJson::isCastable);
    };
  }

  private static String castable(String value, String type, int depth) {
    Matcher nested = NESTED.matcher(type);
    if (!nested.matches()) {
      return text(value, type, depth);
    }
    List<String> parts = split(nested.group(2));
    String k = "k" + depth;
    String v = "v" + depth;
    return switch (nested.group(1)) {
      case "array" ->
          "transform(%s, %s -> %s)".formatted(value, v, json(v, nested.group(2), depth + 1));
      case "map" -> {
        String key =
            KEY.matcher(parts.getFirst()).matches() ? k : text(k, parts.getFirst(), depth + 1);
        yield "transform_values(transform_keys(%1$s, (%2$s, %3$s) -> %4$s), (%2$s, %3$s) -> %5$s)"
            .formatted(value, k, v, key, json(v, parts.getLast(), depth + 1));
      }
      default -> row(value, fields(parts), depth);
    };
  }

  private static String row(String value, List<Field> fields, int depth) {
    List<String> values = new ArrayList<>();
    List<String> types = new ArrayList<>();
    for (Field field : fields) {
      values.add(json(value + "[" + (values.size() + 1) + "]", field.type(), depth));
      types.add(field.name().isEmpty() ? "json" : SqlText.name(field.name()) + " json");
    }
    return "IF(%s IS NOT NULL, CAST(ROW(%s) AS row(%s)))"
        .formatted(value, String.join(", ", values), String.join(", ", types));
  }

  private static String text(String value, String type, int depth) {
    if (NESTED.matcher(type).matches()) {
      return "json_format(" + json(value, type, depth) + ")";
    }
    if (type.equals("varbinary")) {
      return "to_base64(" + value + ")";
    }
    String text = "CAST(" + value + " AS varchar)";
    return type.startsWith("char") ? "rtrim(" + text + ")" : text;
  }

  private record Field(String name, String type) {}

  private static List<Field> fields(List<String> parts) {
    List<Field> fields = new ArrayList<>();
    for (String part : parts) {
      Matcher field = FIELD.matcher(part);
      if (!field.matches()) {
        fields.add(
            new Field("", "unknown")); // unparsable field: rely on Trino's default cast to JSON
        continue;
      }
      String name = field.group(1) == null ? "" : field.group(1);
      boolean quoted = name.length() > 1 && name.startsWith("\"") && name.endsWith("\"");
      fields.add(
          new Field(
              quoted ? name.substring(1, name.length() - 1).replace("\"\"", "\"") : name,
              field.group(2)));
    }
    return fields;
  }

  /** Splits at the commas that are not in parentheses or quotes. */
  private static List<String> split(String list) {
    return TokenSpan.of(list).splitAtCommas().stream().map(TokenSpan::text).toList();
  }
}
