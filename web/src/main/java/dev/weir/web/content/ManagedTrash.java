package dev.weir.web.content;

import dev.weir.content.ContentPermissions;
import dev.weir.content.ContentWriter;
import dev.weir.content.ObjectLabel;
import dev.weir.content.ResourceDocument;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.content.TrashEntry;
import dev.weir.database.content.TrashRepository;
import dev.weir.database.identity.ContentKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Moves content that a resource manages to the trash instead of deleting it, and restores it for
 * the next resource of its name. Thread-safe.
 */
public final class ManagedTrash {
  /** Starts the IDs of these entries. A resource never restores a namesake that a user deleted. */
  private static final String ID_PREFIX = "managed-";

  /** The time after which any item in the trash is deleted permanently. */
  public static final Duration RETENTION = Duration.ofDays(30);

  private final TrashRepository trash;
  private final ContentRepository content;
  private final OwnershipStore owners;
  private final ContentChanges changes;
  private final AuditLog audit;
  private final InstantSource clock;

  public ManagedTrash(
      MetadataDatabase database,
      OwnershipStore owners,
      ContentChanges changes,
      AuditLog audit,
      InstantSource clock) {
    this.trash = new TrashRepository(database);
    this.content = new ContentRepository(database);
    this.owners = owners;
    this.changes = changes;
    this.audit = audit;
    this.clock = clock;
  }

  /** Returns the ID for a trash entry of the object; empty if no resource manages it. */
  public Optional<String> newEntryId(StoredContent stored) {
    ContentKey key = stored.key();
    String uid = ResourceDocument.read(stored.resource()).at("/metadata/uid").asText();
    return owners
        .find(key.tenant(), ManagedKind.valueOf(key.kind().name()), key.slug())
        .filter(ownership -> uid.equals(ownership.objectId()))
        .map(
            ownership ->
                ID_PREFIX + UUID.randomUUID().toString().substring(ID_PREFIX.length() + 1));
  }

  /**
   * Moves an object to the trash, and returns false if it is not a managed object.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  boolean add(Caller caller, ContentKey key) {
    Optional<StoredContent> stored = content.find(key);
    Optional<String> id = stored.flatMap(this::newEntryId);
    if (id.isEmpty()) {
      return false;
    }
    ContentSummary summary = stored.orElseThrow().summary();
    ContentPermissions.checkOwner(caller, summary);
    if (!trash.add(
        new TrashEntry(
            id.get(), key, summary.title(), summary.ownerId(), caller.id(), clock.millis()))) {
      throw ContentWriter.notFound(key);
    }
    changes.publish(key);
    audit.record(caller, "delete", ObjectLabel.of(key.kind(), key.slug()), AuditLog.OK);
    return true;
  }

  /** Finds the newest managed object of a name in the trash. */
  public Optional<TrashEntry> find(ContentKey key) {
    return trash.list(key.tenant(), clock.millis() - RETENTION.toMillis()).stream()
        .filter(entry -> entry.key().equals(key) && entry.id().startsWith(ID_PREFIX))
        .findFirst();
  }

  /** Restores the entry that {@link #find} returns, unless its name is taken. */
  public void restore(Caller caller, ContentKey key) {
    Optional<TrashEntry> entry = find(key);
    if (entry.isPresent()
        && trash.restore(entry.get(), key.slug(), UnaryOperator.identity())
            == TrashRepository.Restoration.RESTORED) {
      changes.publish(key);
      audit.record(caller, "restore", ObjectLabel.of(key.kind(), key.slug()), AuditLog.OK);
    }
  }
}
