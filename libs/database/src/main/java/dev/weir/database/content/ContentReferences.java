package dev.weir.database.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves the references between reports, dashboards, notebooks and models. A name is bound to an
 * ID when it is first saved, and then stands for that object only. A declared resource also follows
 * the name, but only to declared content or to shared content of its own owner. Checks no
 * privileges. Thread-safe.
 */
public final class ContentReferences {
  private final ContentRepository contents;

  public ContentReferences(ContentRepository contents) {
    this.contents = contents;
  }

  /** Finds the object that a name stands for. */
  public Optional<ContentSummary> find(Referrer referrer, ContentName name) {
    return find(referrer, name, contents::find, StoredContent::summary).map(StoredContent::summary);
  }

  /**
   * Like the other overload, but reads objects through {@code lookup}, such as a cache. Queries the
   * database only if the object no longer has the name.
   */
  public <T> Optional<T> find(
      Referrer referrer,
      ContentName name,
      Function<ContentKey, Optional<T>> lookup,
      Function<T, ContentSummary> summary) {
    for (ContentKey key : name.listKeys(referrer.key())) {
      Optional<T> holder = lookup.apply(key);
      if (holder.isPresent() && referrer.accepts(name, summary.apply(holder.get()))) {
        ContentSummary found = summary.apply(holder.get());
        return found.identity().declared() || found.id().equals(referrer.references().get(name))
            ? holder
            : findBound(referrer, name, lookup, summary).or(() -> holder);
      }
    }
    return findBound(referrer, name, lookup, summary);
  }

  private <T> Optional<T> findBound(
      Referrer referrer,
      ContentName name,
      Function<ContentKey, Optional<T>> lookup,
      Function<T, ContentSummary> summary) {
    String id = referrer.findId(name).orElse(null);
    return id == null
        ? Optional.empty()
        : contents
            .findKey(referrer.key().tenant(), id)
            .flatMap(lookup)
            .filter(found -> summary.apply(found).id().equals(id));
  }

  /**
   * Returns the ID for each name in a resource. A name whose object is gone stays bound to it.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if a new name stands for no object
   */
  public Map<ContentName, String> bind(Referrer draft, JsonNode resource) {
    Map<ContentName, String> ids = new HashMap<>();
    for (ContentName name : ContentName.listIn(resource)) {
      ids.put(
          name,
          find(draft, name)
              .map(ContentSummary::id)
              .or(() -> draft.findId(name))
              .or(() -> findLinkTarget(draft, name, resource))
              .orElseThrow(() -> unresolved(draft, name)));
    }
    return ids;
  }

  /**
   * Dashboards can link to each other and to themselves, so the target of a link may not be stored
   * yet. The dashboard's validation decides whether that is allowed.
   */
  private static Optional<String> findLinkTarget(
      Referrer draft, ContentName name, JsonNode resource) {
    if (name.kind() != draft.key().kind()) {
      return Optional.empty();
    }
    return Optional.of(
        name.listKeys(draft.key()).contains(draft.key())
            ? resource.at("/metadata/uid").asText()
            : Referrer.PENDING);
  }

  /** Lists the objects of a kind that refer to {@code target}. */
  public List<ContentSummary> listReferrers(ContentKind kind, ContentSummary target) {
    return contents.list(target.key().tenant(), kind).stream()
        .filter(summary -> refersTo(Referrer.of(summary), target))
        .toList();
  }

  private boolean refersTo(Referrer referrer, ContentSummary target) {
    return referrer.references().entrySet().stream()
        .filter(
            bound ->
                bound.getValue().equals(target.id())
                    || bound.getKey().listKeys(referrer.key()).contains(target.key()))
        .flatMap(bound -> find(referrer, bound.getKey()).stream())
        .anyMatch(found -> found.id().equals(target.id()));
  }

  /** Creates the error for a name that {@link #find} does not resolve. */
  public WeirException unresolved(Referrer referrer, ContentName name) {
    String kind = name.kind().label();
    String subject =
        "The %s '%s' of this %s".formatted(kind, name.name(), referrer.key().kind().label());
    String id = referrer.findId(name).orElse(null);
    List<ContentKey> keys = name.listKeys(referrer.key());
    if (id != null && contents.isInTrash(referrer.key().tenant(), id)) {
      return notFound(
          subject + " is in the trash.",
          "Restore it, or ask its owner to, or choose another " + kind + ".");
    }
    if (id != null) {
      return notFound(subject + " was deleted.", replacementHint(referrer, kind));
    }
    Optional<StoredContent> holder =
        referrer.declared()
            ? keys.stream().flatMap(key -> contents.find(key).stream()).findFirst()
            : Optional.empty();
    if (holder.filter(found -> found.summary().ownerId().equals(referrer.ownerId())).isPresent()) {
      return notFound(
          subject + " is private and is not declared.",
          "Change the visibility of the " + kind + ", or declare it as a resource too.");
    }
    if (holder.isPresent()) {
      return notFound(
          subject + " belongs to another user and is not declared.",
          replacementHint(referrer, kind));
    }
    return missing(
        name.kind(), name.kind() == ContentKind.MODEL ? name.name() : keys.getFirst().slug());
  }

  /** Creates the error for an object that does not exist or is hidden, without revealing which. */
  public static WeirException missing(ContentKind kind, String name) {
    return kind == ContentKind.MODEL
        ? notFound(
            "There is no model '" + name + "', or it is not shared with you.",
            "Create or restore the model, ask its owner to share it, or choose another source.")
        : notFound(
            "There is no " + kind.label() + " '" + name + "'.",
            "List the available names with GET /api/v1/" + kind.label() + "s.");
  }

  private static String replacementHint(Referrer referrer, String kind) {
    if (referrer.declared()) {
      return "Declare the " + kind + " as a resource too, or name another one.";
    }
    return "A new "
        + kind
        + " of that name does not replace it. "
        + (referrer.key().kind() == ContentKind.REPORT
            ? "Choose other content, or create the report again."
            : "Save the dashboard without the model's charts, then add them again.");
  }

  private static WeirException notFound(String message, String hint) {
    return new WeirException(ErrorCode.RESOURCE_NOT_FOUND, message, hint);
  }
}
