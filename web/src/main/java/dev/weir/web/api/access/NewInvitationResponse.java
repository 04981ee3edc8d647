package dev.weir.web.api.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A newly created invitation. This is the only response that contains its secret.
 *
 * @param url the link, with the secret as its fragment
 * @param warnings includes a warning if the caller's token limits the invited user's access
 * @param mailedTo the address to which the link was mailed; null if it was not
 * @param mailProblem why the link could not be mailed; null if it was, or if no mail was requested
 */
public record NewInvitationResponse(
    String url,
    long expiresEpochMillis,
    List<String> warnings,
    @Nullable String mailedTo,
    @Nullable String mailProblem) {
  /** Omits the link, so that the record is safe to log. */
  @Override
  public String toString() {
    return "NewInvitationResponse[…]";
  }
}
