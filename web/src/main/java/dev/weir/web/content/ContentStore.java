package dev.weir.web.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentChange;
import dev.weir.content.ContentValidation;
import dev.weir.content.ContentWriter;
import dev.weir.content.ResourceDocument;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.ContentVersionRepository;
import dev.weir.database.content.FavoriteAndVisitRepository;
import dev.weir.database.content.MarkedContent;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.web.api.content.VersionResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads, validates and stores all content of one kind, such as dashboards or notebooks.
 * Thread-safe.
 *
 * @param <R> the resource type
 * @param <P> the parsed form held in the cache
 */
public final class ContentStore<R extends WeirResource<?, ?>, P> {
  private final ContentKind kind;
  private final Class<R> type;
  private final Validator<R> validator;
  private final ContentCache<P> cache;
  private final Dependencies dependencies;

  public ContentStore(
      ContentKind kind,
      Class<R> type,
      Validator<R> validator,
      ContentCache<P> cache,
      Dependencies dependencies) {
    this.kind = kind;
    this.type = type;
    this.validator = validator;
    this.cache = cache;
    this.dependencies = dependencies;
    dependencies.changes().subscribe(kind, cache::invalidate);
    dependencies.changes().subscribe(kind, dependencies.health()::clear);
  }

  /** Validates a resource. */
  @FunctionalInterface
  public interface Validator<R> {
    /**
     * Returns the validation result, including all problems.
     *
     * @throws WeirException if validation is currently impossible
     */
    ContentValidation validate(Caller caller, Slug slug, R resource);

    /**
     * Lists the problems that changes to tables and other content have caused in a stored resource.
     * Runs no query, and fails like {@link #validate}.
     */
    default List<Problem> listQueryProblems(Caller caller, Slug slug, R resource) {
      return validate(caller, slug, resource).problems();
    }
  }

  /** The dependencies shared by the stores of all content kinds. */
  public record Dependencies(
      ContentWriter writer,
      ContentVersionRepository versions,
      FavoriteAndVisitRepository marks,
      VisitLog visits,
      ContentHealth health,
      ContentChanges changes,
      ManagedTrash managed,
      TeamDirectory teams) {}

  /** Lists the objects that the caller may view, sorted by title. */
  public List<ContentSummary> list(Caller caller) {
    return cache.list(caller.tenant()).stream()
        .filter(summary -> summary.mayRead(caller))
        .sorted(
            Comparator.comparing(
                    (ContentSummary summary) -> summary.title().toLowerCase(Locale.ROOT))
                .thenComparing(summary -> summary.key().slug()))
        .toList();
  }

  /**
   * Returns a stored resource and adds it to the caller's recent visits.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public StoredContent read(Caller caller, String slug) {
    StoredContent stored = readWithoutVisit(caller, slug);
    dependencies.visits().visit(caller, kind, slug);
    return stored;
  }

  /**
   * Like {@link #read}, but does not add the resource to the caller's recent visits or to the audit
   * log.
   */
  public StoredContent readWithoutVisit(Caller caller, String slug) {
    StoredContent stored =
        cache
            .find(caller.tenant(), slug)
            .orElseThrow(() -> ContentWriter.notFound(key(caller, Slug.parse(slug))))
            .stored();
    ContentWriter.checkReader(caller, stored.summary());
    return stored;
  }

  /** Finds an object without checking access or recording a visit. */
  public Optional<StoredContent> find(Caller caller, Slug slug) {
    return cache.find(caller.tenant(), slug.text()).map(ContentCache.Entry::stored);
  }

  /**
   * Checks that the caller may view an object. Passes if the object does not exist.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void checkReader(Caller caller, Slug slug) {
    find(caller, slug).ifPresent(stored -> ContentWriter.checkReader(caller, stored.summary()));
  }

  /**
   * Validates and stores a resource. On failure the stored version is unchanged.
   *
   * @throws WeirException INVALID_RESOURCE listing all problems, TABLE_NOT_FOUND if every problem
   *     is a missing table, PERMISSION_DENIED, COMMIT_CONFLICT
   */
  public StoredContent put(Caller caller, Slug slug, String json, OptionalLong version) {
    return put(caller, slug, json, ContentChange.by(caller, version, AdditionalWrite.NONE));
  }

  /**
   * Validates and stores a resource with explicit change options.
   *
   * @throws WeirException for the same reasons as the other overload
   */
  public StoredContent put(Caller caller, Slug slug, String json, ContentChange change) {
    R resource = parse(slug, json);
    checkReservation(caller, slug);
    ContentKey key = key(caller, slug);
    ContentValidation validation = validator.validate(caller, slug, resource);
    try {
      return dependencies.writer().put(caller, key, resource, validation, change);
    } finally {
      cache.invalidate(key);
      dependencies.health().clear(key);
    }
  }

  /**
   * Performs a dry run of {@link #put}.
   *
   * @throws WeirException if {@link #put} would fail
   */
  public void check(Caller caller, Slug slug, String json) {
    R resource = parse(slug, json);
    checkReservation(caller, slug);
    ContentValidation validation = validator.validate(caller, slug, resource);
    dependencies.writer().check(caller, key(caller, slug), resource, validation);
  }

  /** Validates a stored resource against the current tables. */
  public ContentValidation revalidate(Caller caller, StoredContent stored) {
    return validator.validate(caller, Slug.parse(stored.key().slug()), resource(stored));
  }

  /** Calls {@link Validator#listQueryProblems}. */
  public List<Problem> listQueryProblems(Caller caller, StoredContent stored) {
    return validator.listQueryProblems(caller, Slug.parse(stored.key().slug()), resource(stored));
  }

  private R resource(StoredContent stored) {
    return InternalJson.read(JsonMappers.LENIENT, stored.resource(), type);
  }

  /**
   * Parses a resource and runs the checks that need no external state.
   *
   * @throws WeirException INVALID_RESOURCE listing all problems
   */
  public R parse(Slug slug, String json) {
    R resource = ResourceParser.parseOne(type, "request", json);
    checkName(slug, resource);
    return resource;
  }

  /**
   * Deletes a stored resource, and removes it from all users' favorites and recent visits. A
   * managed object moves to the trash instead.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, Slug slug) {
    ContentKey key = key(caller, slug);
    try {
      if (!dependencies.managed().add(caller, key)) {
        dependencies.writer().delete(caller, key);
      }
    } finally {
      cache.invalidate(key);
      dependencies.health().clear(key);
      dependencies.visits().invalidate(key.tenant(), kind, key.slug());
    }
  }

  /**
   * Lists an object's saved versions, newest first. A viewer gets only the current version.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public List<VersionResponse> listVersions(Caller caller, Slug slug) {
    ContentKey key = key(caller, slug);
    ContentSummary now = readWithoutVisit(caller, slug.text()).summary();
    List<VersionResponse> versions =
        dependencies.versions().list(key).stream()
            .filter(saved -> mayReadVersion(caller, now, saved.version()))
            .map(
                saved ->
                    new VersionResponse(saved.version(), saved.savedBy(), saved.savedEpochMillis()))
            .toList();
    if (!versions.isEmpty()) {
      return versions;
    }
    // There is no version history if an older Weir release stored the resource, so list only its
    // current version.
    return List.of(new VersionResponse(now.version(), now.owner(), now.updatedEpochMillis()));
  }

  /** An earlier version can contain text that was removed before the object was shared. */
  private static boolean mayReadVersion(Caller caller, ContentSummary current, long version) {
    return version == current.version() || current.mayEdit(caller);
  }

  /**
   * Returns a saved version of an object.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public ObjectNode readVersion(Caller caller, Slug slug, long version) {
    ContentSummary current = readWithoutVisit(caller, slug.text()).summary();
    if (!mayReadVersion(caller, current, version)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only editors of the " + kind.label() + " may read its earlier versions.",
          "Ask its owner, " + current.owner() + ", to share it with you as an editor.");
    }
    return dependencies
        .versions()
        .find(key(caller, slug), version)
        .or(
            () ->
                find(caller, slug)
                    .filter(stored -> stored.version() == version)
                    .map(StoredContent::resource))
        .map(current.identity()::withoutUntrustedMark)
        .map(ResourceDocument::read)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no version "
                        + version
                        + " of the "
                        + kind.label()
                        + " '"
                        + slug.text()
                        + "'.",
                    "Only the last "
                        + ContentVersionRepository.VERSIONS_MAX
                        + " versions are retained."));
  }

  /** Returns the slugs of the objects that the caller starred. */
  public Set<String> listFavourites(Caller caller) {
    return dependencies.marks().listFavorites(caller).stream()
        .filter(mark -> mark.kind() == kind)
        .map(MarkedContent::slug)
        .collect(Collectors.toSet());
  }

  /** Parses the stored resource as JSON. */
  public ObjectNode document(StoredContent stored) {
    return ResourceDocument.read(stored.resource());
  }

  /**
   * Returns whether the caller may edit the resource in the web UI. A resource that is managed by a
   * file, Git or the Kubernetes API must be changed at its source.
   */
  public boolean isEditable(Caller caller, StoredContent stored, JsonNode document) {
    return !isManaged(document) && caller.viewer() == null && stored.summary().mayEdit(caller);
  }

  /** Returns whether a file, Git or the Kubernetes API manages the resource. */
  public static boolean isManaged(JsonNode document) {
    return document.at("/metadata/annotations").has(ApiGroup.MANAGED_BY);
  }

  /**
   * Checks that no applier would revert a change to the resource.
   *
   * @throws WeirException BAD_REQUEST with the given hint
   */
  public static void checkUnmanaged(StoredContent stored, String hint) {
    if (isManaged(ResourceDocument.read(stored.resource()))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The %s '%s' is managed by a file, Git or kubectl."
              .formatted(stored.key().kind().label(), stored.key().slug()),
          hint);
    }
  }

  /** Describes the object's current failure, if any. */
  public Optional<String> findProblem(Caller caller, ContentKey key) {
    return dependencies.health().findProblem(caller, key);
  }

  private void checkReservation(Caller caller, Slug slug) {
    if (TeamNames.isReserved(caller, slug, dependencies.teams()) && find(caller, slug).isEmpty()) {
      throw TeamNames.reserved(slug);
    }
  }

  private ContentKey key(Caller caller, Slug slug) {
    return new ContentKey(caller.tenant(), kind, slug.text());
  }

  private static void checkName(Slug slug, WeirResource<?, ?> resource) {
    if (!slug.name().equals(resource.getMetadata().getName())
        || !slug.namespace().equals(resource.namespaceOrDefault())) {
      throw Problems.toException(
          List.of(
              Problem.of(
                  "metadata",
                  "specifies "
                      + resource.namespaceOrDefault()
                      + "/"
                      + resource.getMetadata().getName()
                      + ", but the URL path specifies "
                      + slug.label(),
                  "use the same namespace and name in metadata and in the URL path")));
    }
  }
}
