package dev.weir.engine.result;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.ipc.message.MessageSerializer;

/**
 * The location of one batch within a stored result.
 *
 * @param firstRow index of the batch's first row in the result
 * @param rows number of rows in the batch
 * @param offset start of the batch's IPC message in the stream
 * @param metadataBytes size of the message's metadata, including its prefix
 * @param bodyBytes size of the message body, which follows the metadata
 */
record ResultBlock(long firstRow, int rows, long offset, int metadataBytes, long bodyBytes) {
  /** Size of the continuation marker and length that precede an IPC message's metadata. */
  private static final int MESSAGE_PREFIX_BYTES = 8;

  /**
   * Returns the index of the block that contains {@code row}, or the number of blocks if none does.
   */
  static int indexOf(List<ResultBlock> blocks, long row) {
    int low = 0;
    int high = blocks.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      ResultBlock block = blocks.get(middle);
      if (block.firstRow() + block.rows() <= row) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Loads the block's rows into {@code root}. */
  void load(StoredBytes from, VectorSchemaRoot root, BufferAllocator allocator) throws IOException {
    ByteBuffer metadata =
        from.read(offset + MESSAGE_PREFIX_BYTES, metadataBytes - MESSAGE_PREFIX_BYTES);
    ArrowBuf body = from.buffer(offset + metadataBytes, bodyBytes, allocator);
    try (ArrowRecordBatch batch =
        MessageSerializer.deserializeRecordBatch(Message.getRootAsMessage(metadata), body)) {
      new VectorLoader(root).load(batch);
    }
  }
}
