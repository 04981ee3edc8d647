package dev.weir.types;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON as input values, and writes them back. Numbers keep all of their digits, and a
 * repeated name is an error.
 */
public final class JsonValues {
  /** The maximum nesting of arrays and objects. */
  public static final int DEPTH_MAX = 64;

  /** Characters of an integer that always fits in a long. */
  private static final int LONG_CHARACTERS = 18;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CHARSET_DETECTION)
          // Python writes NaN and Infinity without quotes.
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
          .build();

  private JsonValues() {}

  /** Opens a parser over bytes, which must be UTF-8. */
  public static JsonParser open(byte[] json, int offset, int length) throws IOException {
    // Jackson decodes overlong sequences and surrogates without an error.
    if (!ScalarValues.isUtf8(json, offset, length)) {
      throw new InvalidValueException(ErrorCode.BAD_REQUEST, "the row is not valid UTF-8");
    }
    return FACTORY.createParser(json, offset, length);
  }

  static @Nullable Object parse(String json) {
    try (JsonParser parser = FACTORY.createParser(json)) {
      parser.nextToken();
      Object value = read(parser);
      requireEnd(parser);
      return value;
    } catch (IOException malformed) {
      throw malformed(malformed);
    }
  }

  /** Returns whether the text is one JSON value. Names may repeat. */
  public static boolean isValid(String json) {
    try (JsonParser parser = FACTORY.createParser(json)) {
      return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
    } catch (IOException malformed) {
      return false;
    }
  }

  /** Reads the value that starts at the parser's current token. */
  public static @Nullable Object read(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT ->
          parser.getTextLength() <= LONG_CHARACTERS
              ? (Object) parser.getLongValue()
              : new NumberLiteral(parser.getText());
      case VALUE_NUMBER_FLOAT -> new NumberLiteral(parser.getText());
      case START_ARRAY -> readArray(parser);
      case START_OBJECT -> readObject(parser);
      case null, default ->
          throw new InvalidValueException(ErrorCode.BAD_REQUEST, "invalid JSON: no value");
    };
  }

  private static List<@Nullable Object> readArray(JsonParser parser) throws IOException {
    List<@Nullable Object> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(read(parser));
    }
    return elements;
  }

  private static Map<String, @Nullable Object> readObject(JsonParser parser) throws IOException {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      if (members.containsKey(name)) {
        throw ValueConverter.repeated(name);
      }
      parser.nextToken();
      members.put(name, read(parser));
    }
    return members;
  }

  public static void requireEnd(JsonParser parser) throws IOException {
    if (parser.nextToken() != null) {
      throw new InvalidValueException(ErrorCode.BAD_REQUEST, "invalid JSON: more than one value");
    }
  }

  public static InvalidValueException malformed(IOException failure) {
    String message =
        failure instanceof JsonProcessingException syntax
            ? syntax.getOriginalMessage()
            : failure.getMessage();
    // Jackson appends the names of its own settings and a description of the source.
    String cause =
        String.valueOf(message)
            .replaceAll(", from `[^`]*`| \\((start marker|for \\w+ starting) at .*", "");
    return new InvalidValueException(ErrorCode.BAD_REQUEST, "invalid JSON: " + cause);
  }

  /** Formats an input value as JSON. Binary values become Base64 strings. */
  public static String format(@Nullable Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = FACTORY.createGenerator(text)) {
      write(value, generator);
    } catch (IOException failure) {
      throw malformed(failure);
    }
    return text.toString();
  }

  private static void write(@Nullable Object value, JsonGenerator out) throws IOException {
    switch (value) {
      case null -> out.writeNull();
      case Boolean flag -> out.writeBoolean(flag);
      case Double number -> out.writeNumber(number);
      case Float number -> out.writeNumber(number);
      case Number _, NumberLiteral _ -> out.writeNumber(value.toString());
      case byte[] bytes -> out.writeBinary(bytes);
      case JsonNode node -> out.writeRawValue(node.toString());
      case Map<?, ?> map -> write(MapEntries.of(map), out);
      case MapEntries entries -> {
        out.writeStartObject();
        for (int i = 0; i < entries.keys().size(); i++) {
          out.writeFieldName(String.valueOf(entries.keys().get(i)));
          write(entries.values().get(i), out);
        }
        out.writeEndObject();
      }
      case List<?> elements -> {
        out.writeStartArray();
        for (Object element : elements) {
          write(element, out);
        }
        out.writeEndArray();
      }
      default -> out.writeString(value.toString());
    }
  }
}
