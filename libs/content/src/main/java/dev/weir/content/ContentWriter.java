package dev.weir.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.task.Retries;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.Visibility;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.Authorship;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.AdditionalWrite;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stores and deletes dashboards and notebooks. Enforces permissions and version preconditions, and
 * maintains the status. Thread-safe.
 */
public final class ContentWriter {
  /** Retries a write that specifies no expected version and conflicts with a concurrent write. */
  private static final RetryPolicy<Object> CONFLICTS =
      Retries.whileFalseOrEmpty().withMaxAttempts(20).build();

  private final ContentRepository repository;
  private final ContentReferences references;
  private final FolderRule folders;
  private final AuditLog audit;
  private final UserDirectory users;
  private final InstantSource clock;

  public ContentWriter(
      ContentRepository repository, AuditLog audit, UserDirectory users, InstantSource clock) {
    this.users = users;
    this.repository = repository;
    this.references = new ContentReferences(repository);
    this.folders = new FolderRule(repository.folders(), users);
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Stores a validated resource, skipping the write if it is unchanged. On failure the stored
   * version is unchanged.
   *
   * @throws WeirException INVALID_RESOURCE listing all problems, TABLE_NOT_FOUND if every problem
   *     is a missing table, PERMISSION_DENIED, or COMMIT_CONFLICT if the stored version is not the
   *     expected one
   */
  public StoredContent put(
      Caller caller,
      ContentKey key,
      WeirResource<?, ?> resource,
      ContentValidation validation,
      ContentChange change) {
    String label = resource.label();
    try {
      requireValid(validation);
      StoredContent stored = write(caller, key, resource, validation, change);
      DeclaredCertification.store(caller, stored, repository.certifications());
      if (key.kind() == ContentKind.NOTEBOOK) {
        // Notebooks are autosaved during typing, so deduplicate their audit entries.
        audit.recordOnce(caller, "apply", label, AuditLog.OK);
      } else {
        audit.record(caller, "apply", label, AuditLog.OK);
      }
      return stored;
    } catch (WeirException e) {
      // Permission denials are audited centrally by the HTTP layer.
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        audit.record(caller, "apply", label, e.code().name());
      }
      throw e;
    }
  }

  /**
   * Performs a dry run of {@link #put} without a version check, a write or an audit entry.
   *
   * @throws WeirException if {@link #put} would fail
   */
  public void check(
      Caller caller, ContentKey key, WeirResource<?, ?> resource, ContentValidation validation) {
    requireValid(validation);
    Optional<StoredContent> old = repository.find(key);
    checkChange(
        caller, key, ResourceWriter.toTree(resource), validation, old, OptionalLong.empty());
    Sharing unused = bind(key, validation, old);
    folders.place(
        caller,
        List.of(),
        withoutUntrustedMark(caller, key, ResourceWriter.toTree(resource), old),
        validation,
        old);
  }

  /**
   * Replaces the sharing fields of a dashboard or notebook. The rest is not validated again, so
   * that access can also be revoked while a query is broken.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, or INVALID_RESOURCE for an unknown
   *     user
   */
  public StoredContent share(
      Caller caller, ContentKey key, Visibility visibility, List<ContentGrant> grants) {
    return Retries.get(CONFLICTS, () -> tryShare(caller, key, visibility, grants))
        .orElseThrow(() -> conflict(key));
  }

  private Optional<StoredContent> tryShare(
      Caller caller, ContentKey key, Visibility visibility, List<ContentGrant> grants) {
    Sharing sharing = ContentValidation.sharing(visibility, grants);
    ContentChange change = ContentChange.by(caller, OptionalLong.empty(), AdditionalWrite.NONE);
    StoredContent old = repository.find(key).orElseThrow(() -> notFound(key));
    ContentSummary summary = old.summary();
    ContentPermissions.checkOwner(caller, summary);
    ObjectNode document = ResourceDocument.read(old.resource());
    ObjectNode spec = document.withObject("/spec");
    spec.putPOJO("visibility", visibility).putPOJO("grants", grants);
    if (grants.isEmpty()) {
      spec.remove("grants");
    }
    ContentValidation unchanged =
        new ContentValidation(
            summary.title(),
            summary.folder(),
            summary.parts(),
            summary.relations(),
            List.of(),
            document.withObject("/status").remove(List.of("conditions", "observedGeneration")),
            sharing);
    ObjectNode submitted = ResourceDocument.read(document.toString());
    Optional<StoredContent> written =
        tryWrite(caller, key, submitted, unchanged, Optional.of(old), change);
    written.ifPresent(stored -> auditSharing(caller, summary, stored.summary()));
    return written;
  }

  private void auditSharing(Caller caller, ContentSummary before, ContentSummary after) {
    String label = ObjectLabel.of(after.key().kind(), after.key().slug());
    audit.record(
        caller,
        "share",
        SharingChange.describe(label, before.sharing(), after.sharing()),
        AuditLog.OK);
  }

  private static void requireValid(ContentValidation validation) {
    if (!validation.problems().isEmpty()) {
      throw Problems.toException(validation.problems());
    }
  }

  /**
   * Deletes a dashboard, notebook or report.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, ContentKey key) {
    StoredContent old = repository.find(key).orElseThrow(() -> notFound(key));
    ContentPermissions.checkOwner(caller, old.summary());
    repository.delete(key);
    audit.record(caller, "delete", ObjectLabel.of(key.kind(), key.slug()), AuditLog.OK);
  }

  /**
   * Checks that the caller may view the object.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if it is private, otherwise PERMISSION_DENIED
   */
  public static void checkReader(Caller caller, ContentSummary summary) {
    ContentPermissions.checkReader(caller, summary);
  }

  /** Creates the error for an object that does not exist. */
  public static WeirException notFound(ContentKey key) {
    return notFound(key.kind(), key.slug());
  }

  private static WeirException notFound(ContentKind kind, String slug) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "There is no " + kind.label() + " '" + slug + "'.",
        "List the available names with GET /api/v1/" + kind.label() + "s.");
  }

  private StoredContent write(
      Caller caller,
      ContentKey key,
      WeirResource<?, ?> resource,
      ContentValidation validation,
      ContentChange change) {
    ObjectNode submitted = ResourceWriter.toTree(resource);
    return Retries.get(
            CONFLICTS,
            () -> {
              Optional<StoredContent> old = repository.find(key);
              checkChange(caller, key, submitted, validation, old, change.expectedVersion());
              Optional<StoredContent> written =
                  tryWrite(caller, key, submitted, validation, old, change);
              written.ifPresent(saved -> FolderRule.audit(audit, caller, old, saved.summary()));
              if (old.isPresent()
                  && written.isPresent()
                  && !old.get().summary().sharing().equals(written.get().summary().sharing())) {
                auditSharing(caller, old.get().summary(), written.get().summary());
              }
              return written;
            })
        .orElseThrow(() -> conflict(key));
  }

  private Optional<StoredContent> tryWrite(
      Caller caller,
      ContentKey key,
      ObjectNode submitted,
      ContentValidation validation,
      Optional<StoredContent> old,
      ContentChange change) {
    Instant now = clock.instant();
    ObjectNode before = old.map(stored -> ResourceDocument.read(stored.resource())).orElse(null);
    long version = old.map(StoredContent::version).orElse(0L) + 1;
    ObjectNode next =
        ResourceDocument.build(
            withoutUntrustedMark(caller, key, submitted, old),
            before,
            Slug.parse(key.slug()),
            validation.status(),
            version,
            now);
    ContentIdentity identity = identify(caller, key, next, old.map(StoredContent::summary));
    if (before != null
        && ResourceDocument.isSame(before, next)
        && old.get().summary().identity().equals(identity)
        && old.get().summary().relations().equals(validation.relations())) {
      return old;
    }
    Sharing sharing = bind(key, validation, old);
    FolderRule.Placement placement =
        folders.place(caller, change.authorIds(), next, validation, old);
    Authorship editors = new Authorship(change.authorIds(), now.toEpochMilli());
    ContentSummary summary =
        new ContentSummary(
            key,
            validation.title(),
            placement.folder(),
            validation.itemCount(),
            validation.relations(),
            version,
            old.map(stored -> stored.summary().ownerId()).orElse(caller.id()),
            old.map(stored -> stored.summary().createdEpochMillis()).orElse(now.toEpochMilli()),
            now.toEpochMilli(),
            sharing,
            before == null
                ? editors
                : new AuthorRule(users, old.get().summary(), before)
                    .apply(caller, next, placement.grants().applyTo(sharing), editors),
            identity,
            placement.grants());
    StoredContent content = new StoredContent(summary, next.toString());
    String savedBy = caller.principal();
    boolean done =
        old.isPresent()
            ? repository.replace(content, savedBy, change.beside())
            : repository.insert(content, savedBy);
    return done ? Optional.of(content) : Optional.empty();
  }

  /**
   * Removes a {@code managed-by} annotation that a user wrote, because an administrator's edit
   * would carry it along and declare the object.
   */
  private static ObjectNode withoutUntrustedMark(
      Caller caller, ContentKey key, ObjectNode submitted, Optional<StoredContent> old) {
    if (!ContentIdentity.isMarkedAsDeclared(submitted)
        || Referrer.ofDraft(caller, key, submitted, old.map(StoredContent::summary)).declared()) {
      return submitted;
    }
    ObjectNode unmarked = submitted.deepCopy();
    unmarked.withObject("/metadata/annotations").remove(ApiGroup.MANAGED_BY);
    return unmarked;
  }

  private ContentIdentity identify(
      Caller caller, ContentKey key, ObjectNode next, Optional<ContentSummary> old) {
    Referrer draft = Referrer.ofDraft(caller, key, next, old);
    return new ContentIdentity(
        old.map(ContentSummary::id).orElse(next.at("/metadata/uid").asText()),
        draft.declared(),
        references.bind(draft, next));
  }

  private Sharing bind(ContentKey key, ContentValidation validation, Optional<StoredContent> old) {
    Sharing stored = old.map(content -> content.summary().sharing()).orElse(Sharing.OPEN);
    return SharingBinder.bind(users, key.tenant(), validation.sharing(), stored);
  }

  private static void checkChange(
      Caller caller,
      ContentKey key,
      ObjectNode submitted,
      ContentValidation validation,
      Optional<StoredContent> old,
      OptionalLong expectedVersion) {
    Optional<ContentSummary> summary = old.map(StoredContent::summary);
    summary.ifPresent(
        before ->
            ContentPermissions.checkEditor(caller, before, validation.sharing(), expectedVersion));
    checkVersion(key, expectedVersion, old);
    DeclaredCertification.check(caller, key.kind(), submitted, old);
    // An applier that reverts a manual edit confirms the object by its UID instead.
    boolean reverts =
        Teams.mayDeclare(caller)
            && submitted.at("/metadata/annotations").has(ApiGroup.MANAGED_BY)
            && old.map(stored -> ResourceDocument.read(stored.resource()).at("/metadata/uid"))
                .filter(submitted.at("/metadata/uid")::equals)
                .isPresent();
    // Grants without a visibility are private, and may replace a resource of the same form.
    boolean sameForm =
        validation.sharing().audience() == Sharing.Audience.PRIVATE
            && old.filter(stored -> !hasVisibility(ResourceDocument.read(stored.resource())))
                .isPresent();
    boolean stated = reverts || sameForm || hasVisibility(submitted);
    summary.ifPresent(before -> ContentPermissions.checkVisibilityStated(before, stated));
  }

  private static boolean hasVisibility(ObjectNode resource) {
    return resource.path("spec").has("visibility");
  }

  private static void checkVersion(
      ContentKey key, OptionalLong expectedVersion, Optional<StoredContent> old) {
    if (expectedVersion.isPresent()
        && expectedVersion.getAsLong() != old.map(StoredContent::version).orElse(0L)) {
      throw conflict(key);
    }
  }

  private static WeirException conflict(ContentKey key) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "The " + key.kind().label() + " '" + key.slug() + "' was changed concurrently.",
        "Reload the object, reapply your change, and send the new version as If-Match.");
  }
}
