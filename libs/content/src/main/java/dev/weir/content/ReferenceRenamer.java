package dev.weir.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Updates the names in resources after an object was restored under another name. References
 * resolve without this step, but clients would show and link to the wrong name. A declared resource
 * retains the names of its source. Thread-safe.
 */
public final class ReferenceRenamer {
  private final ContentRepository contents;
  private final ContentReferences references;
  private final InstantSource clock;

  public ReferenceRenamer(ContentRepository contents, InstantSource clock) {
    this.contents = contents;
    this.references = new ContentReferences(contents);
    this.clock = clock;
  }

  /** Updates a restored object and its referrers, and returns the keys of those that changed. */
  public List<ContentKey> update(Caller caller, ContentKey restored) {
    List<ContentKey> keys = new ArrayList<>(List.of(restored));
    contents.find(restored).stream()
        .flatMap(
            stored ->
                Stream.of(ContentKind.DASHBOARD, ContentKind.REPORT)
                    .flatMap(kind -> references.listReferrers(kind, stored.summary()).stream()))
        .forEach(referrer -> keys.add(referrer.key()));
    List<ContentKey> changed = new ArrayList<>();
    for (ContentKey key : keys) {
      Optional<StoredContent> next = contents.find(key).flatMap(this::withCurrentNames);
      if (next.isPresent() && contents.replace(next.get(), caller.principal())) {
        changed.add(key);
      }
    }
    return changed;
  }

  private Optional<StoredContent> withCurrentNames(StoredContent stored) {
    Referrer referrer = Referrer.of(stored.summary());
    if (referrer.declared()) {
      return Optional.empty();
    }
    ObjectNode resource = ResourceDocument.read(stored.resource());
    Map<ContentName, String> ids = new HashMap<>(referrer.references());
    for (ContentName name : referrer.references().keySet()) {
      references
          .find(referrer, name)
          .filter(target -> !name.listKeys(stored.key()).contains(target.key()))
          .map(target -> ContentName.of(target.key(), stored.key()))
          .filter(current -> !ids.containsKey(current))
          .ifPresent(
              current -> {
                name.replaceIn(resource, current);
                ids.put(current, ids.remove(name));
              });
    }
    return ids.equals(referrer.references())
        ? Optional.empty()
        : Optional.of(nextVersion(stored.summary(), resource, ids));
  }

  /** Retains the authors, because the object executes the same queries as before. */
  private StoredContent nextVersion(
      ContentSummary old, ObjectNode resource, Map<ContentName, String> ids) {
    long version = old.version() + 1;
    resource.withObject("/metadata").put("resourceVersion", Long.toString(version));
    return new StoredContent(
        new ContentSummary(
            old.key(),
            old.title(),
            old.folder(),
            old.parts(),
            old.relations(),
            version,
            old.ownerId(),
            old.createdEpochMillis(),
            clock.millis(),
            old.sharing(),
            old.authorship(),
            old.identity().withReferences(ids)),
        resource.toString());
  }
}
