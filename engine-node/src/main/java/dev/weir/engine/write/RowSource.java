package dev.weir.engine.write;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import java.sql.SQLException;
import java.util.List;
import org.duckdb.DuckDBConnection;

/** Rows that are to be written: a query and the open connection that it runs on. */
public interface RowSource extends AutoCloseable {

  /** Owned by the source. */
  DuckDBConnection connection();

  /**
   * The query. Its columns have the names and types of the table's.
   *
   * @param layout of the table now
   */
  String query(TableLayout layout);

  /** Columns of the table for which the source has no values. */
  List<String> omittedColumns(TableLayout layout);

  /** Refuses or reports the values of a file that their columns change; see {@link LossCheck}. */
  void checkLoss(TableLayout layout, QueryContext context, Progress progress)
      throws SQLException, InterruptedException;

  /** Whether keys were made so that no two are the same. */
  boolean keyIsUnique();

  /** The best account of why the query failed; it may look at the rows once more. */
  WeirException explain(StatementRun run, TableLayout layout, SQLException failure)
      throws InterruptedException;

  /** Number of the first row without a value in {@code column}, from 1; 0 when not known. */
  long firstNull(StatementRun run, TableLayout layout, String column) throws InterruptedException;

  @Override
  void close();
}
