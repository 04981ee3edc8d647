package dev.weir.engine.protocol.postgres.insert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Reads the parameter rows of a {@link MergedInsert} as Arrow batches. Not thread-safe. */
public final class ParameterBatches extends ArrowReader {
  private static final int BATCH_ROWS = 8_192;
  private static final int BATCH_BYTES = 4 << 20;

  private final int columns;
  private final Iterator<List<@Nullable String>> rows;

  public ParameterBatches(
      BufferAllocator allocator, int columns, Iterator<List<@Nullable String>> rows) {
    super(allocator);
    this.columns = columns;
    this.rows = rows;
  }

  @Override
  public boolean loadNextBatch() throws IOException {
    VectorSchemaRoot root = getVectorSchemaRoot();
    // DuckDB may still hold the buffers of the previous batch.
    root.allocateNew();
    int count = 0;
    for (long bytes = 0; count < BATCH_ROWS && bytes < BATCH_BYTES && rows.hasNext(); count++) {
      List<@Nullable String> row = rows.next();
      for (int i = 0; i < row.size(); i++) {
        String text = row.get(i);
        if (text != null) {
          byte[] value = text.getBytes(StandardCharsets.UTF_8);
          ((VarCharVector) root.getVector(i)).setSafe(count, value);
          bytes += value.length;
        }
      }
      bytes += (long) Integer.BYTES * columns;
    }
    root.setRowCount(count);
    return count > 0;
  }

  @Override
  protected Schema readSchema() {
    return new Schema(
        IntStream.range(0, columns)
            .mapToObj(i -> Field.nullable("c" + i, ArrowType.Utf8.INSTANCE))
            .toList());
  }

  @Override
  public long bytesRead() {
    return 0;
  }

  @Override
  protected void closeReadSource() {}
}
