package dev.weir.web.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableInfo;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.meta.v1.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the definition and status that gateways store for a dynamic table. Thread-safe. */
public final class DynamicTableReader {
  private final MetaStreamCalls meta;

  public DynamicTableReader(MetaServiceBlockingStub meta) {
    this.meta = new MetaStreamCalls(meta);
  }

  /** Returns empty unless the relation is a dynamic table on which the caller has SELECT. */
  Optional<DynamicTableInfo> find(
      Caller caller, VisibleRelation relation, Map<String, String> properties) {
    String id = properties.getOrDefault(DynamicTableDefinition.ID_PROPERTY, "");
    if (!DynamicTableDefinition.isId(id)
        || !relation.policy().getPrivilegesList().contains(Privilege.SELECT)) {
      return Optional.empty();
    }
    TableName name =
        TableName.newBuilder()
            .addAllNamespace(List.of(relation.identifier().namespace().levels()))
            .setName(relation.name())
            .build();
    DynamicTableStatus status =
        find(caller, DynamicTableStatus.KIND, id, DynamicTableStatus.class)
            .orElse(DynamicTableStatus.NONE);
    return findDefinition(caller, id)
        .flatMap(
            definition ->
                DynamicTableInfo.of(
                    name, relation.uuid(), definition, status, caller, Instant.now()));
  }

  /** Finds a definition without checking the caller's privileges. */
  Optional<DynamicTableDefinition> findDefinition(Caller caller, String id) {
    return find(caller, DynamicTableDefinition.KIND, id, DynamicTableDefinition.class);
  }

  private <T> Optional<T> find(Caller caller, String kind, String id, Class<T> type) {
    ListRecordsRequest request =
        ListRecordsRequest.newBuilder()
            .setTenant(caller.tenant())
            .setKind(kind)
            .setName(id)
            .build();
    List<StoredRecord> records = meta.call(stub -> stub.listRecords(request)).getRecordsList();
    try {
      return records.isEmpty()
          ? Optional.empty()
          : Optional.of(JsonMappers.LENIENT.readValue(records.getFirst().getJson(), type));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("invalid record of the dynamic table " + id, e);
    }
  }
}
