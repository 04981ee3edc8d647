package dev.weir.engine.protocol.postgres.copy;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.Cancellation;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.formats.LongJsonNumbers;
import dev.weir.types.PgType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Reads COPY data as Arrow batches of strings that DuckDB casts to the types of the columns. The
 * gateway's own CSV reader is not used, because it detects locales and headers, whereas
 * PostgreSQL's formats are fixed. Not thread-safe.
 */
final class CopyBatches extends ArrowReader {
  private static final int BATCH_ROWS = 8_192;
  private static final int BATCH_BYTES = 4 << 20;
  private static final FieldType STRING = FieldType.nullable(ArrowType.Utf8.INSTANCE);
  private static final FieldType JSON =
      new FieldType(
          true, ArrowType.Utf8.INSTANCE, null, Map.of("ARROW:extension:name", "arrow.json"));

  private final CopyReader reader;
  private final List<PgColumn> columns;
  private final boolean binary;
  private final ValueDecoder decoder;
  private final Cancellation cancellation;
  private long rowsRead;
  private boolean ended;
  private volatile @Nullable PgException failure;

  CopyBatches(
      BufferAllocator allocator,
      InputStream data,
      CopyStager.Content content,
      Cancellation cancellation) {
    super(allocator);
    this.columns = content.columns();
    this.reader = new CopyReader(data, content.options(), columns);
    this.binary = content.options().format() == CopyOptions.Format.BINARY;
    this.decoder = content.decoder();
    this.cancellation = cancellation;
  }

  /** Throws the reason for which the batches ended early, if they did. */
  void requireComplete() {
    if (failure != null) {
      throw failure;
    }
  }

  /** Ends the batches on a failure, because DuckDB would retain only an exception's message. */
  @Override
  public boolean loadNextBatch() throws IOException {
    VectorSchemaRoot root = getVectorSchemaRoot();
    // DuckDB may still hold the buffers of the previous batch.
    root.allocateNew();
    int rows = 0;
    try {
      cancellation.check();
      for (long bytes = 0; !ended && rows < BATCH_ROWS && bytes < BATCH_BYTES; ) {
        bytes += readRow(root, rows);
        rows += ended ? 0 : 1;
      }
    } catch (PgException e) {
      failure = e;
      ended = true;
      rows = 0;
    }
    root.setRowCount(rows);
    return rows > 0;
  }

  private long readRow(VectorSchemaRoot root, int row) throws IOException {
    String column = "";
    long bytes = 0;
    rowsRead++;
    try {
      List<byte @Nullable []> fields = reader.next();
      ended = fields == null;
      for (int i = 0; fields != null && i < fields.size(); i++) {
        column = columns.get(i).name();
        String text = decoder.decode(fields.get(i), typeOf(i, fields.get(i)), binary).text();
        if (text != null) {
          byte[] value = (isNested(i) ? jsonString(text) : text).getBytes(StandardCharsets.UTF_8);
          ((VarCharVector) root.getVector(i)).setSafe(row, value);
          bytes += value.length;
        }
      }
      return bytes + (long) Integer.BYTES * columns.size();
    } catch (PgException e) {
      String place = "COPY row " + rowsRead + (column.isEmpty() ? "" : ", column " + column);
      throw new PgException(e.state(), place + ": " + e.getMessage(), e.hint(), e);
    }
  }

  /**
   * Results describe a JSONB column as {@code json}, so COPY TO and drivers omit the version byte
   * of {@code jsonb}. No document starts with that byte.
   */
  private PgType typeOf(int column, byte @Nullable [] field) {
    PgType type = columns.get(column).type();
    boolean versioned = field != null && field.length > 0 && field[0] == 1;
    return type == PgType.JSONB && !versioned ? PgType.JSON : type;
  }

  /** Nested values are staged as JSON, because a cast from a string misreads JSON's escapes. */
  private boolean isNested(int column) {
    return columns.get(column).type() == PgType.JSON;
  }

  /** Quotes a nested value, because it may also be in DuckDB's notation. */
  private static String jsonString(String nested) {
    return new TextNode(LongJsonNumbers.quote(nested)).toString();
  }

  @Override
  protected Schema readSchema() {
    return new Schema(
        IntStream.range(0, columns.size())
            .mapToObj(i -> new Field("c" + i, isNested(i) ? JSON : STRING, null))
            .toList());
  }

  @Override
  public long bytesRead() {
    return 0;
  }

  @Override
  protected void closeReadSource() {}
}
