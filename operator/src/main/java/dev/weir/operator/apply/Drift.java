package dev.weir.operator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;

/**
 * Detects whether a live object has drifted from its desired state. The API server adds defaults,
 * so the two are never equal. Instead, the live object must contain every desired field and the
 * hash of the last applied state; without the hash, a field that is no longer desired would never
 * be removed.
 */
final class Drift {
  static final String HASH = "weir.dev/applied-hash";

  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();

  private Drift() {}

  /** Returns the hex-encoded hash of all desired fields. */
  static String hash(HasMetadata desired) {
    try {
      byte[] text =
          JSON.writeValueAsString(JSON.convertValue(desired, Map.class))
              .getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, 16);
    } catch (com.fasterxml.jackson.core.JsonProcessingException | NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // neither failure depends on the object
    }
  }

  /** Returns whether any field of {@code desired} is missing or different in {@code live}. */
  static boolean between(HasMetadata desired, HasMetadata live) {
    return !contains(JSON.valueToTree(live), JSON.valueToTree(desired));
  }

  private static boolean contains(JsonNode live, JsonNode desired) {
    if (desired.isObject()) {
      return desired.properties().stream()
          .allMatch(field -> contains(live.path(field.getKey()), field.getValue()));
    }
    if (desired.isArray()) {
      return desired.size() == live.size() && everyElement(live, desired);
    }
    if (desired.isNull() || desired.asText().isEmpty()) {
      return live.isMissingNode() || live.isNull() || live.asText().isEmpty();
    }
    return desired.equals(live) || sameScalar(live.asText(), desired.asText());
  }

  private static boolean everyElement(JsonNode live, JsonNode desired) {
    for (int i = 0; i < desired.size(); i++) {
      if (!contains(live.path(i), desired.path(i))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Compares scalars as strings, so that numeric types do not matter, and then as quantities, which
   * the API server normalizes.
   */
  private static boolean sameScalar(String live, String desired) {
    if (live.equals(desired)) {
      return true;
    }
    if (live.isEmpty() || !Character.isDigit(desired.charAt(0))) {
      return false;
    }
    try {
      return Quantity.getAmountInBytes(new Quantity(live))
              .compareTo(Quantity.getAmountInBytes(new Quantity(desired)))
          == 0;
    } catch (IllegalArgumentException e) {
      return false; // at least one value is not a quantity
    }
  }
}
