package dev.weir.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Sharing;
import dev.weir.database.identity.ContentKey;
import java.util.List;
import java.util.OptionalLong;

/**
 * Authorizes access to stored content. No error reveals the title or the owner of a private object.
 * Pure functions.
 */
public final class ContentPermissions {
  private ContentPermissions() {}

  /**
   * Checks that the caller may view the object.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if it is private, otherwise PERMISSION_DENIED
   */
  static void checkReader(Caller caller, ContentSummary summary) {
    if (summary.mayRead(caller)) {
      return;
    }
    if (summary.isHiddenFrom(caller)) {
      throw ContentWriter.notFound(summary.key());
    }
    throw new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The " + summary.key().kind().label() + " is not shared with you.",
        "Ask the object's owner, " + summary.owner() + ", or an administrator for access.");
  }

  /**
   * Checks that the caller is the object's owner or an administrator.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if it is private, otherwise PERMISSION_DENIED
   */
  public static void checkOwner(Caller caller, ContentSummary summary) {
    if (summary.isOwnedBy(caller)) {
      return;
    }
    if (summary.isHiddenFrom(caller)) {
      throw ContentWriter.notFound(summary.key());
    }
    throw new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The "
            + summary.key().kind().label()
            + " '"
            + summary.key().slug()
            + "' belongs to "
            + (summary.mayRead(caller) ? summary.owner() : "another user")
            + ".",
        "Ask the owner or an administrator to make the change, or save the object under "
            + "another name.");
  }

  /**
   * Checks that the caller may replace the object. Only the owner or an administrator may change
   * its sharing.
   *
   * @param wanted the new sharing, by name
   * @param expectedVersion 0 if the caller intends to create an object
   */
  static void checkEditor(
      Caller caller, ContentSummary old, Sharing wanted, OptionalLong expectedVersion) {
    checkNotUsersObject(caller, old);
    boolean creating = expectedVersion.equals(OptionalLong.of(0));
    if (creating && !old.mayRead(caller)) {
      throw nameUnavailable(ErrorCode.COMMIT_CONFLICT, old.key());
    }
    if (expectedVersion.isEmpty() && old.isHiddenFrom(caller)) {
      throw nameUnavailable(ErrorCode.PERMISSION_DENIED, old.key());
    }
    if (!old.mayEdit(caller)) {
      checkOwner(caller, old);
    }
    if (!creating && !old.isOwnedBy(caller) && !old.sharing().names().equals(wanted)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Sharing of the "
              + old.key().kind().label()
              + " can only be changed by its owner, "
              + old.owner()
              + ".",
          "Leave 'visibility' and 'grants' unchanged, or ask the owner or an administrator.");
    }
  }

  /**
   * Checks that a private object is not replaced by a resource without {@code visibility}, which
   * would publish it by omission.
   */
  static void checkVisibilityStated(ContentSummary old, boolean stated) {
    if (!stated && old.sharing().audience() == Sharing.Audience.PRIVATE) {
      throw Problems.toException(
          List.of(
              Problem.of(
                  "spec.visibility",
                  "missing, but the existing %s '%s' of %s is private"
                      .formatted(old.key().kind().label(), old.key().slug(), old.owner()),
                  "set it to Private or Everyone to replace that object, or use another name")));
    }
  }

  /** A team's resource never replaces a user's object, even one that its role may edit. */
  private static void checkNotUsersObject(Caller caller, ContentSummary old) {
    if (Teams.isTeam(caller.id()) && !old.isOwnedBy(caller)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "A user has saved a %s under the name '%s'."
              .formatted(old.key().kind().label(), old.key().slug()),
          "Rename the resource, or ask an administrator to move that object to the trash, from"
              + " which its owner can restore it under another name.");
    }
  }

  private static WeirException nameUnavailable(ErrorCode code, ContentKey key) {
    return new WeirException(
        code,
        "The name '" + key.slug() + "' is not available.",
        "Save the " + key.kind().label() + " under another name.");
  }
}
