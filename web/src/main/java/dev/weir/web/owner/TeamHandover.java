package dev.weir.web.owner;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ObjectLabel;
import dev.weir.content.ResourceDocument;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.Authorship;
import dev.weir.database.content.ContentOwners;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.catalog.CatalogDefinitions;
import dev.weir.web.content.ContentChanges;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Moves a managed object between the administrator and a team. It does not validate the object: one
 * that the team's role does not allow must stop running as the administrator too. Thread-safe.
 */
public record TeamHandover(
    ContentRepository contents,
    ContentChanges changes,
    CatalogDefinitions definitions,
    MetaStreamCalls meta,
    AuditLog audit) {

  /**
   * Makes the object run as the principal of {@code after}. Idempotent.
   *
   * @throws WeirException COMMIT_CONFLICT if the object is changed concurrently
   */
  void apply(Caller admin, Ownership before, Ownership after) {
    if (after.kind().isWebContent()) {
      moveContent(admin, after);
    } else if (after.kind() == ManagedKind.TABLE && before.owner().equals(after.owner())) {
      definitions
          .findDynamicTable(admin, after.object())
          .ifPresent(table -> limitRefreshes(admin, table.id(), before, after));
    }
  }

  /** Like {@link #apply}, for a model, dashboard, notebook or report. */
  void moveContent(Caller caller, Ownership record) {
    ContentKey key =
        new ContentKey(caller.tenant(), ContentKind.valueOf(record.kind().name()), record.object());
    String owner = principalOf(record);
    StoredContent stored =
        contents.find(key).filter(found -> needsMove(found.summary(), record)).orElse(null);
    if (stored == null) {
      return;
    }
    ContentSummary next = withOwner(stored.summary(), owner);
    ObjectNode document = ResourceDocument.read(stored.resource());
    document.withObject("/metadata").put("resourceVersion", Long.toString(next.version()));
    if (!contents.replace(
        new StoredContent(next, document.toString()),
        next.owner(),
        ContentOwners.assign(key, owner))) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "The %s '%s' was changed concurrently.".formatted(key.kind().label(), key.slug()),
          "Try again.");
    }
    changes.publish(key);
    audit.record(
        caller,
        "share",
        ObjectLabel.of(key.kind(), key.slug()) + ": owner " + next.owner(),
        AuditLog.OK);
  }

  private static boolean needsMove(ContentSummary stored, Ownership record) {
    return (stored.identity().declared() || stored.id().equals(record.objectId()))
        && (record.team() != null || Teams.isTeam(stored.ownerId()))
        && !stored.ownerId().equals(principalOf(record));
  }

  private static ContentSummary withOwner(ContentSummary old, String owner) {
    Stream<String> editors =
        old.authorship().userIds().stream()
            .filter(id -> !Teams.isTeam(id) && !id.equals(Ids.BUILT_IN_ADMIN));
    return new ContentSummary(
        old.key(),
        old.title(),
        old.folder(),
        old.parts(),
        old.relations(),
        old.version() + 1,
        owner,
        old.createdEpochMillis(),
        old.updatedEpochMillis(),
        old.sharing(),
        new Authorship(
            Stream.concat(Stream.of(owner), editors).toList(), old.authorship().epochMillis()),
        old.identity());
  }

  /** Covers the time until the applier has replaced the table as its new author, which may fail. */
  private void limitRefreshes(Caller admin, String id, Ownership before, Ownership after) {
    ListRecordsRequest request =
        ListRecordsRequest.newBuilder()
            .setTenant(admin.tenant())
            .setKind(DynamicTableDefinition.KIND)
            .setName(id)
            .build();
    for (StoredRecord stored : meta.call(stub -> stub.listRecords(request)).getRecordsList()) {
      DynamicTableDefinition table =
          InternalJson.read(JsonMappers.LENIENT, stored.getJson(), DynamicTableDefinition.class);
      List<String> limits =
          Stream.concat(
                  table.author().limitedBy().stream()
                      .filter(limit -> !limit.equals(principalOf(before))),
                  Stream.ofNullable(after.team()).map(Teams::id))
              .filter(limit -> !limit.equals(table.author().id()))
              .distinct()
              .toList();
      var author =
          new DynamicTableDefinition.Author(table.author().id(), table.author().name(), limits);
      ChangeRecordRequest change =
          ChangeRecordRequest.newBuilder()
              .setTenant(admin.tenant())
              .setRequestId(UUID.randomUUID().toString())
              .setKind(DynamicTableDefinition.KIND)
              .setName(id)
              .setExpectedVersion(stored.getVersion())
              .setJson(
                  InternalJson.write(JsonMappers.LENIENT, table.with(table.schedule(), author)))
              .build();
      var unused = meta.call(stub -> stub.changeRecord(change));
    }
  }

  private static String principalOf(Ownership record) {
    return record.team() == null ? Ids.BUILT_IN_ADMIN : Teams.id(record.team());
  }
}
