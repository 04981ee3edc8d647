package dev.weir.meta.catalog;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.List;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.view.ViewMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The pointer from a table or view name to its current metadata file. Every commit is a swap of
 * this pointer.
 */
final class RelationPointer {
  private RelationPointer() {}

  static RelationRecord to(TableMetadata table, String location) {
    RelationRecord.Builder record =
        RelationRecord.newBuilder().setUuid(table.uuid()).setMetadataLocation(location);
    Snapshot snapshot = table.currentSnapshot();
    if (snapshot != null) {
      record.setSnapshotId(snapshot.snapshotId());
    }
    return record.build();
  }

  static RelationRecord to(ViewMetadata view, String location) {
    return RelationRecord.newBuilder()
        .setView(true)
        .setUuid(view.uuid())
        .setMetadataLocation(location)
        .build();
  }

  /**
   * Adds a compare-and-swap of the pointer to {@code write}.
   *
   * @param base the expected pointer; if null, the name must be unused and its namespace must exist
   */
  static void move(
      ConditionalWrite write,
      CatalogContext context,
      TableIdentifier name,
      @Nullable Versioned<RelationRecord> base,
      RelationRecord next) {
    byte[] key = CatalogKeys.relation(context.tenant(), name);
    if (base == null) {
      write
          .requirePresent(
              CatalogKeys.namespace(context.tenant(), name.namespace()),
              () -> new NoSuchNamespaceException("Namespace does not exist: %s", name.namespace()))
          .requireAbsent(key, () -> NameConflicts.onCreate(context, name, next.getView()));
    } else {
      write.requireUnchanged(
          key,
          base.changedAt(),
          () -> new CommitFailedException("Cannot commit: %s was changed concurrently", name));
    }
    List<String> formerNames = base == null ? List.of() : base.value().getFormerNamesList();
    write.put(key, next.toBuilder().addAllFormerNames(formerNames).build());
  }
}
