package dev.weir.web.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.Assessment;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentChange;
import dev.weir.content.ContentWriter;
import dev.weir.content.ResourceDocument;
import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentSummary;
import dev.weir.database.ContentVersionRepository;
import dev.weir.database.MarkRepository;
import dev.weir.database.MarkedContent;
import dev.weir.database.StoredBeside;
import dev.weir.database.StoredContent;
import dev.weir.web.api.VersionAnswer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All content of one kind: what dashboards and notebooks do alike. Thread-safe.
 *
 * @param <R> the resource
 * @param <P> what it is parsed to for use
 */
public final class ContentShelf<R extends WeirResource<?, ?>, P> {
  private final ContentKind kind;
  private final Class<R> type;
  private final Assessor<R> assessor;
  private final ContentCache<P> cache;
  private final Parts parts;

  public ContentShelf(
      ContentKind kind, Class<R> type, Assessor<R> assessor, ContentCache<P> cache, Parts parts) {
    this.kind = kind;
    this.type = type;
    this.assessor = assessor;
    this.cache = cache;
    this.parts = parts;
  }

  /** Finds out what is wrong in a resource. */
  @FunctionalInterface
  public interface Assessor<R> {
    /**
     * @throws WeirException when it cannot be found out now
     */
    Assessment assess(Caller caller, Slug slug, R resource);
  }

  /** What all shelves share. */
  public record Parts(
      ContentWriter writer,
      ContentVersionRepository versions,
      MarkRepository marks,
      VisitLog visits,
      ContentHealth health) {}

  /** Everything that the caller may see, by title. */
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
   * One object; the visit is noted.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public StoredContent read(Caller caller, String slug) {
    StoredContent stored = readWithoutVisit(caller, slug);
    parts.visits().visit(caller, kind, slug);
    return stored;
  }

  /** As {@link #read}, but records neither a visit nor an audit entry. */
  public StoredContent readWithoutVisit(Caller caller, String slug) {
    StoredContent stored =
        cache
            .find(caller.tenant(), slug)
            .orElseThrow(() -> ContentWriter.notFound(key(caller, Slug.parse(slug))))
            .stored();
    ContentWriter.checkReader(caller, stored.summary());
    return stored;
  }

  /** One object for what happens to it, not a visit. */
  public Optional<StoredContent> find(Caller caller, Slug slug) {
    return cache.find(caller.tenant(), slug.text()).map(ContentCache.Entry::stored);
  }

  /**
   * Refuses who may not see an object; whoever asks for one that is not there passes.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void checkReader(Caller caller, Slug slug) {
    find(caller, slug).ifPresent(stored -> ContentWriter.checkReader(caller, stored.summary()));
  }

  /**
   * Checks and stores a resource.
   *
   * @throws WeirException INVALID_RESOURCE with every problem, TABLE_NOT_FOUND when all of them are
   *     tables that are not there, PERMISSION_DENIED, COMMIT_CONFLICT: the old one stays
   */
  public StoredContent put(Caller caller, Slug slug, String json, OptionalLong version) {
    return put(caller, slug, json, ContentChange.by(caller, version, StoredBeside.NOTHING));
  }

  /**
   * Checks and stores a resource.
   *
   * @throws WeirException as the shorter method does
   */
  public StoredContent put(Caller caller, Slug slug, String json, ContentChange change) {
    R resource = parse(slug, json);
    ContentKey key = key(caller, slug);
    Assessment assessment = assessor.assess(caller, slug, resource);
    try {
      return parts.writer().put(caller, key, resource, assessment, change);
    } finally {
      cache.forget(key);
      parts.health().forget(key);
    }
  }

  /**
   * Whether {@link #put} would be refused; nothing is stored.
   *
   * @throws WeirException as {@link #put} does
   */
  public void check(Caller caller, Slug slug, String json) {
    Assessment assessment = assessor.assess(caller, slug, parse(slug, json));
    parts.writer().check(caller, key(caller, slug), assessment);
  }

  /**
   * A resource that somebody sent, right by itself.
   *
   * @throws WeirException INVALID_RESOURCE with every problem
   */
  public R parse(Slug slug, String json) {
    R resource = ResourceParser.parseOne(type, "request", json);
    checkName(slug, resource);
    return resource;
  }

  /**
   * Deletes an object with its stars and visits.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, Slug slug) {
    ContentKey key = key(caller, slug);
    try {
      parts.writer().delete(caller, key);
    } finally {
      cache.forget(key);
      parts.health().forget(key);
      parts.visits().forget(key.tenant(), kind, key.slug());
    }
  }

  /**
   * Who saved an object and when, the newest version first.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public List<VersionAnswer> listVersions(Caller caller, Slug slug) {
    ContentKey key = key(caller, slug);
    checkReader(caller, slug);
    List<VersionAnswer> versions =
        parts.versions().list(key).stream()
            .map(
                saved ->
                    new VersionAnswer(saved.version(), saved.savedBy(), saved.savedEpochMillis()))
            .toList();
    if (!versions.isEmpty()) {
      return versions;
    }
    // Stored by a release that kept no versions of its kind.
    ContentSummary now =
        find(caller, slug).orElseThrow(() -> ContentWriter.notFound(key)).summary();
    return List.of(new VersionAnswer(now.version(), now.owner(), now.updatedEpochMillis()));
  }

  /**
   * An object as it was saved.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public ObjectNode readVersion(Caller caller, Slug slug, long version) {
    checkReader(caller, slug);
    return parts
        .versions()
        .find(key(caller, slug), version)
        .or(
            () ->
                find(caller, slug)
                    .filter(stored -> stored.version() == version)
                    .map(StoredContent::resource))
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
                    "The last " + ContentVersionRepository.VERSIONS_MAX + " are kept."));
  }

  /** Slugs that the caller starred. */
  public Set<String> listFavourites(Caller caller) {
    return parts.marks().listFavourites(caller).stream()
        .filter(mark -> mark.kind() == kind)
        .map(MarkedContent::slug)
        .collect(Collectors.toSet());
  }

  /** The resource as JSON. */
  public ObjectNode document(StoredContent stored) {
    return ResourceDocument.read(stored.resource());
  }

  /**
   * Whether the caller may store it, and nothing else would undo that: what a file, Git or the API
   * server has is changed there.
   */
  public boolean isEditable(Caller caller, StoredContent stored, JsonNode document) {
    return !document.at("/metadata/annotations").has(ApiGroup.MANAGED_BY)
        && stored.summary().mayEdit(caller);
  }

  /** What fails in the object now, when something does. */
  public Optional<String> findProblem(Caller caller, ContentKey key) {
    return parts.health().findProblem(caller, key);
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
                  "is "
                      + resource.namespaceOrDefault()
                      + "/"
                      + resource.getMetadata().getName()
                      + ", the path says "
                      + slug.label(),
                  "make them the same")));
    }
  }
}
