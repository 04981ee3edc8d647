package dev.weir.web.library;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.Certification;
import dev.weir.database.content.CertificationRepository;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ObjectId;
import dev.weir.web.api.library.CertificationRequest;
import dev.weir.web.api.library.CertificationResponse;
import dev.weir.web.session.Administrators;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Manages the certified marks, which only administrators set. Thread-safe. */
public final class CertificationService {
  private static final String OPERATION = "certify content and tables";

  private final CertificationRepository marks;
  private final ObjectFinder objects;
  private final AuditLog audit;
  private final InstantSource clock;

  public CertificationService(
      CertificationRepository marks, ObjectFinder objects, AuditLog audit, InstantSource clock) {
    this.marks = marks;
    this.objects = objects;
    this.audit = audit;
    this.clock = clock;
  }

  /** Lists the marks of the objects that are visible to the caller, sorted by kind and slug. */
  public List<CertificationResponse> list(Caller caller) {
    List<Certification> all = marks.list(caller.tenant());
    Map<ObjectId, VisibleObject> visible =
        objects.find(caller, all.stream().map(Certification::object).toList());
    return all.stream()
        .filter(mark -> visible.containsKey(mark.object()))
        .map(mark -> toResponse(mark, visible.get(mark.object())))
        .sorted(
            Comparator.comparing(CertificationResponse::kind)
                .thenComparing(CertificationResponse::slug))
        .toList();
  }

  /** Returns the keys of the certified objects that are visible to the caller. */
  public Set<ContentKey> listKeys(Caller caller) {
    return list(caller).stream()
        .map(mark -> new ContentKey(caller.tenant(), mark.kind(), mark.slug()))
        .collect(Collectors.toSet());
  }

  /**
   * Certifies an object in its current state, replacing an earlier mark.
   *
   * @throws WeirException PERMISSION_DENIED, RESOURCE_NOT_FOUND, BAD_REQUEST
   */
  public CertificationResponse put(
      Caller caller, String kind, String slug, @Nullable CertificationRequest request) {
    VisibleObject object = loadUndeclared(caller, kind, slug);
    String note =
        TextFields.limited(
            "note", request == null ? null : request.note(), Certification.NOTE_LENGTH_MAX);
    // Another web server, whose clock may be ahead, can have recorded the last edit.
    long now = Math.max(clock.millis(), editedEpochMillis(object));
    Certification mark = new Certification(object.id(), caller.id(), now, note, false);
    marks.put(caller.tenant(), mark);
    audit.record(
        caller, "certify", object.label() + (note.isEmpty() ? "" : ": " + note), AuditLog.OK);
    return toResponse(mark, object);
  }

  /**
   * Removes the mark of an object, if it has one.
   *
   * @throws WeirException PERMISSION_DENIED, RESOURCE_NOT_FOUND, BAD_REQUEST
   */
  public void delete(Caller caller, String kind, String slug) {
    VisibleObject object = loadUndeclared(caller, kind, slug);
    if (marks.delete(caller.tenant(), object.id())) {
      audit.record(caller, "revoke", "Certification of " + object.label(), AuditLog.OK);
    }
  }

  private VisibleObject loadUndeclared(Caller caller, String kind, String slug) {
    Administrators.require(caller, OPERATION);
    VisibleObject object = objects.load(caller, kind, slug);
    if (marks.list(caller.tenant()).stream()
        .anyMatch(mark -> mark.object().equals(object.id()) && isDeclared(mark, object))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The resource of the " + kind + " '" + slug + "' declares its certification.",
          "Change the annotation " + ApiGroup.CERTIFIED + " at its source.");
    }
    return object;
  }

  /** A pruned object that a user restores is no longer managed. */
  private static boolean isDeclared(Certification mark, VisibleObject object) {
    return mark.declared() && object.content() != null && object.content().identity().declared();
  }

  private static long editedEpochMillis(VisibleObject object) {
    return object.content() == null ? 0 : object.content().authorship().epochMillis();
  }

  private static CertificationResponse toResponse(Certification mark, VisibleObject object) {
    return new CertificationResponse(
        object.id().kind(),
        object.slug(),
        Ids.name(mark.certifiedById()),
        mark.epochMillis(),
        mark.note(),
        isDeclared(mark, object),
        editedEpochMillis(object) > mark.epochMillis());
  }
}
