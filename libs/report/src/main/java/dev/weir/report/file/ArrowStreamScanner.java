package dev.weir.report.file;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.TimeZones;
import dev.weir.sql.SqlText;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.arrow.c.ArrowArrayStream;
import org.apache.arrow.c.Data;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.jspecify.annotations.Nullable;

/**
 * Streams a result into a private DuckDB instance with a small memory limit. Writing a file
 * therefore takes no memory from queries, and memory use is independent of the row count.
 */
final class ArrowStreamScanner {
  /** Name of the table that exposes the rows to a {@link Scan}. It can be scanned only once. */
  static final String TABLE = "weir_rows";

  private static final String MEMORY = "256MB";

  private ArrowStreamScanner() {}

  /** Reads all rows of {@link #TABLE}. */
  @FunctionalInterface
  interface Scan {
    void run(Statement statement, List<Field> columns) throws SQLException, IOException;
  }

  /**
   * Streams {@code source} into a new DuckDB instance and runs {@code scan} on it.
   *
   * @param zone session time zone
   * @param spill directory for data that does not fit in memory
   * @throws WeirException if the source fails, for example because the result has expired
   */
  static void scan(ArrowResultSource source, ZoneId zone, Path spill, Scan scan)
      throws IOException {
    Pipe pipe = Pipe.open();
    FutureTask<Boolean> sending = new FutureTask<>(() -> send(source, pipe));
    Thread.ofPlatform().daemon().name("export-rows").start(sending);
    try (InputStream rows = Channels.newInputStream(pipe.source());
        BufferAllocator allocator = new RootAllocator();
        ArrowStreamReader reader = open(rows, allocator);
        ArrowArrayStream stream = ArrowArrayStream.allocateNew(allocator);
        DuckDBConnection engine = start(spill);
        Statement statement = engine.createStatement()) {
      statement.execute("SET TimeZone = " + SqlText.string(TimeZones.engineName(zone)));
      List<Field> columns = new ArrayList<>();
      for (Field field : reader.getVectorSchemaRoot().getSchema().getFields()) {
        String header = source.header(columns.size(), field.getName());
        columns.add(new Field(header, field.getFieldType(), field.getChildren()));
      }
      Data.exportArrayStream(allocator, reader, stream);
      engine.registerArrowStream(TABLE, stream);
      scan.run(statement, columns);
    } catch (SQLException | IOException e) {
      // The pipe is already closed, so the thread that sends the rows exits and this wait cannot
      // hang.
      if (await(sending) instanceof WeirException failure) {
        throw failure;
      }
      throw new IOException(e.getMessage(), e);
    }
    // The Arrow reader cannot distinguish an aborted stream from a complete one, so check whether
    // the sending thread failed.
    switch (await(sending)) {
      case null -> {}
      case WeirException failure -> throw failure;
      case Throwable failure -> throw new IOException(failure);
    }
  }

  private static ArrowStreamReader open(InputStream rows, BufferAllocator allocator) {
    return new ArrowStreamReader(rows, allocator) {
      @Override
      protected Schema readSchema() throws IOException {
        return new Schema(
            super.readSchema().getFields().stream().map(ArrowTypeMapping::importable).toList());
      }
    };
  }

  private static boolean send(ArrowResultSource source, Pipe pipe) throws IOException {
    try (OutputStream out = Channels.newOutputStream(pipe.sink())) {
      source.writeArrow(out);
    }
    return true;
  }

  /** Waits for the thread that sends the rows, and returns its failure, or null if it succeeded. */
  private static @Nullable Throwable await(FutureTask<Boolean> sending) {
    try {
      boolean unused = sending.get();
      return null;
    } catch (ExecutionException e) {
      return e.getCause();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return e;
    }
  }

  private static DuckDBConnection start(Path spill) throws SQLException {
    Properties settings = new Properties();
    settings.setProperty("memory_limit", MEMORY);
    // A single thread preserves row order without buffering many rows.
    settings.setProperty("threads", "1");
    settings.setProperty("temp_directory", spill.toString());
    settings.setProperty("autoinstall_known_extensions", "false");
    settings.setProperty("autoload_known_extensions", "false");
    settings.setProperty("jdbc_stream_results", "true");
    return new DuckDBDriver().connect("jdbc:duckdb:", settings).unwrap(DuckDBConnection.class);
  }
}
