package dev.weir.engine.session;

import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.engine.analyzer.lineage.QuerySources;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBConnection;

/**
 * A DuckDB connection for one statement of one caller. It sees only the tables and views that the
 * statement references, each at a pinned snapshot and with the caller's row filters and masks
 * applied. The statement cannot access files, the network or settings; Weir's own code may read and
 * write the staging directory through the connection. Only {@link #cancel} is thread-safe.
 */
public interface SqlSession extends AutoCloseable {

  /** Returns the connection. Do not close it: it is reused after this session. */
  DuckDBConnection connection();

  /**
   * Returns the statement to run on the connection: the original text with AT clauses and catalog
   * names rewritten for this session. For a PIVOT without a value list, the first call queries the
   * values.
   */
  String sql();

  /** Returns the tables that the statement reads, each with its snapshot. */
  List<PinnedTable> tables();

  /** Returns whether the statement reads the table or view, directly or through another view. */
  boolean reads(TableIdentifier relation);

  /** Counts the references to a table's latest snapshot in the statement and its views. */
  default long countReferences(TableIdentifier table) {
    return reads(table) ? 1 : 0;
  }

  /** Returns the tables and columns from which the statement's result is derived. */
  QuerySources sources();

  /**
   * Returns the names of the columns that the statement uses by position, as with {@code *}, keyed
   * by the lowercase qualified name of their table or view.
   */
  Map<String, List<String>> orderedColumns();

  /** Returns whether the result columns depend on the data, as in a PIVOT without a value list. */
  boolean hasDataDependentColumns();

  /** Warnings about views in a foreign dialect, and about converted values of external tables. */
  List<Warning> warnings();

  /** Translates a DuckDB error to an error with a code and a position in the caller's text. */
  WeirException failure(SQLException e);

  /**
   * Cancels the running statement; may be called from any thread. A statement that starts
   * afterwards is not affected, so repeat the call until the session is closed.
   */
  void cancel();

  /** Ends the session and returns its connection to the pool. */
  @Override
  void close();
}
