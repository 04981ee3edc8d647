package dev.weir.engine.result;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;

/** The bytes of a finished result, in memory or in a file. Immutable, thread-safe. */
interface StoredBytes {

  /** Returns the Java heap memory used. */
  long heapBytes();

  /** Returns the disk space used. */
  long diskBytes();

  /** Reads a short range, such as the metadata of an IPC message. */
  ByteBuffer read(long from, int length) throws IOException;

  /** Returns a range as an Arrow buffer, which the caller must release. */
  ArrowBuf buffer(long from, long length, BufferAllocator allocator) throws IOException;

  /** Writes all bytes to the channel. */
  void copyTo(WritableByteChannel out) throws IOException;

  /** Frees the disk space. No reads are allowed afterwards. */
  void delete();
}
