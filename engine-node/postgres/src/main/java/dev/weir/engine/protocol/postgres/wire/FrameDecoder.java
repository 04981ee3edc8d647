package dev.weir.engine.protocol.postgres.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes from a client into {@link Frame}s. It validates a message's type and length
 * before it allocates the body, and holds no more than one incomplete message. Not thread-safe,
 * except for {@link #signedIn}.
 */
public final class FrameDecoder {
  /** The longest message body: a statement, the parameters of one execution, or COPY data. */
  public static final int BODY_BYTES_MAX = 16 << 20;

  /** The longest message body before the client has signed in. */
  public static final int SIGN_IN_BYTES_MAX = 16_000;

  private static final String TYPES = "QPBDECSHXFdcfp";

  private final IntConsumer reserve;
  private final byte[] header = new byte[1 + Integer.BYTES];
  private volatile boolean signedIn;
  private boolean typed;
  private int headerFilled;
  private byte @Nullable [] body;
  private int bodyFilled;

  /**
   * Creates a decoder.
   *
   * @param reserve receives the length of each body before it is allocated, and may throw
   */
  public FrameDecoder(IntConsumer reserve) {
    this.reserve = reserve;
  }

  /** Ends the start-up phase: every further message begins with its type. */
  public void startupEnded() {
    typed = true;
  }

  /** Raises the limit on a message's length. */
  public void signedIn() {
    signedIn = true;
  }

  /** Returns whether a message has begun but not ended. */
  public boolean isInMessage() {
    return headerFilled > 0;
  }

  /**
   * Consumes bytes up to the end of the next message.
   *
   * @return null if {@code in} ends first
   * @throws PgException for an invalid type or length, after which the decoder is unusable
   */
  public @Nullable Frame next(ByteBuf in) {
    if (body == null) {
      int headerLength = typed ? header.length : Integer.BYTES;
      headerFilled += read(in, header, headerFilled, headerLength);
      if (headerFilled < headerLength) {
        return null;
      }
      int length = bodyLength(ByteBuffer.wrap(header).getInt(headerLength - Integer.BYTES));
      reserve.accept(length);
      body = new byte[length];
    }
    bodyFilled += read(in, body, bodyFilled, body.length);
    if (bodyFilled < body.length) {
      return null;
    }
    Frame frame = new Frame(typed ? (char) header[0] : Frame.STARTUP, body);
    body = null;
    headerFilled = 0;
    bodyFilled = 0;
    return frame;
  }

  private int bodyLength(int declared) {
    if (typed && TYPES.indexOf(header[0]) < 0) {
      throw PgException.protocolViolation("invalid message type " + Byte.toUnsignedInt(header[0]));
    }
    int length = declared - Integer.BYTES;
    if (declared < Integer.BYTES || (!signedIn && length > SIGN_IN_BYTES_MAX)) {
      throw PgException.protocolViolation("invalid message length " + declared);
    }
    if (length > BODY_BYTES_MAX) {
      throw new PgException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a message of " + length + " bytes exceeds the limit of " + BODY_BYTES_MAX,
          "Send the statement's values or the COPY data in smaller parts.");
    }
    return length;
  }

  private static int read(ByteBuf in, byte[] to, int from, int end) {
    int count = Math.min(in.readableBytes(), end - from);
    in.readBytes(to, from, count);
    return count;
  }
}
