package dev.weir.engine.write.file;

import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/** Gives new rows the values of their identity columns, in the order of the rows. Stateless. */
public final class GeneratedValues {
  private GeneratedValues() {}

  /**
   * Returns a query for the rows, in which reserved values replace NULL. The rows are staged and
   * counted first, so that no value is skipped. Without identity columns, the query is returned as
   * it is.
   *
   * @param query has at least the table's columns
   * @param isNew a condition that selects the inserted rows
   */
  public static String addTo(
      String query, String isNew, TableLayout layout, WriteScope scope, DuckDBConnection connection)
      throws SQLException, InterruptedException {
    if (layout.numberedColumns().isEmpty()) {
      return query;
    }
    String rows = StoredFiles.writtenRelation(List.of(scope.stage(connection, query)));
    List<String> replaced = new ArrayList<>();
    for (Types.NestedField column : layout.numberedColumns()) {
      String name = SqlText.name(column.name());
      String lacksValue = name + " IS NULL AND " + isNew;
      long count =
          scope
              .run()
              .query(
                  connection,
                  "SELECT count(*) FROM " + rows + " WHERE " + lacksValue,
                  result -> result.next() ? result.getLong(1) : 0);
      IdentityCounters.Counter counter = IdentityCounters.Counter.of(scope.table(), column);
      long first =
          count == 0
              ? 0
              : scope.writer().counters().reserve(scope.context().caller(), counter, count);
      String number =
          "%s + %s * (count(CASE WHEN %s THEN 1 END) OVER (ROWS UNBOUNDED PRECEDING) - 1)"
              .formatted(first, counter.increment(), lacksValue);
      replaced.add(
          "CASE WHEN %1$s THEN %2$s ELSE %3$s END AS %3$s"
              .formatted(lacksValue, layout.types().encode(column, number), name));
    }
    return "SELECT * REPLACE (" + String.join(", ", replaced) + ") FROM " + rows;
  }
}
