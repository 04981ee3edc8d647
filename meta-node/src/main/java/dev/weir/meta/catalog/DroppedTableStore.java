package dev.weir.meta.catalog;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.DropRelationsResponse;
import dev.weir.contracts.meta.v1.DroppedTable;
import dev.weir.contracts.meta.v1.DroppedTableRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesResponse;
import dev.weir.contracts.meta.v1.PurgeDroppedTableResponse;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.meta.v1.UndropTableResponse;
import dev.weir.contracts.task.Retries;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.DropRecord;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;

/**
 * Drops relations for SQL statements, and lists, undrops and purges the retained tables. It
 * performs no authorization. Each change is one log entry. Thread-safe.
 */
public final class DroppedTableStore {
  /** Maximum number of relations that one request drops. */
  private static final int DROPS_MAX = 1_000;

  /** Maximum number of tables in a listing. */
  private static final int LISTED_MAX = 10_000;

  private static final RetryPolicy<Object> CONFLICTS = Retries.on(CommitFailedException.class, 20);

  /** Orders by drop time, and by log position within one millisecond. */
  private static final Comparator<Versioned<DroppedTable>> OLDEST_FIRST =
      Comparator.comparingLong(
              (Versioned<DroppedTable> table) -> table.value().getDroppedEpochMillis())
          .thenComparingLong(Versioned::changedAt);

  private final Function<String, CatalogContext> tenants;

  /**
   * @param tenants returns the catalog context of a tenant
   */
  public DroppedTableStore(Function<String, CatalogContext> tenants) {
    this.tenants = tenants;
  }

  /** Drops all relations of the request, or none. */
  public DropRelationsResponse drop(DropRelationsRequest request) {
    if (request.getRelationsCount() > DROPS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the statement would drop "
              + request.getRelationsCount()
              + " tables and views, but the limit is "
              + DROPS_MAX,
          "Drop some of the tables and views by name first.");
    }
    CatalogContext context = tenants.apply(request.getTenant());
    retry(() -> planDrop(context, request).commit(context.log()));
    if (request.getPurge()) {
      context.purges().tableDropped();
    }
    return DropRelationsResponse.getDefaultInstance();
  }

  private static ConditionalWrite planDrop(CatalogContext context, DropRelationsRequest request) {
    ConditionalWrite write = context.write().changesCatalog();
    Map<List<String>, List<DropRecord.RoleGrant>> grants =
        BoundGrants.dropAll(
            write,
            context,
            request.getRelationsList().stream()
                .map(relation -> BoundGrants.levels(identifier(relation.getName())))
                .collect(Collectors.toSet()));
    for (Relation relation : request.getRelationsList()) {
      TableIdentifier name = identifier(relation.getName());
      Versioned<RelationRecord> found =
          context.log().read(view -> CatalogRecords.relation(view, context.tenant(), name));
      if (found == null || !found.value().getUuid().equals(relation.getUuid())) {
        throw new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            name + " was dropped or renamed by another statement",
            "Nothing was dropped. Run SHOW TABLES to list the available tables.");
      }
      byte[] key = CatalogKeys.relation(context.tenant(), name);
      write.requireUnchanged(key, found.changedAt(), DroppedTableStore::conflict).delete(key);
      RelationRecord record = found.value();
      if (record.getView()) {
        DroppedViews.schedulePurge(write, context, record);
      } else if (request.getPurge()) {
        write.put(StateKeys.purge(record.getMetadataLocation()), record);
      } else {
        RetainedTables.retain(
            write,
            context,
            name,
            record,
            request.getUserId(),
            grants.getOrDefault(BoundGrants.levels(name), List.of()));
      }
    }
    return write;
  }

  /** Lists the tables that can still be undropped, newest first. */
  public ListDroppedTablesResponse list(ListDroppedTablesRequest request) {
    CatalogContext context = tenants.apply(request.getTenant());
    long now = context.purges().nowMillis();
    String name = request.hasName() ? identifier(request.getName()).toString() : null;
    ListDroppedTablesResponse.Builder response = ListDroppedTablesResponse.newBuilder();
    PriorityQueue<Versioned<DroppedTable>> newest = new PriorityQueue<>(OLDEST_FIRST);
    RetainedTables.forEach(
        context.log(),
        StateKeys.droppedTables(context.tenant()),
        entry -> {
          DroppedTable table = describe(CatalogRecords.relationOf(entry));
          if (table.getExpiresEpochMillis() > now
              && (request.getUserId().isEmpty() || request.getUserId().equals(table.getUserId()))
              && (name == null || name.equalsIgnoreCase(identifier(table.getName()).toString()))) {
            newest.add(new Versioned<>(entry.value().changedAt(), table));
          }
          if (newest.size() > LISTED_MAX) {
            newest.remove();
            response.setTruncated(true);
          }
        });
    return response
        .addAllTables(
            newest.stream().sorted(OLDEST_FIRST.reversed()).map(Versioned::value).toList())
        .build();
  }

  private static DroppedTable describe(RelationRecord table) {
    DropRecord drop = table.getDrop();
    return DroppedTable.newBuilder()
        .setName(
            TableName.newBuilder().addAllNamespace(drop.getNamespaceList()).setName(drop.getName()))
        .setUuid(table.getUuid())
        .setUserId(drop.getUserId())
        .setDroppedEpochMillis(drop.getDroppedMillis())
        .setExpiresEpochMillis(drop.getExpiresMillis())
        .build();
  }

  /** Gives a retained table its name and its grants back. */
  public UndropTableResponse undrop(DroppedTableRequest request) {
    CatalogContext context = tenants.apply(request.getTenant());
    return retry(() -> undrop(context, require(context, request.getUuid())));
  }

  private static UndropTableResponse undrop(CatalogContext context, StateView.Entry entry) {
    RelationRecord table = CatalogRecords.relationOf(entry);
    TableIdentifier name = identifier(describe(table).getName());
    if (RetainedTables.liveUuids(context.log(), context.tenant()).contains(table.getUuid())) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the dropped table " + name + " was registered in the catalog again",
          "Run SHOW ALL TABLES to find it.");
    }
    byte[] key = CatalogKeys.relation(context.tenant(), name);
    ConditionalWrite write =
        context
            .write()
            .changesCatalog()
            .requireUnchanged(entry.key(), entry.value().changedAt(), DroppedTableStore::conflict)
            .requirePresent(
                CatalogKeys.namespace(context.tenant(), name.namespace()),
                () ->
                    new WeirException(
                        ErrorCode.NAMESPACE_NOT_FOUND,
                        "the namespace "
                            + name.namespace()
                            + " of the dropped table no longer exists",
                        "Run CREATE NAMESPACE " + name.namespace() + ", then UNDROP TABLE again."))
            .requireAbsent(
                key,
                () ->
                    new WeirException(
                        ErrorCode.ALREADY_EXISTS,
                        "another table or view is now named " + name,
                        "Rename it with ALTER TABLE … RENAME TO, then UNDROP TABLE again."))
            .delete(entry.key())
            .put(key, table.toBuilder().clearDrop().build());
    Set<String> skipped = BoundGrants.restore(write, context, table.getDrop().getGrantsList());
    write.commit(context.log());
    return UndropTableResponse.newBuilder().addAllSkippedRoles(skipped).build();
  }

  /** Ends the retention of a dropped table. */
  public PurgeDroppedTableResponse purge(DroppedTableRequest request) {
    CatalogContext context = tenants.apply(request.getTenant());
    return retry(
        () -> {
          RetainedTables.release(
              context.log(),
              require(context, request.getUuid()),
              RetainedTables.liveUuids(context.log(), context.tenant()));
          context.purges().tableDropped();
          return PurgeDroppedTableResponse.getDefaultInstance();
        });
  }

  private static StateView.Entry require(CatalogContext context, String uuid) {
    byte[] key = StateKeys.droppedTable(context.tenant(), uuid);
    Versioned<byte[]> found = context.log().read(view -> view.find(key));
    if (found == null) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "the dropped table was undropped or purged by another statement",
          "Run SHOW DROPPED TABLES to list the retained tables.");
    }
    return new StateView.Entry(key, found);
  }

  private static <T> T retry(Supplier<T> change) {
    try {
      return Retries.get(CONFLICTS, change::get);
    } catch (CommitFailedException conflict) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "the statement repeatedly conflicted with concurrent changes",
          "Nothing was changed; try again.",
          conflict);
    } catch (RuntimeException failure) {
      // The catalog's classes wrap the failures of the log in Iceberg exceptions.
      throw !(failure instanceof WeirException) && failure.getCause() instanceof WeirException coded
          ? coded
          : failure;
    }
  }

  private static CommitFailedException conflict() {
    return new CommitFailedException("The table or view was changed concurrently");
  }

  private static TableIdentifier identifier(TableName name) {
    return TableIdentifier.of(
        Namespace.of(name.getNamespaceList().toArray(String[]::new)), name.getName());
  }
}
