package dev.weir.engine.session;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.BucketConnections;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.types.ColumnTypes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Opens SQL sessions: resolves the tables that a statement reads, checks the caller's privileges
 * and pins each table's snapshot. Thread-safe.
 */
public interface SessionOpener {

  /**
   * Opens a session for one query.
   *
   * @param context identifies the caller, who needs SELECT on every table and view that is read
   * @param selectSql a single query (SELECT, VALUES, FROM, WITH); other statements are rejected, as
   *     are functions that access files, the network or settings
   * @throws dev.weir.contracts.error.WeirException TABLE_NOT_FOUND, COLUMN_NOT_FOUND, SYNTAX_ERROR,
   *     FUNCTION_NOT_ALLOWED, PERMISSION_DENIED, CYCLIC_VIEW and others
   */
  SqlSession open(QueryContext context, String selectSql);

  /**
   * Opens a session for a query that is already resolved.
   *
   * @param files the data files to read instead of the snapshot of the query's only table, without
   *     deletes; null to read the snapshots
   */
  SqlSession open(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      @Nullable List<DataFile> files);

  /** Parses and checks a query. */
  ParsedStatement parse(String selectSql);

  /** Resolves a query's names against the current catalog, as the caller of {@code context}. */
  Resolution resolve(QueryContext context, ParsedStatement statement);

  /**
   * Like {@link #open}, but the tables have no rows. This suffices to bind and describe the query,
   * and reads no data files.
   */
  SqlSession openEmpty(QueryContext context, String selectSql);

  /**
   * Opens a connection for Weir's own SQL. It can access the staging directory and the local data
   * files. The caller must close it.
   */
  DuckDBConnection connect() throws SQLException;

  /** Returns the access to the files of Bucket connections, which no session has. */
  BucketConnections buckets();

  /**
   * Reserves memory and spill space for all sessions and connections of a write statement.
   *
   * @param cluster the ComputeCluster whose limits apply; null to apply only the node's limits
   */
  Reservation reserve(String queryId, @Nullable ClusterDefinition cluster);

  /** The memory and spill space of one statement, released on close. */
  interface Reservation extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Finds the rows of a data file that delete files have removed.
   *
   * @param deletes the delete files that apply to the data file; not empty
   * @param retain links or copies a cached Parquet file with the row numbers, before its eviction
   * @return the result of {@code retain}
   * @throws dev.weir.contracts.error.WeirException STATEMENT_NOT_SUPPORTED, CORRUPT_DATA_FILE,
   *     DISK_FULL, UNAVAILABLE
   */
  Path deletedRows(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, UnaryOperator<Path> retain);

  /** Like {@link #deletedRows}, but returns the handle of a bitmap with which scans filter rows. */
  long deleteBitmap(ResolvedTable table, DataFile file, List<DeleteFile> deletes, LongConsumer pin);

  /**
   * Passes each data file of a table's snapshot that may contain matching rows to {@code files},
   * with its delete files. Uses the manifest cache of queries.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED if a file is outside the
   *     table's location, CORRUPT_DATA_FILE
   */
  void planFiles(
      ResolvedTable table, Expression filter, BiConsumer<DataFile, List<DeleteFile>> files);

  /**
   * Makes columns of data files available locally, through the file cache if the store is remote.
   *
   * @param columns the field IDs of the top-level columns to read
   * @throws dev.weir.contracts.error.WeirException DISK_FULL if the columns do not fit in the
   *     cache, CORRUPT_DATA_FILE, DEADLINE_EXCEEDED, UNAVAILABLE
   */
  LocalFiles lease(List<DataFile> files, Set<Integer> columns, Instant deadline);

  /** Returns whether leased data files have exactly the table's column names and types. */
  boolean matchSchema(ResolvedTable table, List<String> paths);

  /**
   * Local copies of data files.
   *
   * @param paths one path per data file, in order
   * @param release lets the cache evict the copies; must be called exactly once
   */
  record LocalFiles(List<String> paths, Runnable release) {}

  /**
   * Returns the SQL predicate over the table's columns that selects the rows visible under the
   * policy; empty if all rows are visible.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED if a row filter is invalid or
   *     has a subquery
   */
  String rowFilter(TableIdentifier table, Policy policy);

  /**
   * Opens a session whose SQL is {@code SELECT predicate}, for row filters with subqueries. The
   * session reads their tables without restrictions, so it must run no text of the caller, and its
   * errors must not reach the caller.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED if a row filter is invalid
   */
  SqlSession openRowFilter(QueryContext context, TableIdentifier table, Policy policy);

  /**
   * Returns the SQL expression of each masked column, by its name in any case.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED if a mask is invalid or has a
   *     subquery
   */
  Map<String, String> masks(TableIdentifier table, Policy policy);

  /**
   * Makes the checks of a policy that depend on the table's columns, as a query of the table does.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED if the policy closes the table
   */
  void requireApplicable(TableIdentifier table, Policy policy, Schema schema, ColumnTypes types);
}
