package dev.weir.engine.protocol.postgres.copy;

import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits COPY data in the text, CSV or binary format into rows of fields. Not thread-safe. */
final class CopyReader {
  private static final int ROW_BYTES_MAX = 8 << 20;
  private static final String CONTROL_LETTERS = "bfnrtv";
  private static final String CONTROLS = "\b\f\n\r\t\013";
  private static final byte[] END_MARKER = {'\\', '.'};

  private final InputStream in;
  private final CopyOptions options;
  private final int columns;
  private final BitSet forcedNull;
  private final BitSet forcedNotNull;
  private final byte[] nullText;
  private final byte[] buffer = new byte[64 << 10];
  private final MessageBuffer field = new MessageBuffer();
  private int position;
  private int limit;
  private long rowBytes;
  private boolean started;

  /** Whether the last field had quotes, which distinguish a string from NULL and the end marker. */
  private boolean quoted;

  CopyReader(InputStream in, CopyOptions options, List<PgColumn> columns) {
    this.in = in;
    this.options = options;
    this.columns = columns.size();
    this.forcedNull = options.indexesOf(CopyOptions.Force.FORCE_NULL, columns);
    this.forcedNotNull = options.indexesOf(CopyOptions.Force.FORCE_NOT_NULL, columns);
    this.nullText = options.nullText().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns the fields of the next row, with null for NULL; null at the end of the data.
   *
   * @throws PgException BAD_COPY_FILE_FORMAT
   */
  @Nullable List<byte @Nullable []> next() throws IOException {
    boolean binary = options.format() == CopyOptions.Format.BINARY;
    if (!started) {
      started = true;
      if (binary) {
        binaryHeader();
      } else if (options.header()) {
        List<byte @Nullable []> unused = line(Short.MAX_VALUE);
      }
    }
    rowBytes = 0;
    List<byte @Nullable []> row = binary ? tuple() : line(columns);
    if (row == null && peek() >= 0) {
      throw malformed("there is data after the end marker");
    }
    if (row != null && row.size() != columns) {
      throw malformed("the row has " + row.size() + " fields, but " + columns + " are expected");
    }
    return row;
  }

  private @Nullable List<byte @Nullable []> line(int fieldsMax) throws IOException {
    if (peek() < 0) {
      return null;
    }
    List<byte @Nullable []> row = new ArrayList<>();
    boolean csv = options.format() == CopyOptions.Format.CSV;
    boolean more = true;
    while (more) {
      if (row.size() == fieldsMax) {
        throw malformed("the row has more than " + fieldsMax + " fields");
      }
      field.truncate(0);
      quoted = false;
      int end = csv ? csvField() : textField();
      if (end == '\r' && peek() == '\n') {
        read();
      }
      more = end == options.delimiter();
      if (!more && row.isEmpty() && !quoted && fieldIs(END_MARKER)) {
        return null;
      }
      boolean mayBeNull = quoted ? forcedNull.get(row.size()) : !forcedNotNull.get(row.size());
      row.add(
          mayBeNull && fieldIs(nullText)
              ? null
              : csv ? Arrays.copyOf(field.array(), field.size()) : unescape());
    }
    return row;
  }

  private boolean fieldIs(byte[] text) {
    return Arrays.equals(field.array(), 0, field.size(), text, 0, text.length);
  }

  private boolean endsField(int b) {
    return b < 0 || b == options.delimiter() || b == '\n' || b == '\r';
  }

  /** Reads a field with its escapes unresolved, and returns the byte that ends it. */
  private int textField() throws IOException {
    int b = read();
    for (; !endsField(b); b = read()) {
      field.int8(b);
      if (b == '\\') {
        field.int8(required());
      }
    }
    return b;
  }

  private byte[] unescape() {
    byte[] bytes = field.array();
    int length = 0;
    int at = 0;
    while (at < field.size()) {
      int b = bytes[at++];
      if (b == '\\') {
        boolean hex = bytes[at] == 'x';
        int radix = hex ? 16 : 8;
        int start = hex ? at + 1 : at;
        int end = start;
        int number = 0;
        for (;
            end < Math.min(field.size(), at + 3) && Character.digit(bytes[end], radix) >= 0;
            end++) {
          number = number * radix + Character.digit(bytes[end], radix);
        }
        int control = CONTROL_LETTERS.indexOf(bytes[at]);
        b = end > start ? number : control >= 0 ? CONTROLS.charAt(control) : bytes[at];
        at = end > start ? end : at + 1;
      }
      bytes[length++] = (byte) b;
    }
    return Arrays.copyOf(bytes, length);
  }

  /** Reads a field without its quotes, and returns the byte that ends it. */
  private int csvField() throws IOException {
    int b = read();
    for (; !endsField(b); b = read()) {
      if (b == options.quote()) {
        quoted = true;
        quotedPart();
      } else {
        field.int8(b);
      }
    }
    return b;
  }

  private void quotedPart() throws IOException {
    while (true) {
      int b = required();
      if (b == options.escape() && (peek() == options.quote() || peek() == options.escape())) {
        field.int8(read());
      } else if (b == options.quote()) {
        return;
      } else {
        field.int8(b);
      }
    }
  }

  private void binaryHeader() throws IOException {
    byte[] signature = CopyOptions.signature();
    // The upper 16 flags announce changes of the format.
    if (!Arrays.equals(bytes(signature.length), signature) || integer(Integer.BYTES) >>> 16 != 0) {
      throw malformed("the data does not begin with the header of the binary format");
    }
    byte[] unusedExtension = bytes(integer(Integer.BYTES));
  }

  private @Nullable List<byte @Nullable []> tuple() throws IOException {
    int count = peek() < 0 ? -1 : (short) integer(Short.BYTES);
    if (count == -1) {
      return null;
    }
    List<byte @Nullable []> row = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int length = integer(Integer.BYTES);
      row.add(length == -1 ? null : bytes(length));
    }
    return row;
  }

  private int integer(int length) throws IOException {
    int value = 0;
    for (int i = 0; i < length; i++) {
      value = value << Byte.SIZE | required();
    }
    return value;
  }

  private byte[] bytes(int length) throws IOException {
    if (length < 0) {
      throw malformed("a field has a negative length");
    }
    field.truncate(0);
    for (int i = 0; i < length; i++) {
      field.int8(required());
    }
    return Arrays.copyOf(field.array(), length);
  }

  private int required() throws IOException {
    int b = read();
    if (b < 0) {
      throw malformed("the data ends inside a field");
    }
    return b;
  }

  private int read() throws IOException {
    if (++rowBytes > ROW_BYTES_MAX) {
      throw malformed("the row is longer than " + ROW_BYTES_MAX + " bytes");
    }
    int b = peek();
    position += b < 0 ? 0 : 1;
    return b;
  }

  private int peek() throws IOException {
    if (position == limit) {
      position = 0;
      limit = Math.max(0, in.read(buffer));
    }
    return position < limit ? Byte.toUnsignedInt(buffer[position]) : -1;
  }

  private static PgException malformed(String message) {
    return new PgException(
        SqlState.BAD_COPY_FILE_FORMAT, message, "Check the format, the delimiter and the quotes.");
  }
}
