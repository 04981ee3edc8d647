package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.MissingObject;
import dev.weir.contracts.owner.Ownership;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The claim of one resource on one object, during one reconciliation. Not thread-safe. */
final class Claim {
  static final String OWNERS = "/api/v1/owners";

  private final Actor actor;
  private final WeirResource<?, ?> resource;
  private final ResourceLookup lookup;
  private Ownership record;
  private boolean retainRecord;

  /** Reads the record of the object that the resource declares. */
  Claim(Actor actor, WeirResource<?, ?> resource, ResourceLookup lookup) {
    this(actor, resource, lookup, Claimants.objectOf(resource));
  }

  Claim(Actor actor, WeirResource<?, ?> resource, ResourceLookup lookup, String object) {
    this.actor = actor;
    this.resource = resource;
    this.lookup = lookup;
    this.record = Ownership.none(ManagedKind.find(resource.getKind()).orElseThrow(), object);
    this.record = load();
  }

  /** Describes the other resource that owns the object, if there is one. Writes nothing. */
  Optional<String> findOtherOwner() {
    if (isRecorded()) {
      return Optional.empty();
    }
    return Claimants.elect(
            record.owner(), listClaimants(peer -> Claimants.nameOf(peer).equals(record.owner())))
        .filter(owner -> !owner.equals(self()))
        .map(owner -> subject() + " is managed by " + describe(owner));
  }

  /** Returns whether the record names another resource, which may no longer exist. */
  boolean isContested() {
    return !record.owner().isEmpty() && !isRecorded();
  }

  /** Records the resource as the owner. Requires that {@link #findOtherOwner} found none. */
  void acquire() {
    update(stored -> stored.withOwner(self()).withTeam(actor.team()));
  }

  /** Makes an object that the resource already owns run as its current principal. */
  void handOver() {
    if (isRecorded()) {
      acquire();
    }
  }

  /** Ends the claim without changing the object, and describes the outcome. */
  String abandon(String cause) {
    if (!isRecorded()) {
      return subject() + " was not managed by this resource";
    }
    update(stored -> objectId() == null ? stored.withOwner("") : stored.withReleased(true));
    return subject() + " was kept: " + cause;
  }

  /** Returns the namespace of the team as which the object runs; null for the administrator. */
  @Nullable String team() {
    return record.team();
  }

  ResourceLookup lookup() {
    return lookup;
  }

  /** Records the object that the resource has applied. */
  void bind(String objectId) {
    update(stored -> stored.withObjectId(objectId).withReleased(false));
  }

  /** Records that the resource leaves the object unchanged, so that edits get no warning. */
  void unbind() {
    update(stored -> stored.withReleased(true));
  }

  /** Records the object that is about to be deleted, so that it can be recovered. */
  void bindDeleted(String objectId) {
    update(stored -> stored.withObjectId(objectId));
  }

  /** Makes the record outlive the resource, so that a later resource can recover the object. */
  void retainRecord() {
    retainRecord = true;
  }

  /** Returns the ID of the object that this owner or an earlier one applied. */
  @Nullable String objectId() {
    return record.objectId();
  }

  /** Returns whether the object was deleted together with an earlier owner. */
  boolean isReleased() {
    return record.released();
  }

  /**
   * Ends the claim. The object is deleted only if the resource owns it and no other one declares
   * it.
   *
   * @param deletion deletes the object and describes the outcome
   * @return a description of the outcome for the user
   */
  String release(Supplier<String> deletion) {
    Optional<String> other = findOtherOwner();
    if (other.isPresent()) {
      return other.get() + " and was not changed";
    }
    // Neither a team nor the administrator prunes an object that only the other has applied.
    boolean ofTeam = actor.isTeam() || team() != null;
    if ((isContested() && isReleased()) || (ofTeam && !isRecorded())) {
      return subject() + " was not managed by this resource";
    }
    Optional<String> successor =
        Claimants.findSuccessor(
            resource, listClaimants(peer -> ApplyResult.hasReason(peer, Reason.ALREADY_OWNED)));
    if (successor.isPresent()) {
      update(stored -> stored.withOwner(successor.get()));
      return subject() + " was kept: " + describe(successor.get()) + " adopts it";
    }
    update(stored -> stored.withOwner(self()).withReleased(true));
    String outcome = deletion.get();
    if (!retainRecord || objectId() == null) {
      update(stored -> stored.withOwner(""));
    }
    return outcome;
  }

  /** Searches for the object, which no longer has its name. */
  MissingObject locate(String objectId) {
    return JsonMappers.LENIENT.convertValue(
        actor.api().get(path("/location") + "&id=" + RestClient.encode(objectId)),
        MissingObject.class);
  }

  void restoreFromTrash() {
    JsonNode unused = actor.api().post(path("/restore"), RestClient.object());
  }

  /** Changes the record, unless its owner has changed since it was read. */
  private void update(UnaryOperator<Ownership> change) {
    if (!change.apply(record).equals(record)) {
      // The version is outdated after an earlier update, and after a statement on the object.
      Ownership current = load();
      if (current.version() != 0 && !current.owner().equals(record.owner())) {
        throw new WeirException(
            ErrorCode.COMMIT_CONFLICT,
            "the owner of " + subject() + " was changed concurrently",
            "try again");
      }
      JsonNode unused =
          actor
              .admin()
              .put(
                  OWNERS,
                  JsonMappers.LENIENT.valueToTree(change.apply(current.withOwner(record.owner()))));
    }
    record = change.apply(record);
  }

  /**
   * Lists the resources that compete for the object. Any team can name any table, so a resource
   * across a team's boundary counts only if it is known to have been authorized.
   */
  private List<WeirResource<?, ?>> listClaimants(Predicate<WeirResource<?, ?>> authorized) {
    // A slug is derived from the resource's name, so no other resource can declare it.
    return record.kind().isWebContent()
        ? List.of()
        : Claimants.of(record.object(), lookup.listPeers(resource)).stream()
            .filter(peer -> !isForeign(peer) || authorized.test(peer))
            .toList();
  }

  private boolean isForeign(WeirResource<?, ?> peer) {
    return !peer.namespaceOrDefault().equals(resource.namespaceOrDefault())
        && (actor.isTeam() || Actor.isAttached(peer));
  }

  private String describe(String owner) {
    return actor.isTeam() && !owner.startsWith(actor.team() + "/")
        ? "a resource in another namespace"
        : resource.getKind() + " " + owner;
  }

  private Ownership load() {
    return JsonMappers.LENIENT.convertValue(actor.admin().get(path("")), Ownership.class);
  }

  private String path(String action) {
    return OWNERS + "/" + record.kind() + action + "?object=" + RestClient.encode(record.object());
  }

  private boolean isRecorded() {
    return record.owner().equals(self());
  }

  private String self() {
    return Claimants.nameOf(resource);
  }

  private String subject() {
    return record.kind().label() + " " + record.object();
  }

  /** Returns the path of an operation on the object that a resource declares. */
  static String path(WeirResource<?, ?> resource, String operation) {
    return "%s/%s/%s?object=%s"
        .formatted(
            OWNERS,
            ManagedKind.find(resource.getKind()).orElseThrow(),
            operation,
            RestClient.encode(Claimants.objectOf(resource)));
  }
}
