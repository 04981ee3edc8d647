package dev.weir.engine.protocol.postgres.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Parses the body of a {@link Frame}. It allocates in proportion to the body's length. */
public final class MessageParser {
  /** The code of a CancelRequest that a gateway forwards. PostgreSQL does not assign it. */
  public static final int FORWARDED_CANCEL_CODE = 1234 << 16 | 7432;

  private static final int CANCEL_CODE = 1234 << 16 | 5678;
  private static final int SSL_CODE = 1234 << 16 | 5679;
  private static final int GSS_CODE = 1234 << 16 | 5680;
  private static final int MAJOR_VERSION = 3;

  private final ByteBuffer in;

  private MessageParser(byte[] body) {
    this.in = ByteBuffer.wrap(body);
  }

  /**
   * Parses a message.
   *
   * @throws PgException if it is malformed, unsupported or not UTF-8
   */
  public static FrontendMessage parse(Frame frame) {
    MessageParser parser = new MessageParser(frame.body());
    try {
      FrontendMessage message = parser.read(frame.type());
      if (parser.in.hasRemaining()) {
        throw PgException.protocolViolation("the message has bytes after its last field");
      }
      return message;
    } catch (BufferUnderflowException truncated) {
      throw PgException.protocolViolation("the message ends before its last field");
    }
  }

  /**
   * Decodes a client's string.
   *
   * @throws PgException CHARACTER_NOT_IN_REPERTOIRE
   */
  public static String utf8(byte[] bytes, int offset, int length) {
    String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
    // The fast constructor replaces invalid bytes, so a replacement character needs a strict pass.
    if (text.indexOf(0xFFFD) >= 0) {
      try {
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, offset, length));
      } catch (CharacterCodingException invalid) {
        throw new PgException(
            SqlState.CHARACTER_NOT_IN_REPERTOIRE,
            "invalid byte sequence for encoding \"UTF8\"",
            "Convert the text to UTF-8.",
            invalid);
      }
    }
    return text;
  }

  private FrontendMessage read(char type) {
    return switch (type) {
      case Frame.STARTUP -> startup(in.getInt());
      case Frame.PASSWORD -> new FrontendMessage.Password(string());
      case Frame.QUERY -> new FrontendMessage.Query(string());
      case 'P' -> new FrontendMessage.Parse(string(), string(), list(in::getInt));
      case 'B' ->
          new FrontendMessage.Bind(string(), string(), formats(), list(this::value), formats());
      case 'D' -> new FrontendMessage.Describe(isPortal(), string());
      case Frame.EXECUTE -> new FrontendMessage.Execute(string(), Math.max(0, in.getInt()));
      case 'C' -> new FrontendMessage.Close(isPortal(), string());
      case Frame.SYNC -> FrontendMessage.Signal.SYNC;
      case 'H' -> FrontendMessage.Signal.FLUSH;
      case 'd' -> new FrontendMessage.CopyData(rest());
      case 'c' -> FrontendMessage.Signal.COPY_DONE;
      case 'f' -> new FrontendMessage.CopyFail(string());
      case Frame.TERMINATE -> FrontendMessage.Signal.TERMINATE;
      default ->
          throw new PgException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "the FunctionCall message is not supported",
              "Call the function in a SELECT. Store large objects in a BLOB column.");
    };
  }

  private FrontendMessage startup(int code) {
    return switch (code) {
      case SSL_CODE -> FrontendMessage.Signal.SSL_REQUEST;
      case GSS_CODE -> FrontendMessage.Signal.GSS_REQUEST;
      case CANCEL_CODE, FORWARDED_CANCEL_CODE ->
          new FrontendMessage.CancelRequest(in.getInt(), in.getInt(), code != CANCEL_CODE);
      default -> {
        if (code >>> 16 != MAJOR_VERSION) {
          throw PgException.protocolViolation("unsupported protocol version " + (code >>> 16));
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String name = string(); !name.isEmpty(); name = string()) {
          parameters.put(name, string());
        }
        yield new FrontendMessage.Startup(code & 0xFFFF, parameters);
      }
    };
  }

  private String string() {
    int start = in.position();
    while (in.get() != 0) {
      // Reading past the end of the body throws.
    }
    return utf8(in.array(), start, in.position() - start - 1);
  }

  private <T extends @Nullable Object> List<T> list(Supplier<T> element) {
    List<T> elements = new ArrayList<>();
    for (int left = Short.toUnsignedInt(in.getShort()); left > 0; left--) {
      elements.add(element.get());
    }
    return elements;
  }

  private Formats formats() {
    return new Formats(list(this::isBinary));
  }

  private boolean isBinary() {
    short code = in.getShort();
    if (code != 0 && code != 1) {
      throw PgException.protocolViolation("invalid format code " + code);
    }
    return code == 1;
  }

  private byte @Nullable [] value() {
    int length = in.getInt();
    if (length == -1) {
      return null;
    }
    if (length < 0 || length > in.remaining()) {
      throw PgException.protocolViolation("invalid parameter length " + length);
    }
    byte[] value = new byte[length];
    in.get(value);
    return value;
  }

  private boolean isPortal() {
    byte target = in.get();
    if (target != 'P' && target != 'S') {
      throw PgException.protocolViolation("the message names neither a statement nor a portal");
    }
    return target == 'P';
  }

  private ByteBuffer rest() {
    ByteBuffer rest = in.slice();
    in.position(in.limit());
    return rest;
  }
}
