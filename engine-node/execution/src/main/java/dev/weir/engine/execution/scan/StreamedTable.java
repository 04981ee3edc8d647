package dev.weir.engine.execution.scan;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.DuckCApi;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.NeededRows;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StreamedScan;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;

/**
 * A table that one session reads through {@link StreamFunction}. Each section is read with the SQL
 * of {@link FileRows}, so deletes, schema changes and partition values apply as they do to cached
 * files. Thread-safe.
 */
public final class StreamedTable implements StreamedScan {
  /** The name of the operator that scans a streamed table in DuckDB's plans. */
  public static final String OPERATOR = "WEIR_STREAM";

  /**
   * The function's first column, which no data file has. DuckDB projects the first column when a
   * query such as {@code count(*)} needs none, and this one costs no download.
   */
  public static final String NO_COLUMN = "weir_stream_no_column";

  /** The highest field ID that Iceberg does not reserve. */
  private static final int NO_COLUMN_ID = Integer.MAX_VALUE - 200;

  /** One pass over the table. */
  record Scan(List<NestedField> columns, FileStreamer.Scan sections, StreamingState state)
      implements AutoCloseable {
    @Override
    public void close() {
      sections.close();
      state.untrack(sections);
    }
  }

  private final DuckEngine engine;
  private final FileStreamer.Window window;
  private final StreamingState state;
  private final ResolvedTable table;
  private final PlannedTable planned;
  private final Map<String, DeleteBitmap> deletedRows;
  private final List<NestedField> columns;
  private final List<MemorySegment> types;
  private final long handle;
  private final AtomicLong rowsRead = new AtomicLong();
  private final AtomicLong bytesRead = new AtomicLong();

  /**
   * Creates the table. It is released when {@code state} is closed.
   *
   * @param deletedRows each data file's deleted rows, by location
   */
  StreamedTable(
      DuckEngine engine,
      FileStreamer.Window window,
      StreamingState state,
      ResolvedTable table,
      PlannedTable planned,
      Map<String, DeleteBitmap> deletedRows)
      throws SQLException {
    this.engine = engine;
    this.window = window;
    this.state = state;
    this.table = table;
    this.planned = planned;
    this.deletedRows = deletedRows;
    NestedField none = NestedField.optional(NO_COLUMN_ID, NO_COLUMN, Types.BooleanType.get());
    this.columns = Stream.concat(Stream.of(none), table.schema().columns().stream()).toList();
    String query = "SELECT " + casts(columns, column -> "NULL");
    DuckDBConnection connection = engine.borrow();
    try {
      this.types = DuckCApi.types(connection, query, columns.size());
    } finally {
      engine.release(connection, true);
    }
    this.handle = StreamFunction.handleOf(this);
    state.track(this, this::release);
  }

  private void release() {
    StreamFunction.forget(handle);
    types.forEach(DuckCApi.DESTROY_LOGICAL_TYPE::destroy);
  }

  @Override
  public String relation() {
    return StreamFunction.NAME + "(" + handle + ")";
  }

  @Override
  public long bytesRead() {
    return bytesRead.get();
  }

  /** Returns the function's columns. */
  List<NestedField> columns() {
    return columns;
  }

  /** Returns the {@code duckdb_logical_type} of each of {@link #columns}. */
  List<MemorySegment> types() {
    return types;
  }

  /** Returns the number of rows in the table's selected files. */
  long rows() {
    return planned.rows();
  }

  /** Returns the number of rows that all scans have returned. */
  long rowsRead() {
    return rowsRead.get();
  }

  void countRows(long rows) {
    rowsRead.addAndGet(rows);
  }

  void countBytes(long bytes) {
    bytesRead.addAndGet(bytes);
  }

  /** Starts a scan of some of {@link #columns}. */
  Scan scan(List<NestedField> projected) {
    Set<Integer> ids = projected.stream().map(NestedField::fieldId).collect(Collectors.toSet());
    NeededRows rows =
        planned.predicate().op() == Expression.Operation.TRUE
            ? null
            : new NeededRows(table.schema(), planned.predicate());
    // A scan of cached files also returns the files with and without deletes in two groups.
    List<FileRead> reads =
        planned.files().stream()
            .collect(
                Collectors.groupingBy(
                    file -> deletedRows.containsKey(file.location()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values()
            .stream()
            .flatMap(List::stream)
            .map(file -> new FileRead(file, ids, rows))
            .toList();
    FileStreamer.Scan sections = window.scan(reads, state::check);
    state.track(sections, sections::close);
    return new Scan(projected, sections, state);
  }

  StreamCursor cursor() {
    StreamCursor cursor = new StreamCursor(engine, state, this);
    state.track(cursor, cursor::close);
    return cursor;
  }

  /** Returns the query for the live rows of a section, with the section's path as its parameter. */
  String query(List<NestedField> projected, FileStreamer.Section section) throws IOException {
    FileRows.Source source =
        new FileRows.Source(
            (DataFile) section.file(),
            List.of(section.path().toString()),
            Objects.requireNonNullElse(ParquetNames.ofFileWithoutIds(section.path()), List.of()),
            deletedRows.get(section.file().location()),
            List.of(section.firstRow()));
    List<NestedField> distinct = projected.stream().distinct().toList();
    // The casts guarantee the declared types. DuckDB aborts if a vector has another type.
    return "SELECT "
        + casts(projected, column -> SqlText.name(column.name()))
        + " FROM "
        + new FileRows(table, distinct, false, files -> false)
            .of(List.of(source))
            .replace(SqlText.string(section.path().toString()), "$1::VARCHAR");
  }

  private static String casts(List<NestedField> fields, Function<NestedField, String> value) {
    return fields.stream()
        .map(field -> "CAST(" + value.apply(field) + " AS " + SqlTypeNames.of(field.type()) + ")")
        .collect(Collectors.joining(", "));
  }
}
