package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.Isolation;
import java.util.List;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/**
 * An UPDATE, DELETE or MERGE, bound to a table's layout and expressed as a query that {@link
 * RowChangeExecutor} runs with the caller's privileges.
 */
public interface RowChanges {
  /** The action of a result row that adds a row. Its identity columns are NULL. */
  int INSERT = 0;

  /** The action of a result row that replaces an existing row. */
  int UPDATE = 1;

  /** The action of a result row that removes an existing row. Its table columns are NULL. */
  int DELETE = 2;

  /**
   * Returns a query with one row per affected table row. Its columns are the action, the old values
   * of {@code TableLayout.identityColumns()} and, if the statement {@link #writesRows}, the new
   * values of all table columns. In a table without a primary key, n result rows with the same
   * identity change n copies of that row.
   */
  ComposedSql query();

  /** Returns whether the statement can insert or update rows. */
  boolean writesRows();

  /** Returns whether the statement can insert a row or assign to a primary key column. */
  boolean changesKey();

  /**
   * Returns the statement's isolation level.
   *
   * @param references how often {@link #query} and its views refer to the target table
   */
  Isolation isolation(Table table, long references);

  /** Returns the target table column of each column of {@link #query}; null if it has none. */
  List<@Nullable String> changedColumns();

  /**
   * Returns the error for a table row that occurs in two result rows of {@link #query}.
   *
   * @param key the row's identity
   */
  default WeirException changedTwice(DuplicateKey key) {
    return new WeirException(
        ErrorCode.PRIMARY_KEY_DUPLICATE,
        "the table has two rows with the same key, written by another engine: " + key,
        "Nothing was written. Copy the table first, keeping one row per primary key.");
  }
}
