package dev.weir.engine.federation.lake;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.CredentialKeys;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials of an Iceberg or Bucket connection.
 *
 * @param values the values by {@link CredentialKeys key}; none is empty, except for the CA in a
 *     request to remove it
 */
public record ConnectionCredentials(String connection, Map<String, String> values) {
  private static final int JSON_LENGTH_MAX = 65_536;

  public ConnectionCredentials {
    values = Map.copyOf(values);
  }

  /**
   * Parses a JSON object of strings.
   *
   * @throws WeirException BAD_REQUEST, which quotes none of the input
   */
  public static ConnectionCredentials parse(String connection, String json) {
    Map<String, String> values = new HashMap<>();
    for (Map.Entry<String, JsonNode> entry :
        readObject(json).orElseThrow(ConnectionCredentials::invalid).properties()) {
      JsonNode value = entry.getValue();
      if (!CredentialKeys.ALL.contains(entry.getKey())
          || !value.isTextual()
          || (value.asText().isBlank() && !entry.getKey().equals(CredentialKeys.CA))) {
        throw invalid();
      }
      values.put(entry.getKey(), value.asText().strip());
    }
    return new ConnectionCredentials(connection, values);
  }

  private static Optional<JsonNode> readObject(String json) {
    try {
      return json.length() > JSON_LENGTH_MAX
          ? Optional.empty()
          : Optional.of(JsonMappers.STRICT.readTree(json)).filter(JsonNode::isObject);
    } catch (JsonProcessingException mayQuoteSecret) {
      return Optional.empty();
    }
  }

  public Optional<String> find(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /**
   * Returns the value of a key.
   *
   * @throws WeirException UNAVAILABLE
   */
  public String require(String key) {
    return find(key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAVAILABLE,
                    "the credentials of the connection " + connection + " have no " + key,
                    "Add the key "
                        + key
                        + " to its secret, or enter the credentials under Administration > Connections."));
  }

  /** Removes the values from a server's or library's message. */
  public String redact(String text) {
    String redacted = text;
    // Longest first, because one value may contain another.
    for (String value :
        values.values().stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList()) {
      redacted =
          redacted
              .replace(value, "***")
              .replace(URLEncoder.encode(value, StandardCharsets.UTF_8), "***");
    }
    return redacted;
  }

  /** Omits the values, because records may be logged. */
  @Override
  public String toString() {
    return "ConnectionCredentials[" + connection + "]";
  }

  private static WeirException invalid() {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "the credentials must be a JSON object of non-empty strings with known keys, of at most "
            + JSON_LENGTH_MAX
            + " characters",
        "Use the keys " + String.join(", ", CredentialKeys.ALL) + ".");
  }
}
