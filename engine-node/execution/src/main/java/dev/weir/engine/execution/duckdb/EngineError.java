package dev.weir.engine.execution.duckdb;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.weir.engine.analyzer.function.FunctionException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A parsed DuckDB error, which DuckDB writes as a JSON object of strings. The JDBC driver truncates
 * that JSON if it contains characters outside the Basic Multilingual Plane; in that case only the
 * fields before the cut are available. Immutable.
 */
public final class EngineError {
  private static final JsonFactory JSON = new JsonFactory();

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

  /** Adds the SQLSTATE to the message of a failed cast to JSON, an enum or an interval. */
  public String withSqlState(String shown) {
    if (!type().equals("conversion")) {
      return shown;
    }
    String message = message();
    if (message.startsWith("Malformed JSON") || message.contains("' to ENUM(")) {
      return new FunctionException(FunctionException.INVALID_TEXT, shown).toString();
    }
    return message.contains("' to INTERVAL")
        ? new FunctionException(FunctionException.INVALID_DATETIME_FORMAT, shown).toString()
        : shown;
  }
}
