package dev.weir.engine.protocol.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A client that sends any bytes, and shows the server's messages as short strings. */
final class TestingPgClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final DataInputStream in;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private byte[] key = {};

  TestingPgClient(int port) throws IOException {
    socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** Connects to Weir and signs in. */
  static TestingPgClient signIn(int port, String token) throws IOException {
    TestingPgClient client = new TestingPgClient(port).startup("any", "weir");
    assertThat(client.next()).isEqualTo("R");
    assertThat(client.send('p', token).untilReady()).endsWith("Z I");
    return client;
  }

  TestingPgClient startup(String user, String database) {
    return send('\0', 3 << 16, "user", user, "database", database, "TimeZone", "Asia/Kolkata", "");
  }

  /** Returns a message. A String has a terminator, and a byte array has no length. */
  static byte[] message(char type, Object... fields) {
    ByteBuf body = Unpooled.buffer();
    for (Object field : fields) {
      switch (field) {
        case String text -> body.writeBytes(text.getBytes(StandardCharsets.UTF_8)).writeByte(0);
        case Character letter -> body.writeByte(letter);
        case Short number -> body.writeShort(number);
        case Integer number -> body.writeInt(number);
        default -> body.writeBytes((byte[]) field);
      }
    }
    ByteBuf message = type == 0 ? Unpooled.buffer() : Unpooled.buffer().writeByte(type);
    return ByteBufUtil.getBytes(message.writeInt(body.readableBytes() + 4).writeBytes(body));
  }

  /** Adds a message to those that the next read sends. */
  TestingPgClient send(char type, Object... fields) {
    return raw(message(type, fields));
  }

  TestingPgClient raw(byte[] bytes) {
    pending.writeBytes(bytes);
    return this;
  }

  /** Adds Parse and Bind for a statement without parameters. */
  TestingPgClient bind(String portal, String sql, boolean binary) {
    return send('P', "", sql, (short) 0)
        .send('B', portal, "", (short) 0, (short) 0, (short) 1, (short) (binary ? 1 : 0));
  }

  void flush() throws IOException {
    byte[] bytes = pending.toByteArray();
    pending.reset();
    socket.getOutputStream().write(bytes);
  }

  List<String> query(String sql) throws IOException {
    return send('Q', sql).untilReady();
  }

  /** Returns the messages up to ReadyForQuery or the end of the connection. */
  List<String> untilReady() throws IOException {
    List<String> messages = new ArrayList<>();
    do {
      messages.add(next());
    } while (!messages.getLast().matches("Z .|closed"));
    return messages;
  }

  /**
   * Returns the next message's type with its main content, such as {@code E 42601}, or {@code
   * closed}. Values are decoded as Latin-1, so that equal strings mean equal bytes.
   */
  String next() throws IOException {
    try {
      flush();
      char type = (char) in.readUnsignedByte();
      byte[] body = in.readNBytes(in.readInt() - 4);
      String text = new String(body, StandardCharsets.ISO_8859_1);
      key = type == 'K' ? body : key;
      return switch (type) {
        case 'E', 'N' -> type + " " + text.substring(text.indexOf("\0C") + 2).substring(0, 5);
        case 'C', 'S' -> type + " " + text.replace('\0', ' ').strip();
        case 'Z', 'd' -> type + " " + text;
        case 'D' -> "D " + values(ByteBuffer.wrap(body));
        case 't' -> "t " + oids(ByteBuffer.wrap(body));
        case 'T' -> "T " + types(ByteBuffer.wrap(body));
        default -> String.valueOf(type);
      };
    } catch (EOFException | SocketException closed) {
      return "closed";
    }
  }

  private static String values(ByteBuffer row) {
    StringJoiner values = new StringJoiner("|");
    for (int left = row.getShort(); left > 0; left--) {
      int length = row.getInt();
      byte[] value = new byte[Math.max(0, length)];
      row.get(value);
      values.add(length < 0 ? "null" : new String(value, StandardCharsets.ISO_8859_1));
    }
    return values.toString();
  }

  private static String oids(ByteBuffer description) {
    StringJoiner oids = new StringJoiner("|");
    for (int left = description.getShort(); left > 0; left--) {
      oids.add(Integer.toString(description.getInt()));
    }
    return oids.toString();
  }

  private static String types(ByteBuffer description) {
    StringJoiner types = new StringJoiner("|");
    for (int left = description.getShort(); left > 0; left--) {
      while (description.get() != 0) {
        // Skips the column's name.
      }
      types.add(Integer.toString(description.getInt(description.position() + 6)));
      description.position(description.position() + 18);
    }
    return types.toString();
  }

  /** Returns the process ID and the secret. */
  byte[] key() {
    return key.clone();
  }

  /** Sends a cancel request, and waits until the server has handled it. */
  static void cancel(int port, byte[] key) throws IOException {
    try (TestingPgClient other = new TestingPgClient(port)) {
      assertThat(other.send('\0', 80_877_102, key).next()).isEqualTo("closed");
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
