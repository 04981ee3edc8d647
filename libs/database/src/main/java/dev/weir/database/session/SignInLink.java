package dev.weir.database.session;

/**
 * A mailed link with which a user signs in once.
 *
 * @param secretHash the SHA-256 hash of the link's secret
 * @param addressHash the SHA-256 hash of the lowercase address that received the link
 */
public record SignInLink(
    String secretHash,
    String tenant,
    String userId,
    String addressHash,
    long expiresEpochMillis,
    State state) {

  /** Whether a link can still be used, apart from its expiration. */
  public enum State {
    PENDING,
    USED,
    REVOKED
  }
}
