package dev.weir.storage.s3;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.storage.StoreRejectedException;
import io.minio.credentials.Credentials;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;

/** Parses the JSON credentials of a container or a credential process. */
final class CredentialDocument {
  private CredentialDocument() {}

  /**
   * Returns credentials with an expiration.
   *
   * @param source a noun phrase for the issuer of the document
   */
  static Credentials parse(JsonNode document, String source) throws StoreRejectedException {
    String id = document.path("AccessKeyId").asText("");
    String secret = document.path("SecretAccessKey").asText("");
    String token = document.path(document.has("Token") ? "Token" : "SessionToken").asText("");
    try {
      Instant expiration =
          document.hasNonNull("Expiration")
              ? ZonedDateTime.parse(document.path("Expiration").asText()).toInstant()
              : null;
      if (!id.isEmpty() && !secret.isEmpty()) {
        return TemporaryCredentials.of(id, secret, token.isEmpty() ? null : token, expiration);
      }
    } catch (DateTimeParseException expected) {
      // Reported like a missing field.
    }
    throw new StoreRejectedException(
        source + " returned no credentials",
        "Check that it returns JSON with AccessKeyId, SecretAccessKey and Expiration.",
        null);
  }
}
