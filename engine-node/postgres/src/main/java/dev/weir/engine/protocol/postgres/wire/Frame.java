package dev.weir.engine.protocol.postgres.wire;

/**
 * A message from a client, before its body is parsed.
 *
 * @param type the message's first byte, or {@link #STARTUP}
 * @param body the bytes after the length; never modified
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared, and may be large.
public record Frame(char type, byte[] body) {
  /** The type of the messages that open a connection, which have no type byte. */
  public static final char STARTUP = 0;

  public static final char QUERY = 'Q';
  public static final char EXECUTE = 'E';
  public static final char SYNC = 'S';
  public static final char FUNCTION_CALL = 'F';
  public static final char PASSWORD = 'p';
  public static final char TERMINATE = 'X';

  /** Smaller frames are not charged to a budget, because the length of the inbox bounds them. */
  private static final int CHARGED_BYTES_MIN = 8 << 10;

  /** A body is also held as parsed fields and as decoded values while it is handled. */
  private static final int COPIES = 3;

  /** Returns the bytes that a body of this length is charged to the connection's memory budget. */
  public static int charge(int length) {
    return length < CHARGED_BYTES_MIN ? 0 : COPIES * length;
  }
}
