package dev.weir.database.session;

/**
 * A stored browser session.
 *
 * @param secretHash SHA-256 of the cookie, in hexadecimal
 * @param tenant the principal's tenant
 * @param principal the signed-in user
 * @param sealedToken the encrypted API token; the cookie holds the key
 * @param createdEpochMillis sign-in time
 * @param expiresEpochMillis expiry time
 */
public record StoredSession(
    String secretHash,
    String tenant,
    String principal,
    String sealedToken,
    long createdEpochMillis,
    long expiresEpochMillis) {
  /** Omits the hash and the token, because records may be logged. */
  @Override
  public String toString() {
    return "StoredSession[tenant=" + tenant + ", principal=" + principal + "]";
  }
}
