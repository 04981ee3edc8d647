package dev.weir.engine.federation;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/**
 * A limit on the size of the messages that one socket receives from PostgreSQL. The JDBC driver
 * allocates each COPY or replication message whole, so a single large row could exhaust the heap.
 */
final class PostgresMessageLimit {
  /** The driver property with the limit in bytes. Without it, messages are not inspected. */
  static final String PROPERTY = "weirMessageBytesMax";

  /** A type byte, and a length that includes its own four bytes. */
  private static final int HEADER_BYTES = 5;

  private final int bytesMax;
  private volatile boolean started;
  private int headerBytes;
  private int length;
  private long bodyBytesLeft;

  /** Reports a message above the limit. The connection is unusable afterwards. */
  static final class ExceededException extends IOException {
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
        int read = in.read(bytes, offset, count);
        if (started) {
          inspect(bytes, offset, offset + read);
        }
        return read;
      }

      @Override
      public long skip(long count) throws IOException {
        return readNBytes(Math.clamp(count, 0, bytesMax)).length;
      }
    };
  }

  private void inspect(byte[] bytes, int from, int to) throws ExceededException {
    int at = from;
    while (at < to) {
      if (bodyBytesLeft > 0) {
        int skipped = (int) Math.min(bodyBytesLeft, to - at);
        bodyBytesLeft -= skipped;
        at += skipped;
        continue;
      }
      // The type byte is shifted out by the four bytes of the length.
      length = length << Byte.SIZE | Byte.toUnsignedInt(bytes[at++]);
      if (++headerBytes == HEADER_BYTES) {
        headerBytes = 0;
        bodyBytesLeft = Integer.toUnsignedLong(length) - Integer.BYTES;
        if (bodyBytesLeft > bytesMax) {
          throw new ExceededException();
        }
      }
    }
  }
}
