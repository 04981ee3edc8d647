package dev.weir.meta.access;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A relation that a subquery of a row filter or mask names.
 *
 * @param name spelled as in the catalog
 * @param columns may block
 */
public record PolicySource(
    List<String> name, RelationRecord record, Supplier<ColumnHistory> columns) {
  /** Returns the table as the subquery reads it: with all rows and values. */
  Relation toMessage() {
    Relation.Builder table =
        Relation.newBuilder()
            .setName(
                TableName.newBuilder()
                    .addAllNamespace(name.subList(0, name.size() - 1))
                    .setName(name.getLast()))
            .setKind(RelationKind.TABLE)
            .setUuid(record.getUuid())
            .setMetadataLocation(record.getMetadataLocation())
            .setPolicy(PolicyCombiner.ofPrivileges(Set.of(Privilege.SELECT)));
    if (record.hasSnapshotId()) {
      table.setSnapshotId(record.getSnapshotId());
    }
    return table.build();
  }
}
