package dev.weir.engine.protocol.postgres.type;

import dev.weir.engine.protocol.postgres.wire.ErrorReport;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.engine.result.JsonCells;
import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.PgType;
import dev.weir.types.SqlType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.complex.BaseListVector;
import org.apache.arrow.vector.complex.UnionVector;

/** Selects the encoder for the values of a vector, which the caller has checked for NULL. */
public final class ValueEncoders {
  private static final Set<PgType> INTEGERS = EnumSet.of(PgType.INT2, PgType.INT4, PgType.INT8);
  private static final Set<PgType> WIDE_NUMBERS =
      EnumSet.of(PgType.OID, PgType.NUMERIC, PgType.FLOAT4, PgType.FLOAT8);
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final int JSONB_VERSION = 1;

  private ValueEncoders() {}

  /**
   * Returns an encoder.
   *
   * @param type the type that the client expects. It can differ from the vector's, because DuckDB
   *     types a result by its parameter values, and because a table can change after a Describe
   * @param zone the time zone of the text format of a {@code timestamptz}
   */
  public static Encoder of(FieldVector vector, PgType type, boolean binary, ZoneId zone) {
    TypeName source = TypeName.parseLenient(ArrowTypeMapping.nameOf(vector.getField()));
    PgType natural = PgType.of(source);
    if (type.isString() && (binary || type != natural)) {
      Encoder text = of(vector, natural, false, zone);
      return type == PgType.CHAR && binary ? character(text) : text;
    }
    if (!converts(natural, type)) {
      return (row, out) -> {
        throw staleStatement();
      };
    }
    if (type.element() != null && vector instanceof BaseListVector list) {
      FieldVector elements = vector.getChildrenFromFields().getFirst();
      Encoder element = of(elements, type.element(), binary, zone);
      return binary
          ? ArrayFormat.binary(list, elements, element, type.element())
          : ArrayFormat.text(list, elements, element);
    }
    if (type == PgType.JSONB && binary) {
      Encoder text = of(vector, PgType.JSON, false, zone);
      return (row, out) -> {
        out.int8(JSONB_VERSION);
        text.write(row, out);
      };
    }
    return scalar(vector, source, type, binary, zone);
  }

  /** Returns whether a value is NULL. A union has no validity buffer, but its members do. */
  public static boolean isNull(FieldVector vector, int row) {
    return vector instanceof UnionVector union
        ? union.getChildrenFromFields().get(union.getTypeValue(row)).isNull(row)
        : vector.isNull(row);
  }

  /** Returns the failure for a result that no longer matches its description. */
  public static PgException staleStatement() {
    return new PgException(
        SqlState.FEATURE_NOT_SUPPORTED,
        ErrorReport.STALE_STATEMENT,
        "Prepare the statement again, and cast its parameters if their types vary.");
  }

  public static boolean converts(PgType from, PgType to) {
    if (from.element() != null || to.element() != null) {
      return from.element() != null && to.element() != null;
    }
    return from == to
        || (INTEGERS.contains(from) && (INTEGERS.contains(to) || WIDE_NUMBERS.contains(to)))
        || (from == PgType.FLOAT4 && to == PgType.FLOAT8)
        || ((from == PgType.JSON || from == PgType.TEXT) && to.engineType().equals("JSON"));
  }

  private static Encoder scalar(
      FieldVector vector, TypeName source, PgType type, boolean binary, ZoneId zone) {
    if (SqlType.of(source) == SqlType.BIT || SqlType.of(source) == SqlType.BIGNUM) {
      Encoder digits = unquoted(json(vector));
      return binary ? numeric(digits) : digits;
    }
    if (!source.members().isEmpty()) {
      return json(vector);
    }
    return switch (vector) {
      case BitVector v ->
          binary
              ? (row, out) -> out.int8(v.get(row))
              : (row, out) -> out.int8(v.get(row) == 0 ? 'f' : 't');
      case VarCharVector v when binary && type == PgType.UUID -> (row, out) -> uuid(v, row, out);
      case VarCharVector v -> bytes(v);
      case VarBinaryVector v -> binary ? bytes(v) : (row, out) -> hex(v, row, out);
      default -> {
        Encoder number = NumberFormats.encoder(vector, source, type, binary);
        // DuckDB exports a TIME WITH TIME ZONE without its offset.
        Encoder encoder =
            number != null || SqlType.of(source) == SqlType.TIMETZ
                ? number
                : TemporalEncoders.of(vector, binary, zone);
        yield encoder != null ? encoder : unsupported(vector.getName(), source);
      }
    };
  }

  private static Encoder unsupported(String column, TypeName type) {
    return (row, out) -> {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the column %s has the type %s, which cannot be sent to a PostgreSQL client"
              .formatted(SqlText.name(column), type.name()),
          "Cast the column to VARCHAR.");
    };
  }

  /** The binary format of {@code "char"} has one byte even for an empty string. */
  private static Encoder character(Encoder text) {
    return (row, out) -> {
      int start = out.size();
      text.write(row, out);
      if (out.size() == start) {
        out.int8(0);
      }
    };
  }

  private static Encoder bytes(BaseVariableWidthVector vector) {
    ByteBuffer data = VectorBytes.of(vector.getDataBuffer());
    ByteBuffer offsets = VectorBytes.of(vector.getOffsetBuffer());
    return (row, out) -> {
      int start = offsets.getInt(row * Integer.BYTES);
      int length = offsets.getInt((row + 1) * Integer.BYTES) - start;
      int at = out.extend(length);
      data.get(start, out.array(), at, length);
    };
  }

  private static Encoder json(FieldVector vector) {
    JsonCells json = new JsonCells(vector);
    return (row, out) -> json.write(row, out::bytes);
  }

  private static Encoder unquoted(Encoder json) {
    return (row, out) -> {
      int start = out.size();
      json.write(row, out);
      if (out.array()[start] == '"') {
        System.arraycopy(out.array(), start + 1, out.array(), start, out.size() - start - 2);
        out.truncate(out.size() - 2);
      }
    };
  }

  private static Encoder numeric(Encoder digits) {
    return (row, out) -> {
      int start = out.size();
      digits.write(row, out);
      String text = new String(out.array(), start, out.size() - start, StandardCharsets.US_ASCII);
      out.truncate(start);
      NumberFormats.binary(new BigDecimal(text), out);
    };
  }

  /** Reserves the space first, so that a value above the row limit is never copied. */
  private static void hex(VarBinaryVector vector, int row, MessageBuffer out) {
    out.text("\\x");
    int at = out.extend(Math.clamp(2L * vector.getValueLength(row), 0, Integer.MAX_VALUE));
    byte[] target = out.array();
    for (byte b : vector.get(row)) {
      target[at++] = HEX[b >> 4 & 0xF];
      target[at++] = HEX[b & 0xF];
    }
  }

  private static void uuid(VarCharVector vector, int row, MessageBuffer out) {
    UUID value = UUID.fromString(new String(vector.get(row), StandardCharsets.US_ASCII));
    out.int64(value.getMostSignificantBits());
    out.int64(value.getLeastSignificantBits());
  }
}
