package dev.weir.engine.write.commit;

import static dev.weir.storage.iceberg.LoadHistory.PREFIX;
import static dev.weir.storage.iceberg.LoadHistory.RECORDS_MAX;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.storage.iceberg.LoadHistory;
import java.util.function.Consumer;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Makes a load idempotent. The load ID is stored as a table property in the same commit that adds
 * the rows, so a client that retries after an unknown outcome adds nothing. The ID is not stored in
 * the snapshot, because snapshots expire.
 *
 * @param id the client's ID for the load; null if the load is not recorded
 */
public record LoadRecord(@Nullable String id) {
  /** A load without an ID, which can be repeated. */
  public static final LoadRecord NONE = new LoadRecord(null);

  private static final int ID_LENGTH_MAX = 2_000;

  public LoadRecord {
    if (id != null && (id.isBlank() || id.length() > ID_LENGTH_MAX)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "load_id must have 1 to " + ID_LENGTH_MAX + " characters, but has " + id.length(),
          "Use the file name as the load_id, or omit the option.");
    }
  }

  /**
   * Returns whether the load has already been committed.
   *
   * @throws WeirException BAD_REQUEST if it has not and the table has reached its limit of load IDs
   */
  public boolean isCommitted(Table table) {
    if (id == null) {
      return false;
    }
    if (table.properties().containsKey(PREFIX + id)) {
      return true;
    }
    long known = table.properties().keySet().stream().filter(k -> k.startsWith(PREFIX)).count();
    if (known >= RECORDS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the table has reached its limit of " + RECORDS_MAX + " recorded load IDs",
          "Omit load_id, or combine several files into one load.");
    }
    return false;
  }

  /**
   * Atomically commits a snapshot and the load ID.
   *
   * @param table a table from {@link CommitLoop}, so that a concurrent attempt of the same load is
   *     detected
   * @param queryId the load's query ID
   * @param snapshot commits the snapshot to the table that it is given
   */
  public void commit(Table table, String queryId, Consumer<Table> snapshot) {
    if (id == null) {
      snapshot.accept(table);
      return;
    }
    Transaction transaction = table.newTransaction();
    snapshot.accept(transaction.table());
    writeTo(transaction, queryId);
    transaction.commitTransaction();
  }

  /** Commits the ID of a load that has no rows. */
  public void commitWithoutRows(Table table, String queryId) {
    if (id != null) {
      IcebergCatalogCalls.run(
          "record the load in " + table.name(),
          () -> table.updateProperties().set(PREFIX + id, queryId).commit());
    }
  }

  /** Adds the load ID to {@code transaction}. */
  public void writeTo(Transaction transaction, String queryId) {
    if (id != null) {
      transaction
          .updateProperties()
          .set(PREFIX + id, LoadHistory.startingNow(queryId, transaction.table()))
          .commit();
    }
  }
}
