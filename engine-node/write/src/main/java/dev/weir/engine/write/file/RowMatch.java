package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Generates SQL that matches stored rows against a relation of wanted rows, whose columns are named
 * by {@link RowLocator#keyName}.
 *
 * <p>DuckDB estimates one row for a scan with a mapped schema, so it would build the hash table of
 * an ordinary join from the stored rows. They are therefore reduced to candidates first, with a
 * mark join, whose sides DuckDB never swaps.
 *
 * @param columns the table columns to compare
 */
public record RowMatch(WriteScope scope, TableLayout layout, List<String> columns, String wanted) {
  /** Longer key bounds are not worth repeating in a statement. */
  private static final int BOUND_LENGTH_MAX = 1_000;

  /** Returns a relation with the live rows that equal a wanted row. */
  public String rows(DuckDBConnection connection, StoredRows stored)
      throws SQLException, InterruptedException {
    return stored.live(
        "SELECT f.* FROM %s AS f SEMI JOIN %s AS k ON %s"
            .formatted(candidates(connection, stored), wanted, condition()));
  }

  /**
   * Returns a relation with a different live row for each wanted row, as far as there are enough.
   */
  String copies(DuckDBConnection connection, StoredRows stored)
      throws SQLException, InterruptedException {
    String place = FileRows.FILE + ", " + FileRows.POSITION;
    String counted =
        "SELECT *, row_number() OVER () AS weir_group FROM (SELECT %s, count(*) AS weir_copies FROM %s GROUP BY ALL)"
            .formatted(RowLocator.keyNames(columns.size()), wanted);
    String equal =
        "SELECT %s, k.weir_group, k.weir_copies FROM %s AS f JOIN (%s) AS k ON %s"
            .formatted(place, candidates(connection, stored), counted, condition());
    return "(SELECT * FROM %s QUALIFY row_number() OVER (PARTITION BY weir_group ORDER BY %s) <= weir_copies)"
        .formatted(stored.live(equal), place);
  }

  /** Returns the join condition between stored rows {@code f} and wanted rows {@code k}. */
  public String condition() {
    return IntStream.range(0, columns.size())
        .mapToObj(
            i ->
                "f."
                    + SqlText.name(columns.get(i))
                    + " IS NOT DISTINCT FROM k."
                    + RowLocator.keyName(i))
        .collect(Collectors.joining(" AND "));
  }

  private String candidates(DuckDBConnection connection, StoredRows stored)
      throws SQLException, InterruptedException {
    return "(SELECT * FROM %s WHERE %s(%s IN (SELECT %s FROM %s)) IS TRUE)"
        .formatted(
            stored.withDeletedRows(),
            keyBounds(connection),
            hash(i -> SqlText.name(columns.get(i))),
            hash(RowLocator::keyName),
            wanted);
  }

  private String hash(IntFunction<String> name) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> cast(name.apply(i), i))
        .collect(Collectors.joining(", ", "hash(", ")"));
  }

  /**
   * Returns conditions, each followed by AND, with which DuckDB skips row groups by primary key.
   */
  private String keyBounds(DuckDBConnection connection) throws SQLException, InterruptedException {
    List<Integer> key =
        layout.keyColumns().stream().filter(columns::contains).map(columns::indexOf).toList();
    if (key.isEmpty()) {
      return "";
    }
    String bounds =
        key.stream()
            .map(i -> "min(%1$s)::VARCHAR, max(%1$s)::VARCHAR".formatted(RowLocator.keyName(i)))
            .collect(Collectors.joining(", "));
    return scope
        .run()
        .query(
            connection,
            "SELECT " + bounds + " FROM " + wanted,
            row -> {
              row.next();
              StringBuilder conditions = new StringBuilder();
              int at = 1;
              for (int i : key) {
                String lower = row.getString(at++);
                String upper = row.getString(at++);
                if (isUsable(lower) && isUsable(upper)) {
                  conditions.append(
                      "%s BETWEEN %s AND %s AND "
                          .formatted(
                              SqlText.name(columns.get(i)),
                              cast(SqlText.string(lower), i),
                              cast(SqlText.string(upper), i)));
                }
              }
              return conditions.toString();
            });
  }

  private static boolean isUsable(@Nullable String bound) {
    return bound != null && bound.length() <= BOUND_LENGTH_MAX && bound.indexOf('\0') < 0;
  }

  private String cast(String value, int column) {
    return "CAST("
        + value
        + " AS "
        + SqlTypeNames.of(layout.column(columns.get(column)).type())
        + ")";
  }
}
