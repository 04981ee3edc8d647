package dev.weir.engine.write.apply;

import dev.weir.engine.write.file.KeyLookup;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * The context of one attempt to apply a change set. All of its statements share a connection,
 * because they pass rows to one another in temporary tables. Not thread-safe.
 *
 * @param version the table's version column; null if log order decides
 * @param nowMillis the time against which retention is measured
 */
record ApplyScope(
    WriteScope write,
    DuckDBConnection connection,
    TableLayout layout,
    @Nullable NestedField version,
    long nowMillis) {

  void execute(String sql) throws SQLException, InterruptedException {
    write.run().execute(connection, sql);
  }

  <T> T query(String sql, CancellableSqlRunner.Reader<T> reader)
      throws SQLException, InterruptedException {
    return write.run().query(connection, sql, reader);
  }

  /** Stores the result of a query in a temporary table and returns the number of its rows. */
  long createTable(String name, String query) throws SQLException, InterruptedException {
    return write.run().update(connection, "CREATE TEMP TABLE " + name + " AS " + query);
  }

  List<NestedField> keyFields() {
    return layout.keyColumns().stream().map(layout::column).toList();
  }

  /** Returns a select list that renames the key columns to {@link #keyNames}. */
  String asKeys() {
    return RowLocator.asKeys(layout.keyColumns());
  }

  String keyNames() {
    return RowLocator.keyNames(layout.keyColumns().size());
  }

  /** Returns a row's version as a BIGINT; a timestamp is converted to microseconds. */
  String versionSql() {
    if (version == null) {
      return "NULL::BIGINT";
    }
    String column = SqlText.name(version.name());
    return version.type().typeId() == Type.TypeID.TIMESTAMP
        ? "CASE WHEN isfinite(%1$s) THEN epoch_us(%1$s) WHEN %1$s = 'infinity' THEN %2$s WHEN %1$s = '-infinity' THEN -%2$s END"
            .formatted(column, Long.MAX_VALUE)
        : column + "::BIGINT";
  }

  /**
   * Stores the live rows with the wanted keys in a temporary table. It has their keys, {@code
   * weir_version}, {@code weir_location}, {@code weir_position} and the requested columns.
   *
   * @param files at least one file
   * @param wanted a relation with the columns {@link #keyNames}
   * @return the number of rows
   */
  long createStoredTable(
      String name, List<LiveFile> files, String wanted, List<NestedField> columns)
      throws SQLException, IOException, InterruptedException {
    List<NestedField> read =
        Stream.of(keyFields().stream(), Stream.ofNullable(version), columns.stream())
            .flatMap(fields -> fields)
            .distinct()
            .toList();
    String values =
        columns.stream()
            .map(column -> ", " + SqlText.name(column.name()))
            .collect(
                Collectors.joining("", asKeys() + ", " + versionSql() + " AS weir_version", ""));
    return new KeyLookup(write, layout, connection).createTable(name, files, wanted, read, values);
  }
}
