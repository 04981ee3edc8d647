package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.DraftMark;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.FolderGrants;
import dev.weir.database.content.FolderRepository;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the folder of a saved object. A move that changes the inherited grants changes the
 * object's sharing, which only its owner and administrators may do. Thread-safe.
 */
record FolderRule(FolderRepository folders, UserDirectory users) {
  /** An object's folder, and the grants that it inherits there. */
  record Placement(@Nullable String folder, FolderGrants grants) {}

  /**
   * Returns the placement of a resource.
   *
   * @param authorIds the users who made the change; any of them may have changed the folder
   * @throws WeirException PERMISSION_DENIED, or INVALID_RESOURCE if the move would publish the
   *     object by omission
   */
  Placement place(
      Caller caller,
      List<String> authorIds,
      JsonNode resource,
      ContentValidation validation,
      Optional<StoredContent> stored) {
    // A draft names the folder of its source, but must stay private.
    String folder = isDraft(resource, stored) ? null : validation.folder();
    FolderGrants after = folders.load(caller.tenant(), folder);
    Optional<ContentSummary> old = stored.map(StoredContent::summary);
    FolderGrants before = old.map(ContentSummary::inherited).orElse(FolderGrants.NONE);
    if (before.lists().keySet().equals(after.lists().keySet())) {
      return new Placement(folder, after);
    }
    for (String id : Stream.concat(Stream.of(caller.id()), authorIds.stream()).toList()) {
      Caller mover =
          (id.equals(caller.id()) ? Optional.of(caller) : users.find(caller.tenant(), id))
              .filter(user -> old.isEmpty() || old.get().isOwnedBy(user))
              .orElseThrow(FolderRule::notOwner);
      if (!after.mayAdd(mover)) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            mover.principal() + " may not add content to the folder '" + folder + "'.",
            "Choose another folder, or ask an administrator for 'can edit' on the folder.");
      }
    }
    if (after.applyTo(validation.sharing()).audience() == Sharing.Audience.EVERYONE
        && !resource.path("spec").has("visibility")) {
      throw Problems.toException(
          List.of(
              Problem.of(
                  "spec.visibility",
                  "missing, but the object leaves a restricted folder",
                  "set it to Private or Everyone, or leave spec.folder unchanged")));
    }
    return new Placement(folder, after);
  }

  /** Records a creation or move that changes the inherited grants. */
  static void audit(
      AuditLog audit, Caller caller, Optional<StoredContent> old, ContentSummary saved) {
    FolderGrants before = old.map(stored -> stored.summary().inherited()).orElse(FolderGrants.NONE);
    if (!before.lists().keySet().equals(saved.inherited().lists().keySet())) {
      String label = ObjectLabel.of(saved.key().kind(), saved.key().slug());
      String from = old.map(stored -> stored.summary().folder()).orElse("");
      audit.record(
          caller,
          "share",
          "%s: moved from folder '%s' to '%s'"
              .formatted(label, from, Objects.requireNonNullElse(saved.folder(), "")),
          AuditLog.OK);
    }
  }

  /** Editors omit the mark of a draft, which only an applier removes. */
  private static boolean isDraft(JsonNode resource, Optional<StoredContent> stored) {
    return !resource.at("/metadata/annotations").has(ApiGroup.MANAGED_BY)
        && (DraftMark.isDraft(resource)
            || stored
                .filter(old -> DraftMark.isDraft(ResourceDocument.read(old.resource())))
                .isPresent());
  }

  private static WeirException notOwner() {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "Only the owner or an administrator may move an object into or out of a restricted folder.",
        "Leave 'folder' unchanged, or ask the owner to move it.");
  }
}
