package dev.weir.web.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentPermissions;
import dev.weir.content.ContentWriter;
import dev.weir.content.ObjectLabel;
import dev.weir.content.ResourceDocument;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.DraftMark;
import dev.weir.crds.Patterns;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.draft.DraftResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Creates drafts of managed content and compares them with their sources. A draft is a private copy
 * with a {@link DraftMark}, so the services of its kind edit and delete it. Thread-safe.
 */
public final class DraftService {
  private static final String TITLE_SUFFIX = " (draft)";
  private static final int NAME_PREFIX_MAX = 40;

  /** The fields that a proposal takes from the source, because a draft has its own. */
  private static final List<String> SOURCE_FIELDS =
      List.of("warehouseRef", "visibility", "grants", "suspend");

  private final ContentRepository contents;
  private final Map<ContentKind, Writer> writers;
  private final BiConsumer<Caller, String> flushNotebook;

  public DraftService(
      ContentRepository contents,
      Map<ContentKind, Writer> writers,
      BiConsumer<Caller, String> flushNotebook) {
    this.contents = contents;
    this.writers = writers;
    this.flushNotebook = flushNotebook;
  }

  /** Validates and stores a resource of one kind. */
  @FunctionalInterface
  public interface Writer {
    void put(Caller caller, String slug, String json, OptionalLong version);
  }

  /** The spec of a managed object, and the spec that a draft proposes, with defaults applied. */
  record SpecChange(ContentKey key, String resourceKind, JsonNode before, JsonNode after) {
    Slug slug() {
      return Slug.parse(key.slug());
    }

    String label() {
      return ObjectLabel.of(key.kind(), key.slug());
    }
  }

  /**
   * Returns the caller's draft of the current version of a managed object, creating it if needed.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST if the object is not managed, or the
   *     failure to save a copy with the caller's privileges
   */
  public DraftResponse open(Caller caller, String kind, String slug) {
    StoredContent source = loadSource(caller, key(caller, kind, slug));
    ObjectNode resource = ResourceDocument.read(source.resource());
    DraftMark mark = DraftMark.of(slug, resource);
    ContentKind type = source.key().kind();
    Slug name = Slug.parse(slug);
    String prefix =
        name.name().substring(0, Math.min(name.name().length(), NAME_PREFIX_MAX)).replace('.', '-')
            + "-draft-";
    Optional<String> existing =
        contents.list(caller.tenant(), type).stream()
            .filter(one -> one.ownerId().equals(caller.id()) && one.key().slug().contains(prefix))
            .flatMap(one -> contents.find(one.key()).stream())
            .filter(one -> findMark(one).filter(mark::equals).isPresent())
            .map(one -> one.key().slug())
            .findFirst();
    if (existing.isPresent()) {
      return new DraftResponse(existing.get());
    }
    Slug draft = new Slug(name.namespace(), prefix + UUID.randomUUID().toString().substring(0, 8));
    resource.remove("status");
    resource.putObject("metadata").put("name", draft.name()).put("namespace", draft.namespace());
    mark.addTo(resource);
    ObjectNode spec = resource.withObjectProperty("spec");
    spec.put("title", draftTitle(source.summary().title()));
    spec.remove(omittedFields(type)).remove("grants");
    if (type != ContentKind.REPORT) {
      spec.put("visibility", "Private");
    }
    writers.get(type).put(caller, draft.text(), resource.toString(), OptionalLong.of(0));
    return new DraftResponse(draft.text());
  }

  /**
   * Returns the change that a draft proposes. The mark is not trusted: any user can write one.
   *
   * @throws WeirException COMMIT_CONFLICT if the source has changed since the draft was created
   */
  SpecChange compare(Caller caller, String kind, String slug) {
    StoredContent draft = load(caller, key(caller, kind, slug));
    ContentPermissions.checkOwner(caller, draft.summary());
    if (draft.key().kind() == ContentKind.NOTEBOOK) {
      // The editor shows an edit as saved before it reaches the stored notebook.
      flushNotebook.accept(caller, draft.key().slug());
      draft = load(caller, draft.key());
    }
    DraftMark mark =
        findMark(draft)
            .orElseThrow(
                () ->
                    badRequest(
                        "The " + kind + " '" + slug + "' is not a draft.",
                        "Open the managed " + kind + " and choose Edit as draft."));
    StoredContent source = loadSource(caller, key(caller, kind, mark.source()));
    ObjectNode before = ResourceDocument.read(source.resource());
    if (!mark.equals(DraftMark.of(mark.source(), before))) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "The " + kind + " '" + mark.source() + "' has changed since this draft was created.",
          "The draft is unchanged. Create a draft of the current version, and repeat your"
              + " changes there.");
    }
    ObjectNode after = ResourceDocument.read(draft.resource());
    ObjectNode spec = after.withObjectProperty("spec").remove(SOURCE_FIELDS);
    spec.setAll(before.withObjectProperty("spec").deepCopy().retain(SOURCE_FIELDS));
    for (String field : omittedFields(source.key().kind())) {
      JsonNode own = spec.path(field);
      if (!own.isTextual() && own.isEmpty() && before.path("spec").has(field)) {
        spec.set(field, before.path("spec").get(field));
      }
    }
    String title = draft.summary().title();
    if (title.endsWith(TITLE_SUFFIX) && !title.equals(source.summary().title())) {
      spec.put("title", title.substring(0, title.length() - TITLE_SUFFIX.length()));
    }
    SpecChange change =
        new SpecChange(source.key(), before.path("kind").asText(), spec(before), spec(after));
    if (change.before().equals(change.after())) {
      throw badRequest("The draft has no changes.", "Edit and save the draft first.");
    }
    return change;
  }

  /**
   * Returns the fields that a draft starts without, and proposes only if it sets them. The members
   * of a folder can view its private objects, and the stored drafts of notebooks have no triggers.
   */
  private static List<String> omittedFields(ContentKind kind) {
    return kind == ContentKind.NOTEBOOK
        ? List.of("folder", "schedule", "after")
        : List.of("folder");
  }

  private static String draftTitle(String title) {
    return (title + TITLE_SUFFIX).length() > Patterns.TITLE_MAX ? title : title + TITLE_SUFFIX;
  }

  private static JsonNode spec(ObjectNode resource) {
    resource.remove("status");
    ParsedResource parsed = ResourceParser.parse("draft", resource.toString()).getFirst();
    return ResourceWriter.toTree(parsed.resource()).path("spec");
  }

  private static Optional<DraftMark> findMark(StoredContent stored) {
    return DraftMark.find(ResourceDocument.read(stored.resource()));
  }

  private StoredContent loadSource(Caller caller, ContentKey key) {
    StoredContent source = load(caller, key);
    if (!source.summary().identity().declared()) {
      throw badRequest(
          "The %s '%s' is not managed by a resource.".formatted(key.kind().label(), key.slug()),
          "Edit it directly, or save a copy.");
    }
    return source;
  }

  private StoredContent load(Caller caller, ContentKey key) {
    return contents
        .find(key)
        .filter(stored -> !caller.hasGuestName() && stored.summary().mayRead(caller))
        .orElseThrow(() -> ContentWriter.notFound(key));
  }

  private ContentKey key(Caller caller, String kind, String slug) {
    return ContentKind.find(kind)
        .filter(writers::containsKey)
        .map(found -> new ContentKey(caller.tenant(), found, Slug.parse(slug).text()))
        .orElseThrow(
            () ->
                badRequest(
                    "The kind '" + Excerpts.of(kind, 40) + "' has no drafts.",
                    "Use dashboard, model, notebook or report."));
  }

  private static WeirException badRequest(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
