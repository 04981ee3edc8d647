package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.SqlTransactionRecord.Relation;
import dev.weir.meta.stream.LogFence;
import java.util.ArrayList;
import java.util.List;

/** Identifies the tables that a transaction gives up in favor of a copy. Stateless. */
final class RebuiltTables {
  private RebuiltTables() {}

  /**
   * Returns whether a table's name passes to another table that the transaction created or wrote
   * to.
   */
  static boolean isSuperseded(Relation table, List<Relation> changed) {
    return table.hasBase()
        && !table.getBase().getView()
        && CatalogOverlay.isMoved(table)
        && changed.stream()
            .anyMatch(
                other ->
                    other.getNameList().equals(table.getBaseNameList()) && isFilled(other, table));
  }

  /** The copy of an empty table is empty too. */
  private static boolean isFilled(Relation successor, Relation table) {
    return successor.getStaged().getSnapshotId() != successor.getBase().getSnapshotId()
        || !table.getBase().hasSnapshotId();
  }

  /**
   * Returns the fences for the logs of dropped and superseded tables. A transaction that only drops
   * tables needs none, so that a failing backlog cannot prevent it.
   *
   * @throws WeirException COMMIT_CONFLICT if one of the tables has a backlog
   */
  static List<LogFence> fences(StateView view, String tenant, List<Relation> changed) {
    boolean onlyDrops = changed.stream().allMatch(each -> each.getNameCount() == 0);
    List<LogFence> fences = new ArrayList<>();
    for (Relation table : changed) {
      if (!onlyDrops && (table.getNameCount() == 0 || isSuperseded(table, changed))) {
        fences.add(new LogFence(view, tenant, table.getBase().getUuid()));
        if (fences.getLast().hasBacklog()) {
          throw new WeirException(
              ErrorCode.COMMIT_CONFLICT,
              "the transaction drops or replaces "
                  + ScopedNames.text(table.getBaseNameList())
                  + ", which has streamed rows that the transaction did not see",
              "Nothing was committed. Pause the senders, or use CREATE OR REPLACE TABLE outside a transaction.");
        }
      }
    }
    return fences;
  }
}
