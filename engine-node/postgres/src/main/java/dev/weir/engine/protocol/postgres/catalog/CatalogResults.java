package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.engine.protocol.postgres.session.PgDescription;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.result.ArrowDrain;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.IntervalGuard;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.sql.SqlText;
import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.PgType;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBResultSet;
import org.jspecify.annotations.Nullable;

/** Describes and runs catalog queries, and gives their columns PostgreSQL's types. Stateless. */
final class CatalogResults {
  private static final long BATCH_ROWS = 8192;

  private CatalogResults() {}

  static PgDescription describe(DuckDBConnection connection, String sql) throws SQLException {
    List<String> types = ParameterTypes.find(connection, sql, Map.of());
    String typed = ParameterTypes.withCasts(sql, types);
    try (PreparedStatement statement = connection.prepareStatement(typed)) {
      ResultSetMetaData meta = statement.getMetaData();
      List<PgColumn> columns = new ArrayList<>();
      for (int i = 1; i <= meta.getColumnCount(); i++) {
        String name = meta.getColumnName(i);
        columns.add(
            column(name, findPrinted(meta, i) != null ? "VARCHAR" : meta.getColumnTypeName(i)));
      }
      return new PgDescription(
          types.stream().map(type -> CatalogTypes.column("", type).type()).toList(), columns);
    }
  }

  static void run(
      DuckDBConnection connection,
      String sql,
      List<@Nullable Object> parameters,
      QueryCanceller canceller,
      BufferAllocator allocator,
      BatchSink sink)
      throws SQLException, IOException {
    run(connection, sql, parameters, canceller, allocator, sink, false);
  }

  private static void run(
      DuckDBConnection connection,
      String sql,
      List<@Nullable Object> parameters,
      QueryCanceller canceller,
      BufferAllocator allocator,
      BatchSink sink,
      boolean rewritten)
      throws SQLException, IOException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      ParameterBinding.bind(statement, parameters);
      try {
        canceller.enterSession(() -> cancel(statement));
        try (ResultSet result = statement.executeQuery()) {
          ResultSetMetaData meta = result.getMetaData();
          String printed = Objects.requireNonNullElse(withPrintedColumns(sql, meta), sql);
          String guarded = rewritten ? sql : IntervalGuard.add(printed, meta).orElse(printed);
          if (!guarded.equals(sql)) {
            run(connection, guarded, parameters, canceller, allocator, sink, true);
            return;
          }
          List<String> types = new ArrayList<>();
          for (int i = 1; i <= meta.getColumnCount(); i++) {
            types.add(meta.getColumnTypeName(i));
          }
          try (ArrowReader reader =
              (ArrowReader)
                  result.unwrap(DuckDBResultSet.class).arrowExportStream(allocator, BATCH_ROWS)) {
            ArrowDrain.drain(reader, types, allocator, sink);
          }
        }
      } finally {
        canceller.leaveSession();
      }
    }
  }

  /** Returns a sink that marks the columns whose PostgreSQL type has no DuckDB equivalent. */
  static BatchSink typed(BatchSink sink) {
    return new BatchSink() {
      @Override
      public void start(Schema schema) throws IOException {
        sink.start(new Schema(schema.getFields().stream().map(CatalogResults::typed).toList()));
      }

      @Override
      public void batch(VectorSchemaRoot batch) throws IOException {
        sink.batch(batch);
      }

      @Override
      public void end() throws IOException {
        sink.end();
      }
    };
  }

  private static Field typed(Field field) {
    PgColumn column = column(field.getName(), ArrowTypeMapping.nameOf(field));
    if (column.equals(PgColumn.of(field))) {
      return field;
    }
    Map<String, String> metadata = new HashMap<>(field.getMetadata());
    metadata.put(PgColumn.TYPE_KEY, column.type().name());
    FieldType type = new FieldType(field.isNullable(), field.getType(), null, metadata);
    return new Field(field.getName(), type, field.getChildren());
  }

  private static PgColumn column(String name, String sqlType) {
    return name.equals("indkey") && sqlType.equals("VARCHAR")
        ? new PgColumn(name, PgType.INT2VECTOR, -1)
        : CatalogTypes.column(name, sqlType);
  }

  /**
   * Returns a query that prints columns as PostgreSQL does: vectors with spaces between the
   * elements, and functions by name. Null if the result has no such column.
   */
  private static @Nullable String withPrintedColumns(String sql, ResultSetMetaData meta)
      throws SQLException {
    List<String> items = new ArrayList<>();
    boolean found = false;
    for (int i = 1; i <= meta.getColumnCount(); i++) {
      String printed = findPrinted(meta, i);
      found |= printed != null;
      items.add(
          (printed == null ? "#" + i : printed) + " AS " + SqlText.name(meta.getColumnName(i)));
    }
    return found ? "SELECT " + String.join(", ", items) + " FROM (" + sql + ")" : null;
  }

  private static @Nullable String findPrinted(ResultSetMetaData meta, int column)
      throws SQLException {
    String name = meta.getColumnName(column);
    String type = meta.getColumnTypeName(column);
    if (SystemRelations.holdsFunction(name, type)) {
      return SystemFunctions.nameOf("regprocout") + "(#" + column + ")";
    }
    // An array of names is the result of a cast such as regtype[].
    return SystemRelations.VECTORS.contains(name)
            && type.endsWith("[]")
            && !type.equals("VARCHAR[]")
        ? "array_to_string(#" + column + ", ' ')"
        : null;
  }

  private static void cancel(PreparedStatement statement) {
    try {
      statement.cancel();
    } catch (SQLException finished) {
      // The statement is already closed, so there is nothing to stop.
    }
  }
}
