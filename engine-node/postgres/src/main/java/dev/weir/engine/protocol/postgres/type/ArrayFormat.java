package dev.weir.engine.protocol.postgres.type;

import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.types.PgType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.complex.BaseListVector;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's text and binary formats of one-dimensional arrays. */
final class ArrayFormat {
  /** Limits the heap that an array of empty elements needs. */
  private static final int ELEMENTS_MAX = 100_000;

  private static final String NULL = "NULL";
  private static final String QUOTED_CHARACTERS = "{},\"\\ \t\n\r\f\013";

  private ArrayFormat() {}

  static Encoder text(BaseListVector list, FieldVector elements, Encoder element) {
    MessageBuffer value = new MessageBuffer();
    return (row, out) -> {
      out.int8('{');
      int start = list.getElementStartIndex(row);
      for (int i = start; i < list.getElementEndIndex(row); i++) {
        if (i > start) {
          out.int8(',');
        }
        if (elements.isNull(i)) {
          out.text(NULL);
        } else {
          value.truncate(0);
          element.write(i, value);
          quoteIfNeeded(value.array(), value.size(), out);
          if (value.size() > MessageBuffer.CHUNK_BYTES) {
            // Each column has such a buffer, and the row limit does not bound their sum.
            value.truncate(0);
            value.shrink();
          }
        }
      }
      out.int8('}');
    };
  }

  private static void quoteIfNeeded(byte[] value, int length, MessageBuffer out) {
    boolean quoted =
        length == 0
            || (length == NULL.length()
                && new String(value, 0, length, StandardCharsets.UTF_8).equalsIgnoreCase(NULL));
    for (int i = 0; i < length && !quoted; i++) {
      quoted = QUOTED_CHARACTERS.indexOf(value[i]) >= 0;
    }
    if (!quoted) {
      out.bytes(value, 0, length);
      return;
    }
    out.int8('"');
    for (int i = 0; i < length; i++) {
      if (value[i] == '"' || value[i] == '\\') {
        out.int8('\\');
      }
      out.int8(value[i]);
    }
    out.int8('"');
  }

  static Encoder binary(BaseListVector list, FieldVector elements, Encoder element, PgType type) {
    return (row, out) -> {
      int start = list.getElementStartIndex(row);
      int end = list.getElementEndIndex(row);
      out.int32(start == end ? 0 : 1);
      out.int32(IntStream.range(start, end).anyMatch(elements::isNull) ? 1 : 0);
      out.int32(type.oid());
      if (start < end) {
        out.int32(end - start);
        // The lower bound.
        out.int32(1);
      }
      for (int i = start; i < end; i++) {
        DataRows.writeValue(elements.isNull(i), element, i, out);
      }
    };
  }

  /**
   * Splits a binary array into its elements.
   *
   * @throws IllegalArgumentException if it is malformed or has elements of another type
   */
  static List<byte @Nullable []> readBinary(ByteBuffer in, PgType elementType) {
    int dimensions = in.getInt();
    int unusedFlags = in.getInt();
    PgType declared = PgType.find(in.getInt()).orElse(null);
    List<byte @Nullable []> elements = new ArrayList<>();
    if (dimensions > 1) {
      throw multidimensional();
    }
    if (dimensions == 0) {
      return elements;
    }
    int count = in.getInt();
    int unusedLowerBound = in.getInt();
    require(dimensions == 1 && count >= 0 && declared != null);
    require(declared == elementType || (declared.isString() && elementType.isString()));
    for (int i = 0; i < count; i++) {
      int length = in.getInt();
      require(length >= -1 && length <= in.remaining());
      byte[] element = length < 0 ? null : new byte[length];
      if (element != null) {
        in.get(element);
      }
      add(elements, element);
    }
    return elements;
  }

  /**
   * Splits a text array into its elements.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static List<@Nullable String> readText(String array) {
    require(array.startsWith("{") && array.endsWith("}"));
    List<@Nullable String> elements = new ArrayList<>();
    String body = array.substring(1, array.length() - 1);
    int at = body.isBlank() ? body.length() + 1 : 0;
    while (at <= body.length()) {
      at = readElement(body, at, elements) + 1;
    }
    return elements;
  }

  /** Adds the element at {@code start}, and returns the offset of the comma or end after it. */
  private static int readElement(String body, int start, List<@Nullable String> elements) {
    StringBuilder value = new StringBuilder();
    // The length up to the last character that is not unquoted whitespace.
    int length = 0;
    boolean literal = false;
    boolean inQuotes = false;
    int at = start;
    for (; at < body.length() && (inQuotes || body.charAt(at) != ','); at++) {
      char c = body.charAt(at);
      if (c == '"') {
        inQuotes = !inQuotes;
        literal = true;
      } else if (c == '\\') {
        require(++at < body.length());
        length = value.append(body.charAt(at)).length();
        literal = true;
      } else if (!inQuotes && (c == '{' || c == '}')) {
        throw multidimensional();
      } else if (inQuotes || QUOTED_CHARACTERS.indexOf(c) < 0) {
        length = value.append(c).length();
      } else if (length > 0) {
        value.append(c);
      }
    }
    require(!inQuotes && (literal || length > 0));
    String text = value.substring(0, length);
    add(elements, !literal && text.equalsIgnoreCase(NULL) ? null : text);
    return at;
  }

  private static <T> void add(List<@Nullable T> elements, @Nullable T element) {
    if (elements.size() == ELEMENTS_MAX) {
      throw new PgException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "an array has more than " + ELEMENTS_MAX + " elements",
          "Load the values into a temporary table with COPY.");
    }
    elements.add(element);
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw new IllegalArgumentException("malformed array");
    }
  }

  private static PgException multidimensional() {
    return new PgException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "multidimensional arrays are not supported",
        "Send the value as JSON.");
  }
}
