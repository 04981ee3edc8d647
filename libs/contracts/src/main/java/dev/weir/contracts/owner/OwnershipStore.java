package dev.weir.contracts.owner;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.ListRecordsResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.task.Retries;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Stores {@link Ownership} records in meta, so that backups include them. Thread-safe. Calls block
 * and fail like {@link MetaStreamCalls#call}.
 */
public final class OwnershipStore {
  private static final RetryPolicy<Object> CONFLICTS =
      Retries.whileFalseOrEmpty().withMaxAttempts(5).build();

  private final MetaStreamCalls meta;

  public OwnershipStore(MetaServiceBlockingStub meta) {
    this.meta = new MetaStreamCalls(meta);
  }

  public Optional<Ownership> find(String tenant, ManagedKind kind, String object) {
    return load(listing(tenant, kind).setName(recordName(object))).getRecordsList().stream()
        .findFirst()
        .map(OwnershipStore::parse);
  }

  /** Like {@link #find}, but returns empty if the owner was deleted. */
  public Optional<Ownership> findActive(String tenant, ManagedKind kind, String object) {
    return find(tenant, kind, object).filter(found -> !found.released());
  }

  public List<Ownership> list(String tenant, ManagedKind kind) {
    List<Ownership> all = new ArrayList<>();
    ListRecordsRequest.Builder request = listing(tenant, kind);
    while (true) {
      ListRecordsResponse page = load(request);
      page.getRecordsList().forEach(record -> all.add(parse(record)));
      if (!page.getMore()) {
        return all;
      }
      request.setAfter(page.getRecordsList().getLast().getName());
    }
  }

  /** Stores a record, and returns false if the stored version is not the record's. */
  public boolean put(String tenant, Ownership record) {
    String json = JsonMappers.LENIENT.valueToTree(record.withVersion(0)).toString();
    return change(tenant, record, ChangeRecordRequest.newBuilder().setJson(json));
  }

  /** Deletes a record, and returns false if the stored version is not the record's. */
  public boolean delete(String tenant, Ownership record) {
    return change(tenant, record, ChangeRecordRequest.newBuilder());
  }

  /**
   * Gives the record a new version, which makes its owner reconcile the object. A repeated
   * statement writes nothing, or the owner's own statements would trigger it forever.
   */
  public void recordStatement(String tenant, ManagedKind kind, String object, String sql) {
    String id = digest(sql);
    Retries.get(
        CONFLICTS,
        () ->
            findActive(tenant, kind, object)
                .filter(found -> !id.equals(found.statementId()))
                .map(outdated -> put(tenant, outdated.withStatementId(id)))
                .orElse(true));
  }

  private boolean change(String tenant, Ownership record, ChangeRecordRequest.Builder change) {
    change
        .setTenant(tenant)
        .setRequestId(UUID.randomUUID().toString())
        .setKind(recordKind(record.kind()))
        .setName(recordName(record.object()))
        .setExpectedVersion(record.version());
    try {
      var unused = meta.call(stub -> stub.changeRecord(change.build()));
      return true;
    } catch (WeirException e) {
      if (e.code() == ErrorCode.COMMIT_CONFLICT) {
        return false;
      }
      throw e;
    }
  }

  private ListRecordsResponse load(ListRecordsRequest.Builder request) {
    return meta.call(stub -> stub.listRecords(request.build()));
  }

  private static ListRecordsRequest.Builder listing(String tenant, ManagedKind kind) {
    return ListRecordsRequest.newBuilder().setTenant(tenant).setKind(recordKind(kind));
  }

  private static String recordKind(ManagedKind kind) {
    return kind.label() + "-owner";
  }

  /** The name of an object can be longer than the name of a record. */
  private static String recordName(String object) {
    return digest(Ownership.fold(object));
  }

  private static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static Ownership parse(StoredRecord record) {
    try {
      return JsonMappers.LENIENT
          .readValue(record.getJson(), Ownership.class)
          .withVersion(record.getVersion());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("invalid ownership record " + record.getName(), e);
    }
  }
}
