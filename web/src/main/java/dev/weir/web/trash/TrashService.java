package dev.weir.web.trash;

import dev.weir.content.ContentPermissions;
import dev.weir.content.ContentWriter;
import dev.weir.content.ObjectLabel;
import dev.weir.content.ReferenceRenamer;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.content.TrashEntry;
import dev.weir.database.content.TrashRepository;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.content.RestoredObject;
import dev.weir.web.api.content.TrashItem;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.content.TrashResponse;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.content.ContentChanges;
import dev.weir.web.content.ContentStore;
import dev.weir.web.content.ManagedTrash;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves content and saved queries to the trash, restores them, and deletes them permanently. An
 * item is visible only to the object's owner and administrators. Thread-safe.
 */
public final class TrashService implements AutoCloseable {
  /** The time after which an item is deleted permanently. */
  public static final Duration RETENTION = ManagedTrash.RETENTION;

  /** Maximum number of items per owner. */
  private static final int ITEMS_MAX = 1_000;

  private static final int NAME_ATTEMPTS_MAX = 5;
  private static final Duration PURGE_INTERVAL = Duration.ofMinutes(10);
  private static final Logger LOG = LoggerFactory.getLogger(TrashService.class);

  private final TrashRepository trash;
  private final ContentRepository content;
  private final ConsoleService console;
  private final ContentChanges changes;
  private final ManagedTrash managed;
  private final BiConsumer<Caller, ContentKey> checkUnused;
  private final AuditLog audit;
  private final InstantSource clock;
  private final PeriodicTask purger =
      PeriodicTask.every("trash-purge", PURGE_INTERVAL, this::purge);

  /**
   * Creates the service and starts deleting expired items.
   *
   * @param checkUnused throws IN_USE for an object that other objects depend on
   */
  public TrashService(
      MetadataDatabase database,
      ConsoleService console,
      ContentChanges changes,
      ManagedTrash managed,
      BiConsumer<Caller, ContentKey> checkUnused,
      AuditLog audit,
      InstantSource clock) {
    this.trash = new TrashRepository(database);
    this.content = new ContentRepository(database);
    this.console = console;
    this.changes = changes;
    this.managed = managed;
    this.checkUnused = checkUnused;
    this.audit = audit;
    this.clock = clock;
    purger.startAfter(Duration.ofMinutes(1));
  }

  /** Lists the caller's items, or all items for an administrator. */
  public TrashResponse list(Caller caller) {
    return new TrashResponse(
        entries(caller).stream().map(TrashService::toItem).toList(), (int) RETENTION.toDays());
  }

  /**
   * Moves an object to the trash.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, IN_USE; BAD_REQUEST for a managed
   *     object or a full trash
   */
  public TrashItem add(Caller caller, @Nullable TrashRequest request) {
    TrashEntry entry = toEntry(caller, request);
    String ownerId = entry.ownerId();
    if (entries(caller).stream().filter(old -> old.ownerId().equals(ownerId)).count()
        >= ITEMS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The trash of "
              + Ids.name(ownerId)
              + " has reached its limit of "
              + ITEMS_MAX
              + " items.",
          "Delete items from the trash permanently, then try again.");
    }
    String warning = DependentReports.describe(content, caller, entry.key());
    if (!trash.add(entry)) {
      throw ContentWriter.notFound(entry.key());
    }
    changes.publish(entry.key());
    audit.record(caller, "trash", label(entry, entry.key().slug()), AuditLog.OK);
    return toItem(entry).withWarning(warning);
  }

  /**
   * Restores an object with its versions, comments and sharing. If its name is taken, it gets a new
   * one.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; PERMISSION_DENIED if the caller may not add content
   *     to its folder
   */
  public RestoredObject restore(Caller caller, String id) {
    TrashEntry entry = load(caller, id);
    trash.findFolder(entry).ifPresent(folder -> checkMayAdd(caller, folder));
    ContentKind kind = entry.key().kind();
    for (int attempt = 0; attempt < NAME_ATTEMPTS_MAX; attempt++) {
      Slug slug = RestoredName.candidate(Slug.parse(entry.key().slug()), attempt);
      switch (trash.restore(entry, slug.text(), resource -> RestoredName.rename(resource, slug))) {
        case RESTORED -> {
          ContentKey key = new ContentKey(caller.tenant(), kind, slug.text());
          changes.publish(key);
          new ReferenceRenamer(content, clock).update(caller, key).forEach(changes::publish);
          audit.record(caller, "restore", label(entry, slug.text()), AuditLog.OK);
          return new RestoredObject(kind, slug.text(), entry.title(), attempt > 0);
        }
        case GONE -> throw notInTrash();
        case SLUG_TAKEN -> LOG.atDebug().addKeyValue("slug", slug.text()).log("name is taken");
      }
    }
    throw new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "No free name was found for '" + entry.title() + "'. It is still in the trash.",
        "Try again.");
  }

  /**
   * Deletes an item permanently.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public void delete(Caller caller, String id) {
    TrashEntry entry = load(caller, id);
    if (!trash.delete(entry)) {
      throw notInTrash();
    }
    audit.record(caller, "delete", label(entry, entry.key().slug()), AuditLog.OK);
  }

  /** Permanently deletes the expired items of all tenants. */
  void purge() {
    trash.deleteUntil(clock.millis() - RETENTION.toMillis());
  }

  @Override
  public void close() {
    purger.close();
  }

  private void checkMayAdd(Caller caller, String folder) {
    if (!content.folders().load(caller.tenant(), folder).mayAdd(caller)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You may not add content to the folder '" + folder + "'. The item is still in the trash.",
          "Ask an administrator to restore it, or for 'can edit' on the folder.");
    }
  }

  private TrashEntry toEntry(Caller caller, @Nullable TrashRequest request) {
    if (request == null
        || request.slug() == null
        || request.kind() == null
        || request.kind() == ContentKind.TABLE
        || request.kind() == ContentKind.COLUMN) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request must name a dashboard, notebook, report, model or query.",
          "Send {\"kind\": \"dashboard\", \"slug\": \"…\"}.");
    }
    String id = UUID.randomUUID().toString();
    ContentKey key = new ContentKey(caller.tenant(), request.kind(), request.slug());
    if (key.kind() == ContentKind.QUERY) {
      StoredQuery query = console.loadOwnQuery(caller, key.slug());
      return new TrashEntry(id, key, query.title(), query.owner(), caller.id(), clock.millis());
    }
    Slug unused = Slug.parse(key.slug());
    StoredContent stored = content.find(key).orElseThrow(() -> ContentWriter.notFound(key));
    ContentPermissions.checkOwner(caller, stored.summary());
    ContentStore.checkUnmanaged(stored, "Delete it at its source.");
    checkUnused.accept(caller, key);
    return new TrashEntry(
        managed.newEntryId(stored).orElse(id),
        key,
        stored.summary().title(),
        stored.summary().ownerId(),
        caller.id(),
        clock.millis());
  }

  private List<TrashEntry> entries(Caller caller) {
    return trash.list(caller.tenant(), clock.millis() - RETENTION.toMillis()).stream()
        .filter(entry -> caller.isAdminOr(entry.ownerId()))
        .toList();
  }

  private TrashEntry load(Caller caller, String id) {
    return entries(caller).stream()
        .filter(entry -> entry.id().equals(id))
        .findFirst()
        .orElseThrow(TrashService::notInTrash);
  }

  private static String label(TrashEntry entry, String slug) {
    ContentKind kind = entry.key().kind();
    return kind == ContentKind.QUERY ? "SavedQuery " + entry.title() : ObjectLabel.of(kind, slug);
  }

  private static TrashItem toItem(TrashEntry entry) {
    return new TrashItem(
        entry.id(),
        entry.key().kind(),
        entry.key().slug(),
        entry.title(),
        Ids.name(entry.ownerId()),
        Ids.name(entry.deletedById()),
        entry.deletedEpochMillis(),
        entry.deletedEpochMillis() + RETENTION.toMillis(),
        null);
  }

  private static WeirException notInTrash() {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "The item is not in your trash. It was restored or deleted permanently.",
        "List the items with GET /api/v1/trash.");
  }
}
