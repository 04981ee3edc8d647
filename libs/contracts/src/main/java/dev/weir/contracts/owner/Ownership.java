package dev.weir.contracts.owner;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The record of the resource that manages an object. Immutable.
 *
 * @param object the object's name; {@code namespace.table} for a table
 * @param owner {@code namespace/name} of the resource; empty if no owner is recorded
 * @param objectId identifies the object that was last applied, which a later namesake is not; null
 *     before the first successful apply
 * @param released whether an owner was deleted, and no resource has applied the object since
 * @param statementId the digest of the last SQL statement that changed the object's definition
 * @param team the namespace of the team as which the object runs; null for the administrator
 * @param version for compare-and-set; 0 if the record is not stored
 */
public record Ownership(
    ManagedKind kind,
    String object,
    String owner,
    @Nullable String objectId,
    boolean released,
    @Nullable String statementId,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String team,
    long version) {
  /** Returns the state of an object without a record. */
  public static Ownership none(ManagedKind kind, String object) {
    return new Ownership(kind, object, "", null, false, null, null, 0);
  }

  /** Returns the form in which names of objects are compared. SQL ignores their case. */
  public static String fold(String object) {
    return object.toLowerCase(Locale.ROOT);
  }

  public Ownership withOwner(String resource) {
    return new Ownership(kind, object, resource, objectId, released, statementId, team, version);
  }

  public Ownership withObjectId(String id) {
    return new Ownership(kind, object, owner, id, released, statementId, team, version);
  }

  public Ownership withReleased(boolean value) {
    return new Ownership(kind, object, owner, objectId, value, statementId, team, version);
  }

  public Ownership withTeam(@Nullable String namespace) {
    return new Ownership(kind, object, owner, objectId, released, statementId, namespace, version);
  }

  Ownership withStatementId(String id) {
    return new Ownership(kind, object, owner, objectId, released, id, team, version);
  }

  Ownership withVersion(long stored) {
    return new Ownership(kind, object, owner, objectId, released, statementId, team, stored);
  }

  /** Returns the warning for a user who has changed or deleted the object. */
  public String warning() {
    String effect =
        kind == ManagedKind.TABLE
            ? "A manual change of what it declares is reverted within 30 seconds. After a drop, a rename or a change that cannot be reverted without losing data, the resource is not ready."
            : kind == ManagedKind.USER
                ? "Within 30 seconds it is created or enabled again, and is no administrator."
                : "A manual change or deletion is reverted within 30 seconds.";
    return "The %s '%s' is managed by the resource %s %s. %s Change the resource instead."
        .formatted(kind.label(), object, kind.resourceKind(), owner, effect);
  }
}
