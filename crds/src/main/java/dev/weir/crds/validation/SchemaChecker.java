package dev.weir.crds.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.Excerpts;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a document against a structural schema as the API server does, and fills in the
 * defaults. A null field is treated as omitted. Use one instance per document.
 */
public final class SchemaChecker {
  /** The upgrade step for each field that an earlier release had, by path. */
  private static final Map<String, String> REMOVED_FIELDS =
      Map.of(
          "spec.gateway.flightTransactions",
          "delete it, and pass autocommit=True to ADBC's connect() in scripts that never commit",
          "spec.content.calendar",
          "delete it: a report follows its dashboard, whose spec.calendar sets the time zone",
          "status.lastCheckTime",
          "delete it, and read the Ready condition instead");

  /** The type of a Kubernetes quantity, which no CRD schema can express. */
  static final String QUANTITY = "quantity";

  /** The paths of numbers that are stored as doubles but compared with exact values. */
  static final Pattern THRESHOLD =
      Pattern.compile("\\.(condition\\.threshold|rules\\[\\d+]\\.value)$");

  /** Keeps the long approximation of a fraction valid, such as 1/3 with 20 digits. */
  private static final double THRESHOLD_ERROR_MAX = 1e-9;

  /** The significant digits that every double retains. */
  private static final int DOUBLE_DIGITS = 15;

  private final List<Problem> problems = new ArrayList<>();

  private SchemaChecker() {}

  /**
   * Validates {@code value} and fills in its defaults. The returned problems have no file location.
   */
  static List<Problem> check(ObjectNode value, JsonNode schema) {
    return checkAt("", value, schema);
  }

  /** Validates the part of a document that is at {@code path}. */
  public static List<Problem> checkAt(String path, ObjectNode value, JsonNode schema) {
    SchemaChecker checker = new SchemaChecker();
    checker.checkObject(path, value, schema);
    return checker.problems;
  }

  private void check(String path, JsonNode value, JsonNode schema) {
    String type = schema.path("type").asText("");
    if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      require(path, value.isTextual() || value.isIntegralNumber(), value, "a string or an integer");
      if (value.isTextual()) {
        checkText(path, value.textValue(), schema);
      }
      return;
    }
    switch (type) {
      case "object" -> {
        if (value instanceof ObjectNode object) {
          checkObject(path, object, schema);
        } else if (value.isTextual() && schema.path("required").size() == 1) {
          String field = schema.path("required").get(0).asText();
          add(path, "is a string, not a map", "use {" + field + ": " + quote(value.asText()) + "}");
        } else {
          wrongType(path, value, "a map");
        }
      }
      case "array" -> {
        if (value instanceof ArrayNode array) {
          checkArray(path, array, schema);
        } else {
          wrongType(path, value, "a list");
        }
      }
      case "string" -> {
        if (require(path, value.isTextual(), value, "a string")) {
          checkText(path, value.textValue(), schema);
        }
      }
      case "boolean" -> require(path, value.isBoolean(), value, "a boolean");
      case "integer" -> {
        if (require(path, value.isIntegralNumber(), value, "an integer")) {
          checkRange(path, value, schema);
        }
      }
      case "number" -> {
        if (require(path, value.isNumber(), value, "a number")) {
          checkRange(path, value, schema);
          checkThreshold(path, value);
        }
      }
      case QUANTITY ->
          require(
              path,
              ResourceRules.amount(value).isPresent(),
              value,
              "a quantity such as 500m or 4Gi");
      default -> {} // An untyped schema accepts any value.
    }
  }

  private void checkObject(String path, ObjectNode object, JsonNode schema) {
    object.properties().removeIf(entry -> entry.getValue().isNull());
    JsonNode properties = schema.path("properties");
    JsonNode others = schema.path("additionalProperties");
    boolean open = schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    for (Map.Entry<String, JsonNode> entry : object.properties()) {
      String at = ResourcePaths.field(path, entry.getKey());
      JsonNode known = properties.get(entry.getKey());
      if (known != null) {
        check(at, entry.getValue(), known);
      } else if (others.isObject()) {
        check(at, entry.getValue(), others);
      } else if (!open) {
        unknown(at, entry.getKey(), properties);
      }
    }
    applyDefaults(path, object, properties);
    for (JsonNode name : schema.path("required")) {
      if (!object.has(name.textValue())) {
        add(
            ResourcePaths.field(path, name.textValue()),
            "missing",
            descriptionOf(properties, name));
      }
    }
  }

  private void applyDefaults(String path, ObjectNode object, JsonNode properties) {
    for (Map.Entry<String, JsonNode> property : properties.properties()) {
      JsonNode initial = property.getValue().get("default");
      if (initial != null && !object.has(property.getKey())) {
        JsonNode copy = initial.deepCopy();
        object.set(property.getKey(), copy);
        check(ResourcePaths.field(path, property.getKey()), copy, property.getValue());
      }
    }
  }

  private void checkArray(String path, ArrayNode array, JsonNode schema) {
    checkSize(path, array.size(), schema, "minItems", "maxItems", "entries");
    JsonNode items = schema.path("items");
    for (int i = 0; i < array.size(); i++) {
      check(ResourcePaths.item(path, i), array.get(i), items);
    }
  }

  private void checkText(String path, String text, JsonNode schema) {
    checkSize(
        path,
        text.codePointCount(0, text.length()),
        schema,
        "minLength",
        "maxLength",
        "characters");
    if (schema.has("pattern")
        && !Pattern.compile(schema.get("pattern").textValue()).matcher(text).find()) {
      add(path, quote(text) + " does not match " + schema.get("pattern").textValue(), null);
    }
    if (schema.has("enum")) {
      Set<String> allowed = new TreeSet<>();
      schema.get("enum").forEach(value -> allowed.add(value.asText()));
      if (!allowed.contains(text)) {
        Optional<String> suggestion = Suggestion.hint(text, allowed);
        add(
            path,
            quote(text) + " is not one of " + String.join(", ", allowed),
            suggestion.orElse(null));
      }
    }
  }

  private void checkRange(String path, JsonNode value, JsonNode schema) {
    double number = value.doubleValue();
    if (schema.has("minimum") && number < schema.get("minimum").doubleValue()) {
      add(path, value.asText() + " is less than " + plain(schema.get("minimum")), null);
    }
    if (schema.has("maximum") && number > schema.get("maximum").doubleValue()) {
      add(path, value.asText() + " is more than " + plain(schema.get("maximum")), null);
    }
  }

  private void checkThreshold(String path, JsonNode value) {
    double stored = value.doubleValue();
    boolean retained =
        Double.isFinite(stored)
            && BigDecimal.valueOf(stored)
                    .subtract(value.decimalValue(), MathContext.DECIMAL64)
                    .abs()
                    .doubleValue()
                < THRESHOLD_ERROR_MAX
            && !becomesAnotherShortNumber(value.decimalValue());
    if (!retained && THRESHOLD.matcher(path).find()) {
      add(
          path,
          value.asText() + " would be rounded to " + stored,
          "use at most 15 significant digits, or subtract the threshold in SQL and compare with 0");
    }
  }

  /**
   * Returns whether a number such as 1.0000000000000000001 is rounded to a short number, which an
   * alert cannot recognize as rounded. Generators such as Jsonnet write the double 0.1 as
   * 0.10000000000000001, so the digits of the double itself are accepted.
   */
  private static boolean becomesAnotherShortNumber(BigDecimal written) {
    BigDecimal stored = BigDecimal.valueOf(written.doubleValue()).stripTrailingZeros();
    BigDecimal binary = new BigDecimal(written.doubleValue(), new MathContext(written.precision()));
    return stored.precision() <= DOUBLE_DIGITS
        && stored.compareTo(written) != 0
        && binary.compareTo(written) != 0;
  }

  private void checkSize(
      String path, int size, JsonNode schema, String min, String max, String unit) {
    if (schema.has(min) && size < schema.get(min).asInt()) {
      add(path, "fewer than " + schema.get(min).asInt() + " " + unit, null);
    }
    if (schema.has(max) && size > schema.get(max).asInt()) {
      add(path, size + " " + unit + ", more than " + schema.get(max).asInt(), null);
    }
  }

  private void unknown(String path, String name, JsonNode properties) {
    if (REMOVED_FIELDS.containsKey(path)) {
      add(path, "this field has been removed", REMOVED_FIELDS.get(path));
      return;
    }
    List<String> known = new ArrayList<>();
    for (Iterator<String> names = properties.fieldNames(); names.hasNext(); ) {
      known.add(names.next());
    }
    String others = known.isEmpty() ? null : "valid fields are " + String.join(", ", known);
    add(path, "unknown field", Suggestion.hint(name, known).orElse(others));
  }

  private boolean require(String path, boolean valid, JsonNode value, String expected) {
    if (!valid) {
      wrongType(path, value, expected);
    }
    return valid;
  }

  private void wrongType(String path, JsonNode value, String expected) {
    String actual =
        switch (value.getNodeType()) {
          case OBJECT -> "a map";
          case ARRAY -> "a list";
          case BOOLEAN -> "the boolean " + value.asText();
          case NUMBER -> "the number " + value.asText();
          default -> "a string";
        };
    boolean quotable = expected.startsWith("a string") && value.isValueNode();
    add(
        path,
        "is " + actual + ", not " + expected,
        quotable ? "enclose the value in quotes" : null);
  }

  private static @Nullable String descriptionOf(JsonNode properties, JsonNode name) {
    JsonNode description = properties.path(name.textValue()).get("description");
    return description == null ? null : description.asText();
  }

  private static String plain(JsonNode number) {
    return number.decimalValue().stripTrailingZeros().toPlainString();
  }

  private static String quote(String text) {
    return '"' + Excerpts.of(text, 60) + '"';
  }

  private void add(String path, String message, @Nullable String hint) {
    problems.add(Problem.of(path, message, hint));
  }
}
