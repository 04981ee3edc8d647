package dev.weir.database.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentName;
import java.util.Map;
import java.util.Optional;

/**
 * A stored object or a draft whose names are to be resolved.
 *
 * @param references see {@link ContentIdentity}
 * @param savedEpochMillis a name that is not bound stands only for an object that existed by then
 */
public record Referrer(
    ContentKey key,
    String ownerId,
    boolean declared,
    Map<ContentName, String> references,
    long savedEpochMillis) {
  /** Stands for the ID of a link's target that did not exist when the link was saved. */
  static final String PENDING = "";

  public static Referrer of(ContentSummary stored) {
    return new Referrer(
        stored.key(),
        stored.ownerId(),
        stored.identity().declared(),
        stored.identity().references(),
        stored.updatedEpochMillis());
  }

  /**
   * Describes a resource that is not saved yet. The names that {@code stored} has bound stay bound,
   * so that saving an object never points it to another object of the same name.
   */
  public static Referrer ofDraft(
      Caller caller, ContentKey key, JsonNode resource, Optional<ContentSummary> stored) {
    Optional<ContentSummary> old = stored.filter(summary -> summary.mayRead(caller));
    Optional<ContentIdentity> identity = old.map(ContentSummary::identity);
    // Any user can write the annotation, but only administrators and teams apply resources.
    boolean trusted =
        Teams.mayDeclare(caller)
            || old.filter(summary -> summary.identity().declared() && summary.mayEdit(caller))
                .isPresent();
    return new Referrer(
        key,
        old.map(ContentSummary::ownerId).orElse(caller.id()),
        trusted && ContentIdentity.isMarkedAsDeclared(resource),
        identity.map(ContentIdentity::references).orElse(Map.of()),
        Long.MAX_VALUE);
  }

  /** Returns the ID to which a name is bound. */
  public Optional<String> findId(ContentName name) {
    return Optional.ofNullable(references.get(name)).filter(id -> !id.equals(PENDING));
  }

  /** Returns whether {@code name} stands for the object that now has that name. */
  boolean accepts(ContentName name, ContentSummary holder) {
    String bound = findId(name).orElse(null);
    if (holder.id().equals(bound)) {
      return true;
    }
    if (declared) {
      // The administrator who applies resources may also write private notes in the browser.
      boolean shared = holder.sharing().audience() != Sharing.Audience.PRIVATE;
      return holder.identity().declared() || (holder.ownerId().equals(ownerId) && shared);
    }
    return bound == null && holder.createdEpochMillis() <= savedEpochMillis;
  }
}
