package dev.weir.web.api.access;

import java.util.List;

/**
 * A newly created invitation. This is the only response that contains its secret.
 *
 * @param url the link, with the secret as its fragment
 * @param warnings includes a warning if the caller's token limits the invited user's access
 */
public record NewInvitationResponse(String url, long expiresEpochMillis, List<String> warnings) {
  /** Omits the link, so that the record is safe to log. */
  @Override
  public String toString() {
    return "NewInvitationResponse[…]";
  }
}
