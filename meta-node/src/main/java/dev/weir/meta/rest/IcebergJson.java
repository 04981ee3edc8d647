package dev.weir.meta.rest;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.weir.contracts.json.InternalJson;
import java.io.IOException;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.rest.RESTSerializers;

/** Serializes and deserializes Iceberg REST messages. Thread-safe. */
final class IcebergJson {
  private static final ObjectMapper MAPPER = mapper();

  private IcebergJson() {}

  private static ObjectMapper mapper() {
    ObjectMapper mapper = new ObjectMapper();
    mapper.setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY);
    mapper.configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);
    mapper.setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);
    RESTSerializers.registerAll(mapper);
    return mapper;
  }

  /**
   * Parses a request body.
   *
   * @throws BadRequestException if the body cannot be parsed as {@code type}
   * @throws IllegalArgumentException if it can be parsed but contains invalid values
   */
  static <T> T read(byte[] body, Class<T> type) {
    try {
      T request = MAPPER.readValue(body, type);
      if (request == null) {
        throw new BadRequestException("The request has no body");
      }
      return request;
    } catch (JsonProcessingException e) {
      if (e.getCause() instanceof IllegalArgumentException invalid) {
        throw invalid;
      }
      throw new BadRequestException(e, "Malformed request: %s", e.getOriginalMessage());
    } catch (IOException | NullPointerException e) {
      throw new BadRequestException(e, "Malformed request: %s", String.valueOf(e.getMessage()));
    }
  }

  static byte[] write(Object response) {
    return InternalJson.writeBytes(MAPPER, response);
  }
}
