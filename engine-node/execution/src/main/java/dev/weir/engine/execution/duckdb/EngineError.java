package dev.weir.engine.execution.duckdb;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.weir.engine.analyzer.function.FunctionException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A parsed DuckDB error, which DuckDB writes as a JSON object of strings. The JDBC driver truncates
 * that JSON if it contains characters outside the Basic Multilingual Plane; in that case only the
 * fields before the cut are available. Immutable.
 */
public final class EngineError {
  private static final JsonFactory JSON = new JsonFactory();
  private static final String STRING_CAST = "conversion: Could not convert string ['\"]";

  /**
   * The first rule that matches applies. DuckDB has no error codes, so PostgresFunctionsIT pins
   * each of these texts.
   */
  private static final List<StateRule> STATES =
      List.of(
          new StateRule(FunctionException.DIVISION_BY_ZERO, "invalid input: Division by zero"),
          new StateRule(FunctionException.OUT_OF_RANGE, "out of range: Overflow "),
          new StateRule(
              FunctionException.OUT_OF_RANGE,
              "conversion: (Type|Casting value) .* value is out of range"),
          new StateRule(
              FunctionException.DATETIME_OVERFLOW,
              "conversion: (\\w+ field value|Date|Time) out of range"),
          new StateRule(
              FunctionException.INVALID_DATETIME_FORMAT, "conversion: invalid \\w+ field format"),
          new StateRule(
              FunctionException.INVALID_DATETIME_FORMAT,
              STRING_CAST + ".*' to INTERVAL( when casting [^']*+)?$"),
          new StateRule(
              FunctionException.OUT_OF_RANGE,
              STRING_CAST + "[+-]?\\d++(\\.\\d*+)?['\"] to (U?INT\\d|DECIMAL)"),
          new StateRule(FunctionException.INVALID_TEXT, STRING_CAST));

  /** The SQLSTATE of errors whose type and message start with a pattern. */
  private record StateRule(String sqlState, Pattern start) {
    StateRule(String sqlState, String start) {
      this(sqlState, Pattern.compile(start, Pattern.DOTALL));
    }
  }

  private final Map<String, String> fields;

  private EngineError(Map<String, String> fields) {
    this.fields = fields;
  }

  /** Parses an exception. An error raised by the driver itself has a message but no type. */
  public static EngineError of(SQLException failure) {
    String text = String.valueOf(failure.getMessage());
    Map<String, String> fields = new HashMap<>();
    int brace = text.indexOf('{');
    if (brace >= 0) {
      read(text.substring(brace), fields);
    }
    if (!fields.containsKey("exception_type")) {
      fields.put("exception_message", text);
    }
    return new EngineError(fields);
  }

  private static void read(String json, Map<String, String> fields) {
    try (JsonParser parser = JSON.createParser(json)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        if (parser.nextToken().isScalarValue()) {
          fields.put(name, parser.getText());
        } else {
          parser.skipChildren();
        }
      }
    } catch (IOException truncated) {
      fields.putIfAbsent("exception_message", json);
    }
  }

  /** Returns DuckDB's exception type in lower case; empty if the error did not come from DuckDB. */
  public String type() {
    return find("exception_type").toLowerCase(Locale.ROOT);
  }

  /** Returns the error message, which may span several lines. */
  public String message() {
    return find("exception_message");
  }

  /** Returns the value of a field, or an empty string if the field is absent. */
  String find(String field) {
    return fields.getOrDefault(field, "");
  }

  /** Returns the value of a field, or null if the field is absent. */
  @Nullable String orNull(String field) {
    return fields.get(field);
  }

  /** Returns the failure that a function of Weir's library raised, if this is one. */
  public Optional<FunctionException> findRaised() {
    return type().equals("invalid input") ? FunctionException.parse(message()) : Optional.empty();
  }

  /** Adds the SQLSTATE to the message for an error of DuckDB's own casts and arithmetic. */
  public String withSqlState(String shown) {
    String text = type() + ": " + message();
    if (text.startsWith("conversion: Malformed JSON")) {
      return new FunctionException(FunctionException.INVALID_TEXT, shown).toString();
    }
    return STATES.stream()
        .filter(rule -> rule.start().matcher(text).lookingAt())
        .findFirst()
        .map(rule -> FunctionException.withPostgresState(shown, rule.sqlState()))
        .orElse(shown);
  }
}
