package dev.weir.engine.write.segment;

import dev.weir.sql.TypeName;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.folder.FolderObjectStore;
import dev.weir.types.IcebergTypeMapping;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.arrow.c.ArrowArrayStream;
import org.apache.arrow.c.Data;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.ipc.ArrowStreamWriter;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBResultSet;

/** Stores segments in a directory and reads them with DuckDB, as the applier does. */
final class TestingSegments implements AutoCloseable {
  final BufferAllocator allocator = new RootAllocator();
  final ObjectStore objects;
  final SegmentStore store;
  final DuckDBConnection duck;

  TestingSegments(Path directory) throws IOException, SQLException {
    objects = FolderObjectStore.open(directory);
    store = new SegmentStore(objects);
    duck = (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
    query("SET TimeZone = 'UTC'");
  }

  /** Returns a table whose key is the first column, from definitions such as {@code id BIGINT}. */
  static Schema table(String... columns) {
    AtomicInteger nestedIds = new AtomicInteger(100);
    List<Types.NestedField> fields = new ArrayList<>();
    for (String column : columns) {
      String[] parts = column.replace(" NOT NULL", "").split(" ", 2);
      Type type = IcebergTypeMapping.declared(parts[0], TypeName.parse(parts[1]), nestedIds);
      fields.add(
          fields.isEmpty() || column.endsWith(" NOT NULL")
              ? Types.NestedField.required(fields.size() + 1, parts[0], type)
              : Types.NestedField.optional(fields.size() + 1, parts[0], type));
    }
    return new Schema(fields, Set.of(1));
  }

  static Segment build(SegmentSchema schema, Consumer<SegmentBuilder> rows) {
    try (SegmentBuilder builder = new SegmentBuilder(schema, "test")) {
      rows.accept(builder);
      return builder.build();
    }
  }

  static Segment json(SegmentSchema schema, String lines) {
    byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
    return build(schema, builder -> new JsonRowDecoder(builder).addLines(bytes, Operation.UPSERT));
  }

  /** Replaces the DuckDB table {@code s} with the segment's rows. */
  void load(Segment segment) throws IOException, SQLException {
    List<SegmentRef> refs = List.of(store.put(objects.locationOf("t"), segment));
    load(SegmentReader.open(store, refs, allocator).getFirst());
  }

  void load(SegmentReader reader) throws IOException, SQLException {
    try (reader;
        ArrowArrayStream stream = ArrowArrayStream.allocateNew(allocator)) {
      Data.exportArrayStream(allocator, reader, stream);
      duck.registerArrowStream("segments", stream);
      query("CREATE OR REPLACE TABLE s AS FROM segments");
    }
  }

  /** Returns each row as its values separated by {@code |}. */
  List<String> query(String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = duck.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet result = statement.getResultSet();
        while (result.next()) {
          StringJoiner row = new StringJoiner("|");
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(result.getString(i));
          }
          rows.add(row.toString());
        }
      }
    }
    return rows;
  }

  /** Returns DuckDB's result as an Arrow IPC stream. */
  byte[] arrow(String sql) throws IOException, SQLException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Statement statement = duck.createStatement();
        DuckDBResultSet result = (DuckDBResultSet) statement.executeQuery(sql);
        ArrowReader reader = (ArrowReader) result.arrowExportStream(allocator, 2_048);
        ArrowStreamWriter writer =
            new ArrowStreamWriter(reader.getVectorSchemaRoot(), reader, bytes)) {
      while (reader.loadNextBatch()) {
        writer.writeBatch();
      }
    }
    return bytes.toByteArray();
  }

  @Override
  public void close() throws SQLException {
    duck.close();
    objects.close();
    allocator.close();
  }
}
