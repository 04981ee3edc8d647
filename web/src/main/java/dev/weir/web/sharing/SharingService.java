package dev.weir.web.sharing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.ContentValidation;
import dev.weir.content.ContentWriter;
import dev.weir.content.ResourceDocument;
import dev.weir.content.SharingBinder;
import dev.weir.content.Slug;
import dev.weir.content.dependency.ModelMentions;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.api.sharing.SharingResponse;
import dev.weir.web.api.sharing.UnsharedModel;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.content.ContentChanges;
import dev.weir.web.content.ContentStore;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the sharing of dashboards, notebooks, models and saved queries. Thread-safe.
 */
public final class SharingService {
  private static final Set<ContentKind> KINDS =
      Set.of(ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.MODEL, ContentKind.QUERY);

  private final ContentRepository repository;
  private final ContentWriter writer;
  private final ContentChanges changes;
  private final ConsoleService console;
  private final UserDirectory users;
  private final RecipientInspector inspector;
  private final UnsharedModels models;

  public SharingService(
      ContentRepository repository,
      ContentStore.Dependencies content,
      ConsoleService console,
      UserDirectory users,
      RecipientInspector inspector) {
    this.repository = repository;
    this.writer = content.writer();
    this.changes = content.changes();
    this.console = console;
    this.users = users;
    this.inspector = inspector;
    this.models = new UnsharedModels(repository, users);
  }

  /**
   * Returns the sharing of an object that the caller may view.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, or BAD_REQUEST for a kind that
   *     cannot be shared
   */
  public SharingResponse read(Caller caller, String kind, String slug) {
    if (parseKind(kind) == ContentKind.QUERY) {
      StoredQuery query = console.loadQuery(caller, slug);
      List<String> tables =
          caller.isAdminOr(query.owner()) && !query.sharing().grants().isEmpty()
              ? inspector.listTables(caller, query.statement())
              : List.of();
      List<UnsharedModel> unshared =
          caller.isAdminOr(query.owner())
              ? models.list(caller, query.sharing(), List.of(), SqlModels.list(query.statement()))
              : List.of();
      return toResponse(caller, query.sharing(), query.owner(), false, tables, unshared);
    }
    return toResponse(caller, load(caller, kind, slug));
  }

  /**
   * Replaces the sharing of an object that the caller owns.
   *
   * @throws WeirException as {@link #read}; BAD_REQUEST for a malformed request or a managed
   *     object; INVALID_RESOURCE for an unknown user
   */
  public SharingResponse put(
      Caller caller, String kind, String slug, @Nullable SharingRequest request) {
    List<ContentGrant> grants = SharingRequests.toGrants(request);
    Visibility visibility = Objects.requireNonNull(request).visibility();
    if (parseKind(kind) == ContentKind.QUERY) {
      StoredQuery query = console.loadOwnQuery(caller, slug);
      Sharing wanted = ContentValidation.sharing(visibility, grants);
      console.shareQuery(
          caller, query, SharingBinder.bind(users, caller.tenant(), wanted, query.sharing()));
      return read(caller, kind, slug);
    }
    StoredContent old = load(caller, kind, slug);
    ContentStore.checkUnmanaged(old, "Set 'visibility' and 'grants' at its source.");
    StoredContent stored = writer.share(caller, old.key(), visibility, grants);
    changes.publish(old.key());
    return toResponse(caller, stored);
  }

  private StoredContent load(Caller caller, String kind, String slug) {
    ContentKey key = new ContentKey(caller.tenant(), parseKind(kind), Slug.parse(slug).text());
    StoredContent stored = repository.find(key).orElseThrow(() -> ContentWriter.notFound(key));
    ContentWriter.checkReader(caller, stored.summary());
    return stored;
  }

  private SharingResponse toResponse(Caller caller, StoredContent stored) {
    ContentSummary summary = stored.summary();
    JsonNode resource = ResourceDocument.read(stored.resource());
    return toResponse(
        caller,
        summary.sharing(),
        summary.ownerId(),
        ContentStore.isManaged(resource),
        summary.isOwnedBy(caller) ? summary.relations() : List.of(),
        summary.isOwnedBy(caller)
            ? models.list(
                caller,
                summary.effectiveSharing(),
                models.listBound(summary),
                ModelMentions.listModels(resource))
            : List.of());
  }

  private SharingResponse toResponse(
      Caller caller,
      Sharing sharing,
      String ownerId,
      boolean managed,
      List<String> tables,
      List<UnsharedModel> unshared) {
    return new SharingResponse(
        sharing.audience() == Sharing.Audience.EVERYONE ? Visibility.EVERYONE : Visibility.PRIVATE,
        inspector.inspect(caller, sharing.grants(), tables),
        Ids.name(ownerId),
        managed,
        !managed && caller.viewer() == null && caller.isAdminOr(ownerId),
        unshared);
  }

  private static ContentKind parseKind(String label) {
    return ContentKind.find(label)
        .filter(KINDS::contains)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "Objects of this kind cannot be shared.",
                    "Use dashboard, notebook, model or query."));
  }
}
