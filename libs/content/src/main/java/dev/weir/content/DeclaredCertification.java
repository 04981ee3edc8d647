package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.database.content.Certification;
import dev.weir.database.content.CertificationRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ObjectId;
import java.util.List;
import java.util.Optional;

/**
 * The certified mark that the annotations of a managed resource declare. They have no effect on
 * other content, so that a copy is not certified.
 */
final class DeclaredCertification {
  private static final String PATH = "metadata.annotations." + ApiGroup.CERTIFIED;

  private DeclaredCertification() {}

  /**
   * Checks that the annotations are valid, and that only an administrator sets them.
   *
   * @throws WeirException INVALID_RESOURCE, PERMISSION_DENIED
   */
  static void check(
      Caller caller, ContentKind kind, JsonNode submitted, Optional<StoredContent> old) {
    String value = submitted.at("/metadata/annotations").path(ApiGroup.CERTIFIED).asText("false");
    if (!value.equals("true") && !value.equals("false")) {
      throw invalid(
          PATH, "is neither \"true\" nor \"false\"", "put a note in " + ApiGroup.CERTIFIED_NOTE);
    }
    Optional<String> note = findNote(submitted);
    if (note.isEmpty()) {
      return;
    }
    if (kind == ContentKind.REPORT) {
      throw invalid(PATH, "a report cannot be certified", "remove the annotation");
    }
    if (note.get().length() > Certification.NOTE_LENGTH_MAX) {
      throw invalid(
          "metadata.annotations." + ApiGroup.CERTIFIED_NOTE,
          "has more than " + Certification.NOTE_LENGTH_MAX + " characters",
          "shorten the note");
    }
    if (!caller.admin()
        && !note.equals(
            old.flatMap(stored -> findNote(ResourceDocument.read(stored.resource()))))) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can certify content.",
          "Remove the annotation " + ApiGroup.CERTIFIED + ", or ask an administrator.");
    }
  }

  /** Updates the mark of a managed resource. A team can only remove it. */
  static void store(Caller caller, StoredContent stored, CertificationRepository marks) {
    ContentSummary summary = stored.summary();
    if (!Teams.mayDeclare(caller) || !summary.identity().declared()) {
      return;
    }
    ObjectId id = new ObjectId(summary.key().kind(), summary.id());
    Optional<String> note = findNote(ResourceDocument.read(stored.resource()));
    if (note.isPresent() && caller.admin()) {
      marks.put(
          caller.tenant(),
          new Certification(id, caller.id(), summary.updatedEpochMillis(), note.get(), true));
    } else if (note.isEmpty()) {
      boolean unused = marks.deleteDeclared(caller.tenant(), id);
    }
  }

  /** Returns the note, which may be an empty string, if the resource declares a mark. */
  private static Optional<String> findNote(JsonNode resource) {
    JsonNode annotations = resource.at("/metadata/annotations");
    return annotations.has(ApiGroup.MANAGED_BY)
            && annotations.path(ApiGroup.CERTIFIED).asText().equals("true")
        ? Optional.of(annotations.path(ApiGroup.CERTIFIED_NOTE).asText().strip())
        : Optional.empty();
  }

  private static WeirException invalid(String path, String message, String hint) {
    return Problems.toException(List.of(Problem.of(path, message, hint)));
  }
}
