package dev.weir.engine.session;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Finds the tables that a statement reads, checks the caller's rights, fixes each table's snapshot,
 * and opens a session that sees them. Thread-safe.
 */
public interface SessionOpener {

  /**
   * Opens a session for one query.
   *
   * @param context its caller needs SELECT on every table and view that is read
   * @param selectSql one query (SELECT, VALUES, FROM, WITH); anything else is refused, and so are
   *     functions that read files, the network or settings
   * @throws dev.weir.contracts.error.WeirException TABLE_NOT_FOUND, COLUMN_NOT_FOUND, SYNTAX_ERROR,
   *     FUNCTION_NOT_ALLOWED, PERMISSION_DENIED, CYCLIC_VIEW and so on
   */
  SqlSession open(QueryContext context, String selectSql);

  /**
   * As {@link #open}, over tables with their columns and no rows: enough to see what the query
   * means, and no data file is read.
   */
  SqlSession openEmpty(QueryContext context, String selectSql);

  /**
   * Finds the rows of a data file that are deleted without the file having been rewritten.
   *
   * @param deletes what says so; at least one
   * @return path of a Parquet file on this machine with their numbers, which stays for hours
   * @throws dev.weir.contracts.error.WeirException STATEMENT_NOT_SUPPORTED, CORRUPT_DATA_FILE,
   *     DISK_FULL, UNAVAILABLE
   */
  String deletedRows(ResolvedTable table, DataFile file, List<DeleteFile> deletes);

  /**
   * The condition that a row meets when the policy lets the caller see it: SQL over the table's
   * columns, empty when every row is visible.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED when a filter cannot be used
   */
  String rowFilter(TableIdentifier table, Policy policy);
}
