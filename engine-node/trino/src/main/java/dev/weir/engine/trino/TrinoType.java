package dev.weir.engine.trino;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps Trino's types to the SQL types in which Weir returns results. Stateless. */
final class TrinoType {
  /** Trino's type of an untyped NULL or parameter. */
  static final String UNKNOWN = "unknown";

  private static final int MICRO_DIGITS = 6;
  private static final Pattern NUMBERS = Pattern.compile("\\(([0-9, ]+)\\)");

  /** The keys that the client protocol does not encode reversibly. */
  private static final Set<String> UNREADABLE_KEYS = Set.of("array", "map", "row", "varbinary");

  private TrinoType() {}

  /**
   * Returns the result columns for the {@code columns} field of a response.
   *
   * @throws WeirException TYPE_MISMATCH if a type has no equivalent
   */
  static List<ResultColumn> columns(JsonNode columns) {
    List<ResultColumn> result = new ArrayList<>();
    for (JsonNode column : columns) {
      String name = column.path("name").asText();
      try {
        result.add(new ResultColumn(name, of(column.path("typeSignature")), true));
      } catch (IllegalArgumentException e) {
        throw new WeirException(
            ErrorCode.TYPE_MISMATCH,
            "the column "
                + name
                + " has the Trino type "
                + column.path("type").asText()
                + ", which Weir cannot return",
            "Cast the column to VARCHAR, VARBINARY or JSON.",
            e);
      }
    }
    return result;
  }

  /** Returns the SQL type of a parameter; UNKNOWN unless the Trino type is a scalar type. */
  static String ofParameter(String trinoType) {
    Matcher numbers = NUMBERS.matcher(trinoType);
    List<Long> arguments =
        numbers.find()
            ? Stream.of(numbers.group(1).split(", ?")).map(Long::valueOf).toList()
            : List.of();
    String type = trinoType.equals(UNKNOWN) ? null : scalar(numbers.replaceAll(""), arguments);
    return type == null ? "UNKNOWN" : type;
  }

  private static String of(JsonNode signature) {
    String raw = signature.path("rawType").asText();
    List<JsonNode> arguments =
        signature.path("arguments").valueStream().map(argument -> argument.path("value")).toList();
    String type =
        switch (raw) {
          case "array" -> of(arguments.getFirst()) + "[]";
          case "map" ->
              UNREADABLE_KEYS.contains(arguments.getFirst().path("rawType").asText())
                  ? null
                  : "MAP(" + of(arguments.getFirst()) + ", " + of(arguments.getLast()) + ")";
          case "row" -> struct(arguments);
          default -> scalar(raw, arguments.stream().map(JsonNode::asLong).toList());
        };
    if (type == null) {
      throw new IllegalArgumentException("no SQL type for " + raw);
    }
    return type;
  }

  private static @Nullable String struct(List<JsonNode> fields) {
    StringJoiner members = new StringJoiner(", ", "STRUCT(", ")");
    Set<String> names = new HashSet<>();
    for (JsonNode field : fields) {
      String name = field.path("fieldName").path("name").asText("field" + names.size());
      if (!names.add(name.toLowerCase(Locale.ROOT))) {
        return null;
      }
      members.add(SqlText.name(name) + " " + of(field.path("typeSignature")));
    }
    return members.toString();
  }

  private static @Nullable String scalar(String raw, List<Long> arguments) {
    boolean micros = arguments.isEmpty() || arguments.getFirst() <= MICRO_DIGITS;
    return switch (raw) {
      case "boolean",
          "tinyint",
          "smallint",
          "integer",
          "bigint",
          "double",
          "date",
          "uuid",
          "json",
          "timestamp with time zone" ->
          raw.toUpperCase(Locale.ROOT);
      case "real" -> "FLOAT";
      case "decimal" -> "DECIMAL(" + arguments.getFirst() + "," + arguments.getLast() + ")";
      // Arrow has no time with an offset, so it is returned as text.
      case "varchar", "char", "ipaddress", "time with time zone" -> "VARCHAR";
      case "varbinary" -> "BLOB";
      case "time" -> micros ? "TIME" : "TIME_NS";
      case "timestamp" -> micros ? "TIMESTAMP" : "TIMESTAMP_NS";
      case "interval day to second",
          "interval year to month",
          "INTERVAL DAY TO SECOND",
          "INTERVAL YEAR TO MONTH" ->
          "INTERVAL";
      case UNKNOWN -> "INTEGER";
      default -> null;
    };
  }
}
