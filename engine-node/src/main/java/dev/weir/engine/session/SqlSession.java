package dev.weir.engine.session;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.engine.analyzer.lineage.QuerySources;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBConnection;

/**
 * A connection to the SQL engine for one statement of one caller. It sees only the tables and views
 * that the statement names, each at a fixed snapshot and with the caller's row filters and masks.
 * The statement cannot reach files, the network or settings; Weir's own code may read and write the
 * staging folder through the connection. Only {@link #cancel} is thread-safe.
 */
public interface SqlSession extends AutoCloseable {

  /** The connection. Do not close it: the engine uses it again after this session. */
  DuckDBConnection connection();

  /**
   * The statement to run on the connection: the text that the session was opened with, where AT
   * clauses and catalog names are replaced by what the connection understands. For a PIVOT without
   * a list of values the first call reads them.
   */
  String sql();

  /** The tables that the statement reads, each with its snapshot. */
  List<PinnedTable> tables();

  /** Whether the statement reads this table or view, directly or through another view. */
  boolean reads(TableIdentifier relation);

  /** From which tables and columns the statement takes its answer. */
  QuerySources sources();

  /**
   * Names of the columns that the statement takes in their order, as with {@code *}, by the full
   * name of their table or view in lower case.
   */
  Map<String, List<String>> orderedColumns();

  /** Whether the rows of its tables decide which columns it has: PIVOT without a list of values. */
  boolean hasColumnsOfRows();

  /** Warnings about values of external tables that were rounded or converted when fetched. */
  List<String> warnings();

  /** A failure of the connection as an error with a code and its place in the caller's text. */
  WeirException failure(SQLException e);

  /**
   * Stops the statement that runs now; any thread may call it. A statement that starts afterwards
   * is not stopped, so to be sure, repeat the call until the session is closed.
   */
  void cancel();

  /** Ends the session; its connection is free for another one. */
  @Override
  void close();
}
