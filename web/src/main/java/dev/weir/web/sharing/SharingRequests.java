package dev.weir.web.sharing;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.Patterns;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.ContentPrivilege;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.api.sharing.SharingRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates sharing requests. Pure functions. */
final class SharingRequests {
  private SharingRequests() {}

  /**
   * Returns the grants of a request, which is then known to have a visibility.
   *
   * @throws WeirException BAD_REQUEST
   */
  static List<ContentGrant> toGrants(@Nullable SharingRequest request) {
    if (request == null || request.visibility() == null || request.grants() == null) {
      throw badRequest("The request must contain both 'visibility' and 'grants'.");
    }
    if (request.grants().size() > ContentGrant.GRANTS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "An object can be shared with at most " + ContentGrant.GRANTS_MAX + " users and roles.",
          "Share it with a role instead of its members.");
    }
    return request.grants().stream().map(SharingRequests::toGrant).toList();
  }

  private static ContentGrant toGrant(@Nullable SharingGrant grant) {
    if (grant == null || (grant.user() == null) == (grant.role() == null)) {
      throw badRequest("A grant must contain exactly one of 'user' and 'role'.");
    }
    String name = Objects.requireNonNullElse(grant.user(), grant.role());
    if (name.isEmpty()
        || name.length() > Patterns.IDENTIFIER_MAX
        || name.chars().anyMatch(Character::isISOControl)) {
      throw badRequest(
          "The name in a grant must have 1 to "
              + Patterns.IDENTIFIER_MAX
              + " characters and no control characters.");
    }
    ContentPrivilege privilege = grant.editor() ? ContentPrivilege.UPDATE : ContentPrivilege.SELECT;
    return new ContentGrant(grant.user(), grant.role(), List.of(privilege));
  }

  private static WeirException badRequest(String message) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        message,
        "Send {\"visibility\": \"Private\", \"grants\": [{\"user\": \"…\", \"editor\": false}]}.");
  }
}
