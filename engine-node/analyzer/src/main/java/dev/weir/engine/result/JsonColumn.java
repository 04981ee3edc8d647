package dev.weir.engine.result;

import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.SqlType;
import org.apache.arrow.memory.util.ArrowBufPointer;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.ElementAddressableVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.UInt8Vector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.complex.BaseListVector;
import org.apache.arrow.vector.complex.MapVector;
import org.apache.arrow.vector.complex.StructVector;
import org.apache.arrow.vector.complex.UnionVector;

/** Writes values of one vector as JSON. Bound to the vector; not thread-safe. */
@FunctionalInterface
interface JsonColumn {

  /** Writes the value of {@code row}, or null. */
  void write(int row, JsonOutput out);

  /** Returns the writer for a result's vector, chosen by the family of its SQL type. */
  static JsonColumn of(FieldVector vector) {
    SqlType type = ArrowTypeMapping.typeOf(vector.getField());
    JsonColumn values =
        switch (type.family()) {
          case NULL -> (row, out) -> out.writeNull();
          case BOOLEAN -> (row, out) -> out.bool(((BitVector) vector).get(row) != 0);
          case INTEGER, DECIMAL, FLOATING -> number(vector, type);
          case STRING ->
              vector instanceof VarCharVector strings
                  ? text(strings)
                  : (row, out) -> out.text(String.valueOf(vector.getObject(row)));
          case BINARY -> JsonBinary.base64((VarBinaryVector) vector);
          case BITS -> JsonBinary.bits((VarBinaryVector) vector);
          case DATE -> (row, out) -> JsonTemporal.day(((DateDayVector) vector).get(row), out);
          case TIME -> JsonTemporal.time(vector);
          case TIMESTAMP -> JsonTemporal.timestamp(vector);
          case INTERVAL -> (row, out) -> JsonTemporal.interval(vector.getDataBuffer(), row, out);
          case LIST -> JsonNested.list((BaseListVector) vector);
          case MAP -> JsonNested.map((MapVector) vector);
          case STRUCT -> JsonNested.struct((StructVector) vector);
          case UNION -> JsonNested.union((UnionVector) vector);
        };
    // A union has no validity buffer; nullness comes from the selected member.
    if (type == SqlType.UNION) {
      return values;
    }
    return (row, out) -> {
      if (vector.isNull(row)) {
        out.writeNull();
      } else {
        values.write(row, out);
      }
    };
  }

  private static JsonColumn number(FieldVector vector, SqlType type) {
    return switch (vector) {
      case IntVector v -> (row, out) -> out.digits(v.get(row));
      case BigIntVector v -> (row, out) -> out.integer(v.get(row));
      case UInt8Vector v -> (row, out) -> unsigned(v.get(row), out);
      case BaseIntVector v -> (row, out) -> out.digits(v.getValueAsLong(row));
      case Float4Vector v -> (row, out) -> out.real(v.get(row));
      case Float8Vector v -> (row, out) -> out.real(v.get(row));
      case DecimalVector v -> JsonDecimal.of(v, type);
      case VarBinaryVector v -> (row, out) -> out.integer(JsonBinary.bignum(v.get(row)));
      default -> throw new IllegalArgumentException("not a number: " + vector.getField());
    };
  }

  private static JsonColumn text(ElementAddressableVector vector) {
    ArrowBufPointer at = new ArrowBufPointer();
    return (row, out) -> {
      vector.getDataPointer(row, at);
      if (at.getBuf() == null) {
        out.quotedAscii("");
      } else {
        out.text(at.getBuf(), at.getOffset(), (int) at.getLength());
      }
    };
  }

  private static void unsigned(long bits, JsonOutput out) {
    if (bits >= 0) {
      out.integer(bits);
    } else {
      out.quotedAscii(Long.toUnsignedString(bits));
    }
  }
}
