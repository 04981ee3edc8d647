package dev.weir.database.session;

/**
 * A stored invitation, with which one user signs in once.
 *
 * @param secretHash SHA-256 of the link's secret, in hexadecimal
 * @param userId the invited user
 * @param createdBy the ID of the administrator who created it
 * @param parentTokenId the token with which the administrator created it
 */
public record Invitation(
    String secretHash,
    String tenant,
    String userId,
    String createdBy,
    String parentTokenId,
    long createdEpochMillis,
    long expiresEpochMillis,
    State state) {
  /** The states of an invitation. An expired invitation remains pending. */
  public enum State {
    PENDING,
    ACCEPTED,
    REVOKED
  }
}
