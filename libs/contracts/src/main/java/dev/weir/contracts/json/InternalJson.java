package dev.weir.contracts.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON that Weir itself produces, such as job arguments and stored documents. A
 * failure is a bug or corrupt data, so all methods throw {@link IllegalStateException}. Not for
 * user input, whose errors need a code and a hint.
 */
public final class InternalJson {
  private InternalJson() {}

  public static String write(ObjectMapper mapper, @Nullable Object value) {
    try {
      return mapper.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a value as JSON", e);
    }
  }

  public static byte[] writeBytes(ObjectMapper mapper, Object value) {
    try {
      return mapper.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a value as JSON", e);
    }
  }

  public static <T> T read(ObjectMapper mapper, String json, Class<T> type) {
    try {
      return mapper.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("stored JSON is not a valid " + type.getSimpleName(), e);
    }
  }

  public static <T> T read(ObjectMapper mapper, String json, TypeReference<T> type) {
    try {
      return mapper.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("stored JSON is not a valid " + type.getType(), e);
    }
  }

  public static <T> T read(ObjectMapper mapper, JsonNode tree, Class<T> type) {
    try {
      return mapper.treeToValue(tree, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("stored JSON is not a valid " + type.getSimpleName(), e);
    }
  }

  public static JsonNode readTree(ObjectMapper mapper, String json) {
    try {
      return mapper.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored document is not valid JSON", e);
    }
  }
}
