package dev.weir.web.api.access;

/**
 * The credential of a request that reads or accepts an invitation.
 *
 * @param secret the fragment of the invitation's link
 */
public record InvitationSecret(String secret) {
  /** Omits the secret, so that the record is safe to log. */
  @Override
  public String toString() {
    return "InvitationSecret[…]";
  }
}
