package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Principal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Explains that unattended work stops when its author's roles from the identity provider expire.
 */
public final class RoleExpiry {
  private RoleExpiry() {}

  /**
   * Refuses unattended work of a user who has only a part of the usual roles, because it could
   * silently produce fewer rows.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public static void requireCurrent(Principal user) {
    if (user.getGroupsExpired()) {
      // Run histories and failure emails omit the hint.
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The job runs as %s, whose roles from the identity provider have expired. It runs again after that user signs in."
              .formatted(user.getName()),
          remedy(user));
    }
  }

  /**
   * Like {@link #requireCurrent}, for the author of a view or model that limits another user's
   * work. An administrator limits nothing, whatever roles have expired.
   */
  public static void requireCurrentAuthor(Principal author, Caller caller) {
    if (author.getGroupsExpired() && !author.getAdmin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The statement runs with the permissions of its author %s, whose roles from the identity provider have expired."
              .formatted(caller.describeAuthor(author.getId())),
          "Ask that user to sign in, or change the object that this user last changed, to become its author.");
    }
  }

  /** Returns the warning for an author's schedules; empty if they do not depend on a sign-in. */
  public static Optional<String> findWarning(Principal user) {
    if (user.getGroupsExpiryMillis() == 0) {
      return Optional.empty();
    }
    Instant time =
        Instant.ofEpochMilli(user.getGroupsExpiryMillis()).truncatedTo(ChronoUnit.SECONDS);
    return Optional.of(
        user.getGroupsExpired()
            ? "The schedules of %s stopped at %s, when the roles from the identity provider expired. They resume after that user signs in. %s"
                .formatted(user.getName(), time, remedy(user))
            : "The schedules of %s stop at %s, when the roles from the identity provider expire, unless that user signs in again. %s"
                .formatted(user.getName(), time, remedy(user)));
  }

  private static String remedy(Principal user) {
    return (user.getRenewalFailure().isEmpty()
            ? "For automatic renewal, ask an administrator to allow refresh tokens ('offline_access' in spec.auth.oidc.scopes), and sign in again."
            : "Automatic renewal failed. " + user.getRenewalFailure())
        + " A schedule that is created with the token of a ServiceUser needs no sign-in.";
  }
}
