package dev.weir.engine.transaction;

import dev.weir.storage.iceberg.CommitBase;
import dev.weir.storage.iceberg.LoadHistory;
import dev.weir.storage.iceberg.ReplicaRule;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.util.SnapshotUtil;

/** Classifies the difference between two versions of a table. Stateless. */
final class TableChanges {
  private TableChanges() {}

  /** Returns whether a commit does nothing but add and remove rows, and record load IDs. */
  static boolean changesOnlyRows(TableMetadata base, TableMetadata next) {
    return continues(base, next)
        && settings(base).equals(settings(next))
        && next.properties().keySet().containsAll(base.properties().keySet())
        && references(base).equals(references(next));
  }

  /** Returns whether a commit changes no more than rows, columns and properties. */
  static boolean isMergeable(TableMetadata base, TableMetadata next) {
    // A replacement or a restore names the one version that it is valid for. So does a change
    // set, but COMMIT can verify that of a replica through isOvertaken.
    return continuesHistory(base, next)
        && references(base).equals(references(next))
        && (hasSame(CommitBase.PROPERTY, base, next) || ReplicaRule.isByStream(base, next));
  }

  /**
   * Returns whether a Stream has staged changes to a replica whose rows or offsets have moved on.
   */
  static boolean isOvertaken(TableMetadata base, TableMetadata staged, TableMetadata live) {
    return ReplicaRule.isByStream(base, staged)
        && !(hasSameRows(base, live)
            && hasSame(ReplicaRule.COMMIT, base, live)
            && hasSame(ReplicaRule.STREAM, base, live));
  }

  private static boolean hasSame(String property, TableMetadata first, TableMetadata second) {
    return first.property(property, "").equals(second.property(property, ""));
  }

  private static Map<String, SnapshotRef> references(TableMetadata table) {
    Map<String, SnapshotRef> references = new HashMap<>(table.refs());
    references.remove(SnapshotRef.MAIN_BRANCH);
    return references;
  }

  /**
   * Returns whether the later version has the same definition and continues the same history, so
   * that the table was neither altered, replaced nor restored.
   */
  static boolean continues(TableMetadata base, TableMetadata later) {
    return base.currentSchemaId() == later.currentSchemaId() && continuesHistory(base, later);
  }

  private static boolean continuesHistory(TableMetadata base, TableMetadata later) {
    Snapshot before = base.currentSnapshot();
    return base.formatVersion() == later.formatVersion()
        && base.defaultSpecId() == later.defaultSpecId()
        && base.defaultSortOrderId() == later.defaultSortOrderId()
        && (before == null
            || ThinnedHistory.ancestors(later).stream()
                .anyMatch(ancestor -> ancestor.snapshotId() == before.snapshotId()));
  }

  /** Returns whether only maintenance, such as compaction, has changed the table. */
  static boolean hasSameRows(TableMetadata base, TableMetadata later) {
    if (!continues(base, later)) {
      return false;
    }
    if (later.currentSnapshot() != null) {
      for (Snapshot snapshot :
          SnapshotUtil.ancestorsOf(later.currentSnapshot().snapshotId(), later::snapshot)) {
        if (base.currentSnapshot() != null
            && base.currentSnapshot().snapshotId() == snapshot.snapshotId()) {
          break;
        }
        // A removed snapshot may have changed rows.
        boolean afterGap =
            snapshot.parentId() != null && later.snapshot(snapshot.parentId()) == null;
        if (afterGap || !DataOperations.REPLACE.equals(snapshot.operation())) {
          return false;
        }
      }
    }
    return true;
  }

  private static Map<String, String> settings(TableMetadata table) {
    Map<String, String> properties = new HashMap<>(table.properties());
    properties.keySet().removeIf(name -> name.startsWith(LoadHistory.PREFIX));
    return properties;
  }
}
