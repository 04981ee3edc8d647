package dev.weir.engine.task.wire;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.ipc.ReadChannel;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.ipc.message.MessageMetadataResult;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.jspecify.annotations.Nullable;

/** Joins the pieces of {@link BatchMessages#send} outside the heap. Not thread-safe. */
public final class BatchAssembler implements AutoCloseable {
  private record Pending(MessageMetadataResult metadata, ArrowBuf body) {}

  private final BufferAllocator allocator;
  private @Nullable Pending pending;

  public BatchAssembler(BufferAllocator allocator) {
    this.allocator = allocator;
  }

  /**
   * Adds the next piece.
   *
   * @return the batch, which the caller must close; null if more pieces follow
   * @throws WeirException RESULT_TOO_LARGE if the batch does not fit the free direct memory
   */
  public @Nullable ArrowRecordBatch add(ByteString piece) throws IOException {
    ByteString content = piece;
    Pending batch = pending;
    if (batch == null) {
      ReadChannel channel = BatchMessages.channel(piece.newInput());
      MessageMetadataResult metadata = MessageSerializer.readMessage(channel);
      if (metadata == null) {
        throw new IOException("a batch has no metadata");
      }
      content = piece.substring((int) channel.bytesRead());
      batch = new Pending(metadata, allocate(metadata.getMessageBodyLength()));
      pending = batch;
    }
    ArrowBuf body = batch.body();
    long missing = batch.metadata().getMessageBodyLength() - body.writerIndex() - content.size();
    if (missing < 0) {
      throw new IOException("a batch is longer than its metadata declares");
    }
    for (ByteBuffer bytes : content.asReadOnlyByteBufferList()) {
      int length = bytes.remaining();
      body.nioBuffer(body.writerIndex(), length).put(bytes);
      body.writerIndex(body.writerIndex() + length);
    }
    if (missing > 0) {
      return null;
    }
    // The batch takes over the body.
    ArrowRecordBatch complete = MessageSerializer.deserializeRecordBatch(batch.metadata(), body);
    pending = null;
    return complete;
  }

  /** Returns whether no batch is waiting for further pieces. */
  public boolean isComplete() {
    return pending == null;
  }

  private ArrowBuf allocate(long bytes) {
    try {
      return allocator.buffer(bytes);
    } catch (OutOfMemoryException | OutOfMemoryError e) {
      // Arrow converts only some of the errors that report exhausted direct memory.
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "The gateway has no free memory for " + bytes + " bytes of rows.",
          "Select shorter values, or give the gateway more memory.",
          e);
    }
  }

  @Override
  public void close() {
    if (pending != null) {
      pending.body().close();
      pending = null;
    }
  }
}
