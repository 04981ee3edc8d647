package dev.weir.engine.stream.kafka;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A value as Kafka Connect's JSON converter writes it.
 *
 * @param schema the value's Connect schema; a missing node with {@code schemas.enable=false}
 */
record ConnectJson(JsonNode value, JsonNode schema) {
  private static final ObjectReader JSON =
      JsonMappers.EXACT_DECIMALS
          .reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  static ConnectJson withoutSchema(JsonNode value) {
    return new ConnectJson(value, MissingNode.getInstance());
  }

  /**
   * Parses a record's key or value.
   *
   * @throws WeirException BAD_REQUEST
   */
  static ConnectJson parse(byte[] bytes) {
    try {
      JsonNode root = JSON.readTree(text(bytes));
      return root.size() == 2 && root.has("schema") && root.has("payload")
          ? new ConnectJson(root.get("payload"), root.get("schema"))
          : withoutSchema(root);
    } catch (JsonProcessingException e) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "malformed JSON: " + e.getOriginalMessage());
    } catch (NumberFormatException e) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "a number's exponent is out of range");
    }
  }

  /**
   * Decodes UTF-8.
   *
   * @throws WeirException BAD_REQUEST
   */
  static String text(byte[] bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "the record is not valid UTF-8");
    }
  }

  /** Returns whether the value exists and is not null. */
  boolean isPresent() {
    return !value.isMissingNode() && !value.isNull();
  }

  /** Returns a field of a struct. */
  ConnectJson field(String name) {
    for (JsonNode field : schema.path("fields")) {
      if (name.equals(field.path("field").textValue())) {
        return new ConnectJson(value.path(name), field);
      }
    }
    return withoutSchema(value.path(name));
  }

  /** Returns a field of a struct, preferring the exact name. */
  ConnectJson fieldIgnoringCase(String name) {
    if (!value.has(name)) {
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        if (field.getKey().equalsIgnoreCase(name)) {
          return field(field.getKey());
        }
      }
    }
    return field(name);
  }

  /** Returns the name of the value's logical type, such as {@code io.debezium.time.Date}. */
  String logicalType() {
    return schema.path("name").asText("");
  }
}
