package dev.weir.engine.gateway.remote;

import dev.weir.contracts.engine.v1.CommitTable;
import dev.weir.contracts.engine.v1.StageTable;
import dev.weir.contracts.engine.v1.TableState;
import dev.weir.contracts.engine.v1.TableVersion;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.task.wire.WriteMessages;
import dev.weir.engine.write.commit.CommitLoop;
import dev.weir.engine.write.commit.CommitPriority;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.table.TableAccess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.BaseTransaction;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.MetadataUpdateParser;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.SortOrderParser;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The tables that a compute node has loaded or staged during one write, on the gateway. Only the
 * statement's target can be loaded, created and committed to. Used by one thread.
 */
final class ServedTables {
  /** Maximum number of handles. A retry loads the table again and abandons the earlier handle. */
  private static final int HANDLES_MAX = 16;

  private final WriteTask task;
  private final SequencedMap<Integer, Handle> handles = new LinkedHashMap<>();
  private int nextHandle = 1;
  private @Nullable WriteResult committed;

  /**
   * A table as the node last saw it.
   *
   * @param current null if the table does not exist yet
   * @param staged the metadata of the new or replacing table, if any
   */
  private record Handle(
      String name,
      TableOperations operations,
      @Nullable TableMetadata current,
      @Nullable TableMetadata staged) {}

  ServedTables(WriteTask task) {
    this.task = task;
  }

  /** Returns the result that the last commit records, or null if nothing was committed. */
  @Nullable WriteResult committed() {
    return committed;
  }

  TableState load(TableIdentifier name) {
    requireTarget(name);
    BaseTable table = (BaseTable) catalog().loadTable(name);
    TableOperations operations = VerifiedCommits.of(table.operations(), task.context());
    return register(nextHandle++, new Handle(table.name(), operations, operations.current(), null))
        .build();
  }

  boolean isLoaded(String uuid) {
    return handles.values().stream()
        .map(handle -> handle.operations().current())
        .anyMatch(table -> table != null && table.uuid().equals(uuid));
  }

  TableState stage(StageTable request) {
    TableIdentifier name = WriteMessages.identifier(request.getName());
    requireTarget(name);
    task.access().requireCreate(name.namespace(), task.context());
    if (request.getReplace()) {
      task.access()
          .find(name, task.context())
          .ifPresent(
              existing ->
                  TableAccess.requirePrivilege(existing, Privilege.DROP, task.context().caller()));
    }
    Schema schema = SchemaParser.fromJson(request.getSchema());
    Catalog.TableBuilder builder =
        catalog()
            .buildTable(name, schema)
            .withPartitionSpec(PartitionSpecParser.fromJson(schema, request.getPartitionSpec()))
            .withSortOrder(SortOrderParser.fromJson(schema, request.getSortOrder()))
            .withProperties(request.getPropertiesMap());
    BaseTransaction transaction =
        (BaseTransaction)
            (request.getReplace() ? builder.replaceTransaction() : builder.createTransaction());
    Handle handle =
        new Handle(
            transaction.tableName(),
            VerifiedCommits.of(transaction.underlyingOps(), task.context()),
            transaction.startMetadata(),
            transaction.currentMetadata());
    return register(nextHandle++, handle).setStaged(version(transaction.currentMetadata())).build();
  }

  TableState refresh(int id) {
    Handle handle = find(id);
    TableOperations operations = handle.operations();
    TableMetadata current = CommitLoop.refresh(operations);
    return register(id, new Handle(handle.name(), operations, current, handle.staged())).build();
  }

  /**
   * Commits the node's updates.
   *
   * @throws org.apache.iceberg.exceptions.CommitStateUnknownException if they may have been applied
   */
  void commit(CommitTable request) {
    Handle handle = find(request.getHandle());
    TableMetadata start = handle.staged() == null ? handle.current() : handle.staged();
    TableMetadata.Builder next = TableMetadata.buildFrom(Objects.requireNonNull(start));
    long rows = 0;
    boolean claim = true;
    for (String json : request.getUpdatesList()) {
      MetadataUpdate update = MetadataUpdateParser.fromJson(json);
      update.applyTo(next);
      claim &= CommitPriority.isClaim(update);
      if (update instanceof MetadataUpdate.AddSnapshot added) {
        rows += WriteId.rowsOf(added.snapshot());
      }
    }
    handle.operations().commit(handle.current(), next.build());
    // A claim of commit priority is not the statement's commit.
    if (!claim) {
      committed = new WriteResult(rows, 0, 0, 0, null, List.of());
    }
    handles.put(request.getHandle(), new Handle(handle.name(), handle.operations(), null, null));
  }

  private Catalog catalog() {
    return task.catalogs().tables(task.context().caller());
  }

  private void requireTarget(TableIdentifier name) {
    // Another spelling is the target if both names resolve to the same table.
    boolean target =
        name.equals(task.target())
            || resolved(name)
                .filter(exact -> resolved(task.target()).equals(Optional.of(exact)))
                .isPresent();
    if (!target) {
      throw notTheTarget(name);
    }
  }

  private Optional<TableIdentifier> resolved(TableIdentifier name) {
    return task.access().find(name, task.context()).map(TableAccess::identifier);
  }

  WeirException notTheTarget(Object requested) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "a compute node requested " + requested + " during a write to " + task.target(),
        "Nothing was committed. Run the statement again.");
  }

  private Handle find(int id) {
    Handle handle = handles.get(id);
    if (handle == null) {
      throw notTheTarget("an unknown table handle");
    }
    return handle;
  }

  private TableState.Builder register(int id, Handle handle) {
    handles.putLast(id, handle);
    if (handles.size() > HANDLES_MAX) {
      handles.pollFirstEntry();
    }
    TableState.Builder state = TableState.newBuilder().setHandle(id).setName(handle.name());
    return handle.current() == null ? state : state.setCurrent(version(handle.current()));
  }

  /** Prefers the location, which is much smaller and lets the node use its cache. */
  private static TableVersion version(TableMetadata metadata) {
    String location = metadata.metadataFileLocation();
    return location == null
        ? TableVersion.newBuilder().setJson(TableMetadataParser.toJson(metadata)).build()
        : TableVersion.newBuilder().setLocation(location).build();
  }
}
