package dev.weir.engine.write.source;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableLayout;
import java.sql.SQLException;
import java.util.List;
import org.duckdb.DuckDBConnection;

/** The rows to write: a query and the open connection that it runs on. */
public interface WriteSource extends AutoCloseable {

  /** Returns the connection, which the source owns. */
  DuckDBConnection connection();

  /**
   * Returns the query, whose columns have the names and types of the table's columns.
   *
   * @param layout the table's current layout
   */
  String query(TableLayout layout);

  /** Returns the table columns for which the source has no values. */
  List<String> omittedColumns(TableLayout layout);

  /** Rejects input values that their columns cannot store exactly. See {@link LossCheck}. */
  void checkLoss(TableLayout layout, QueryContext context)
      throws SQLException, InterruptedException;

  /** Returns whether the keys are generated and therefore unique. */
  boolean keyIsUnique();

  /** Returns the most specific error for a failure of the query. May scan the rows again. */
  WeirException explain(CancellableSqlRunner run, TableLayout layout, SQLException failure)
      throws InterruptedException;

  /** Returns the one-based number of the first row with NULL in {@code column}, or 0 if unknown. */
  long firstNull(CancellableSqlRunner run, TableLayout layout, String column)
      throws InterruptedException;

  @Override
  void close();

  /** Returns SERIALIZABLE if the rows were computed from other rows of the target table. */
  default Isolation isolation() {
    return Isolation.SNAPSHOT;
  }

  /** Returns the receiver of the rows, with their defaults and generated values. */
  default ChangedRows receiver() {
    return ChangedRows.NONE;
  }
}
