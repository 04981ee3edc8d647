package dev.weir.web.library;

import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ObjectId;
import dev.weir.web.catalog.CatalogService;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps between the names and the IDs of the objects that a caller may see. Thread-safe. */
public final class ObjectFinder {
  private static final Set<ContentKind> KINDS =
      Set.of(ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.MODEL, ContentKind.TABLE);

  private final ContentRepository repository;
  private final CatalogService catalog;

  public ObjectFinder(ContentRepository repository, CatalogService catalog) {
    this.repository = repository;
    this.catalog = catalog;
  }

  /** Finds objects by ID. Deleted objects and those that the caller may not see are left out. */
  public Map<ObjectId, VisibleObject> find(Caller caller, Collection<ObjectId> ids) {
    Set<ObjectId> wanted = Set.copyOf(ids);
    return wanted.stream()
        .map(ObjectId::kind)
        .distinct()
        .flatMap(kind -> list(caller, kind))
        .filter(object -> wanted.contains(object.id()))
        .collect(Collectors.toMap(VisibleObject::id, object -> object));
  }

  /**
   * Loads an object by its current name.
   *
   * @throws WeirException BAD_REQUEST for another kind, RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public VisibleObject load(Caller caller, String kindLabel, String slug) {
    ContentKind kind =
        ContentKind.find(kindLabel)
            .filter(KINDS::contains)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.BAD_REQUEST,
                        "Objects of this kind cannot be certified or added to a list.",
                        "Use dashboard, notebook, model or table."));
    if (kind == ContentKind.TABLE) {
      return list(caller, kind)
          .filter(table -> table.slug().equals(slug))
          .findFirst()
          .orElseThrow(
              () ->
                  new WeirException(
                      ErrorCode.RESOURCE_NOT_FOUND,
                      "There is no table or view '" + slug + "' with a unique ID.",
                      "Specify it as NAMESPACE.TABLE, spelled as in the catalog."));
    }
    ContentKey key = new ContentKey(caller.tenant(), kind, Slug.parse(slug).text());
    ContentSummary content =
        repository.find(key).orElseThrow(() -> ContentWriter.notFound(key)).summary();
    ContentWriter.checkReader(caller, content);
    return VisibleObject.of(content);
  }

  private Stream<VisibleObject> list(Caller caller, ContentKind kind) {
    if (kind == ContentKind.TABLE) {
      return catalog.loadNamesById(caller).entrySet().stream()
          .map(
              table ->
                  new VisibleObject(new ObjectId(kind, table.getKey()), table.getValue(), null));
    }
    return repository.list(caller.tenant(), kind).stream()
        .filter(content -> content.mayRead(caller))
        .map(VisibleObject::of);
  }
}
