package dev.weir.web.api.access;

import java.util.List;

/**
 * A newly created API token. This is the only response that contains the secret.
 *
 * @param id identifies the token for revocation
 * @param token the secret, sent as {@code Authorization: Bearer TOKEN}
 * @param user the user that the token authenticates
 * @param label user-defined label; may be empty
 * @param warnings includes a warning if the requested lifetime was shortened
 */
public record NewTokenResponse(
    String id,
    String token,
    String user,
    String label,
    long createdEpochMillis,
    long expiresEpochMillis,
    List<String> warnings) {
  /** Returns a string without the secret token, so that it is safe to log. */
  @Override
  public String toString() {
    return "NewTokenResponse[id=" + id + ", user=" + user + ", token=…]";
  }
}
