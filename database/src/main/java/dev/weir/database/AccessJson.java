package dev.weir.database;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/** {@link OutputAccess} in a column of the metadata DB. */
final class AccessJson {
  private static final ObjectMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private AccessJson() {}

  static @Nullable String write(@Nullable OutputAccess access) {
    return access == null ? null : JSON.valueToTree(access).toString();
  }

  static @Nullable OutputAccess read(@Nullable String json) {
    try {
      return json == null ? null : JSON.readValue(json, OutputAccess.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("stored permissions are not JSON", e);
    }
  }
}
