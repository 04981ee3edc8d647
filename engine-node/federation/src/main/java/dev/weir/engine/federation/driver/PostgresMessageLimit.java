package dev.weir.engine.federation.driver;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/**
 * A limit on the size of the messages that one socket receives from PostgreSQL. The JDBC driver
 * allocates each COPY or replication message whole, so a single large row could exhaust the heap.
 *
 * <p>Such a message is cut to one byte more than the limit, so that a slot can be read beyond it.
 * The reader must check its size. Any other message above the limit ends the connection.
 */
public final class PostgresMessageLimit {
  /** The driver property with the limit in bytes. Without it, messages are not inspected. */
  public static final String PROPERTY = "weirMessageBytesMax";

  /** A type byte, and a length that includes its own four bytes. */
  private static final int HEADER_BYTES = 5;

  private static final byte COPY_DATA = 'd';

  private final int bytesMax;
  private volatile boolean started;
  private int headerBytes;
  private byte type;
  private long length;
  private long excessBytes;
  private long bodyBytesLeft;

  /** Reports a message above the limit. The connection is unusable afterwards. */
  public static final class ExceededException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  PostgresMessageLimit(Properties properties) {
    bytesMax = Integer.parseInt(properties.getProperty(PROPERTY, "0"));
  }

  /** Notes that the startup message was sent, after which the input consists of messages. */
  void start() {
    started = true;
  }

  /** Returns the socket's input with the limit applied. */
  InputStream apply(InputStream socket) {
    if (bytesMax == 0) {
      return socket;
    }
    return new FilterInputStream(socket) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int count) throws IOException {
        while (true) {
          int read = in.read(bytes, offset, count);
          if (!started || read <= 0) {
            return read;
          }
          int retained = filter(bytes, offset, offset + read);
          if (retained > 0) {
            return retained;
          }
        }
      }

      @Override
      public long skip(long count) throws IOException {
        return readNBytes(Math.clamp(count, 0, bytesMax)).length;
      }
    };
  }

  /** Removes excess bytes in place, and returns the number of remaining bytes. */
  private int filter(byte[] bytes, int from, int to) throws ExceededException {
    int at = from;
    int end = from;
    while (at < to) {
      if (bodyBytesLeft == 0) {
        bytes[end++] = filterHeader(bytes[at++]);
        continue;
      }
      // The last byte is retained; otherwise the driver would take the excess for a pending
      // message.
      long leading = bodyBytesLeft - excessBytes - 1;
      boolean excess = leading <= 0 && bodyBytesLeft > 1;
      int count = (int) Math.min(excess ? bodyBytesLeft - 1 : Math.max(leading, 1), to - at);
      if (!excess) {
        System.arraycopy(bytes, at, bytes, end, count);
        end += count;
      }
      bodyBytesLeft -= count;
      at += count;
    }
    return end - from;
  }

  /** The length is big-endian, so it can be capped before its later bytes have arrived. */
  private byte filterHeader(byte next) throws ExceededException {
    if (headerBytes++ == 0) {
      type = next;
      length = 0;
      return next;
    }
    long lengthMax = bytesMax + 1L + Integer.BYTES;
    int missingBytes = HEADER_BYTES - headerBytes;
    length = length << Byte.SIZE | Byte.toUnsignedInt(next);
    if (missingBytes == 0) {
      headerBytes = 0;
      bodyBytesLeft = Math.max(0, length - Integer.BYTES);
      excessBytes = Math.max(0, length - lengthMax);
      if (bodyBytesLeft > bytesMax && type != COPY_DATA) {
        throw new ExceededException();
      }
    }
    return (byte) Math.min(length, lengthMax >> (missingBytes * Byte.SIZE));
  }
}
