package dev.weir.engine.load;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.KeyCheck;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/**
 * The rows of several files, each converted to the table's types separately.
 *
 * @param lastFileWins whether a row replaces rows with the same key from earlier files
 */
record UnionSource(List<Part> parts, boolean lastFileWins) implements WriteSource {
  private static final String FILE = "weir_file_number";

  /** A file and its rows. */
  record Part(LoadFile file, FileSource source) {}

  @Override
  public DuckDBConnection connection() {
    return parts.getFirst().source().connection();
  }

  @Override
  public String query(TableLayout layout) {
    String query = "SELECT * EXCLUDE (" + FILE + ") FROM (" + union(layout, 0, parts.size()) + ")";
    if (!lastFileWins || layout.keyColumns().isEmpty()) {
      return query;
    }
    return "%s QUALIFY %s = max(%s) OVER (PARTITION BY %s)"
        .formatted(query, FILE, FILE, SqlText.names(layout.keyColumns()));
  }

  /** Builds a balanced tree of unions, because DuckDB limits the nesting depth of a statement. */
  private String union(TableLayout layout, int from, int to) {
    if (to - from == 1) {
      String rows = parts.get(from).source().query(layout);
      return "SELECT *, " + from + " AS " + FILE + " FROM (" + rows + ")";
    }
    int middle = (from + to) >>> 1;
    return "(" + union(layout, from, middle) + ") UNION ALL (" + union(layout, middle, to) + ")";
  }

  @Override
  public List<String> omittedColumns(TableLayout layout) {
    List<String> omitted = new ArrayList<>(parts.getFirst().source().omittedColumns(layout));
    parts.forEach(part -> omitted.retainAll(part.source().omittedColumns(layout)));
    return omitted;
  }

  @Override
  public void checkLoss(TableLayout layout, QueryContext context)
      throws SQLException, InterruptedException {
    for (Part part : parts) {
      try {
        part.source().checkLoss(layout, context);
      } catch (WeirException failure) {
        throw part.file().labeled(failure);
      }
    }
  }

  @Override
  public boolean keyIsUnique() {
    return parts.getFirst().source().keyIsUnique();
  }

  @Override
  public WeirException explain(CancellableSqlRunner run, TableLayout layout, SQLException failure)
      throws InterruptedException {
    SqlFailures.Kind kind = SqlFailures.kindOf(failure);
    if (kind != SqlFailures.Kind.MEMORY && kind != SqlFailures.Kind.INTERRUPTED) {
      for (Part part : parts) {
        try {
          String rows = part.source().query(layout);
          run.execute(connection(), "SELECT max(hash(COLUMNS(*))) FROM (" + rows + ")");
        } catch (SQLException own) {
          return part.file().labeled(part.source().explain(run, layout, own));
        }
      }
    }
    return parts.getFirst().source().explain(run, layout, failure);
  }

  /**
   * Searches the files for a row with NULL in the column, and returns 0 if there is none.
   *
   * @throws WeirException the NOT NULL violation, with the file name, if such a row is found; a
   *     returned row number could not identify the file
   */
  @Override
  public long firstNull(CancellableSqlRunner run, TableLayout layout, String column)
      throws InterruptedException {
    Types.NestedField field = layout.column(column);
    for (Part part : parts) {
      long row = part.source().firstNull(run, layout, column);
      if (row > 0) {
        throw part.file().labeled(KeyCheck.nullValue(field, layout.isKey(field), row));
      }
    }
    return 0;
  }

  @Override
  public void close() {
    parts.forEach(part -> part.source().close());
  }
}
