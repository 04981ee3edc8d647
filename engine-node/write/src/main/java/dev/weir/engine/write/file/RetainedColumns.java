package dev.weir.engine.write.file;

import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.expressions.Expression;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Gives replacing rows the stored values of the columns that their source omits. A row with a new
 * key retains its defaults.
 *
 * @param base the snapshot with the stored rows
 * @param omitted at least one column outside the primary key
 */
record RetainedColumns(
    WriteScope scope, TableLayout layout, @Nullable Snapshot base, List<String> omitted)
    implements RowStager.Completion {

  @Override
  public String complete(String query, CancellableSqlRunner run, DuckDBConnection connection)
      throws SQLException, InterruptedException {
    String given = StoredFiles.writtenRelation(List.of(run.stage(connection, query, scope.work())));
    List<String> key = layout.keyColumns();
    String keys = "SELECT " + RowLocator.asKeys(key) + " FROM " + given;
    TableVersion version = scope.version(base, range(given, run, connection));
    RowLocator locator = new RowLocator(scope, layout);
    RowPositions replaced = locator.find(version.all(), "(" + keys + ")");
    if (replaced.isEmpty()) {
      return "FROM " + given;
    }
    String stored =
        locator.values(replaced, version, Stream.concat(key.stream(), omitted.stream()).toList());
    String values =
        IntStream.range(0, omitted.size())
            .mapToObj(
                i ->
                    "CASE WHEN weir_old.%s IS NULL THEN weir_new.%2$s ELSE weir_old.%3$s END AS %2$s"
                        .formatted(
                            RowLocator.keyName(0),
                            SqlText.name(omitted.get(i)),
                            RowLocator.keyName(key.size() + i)))
            .collect(Collectors.joining(", "));
    String sameKey =
        IntStream.range(0, key.size())
            .mapToObj(
                i ->
                    "weir_new." + SqlText.name(key.get(i)) + " = weir_old." + RowLocator.keyName(i))
            .collect(Collectors.joining(" AND "));
    // RETURNING retains the order of the statement's rows.
    return """
        SELECT weir_new.* EXCLUDE (weir_row) REPLACE (%s)
        FROM (SELECT *, row_number() OVER () AS weir_row FROM %s) AS weir_new
        LEFT JOIN %s AS weir_old ON %s ORDER BY weir_new.weir_row"""
        .formatted(values, given, stored, sameKey);
  }

  private Expression range(String rows, CancellableSqlRunner run, DuckDBConnection connection)
      throws SQLException, InterruptedException {
    var key = layout.keyColumns().stream().map(layout::column).toList();
    return run.query(
        connection,
        "SELECT " + KeyRange.bounds(key) + " FROM " + rows,
        row -> {
          row.next();
          return KeyRange.ofBounds(row, 1, key);
        });
  }
}
