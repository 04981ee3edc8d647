package dev.weir.operator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.json.InternalJson;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/**
 * Detects whether a live Kubernetes object has drifted from its desired state. The two are never
 * equal, because the API server adds defaults. A live object is therefore up to date if it contains
 * every desired field and carries the hash of the desired state. The hash detects fields that are
 * no longer desired and must be removed.
 */
public final class Drift {
  static final String HASH = "weir.dev/applied-hash";

  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();

  private Drift() {}

  /** Returns the hex-encoded hash of all desired fields. */
  public static String hash(HasMetadata desired) {
    return Sha256.hex(InternalJson.write(JSON, JSON.convertValue(desired, Map.class)), 16);
  }

  /** Returns whether any field of {@code desired} is missing or different in {@code live}. */
  public static boolean between(HasMetadata desired, HasMetadata live) {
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
   * Returns whether two scalars are equal as strings or as Kubernetes quantities. String comparison
   * ignores the numeric type. Quantity comparison is needed because the API server normalizes
   * values, such as 1000m to 1.
   */
  private static boolean sameScalar(String live, String desired) {
    if (live.equals(desired)) {
      return true;
    }
    if (live.isEmpty() || !(Character.isDigit(desired.charAt(0)) || desired.startsWith("."))) {
      return false;
    }
    try {
      return Quantity.getAmountInBytes(new Quantity(live))
              .compareTo(Quantity.getAmountInBytes(new Quantity(desired)))
          == 0;
    } catch (IllegalArgumentException | ArithmeticException e) {
      return false; // at least one value is not a quantity
    }
  }
}
