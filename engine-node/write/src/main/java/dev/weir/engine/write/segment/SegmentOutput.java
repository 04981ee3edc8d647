package dev.weir.engine.write.segment;

import dev.weir.contracts.files.UncheckedIo;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.apache.arrow.vector.ipc.ArrowStreamWriter;
import org.apache.arrow.vector.ipc.WriteChannel;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.ipc.message.IpcOption;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.Schema;

/** An Arrow IPC stream that is written to the heap. Not thread-safe. */
final class SegmentOutput implements WritableByteChannel {
  /** Room for the message headers and the end marker, so that one batch needs one allocation. */
  private static final int HEADER_BYTES = 4_096;

  private final WriteChannel channel = new WriteChannel(this);
  private ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES);

  SegmentOutput(Schema schema) {
    UncheckedIo.run(() -> MessageSerializer.serialize(channel, schema));
  }

  void append(ArrowRecordBatch batch) {
    reserve(Math.toIntExact(batch.computeBodyLength() + HEADER_BYTES));
    UncheckedIo.run(() -> MessageSerializer.serialize(channel, batch));
  }

  int bytes() {
    return buffer.position();
  }

  /** Ends the stream and returns it. */
  ByteBuffer finish() {
    UncheckedIo.run(() -> ArrowStreamWriter.writeEndOfStream(channel, IpcOption.DEFAULT));
    return buffer.flip();
  }

  private void reserve(int bytes) {
    if (buffer.remaining() < bytes) {
      int needed = Math.addExact(buffer.position(), bytes);
      buffer = ByteBuffer.allocate(Math.max(needed, buffer.capacity() / 2 * 3)).put(buffer.flip());
    }
  }

  @Override
  public int write(ByteBuffer source) {
    int bytes = source.remaining();
    reserve(bytes);
    buffer.put(source);
    return bytes;
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public void close() {}
}
