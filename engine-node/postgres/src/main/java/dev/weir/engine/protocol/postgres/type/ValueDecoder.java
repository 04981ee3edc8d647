package dev.weir.engine.protocol.postgres.type;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.wire.MessageParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.types.NumberValues;
import dev.weir.types.PgType;
import dev.weir.types.ScalarValues;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decodes the parameter values and COPY fields that a client sends. Immutable. */
public final class ValueDecoder {
  /** The most digits that DuckDB's DECIMAL holds. */
  private static final int DECIMAL_DIGITS_MAX = 38;

  /**
   * Leaves room for 18 decimal places in a common type. With all 38 digits, DuckDB would round the
   * other operand of {@code amounts || $1} to the parameter's scale.
   */
  private static final int LIST_WHOLE_DIGITS_MIN = 20;

  /** Parsing a longer number would take time in proportion to the square of its length. */
  private static final int NUMBER_CHARACTERS_MAX = 1_000;

  private static final int QUOTED_CHARACTERS_MAX = 60;
  private static final Pattern REAL =
      Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)(e[+-]?\\d++)?");

  private final TemporalDecoder temporals;
  private final SqlDialect dialect;

  /**
   * Creates a decoder.
   *
   * @param zone the time zone of a {@code timestamptz} that has no offset
   */
  public ValueDecoder(ZoneId zone, SqlDialect dialect) {
    this.temporals = new TemporalDecoder(zone, dialect);
    this.dialect = dialect;
  }

  /**
   * Decodes a value.
   *
   * @param bytes null for NULL
   * @throws PgException if the value is malformed or out of range
   */
  public PgValue decode(byte @Nullable [] bytes, PgType type, boolean binary) {
    if (bytes == null) {
      return PgValue.nullOf(type);
    }
    try {
      return binary ? binary(bytes, type) : text(MessageParser.utf8(bytes, 0, bytes.length), type);
    } catch (ArithmeticException overflow) {
      throw new PgException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "a value is out of range for type " + type.displayName(),
          "Use a wider type, or round the value. A numeric has at most 38 digits.",
          overflow);
    } catch (IllegalArgumentException | BufferUnderflowException | DateTimeException malformed) {
      String name = type.displayName();
      throw new PgException(
          binary ? SqlState.INVALID_BINARY_REPRESENTATION : SqlState.INVALID_TEXT_REPRESENTATION,
          binary
              ? "incorrect binary data format for type " + name
              : "invalid input syntax for type " + name + ": " + excerpt(bytes),
          "Correct the value, or cast the parameter to the type that it has.",
          malformed);
    }
  }

  private static String excerpt(byte[] bytes) {
    int length = Math.min(bytes.length, QUOTED_CHARACTERS_MAX);
    return '"' + new String(bytes, 0, length, StandardCharsets.UTF_8) + '"';
  }

  private PgValue text(String text, PgType type) {
    PgType element = type.element();
    if (element != null && text.startsWith("[") && text.endsWith("]")) {
      // DuckDB's notation, which clients had to send while such parameters were described as text.
      return new PgValue(text, null);
    }
    if (element != null) {
      return list(
          ArrayFormat.readText(text.strip()).stream()
              .map(each -> each == null ? PgValue.nullOf(element) : text(each, element))
              .toList(),
          element);
    }
    return typed(
        switch (type) {
          case BOOL ->
              ScalarValues.findBoolean(text.strip()).orElseThrow(IllegalArgumentException::new);
          case INT2, INT4, INT8, OID -> integer(new BigInteger(number(text)), type);
          case FLOAT4, FLOAT8 -> real(number(text), type);
          case NUMERIC -> numeric(number(text));
          case BYTEA -> bytea(text);
          case DATE, TIMESTAMP, TIMESTAMPTZ -> temporals.text(text.strip(), type);
          // PostgreSQL prints a plus sign after a negative part, which DuckDB does not read.
          case INTERVAL -> text.replace(" +", " ");
          default -> text;
        },
        type);
  }

  private PgValue binary(byte[] bytes, PgType type) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    PgType element = type.element();
    PgValue value =
        element == null
            ? typed(scalar(in, type), type)
            : list(
                ArrayFormat.readBinary(in, element).stream()
                    .map(each -> each == null ? PgValue.nullOf(element) : binary(each, element))
                    .toList(),
                element);
    if (in.hasRemaining()) {
      throw new IllegalArgumentException("trailing bytes");
    }
    return value;
  }

  private Object scalar(ByteBuffer in, PgType type) {
    return switch (type) {
      case BOOL -> in.get() != 0;
      case INT2 -> (long) in.getShort();
      case INT4 -> (long) in.getInt();
      case OID -> Integer.toUnsignedLong(in.getInt());
      case INT8 -> in.getLong();
      case FLOAT4 -> (double) in.getFloat();
      case FLOAT8 -> in.getDouble();
      case NUMERIC -> NumberFormats.readBinary(in);
      case UUID -> new UUID(in.getLong(), in.getLong()).toString();
      case BYTEA -> in.position(in.limit()).array();
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ, INTERVAL -> temporals.binary(in, type);
      default -> {
        if (type == PgType.JSONB && in.get() != 1) {
          throw new IllegalArgumentException("unknown jsonb version");
        }
        String text = MessageParser.utf8(in.array(), in.position(), in.remaining());
        in.position(in.limit());
        yield text;
      }
    };
  }

  private PgValue typed(Object value, PgType type) {
    // The translation converts these to text or a decimal as PostgreSQL does only after a cast.
    boolean translated =
        dialect != SqlDialect.DUCKDB && (type == PgType.FLOAT8 || type == PgType.BYTEA);
    boolean cast =
        translated || type == PgType.FLOAT4 || (value instanceof String && !type.isString());
    return new PgValue(
        value instanceof BigDecimal number ? decimal(number) : value,
        cast ? type.engineType() : null);
  }

  /** Returns a list as the string that DuckDB casts to it. */
  private static PgValue list(List<PgValue> elements, PgType type) {
    StringJoiner list = new StringJoiner(",", "[", "]");
    int whole = LIST_WHOLE_DIGITS_MIN;
    int scale = 0;
    for (PgValue element : elements) {
      String text = element.text();
      list.add(
          text == null ? "NULL" : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
      if (element.value() instanceof BigDecimal number) {
        whole = Math.max(whole, number.precision() - number.scale());
        scale = Math.max(scale, number.scale());
      }
    }
    String decimal = "DECIMAL(" + Math.min(whole + scale, DECIMAL_DIGITS_MAX) + "," + scale + ")";
    return new PgValue(
        list.toString(), (type == PgType.NUMERIC ? decimal : type.engineType()) + "[]");
  }

  private static String number(String text) {
    if (text.length() > NUMBER_CHARACTERS_MAX) {
      throw new ArithmeticException("too many digits");
    }
    return text.strip().toLowerCase(Locale.ROOT);
  }

  private static long integer(BigInteger value, PgType type) {
    return switch (type) {
      case INT2 -> value.shortValueExact();
      case INT4 -> value.intValueExact();
      default -> value.longValueExact();
    };
  }

  private static double real(String text, PgType type) {
    if (!REAL.matcher(text).matches()) {
      return special(text);
    }
    double value = type == PgType.FLOAT4 ? Float.parseFloat(text) : Double.parseDouble(text);
    if (Double.isInfinite(value)) {
      throw new ArithmeticException("overflow");
    }
    if (value == 0 && NumberValues.isRounded(text, type == PgType.FLOAT4)) {
      throw new ArithmeticException("underflow");
    }
    return value;
  }

  private static Object numeric(String text) {
    if (REAL.matcher(text).matches()) {
      return new BigDecimal(text);
    }
    return special(text);
  }

  private static double special(String text) {
    return NumberValues.findNonFinite(text).orElseThrow(NumberFormatException::new);
  }

  /** Returns a number with a scale that DuckDB accepts, or throws rather than round it. */
  private static BigDecimal decimal(BigDecimal number) {
    BigDecimal value = digits(number) > DECIMAL_DIGITS_MAX ? number.stripTrailingZeros() : number;
    if (digits(value) > DECIMAL_DIGITS_MAX) {
      throw new ArithmeticException("too many digits");
    }
    return value.setScale(Math.max(0, value.scale()));
  }

  private static long digits(BigDecimal number) {
    return Math.max(0, (long) number.precision() - number.scale()) + Math.max(0, number.scale());
  }

  /** Reads the hex format of a bytea, or the older format with octal escapes. */
  private static byte[] bytea(String text) {
    if (text.startsWith("\\x")) {
      return HexFormat.of().parseHex(text, 2, text.length());
    }
    ByteBuffer in = StandardCharsets.UTF_8.encode(text);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    while (in.hasRemaining()) {
      byte b = in.get();
      byte next = b == '\\' ? in.get() : b;
      if (b == '\\' && next != '\\') {
        String octal = "" + (char) next + (char) in.get() + (char) in.get();
        if (!octal.matches("[0-3][0-7][0-7]")) {
          throw new IllegalArgumentException("invalid escape");
        }
        out.write(Integer.parseInt(octal, 8));
      } else {
        out.write(b);
      }
    }
    return out.toByteArray();
  }
}
