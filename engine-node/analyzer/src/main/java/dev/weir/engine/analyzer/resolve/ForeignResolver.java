package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ForeignEntries;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.view.ViewMetadata;
import org.jspecify.annotations.Nullable;

/** Resolves the foreign tables of one statement, each to one state. Used by one thread. */
final class ForeignResolver {
  private final ForeignCatalog catalog;
  private final IcebergMetadataCache metadata;
  private final RelationSource source;
  private final Caller caller;
  private final Map<String, ForeignTable> loaded = new HashMap<>();

  ForeignResolver(
      ForeignCatalog catalog, IcebergMetadataCache metadata, RelationSource source, Caller caller) {
    this.catalog = catalog;
    this.metadata = metadata;
    this.source = source;
    this.caller = caller;
  }

  /** Returns the state of a relation, or null if it is not a foreign table. */
  @Nullable ForeignTable find(Relation relation) {
    if (relation.getKind() != RelationKind.VIEW || relation.getMetadataLocation().isEmpty()) {
      return null;
    }
    ViewMetadata entry = metadata.view(relation.getMetadataLocation());
    if (!entry.properties().containsKey(ForeignEntries.SETTINGS)) {
      return null;
    }
    return loaded.computeIfAbsent(relation.getMetadataLocation(), _ -> load(relation, entry));
  }

  private ForeignTable load(Relation relation, ViewMetadata entry) {
    RelationName name = RelationName.of(relation.getName());
    if (relation.getForeignState().isEmpty() && relation.hasForeignSnapshotId()) {
      return loadSnapshot(name, entry, relation.getForeignSnapshotId());
    }
    ForeignTable table = catalog.load(name, entry, relation.getForeignState());
    if (!caller.inTransaction() || !relation.getForeignState().isEmpty()) {
      return table;
    }
    OptionalLong pinned = source.pinForeignSnapshot(caller, name, table.snapshotId());
    if (pinned.isEmpty()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the transaction could not record the snapshot of " + name,
          "Try again. If the meta nodes are being upgraded, wait until that has finished.");
    }
    return pinned.getAsLong() == table.snapshotId()
        ? table
        : loadSnapshot(name, entry, pinned.getAsLong());
  }

  private ForeignTable loadSnapshot(RelationName name, ViewMetadata entry, long snapshotId) {
    return catalog
        .findSnapshot(name, entry, snapshotId)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.COMMIT_CONFLICT,
                    "the version of " + name + " that the transaction read is no longer available",
                    "Send ROLLBACK, then run the transaction again from BEGIN."));
  }

  /** Adds the statement's state to a foreign table that the caller may read. */
  Relation pin(Relation relation) {
    if (!relation.getPolicy().getPrivilegesList().contains(Privilege.SELECT)) {
      return relation;
    }
    try {
      ForeignTable table = find(relation);
      return table == null ? relation : relation.toBuilder().setForeignState(table.state()).build();
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.CANCELLED) {
        throw failure;
      }
      // The statement may not read this table. If it does, its node reports the failure.
      return relation;
    }
  }

  /**
   * Resolves a directory. Like an external table, it ignores the time of a whole request.
   *
   * @param timeTravel whether an AT clause applies to it
   */
  static ResolvedTable listing(
      RelationKey key, Policy policy, ForeignTable table, boolean timeTravel) {
    if (timeTravel) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          key.name() + " is a Parquet directory and has no snapshots",
          "Remove the AT clause, or copy the rows into a table with CREATE TABLE … AS SELECT.");
    }
    TableMetadata present = table.metadata();
    DistinctColumns.require(key.name().toString(), present.schema());
    return new ResolvedTable(
        key.name(), policy, key.pin(), present, present.schema(), present.currentSnapshot(), table);
  }
}
