package dev.weir.engine.gateway.trino;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.execution.duckdb.ArrowParquetWriter;
import dev.weir.engine.result.BatchSink;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.VectorUnloader;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Writes each batch of a result to a Parquet file of its own. The files name the columns c0, c1 and
 * so on, because the result's names need not be unique.
 */
final class ParquetSink implements BatchSink, AutoCloseable {
  private final BufferAllocator allocator;
  private final ArrowParquetWriter writer;
  private final Supplier<Path> newFile;
  private final List<Path> paths = new ArrayList<>();
  private List<ResultColumn> columns = List.of();
  private Schema numbered = new Schema(List.of());

  ParquetSink(BufferAllocator allocator, Supplier<Path> newFile) {
    this.allocator = allocator;
    this.writer = new ArrowParquetWriter(allocator);
    this.newFile = newFile;
  }

  List<ResultColumn> columns() {
    return columns;
  }

  /** Returns the files in order; there is at least one once the result has ended. */
  List<Path> paths() {
    return List.copyOf(paths);
  }

  @Override
  public void start(Schema schema) {
    columns = ArrowTypeMapping.columnsOf(schema);
    numbered =
        new Schema(
            IntStream.range(0, columns.size())
                .mapToObj(i -> ArrowTypeMapping.fieldOf("c" + i, columns.get(i).type()))
                .toList());
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    write(batch);
  }

  @Override
  public void end() throws IOException {
    if (paths.isEmpty()) {
      write(null);
    }
  }

  private void write(@Nullable VectorSchemaRoot batch) throws IOException {
    Path file = newFile.get();
    try (BatchReader reader = new BatchReader(batch)) {
      writer.write(reader, file);
    }
    paths.add(file);
  }

  @Override
  public void close() {
    writer.close();
  }

  /** A stream of at most one batch. */
  private final class BatchReader extends ArrowReader {
    private @Nullable VectorSchemaRoot pending;

    BatchReader(@Nullable VectorSchemaRoot batch) {
      super(ParquetSink.this.allocator);
      this.pending = batch;
    }

    @Override
    public boolean loadNextBatch() throws IOException {
      prepareLoadNextBatch();
      if (pending == null) {
        return false;
      }
      loadRecordBatch(new VectorUnloader(pending).getRecordBatch());
      pending = null;
      return true;
    }

    @Override
    public long bytesRead() {
      return 0;
    }

    @Override
    protected void closeReadSource() {}

    @Override
    protected Schema readSchema() {
      return numbered;
    }
  }
}
