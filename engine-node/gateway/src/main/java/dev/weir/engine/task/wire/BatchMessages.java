package dev.weir.engine.task.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.util.function.Consumer;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.VectorUnloader;
import org.apache.arrow.vector.ipc.ReadChannel;
import org.apache.arrow.vector.ipc.WriteChannel;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.Schema;

/** Serializes schemas and record batches to and from Arrow IPC messages. Stateless. */
public final class BatchMessages {
  /** Limits the direct memory in which a gateway assembles a row. */
  private static final long ROW_BYTES_MAX = 256L << 20;

  /** Limits the heap that gRPC needs on both sides. A batch's metadata is always smaller. */
  private static final int PIECE_BYTES = 16 << 20;

  private BatchMessages() {}

  public static ByteString message(Schema schema) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    MessageSerializer.serialize(new WriteChannel(Channels.newChannel(bytes)), schema);
    return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
  }

  /**
   * Serializes a batch as one message, which is sent in several pieces if it is large. {@link
   * BatchAssembler} joins them.
   *
   * @param batch a small batch, or a single row
   * @throws WeirException RESULT_TOO_LARGE
   */
  public static void send(VectorSchemaRoot batch, Consumer<ByteString> pieces) throws IOException {
    try (ArrowRecordBatch buffers = new VectorUnloader(batch).getRecordBatch()) {
      long length = buffers.computeBodyLength();
      if (length > ROW_BYTES_MAX) {
        throw new WeirException(
            ErrorCode.RESULT_TOO_LARGE,
            "A row exceeds the limit of " + (ROW_BYTES_MAX >> 20) + " MiB.",
            "Select shorter values: add GROUP BY to list() or string_agg(), or use unnest().");
      }
      ByteString.Output piece = ByteString.newOutput((int) Math.min(PIECE_BYTES, length));
      OutputStream out =
          new OutputStream() {
            @Override
            public void write(int value) {
              write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int count) {
              if (piece.size() + count > PIECE_BYTES) {
                pieces.accept(piece.toByteString());
                piece.reset();
              }
              piece.write(bytes, offset, count);
            }
          };
      MessageSerializer.serialize(new WriteChannel(Channels.newChannel(out)), buffers);
      pieces.accept(piece.toByteString());
    }
  }

  public static Schema schema(ByteString message) throws IOException {
    return MessageSerializer.deserializeSchema(channel(message.newInput()));
  }

  static ReadChannel channel(InputStream bytes) {
    return new ReadChannel(Channels.newChannel(bytes));
  }
}
