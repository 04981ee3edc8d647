package dev.weir.engine.result;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes of one result in memory, and spills them to a file beyond a threshold. */
final class SpoolChannel implements WritableByteChannel {
  private static final long SPACE_CHECK_BYTES = 64L << 20;

  private final ResultStoreConfig limits;
  private final long bytesMax;
  private final long heapBytesMax;
  private final Path file;
  private @Nullable ByteArrayOutputStream heap = new ByteArrayOutputStream();
  private @Nullable FileChannel channel;
  private long size;
  private long sizeAtSpaceCheck;
  private boolean open = true;

  /**
   * Creates the channel.
   *
   * @param bytesMax size limit of the result
   * @param heapBytesMax size above which the result spills to the file; -1 to always use the file
   */
  SpoolChannel(ResultStoreConfig limits, Path file, long bytesMax, long heapBytesMax) {
    this.limits = limits;
    this.bytesMax = bytesMax;
    this.heapBytesMax = heapBytesMax;
    this.file = file;
  }

  /** Returns the number of bytes written. */
  long size() {
    return size;
  }

  @Override
  public int write(ByteBuffer bytes) throws IOException {
    int length = bytes.remaining();
    if (size + length > bytesMax) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "The result is larger than " + bytesMax + " bytes.",
          "Aggregate the rows, add a LIMIT, or read the result through Flight SQL, "
              + "which streams without a size limit.");
    }
    if (heap != null && size + length > heapBytesMax) {
      spill(heap);
      heap = null;
    }
    if (heap != null) {
      byte[] copy = new byte[length];
      bytes.get(copy);
      heap.writeBytes(copy);
    } else {
      writeToFile(bytes);
    }
    size += length;
    return length;
  }

  /** Closes the channel and returns the written bytes. */
  StoredBytes seal() {
    open = false;
    if (heap != null) {
      return new HeapBytes(heap.toByteArray());
    }
    FileChannel sealed = channel;
    if (sealed == null) {
      throw new IllegalStateException("The result buffer has been closed");
    }
    channel = null;
    return new FileBytes(file, sealed, size);
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  /** Discards the written bytes, unless {@link #seal} has already handed them over. */
  @Override
  public void close() {
    open = false;
    heap = null;
    if (channel != null) {
      new FileBytes(file, channel, size).delete();
      channel = null;
    }
  }

  private void spill(ByteArrayOutputStream written) throws IOException {
    channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
    requireSpace();
    writeToFile(ByteBuffer.wrap(written.toByteArray()));
  }

  private void writeToFile(ByteBuffer bytes) throws IOException {
    if (size - sizeAtSpaceCheck > SPACE_CHECK_BYTES) {
      requireSpace();
    }
    FileChannel to = channel;
    if (to == null) {
      throw new IllegalStateException("The result buffer has been closed");
    }
    try {
      while (bytes.hasRemaining()) {
        to.write(bytes);
      }
    } catch (IOException failure) {
      requireSpace();
      throw failure;
    }
  }

  private void requireSpace() throws IOException {
    sizeAtSpaceCheck = size;
    long free = Files.getFileStore(limits.directory()).getUsableSpace();
    if (free < limits.diskReserveBytes()) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "There is not enough disk space in the results directory: " + free + " bytes are free.",
          "Free up disk space, or stream the result through Flight SQL.");
    }
  }
}
