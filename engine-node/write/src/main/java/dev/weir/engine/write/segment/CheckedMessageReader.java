package dev.weir.engine.write.segment;

import dev.weir.types.JsonValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.arrow.flatbuf.DictionaryBatch;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ReadChannel;
import org.apache.arrow.vector.ipc.message.MessageChannelReader;
import org.apache.arrow.vector.ipc.message.MessageResult;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.util.ByteArrayReadableSeekableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages of a client's Arrow IPC stream. Arrow's own reader allocates any length that a
 * message declares, follows a schema to any depth, and ignores an incomplete last message. Not
 * thread-safe.
 */
final class CheckedMessageReader extends MessageChannelReader {
  /** The maximum number of fields in a schema, including nested fields. */
  private static final int FIELDS_MAX = 20_000;

  private final ByteBuffer stream;
  private int fields;

  CheckedMessageReader(byte[] stream, BufferAllocator allocator) {
    super(new ReadChannel(new ByteArrayReadableSeekableByteChannel(stream)), allocator);
    this.stream = ByteBuffer.wrap(stream).order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public @Nullable MessageResult readNext() throws IOException {
    stream.position((int) bytesRead());
    if (!stream.hasRemaining()) {
      return null;
    }
    int length = readInt();
    if (length == MessageSerializer.IPC_CONTINUATION_TOKEN) {
      length = readInt();
    }
    if (length == 0) {
      if (stream.hasRemaining()) {
        throw new IOException("data follows the end of the stream");
      }
      return null;
    }
    requireRemaining(length);
    Message message =
        Message.getRootAsMessage(
            stream.slice(stream.position(), length).order(ByteOrder.LITTLE_ENDIAN));
    stream.position(stream.position() + length);
    requireRemaining(message.bodyLength());
    check(message);
    return super.readNext();
  }

  private void check(Message message) throws IOException {
    if (message.headerType() == MessageHeader.Schema) {
      Schema schema = (Schema) message.header(new Schema());
      for (int i = 0; i < schema.fieldsLength(); i++) {
        check(schema.fields(i), 1);
      }
    } else if (message.headerType() == MessageHeader.RecordBatch) {
      check((RecordBatch) message.header(new RecordBatch()));
    } else if (message.headerType() == MessageHeader.DictionaryBatch) {
      check(((DictionaryBatch) message.header(new DictionaryBatch())).data());
    }
  }

  private static void check(RecordBatch batch) throws IOException {
    if (batch.compression() != null) {
      throw new IOException("its buffers are compressed");
    }
  }

  private void check(Field field, int depth) throws IOException {
    if (depth >= JsonValues.DEPTH_MAX || ++fields > FIELDS_MAX) {
      throw new IOException(
          "the schema has more than %d fields or %d levels"
              .formatted(FIELDS_MAX, JsonValues.DEPTH_MAX - 1));
    }
    for (int i = 0; i < field.childrenLength(); i++) {
      check(field.children(i), depth + 1);
    }
  }

  private int readInt() throws IOException {
    requireRemaining(Integer.BYTES);
    return stream.getInt();
  }

  private void requireRemaining(long bytes) throws IOException {
    if (bytes < 0 || bytes > stream.remaining()) {
      throw new IOException("it is truncated or in another format");
    }
  }
}
