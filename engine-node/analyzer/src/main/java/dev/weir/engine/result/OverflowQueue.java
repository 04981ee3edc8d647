package dev.weir.engine.result;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.VectorUnloader;
import org.apache.arrow.vector.ipc.WriteChannel;
import org.apache.arrow.vector.ipc.message.ArrowBlock;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A FIFO queue of batches in a file of an {@link OverflowStore}. Unlike a stored result, it can be
 * read while it grows, and it never expires. Its space is freed on close. Not thread-safe.
 */
public final class OverflowQueue implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OverflowQueue.class);
  private static final long SLICE_BYTES = 4L << 20;

  /** A stalled sink holds an encoded row in memory, and no slot limits the number of such sinks. */
  private static final long AVERAGE_ROW_BYTES_MAX = 1L << 20;

  private final OverflowStore store;
  private final String principal;
  private final Path directory;
  private final BufferAllocator allocator;
  private final Queue<ResultBlock> blocks = new ArrayDeque<>();
  private @Nullable OpenFile file;
  private @Nullable VectorSchemaRoot head;
  private long size;
  private int rowsWritten;
  private boolean writeFailed;

  private record OpenFile(Path path, FileChannel channel, WriteChannel out, Schema schema) {}

  OverflowQueue(OverflowStore store, String principal, Path directory, BufferAllocator allocator) {
    this.store = store;
    this.principal = principal;
    this.directory = directory;
    this.allocator = allocator;
  }

  /**
   * Appends a batch's rows, starting at index {@code from}, as far as there is room.
   *
   * @return the index of the first row that was not appended
   */
  public int offer(VectorSchemaRoot batch, int from) {
    int rows = batch.getRowCount();
    if (writeFailed || BatchSlices.bytes(batch, 0, rows) > AVERAGE_ROW_BYTES_MAX * rows) {
      return from;
    }
    rowsWritten = 0;
    try {
      OpenFile to = file == null ? create(batch.getSchema()) : file;
      file = to;
      return BatchSlices.offer(
          batch,
          from,
          SLICE_BYTES,
          0,
          nanos -> store.hasRoom(principal),
          slice -> write(to, slice));
    } catch (IOException e) {
      // The complete blocks remain readable, so the stream survives if its reader resumes.
      LOG.warn("cannot write the rows of a stalled stream: directory={}", directory, e);
      writeFailed = true;
      return from + rowsWritten;
    }
  }

  private OpenFile create(Schema schema) throws IOException {
    Path path = Files.createDirectories(directory).resolve("overflow-" + UUID.randomUUID());
    FileChannel channel =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    return new OpenFile(path, channel, new WriteChannel(channel), schema);
  }

  private void write(OpenFile to, VectorSchemaRoot slice) throws IOException {
    try (ArrowRecordBatch unloaded = new VectorUnloader(slice).getRecordBatch()) {
      ArrowBlock block = MessageSerializer.serialize(to.out(), unloaded);
      blocks.add(
          new ResultBlock(
              0,
              slice.getRowCount(),
              block.getOffset(),
              block.getMetadataLength(),
              block.getBodyLength()));
    }
    rowsWritten += slice.getRowCount();
    long written = to.out().getCurrentPosition() - size;
    size += written;
    store.recordWrite(principal, written);
  }

  public boolean isEmpty() {
    return blocks.isEmpty();
  }

  /** Returns the oldest batch, which is valid until it is removed. The queue must not be empty. */
  public VectorSchemaRoot element() {
    if (head == null) {
      OpenFile from = Objects.requireNonNull(file);
      head = VectorSchemaRoot.create(from.schema(), allocator);
      try {
        blocks.element().load(new FileBytes(from.path(), from.channel(), size), head, allocator);
      } catch (IOException e) {
        // Callers would mistake an IOException for a client that has disconnected.
        throw new WeirException(
            ErrorCode.INTERNAL,
            "cannot read the spooled rows of the result: " + e.getMessage(),
            "Run the query again.",
            e);
      }
    }
    return head;
  }

  /** Removes the oldest batch. */
  public void remove() {
    blocks.remove();
    closeHead();
  }

  private void closeHead() {
    if (head != null) {
      head.close();
      head = null;
    }
  }

  /** Deletes the file. Must be called once. */
  @Override
  public void close() {
    store.recordClose(principal, size);
    closeHead();
    if (file != null) {
      new FileBytes(file.path(), file.channel(), size).delete();
    }
  }
}
