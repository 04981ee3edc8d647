package dev.weir.engine.write.segment;

import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.ScalarValues;
import dev.weir.types.TemporalValues;
import java.math.BigInteger;
import java.util.function.IntPredicate;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.iceberg.types.Type;

/**
 * Decides whether a client's vector can be stored in a segment unchanged. DuckDB reads a segment's
 * buffers in native code without checking them, so every offset and value is validated here.
 */
final class VectorChecks {
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

  private VectorChecks() {}

  /** Returns whether the vector has the column's layout and only valid values. */
  static boolean isStorable(FieldVector vector, Type type, int rows) {
    if (!hasLayout(vector, type)
        || vector.getValueCount() != rows
        || vector.getValidityBuffer().capacity() * Byte.SIZE < rows) {
      return false;
    }
    return switch (vector) {
      case VarCharVector strings -> hasValidOffsets(strings, rows) && isUtf8(strings, rows);
      case VarBinaryVector binaries -> hasValidOffsets(binaries, rows);
      case BaseFixedWidthVector values ->
          values.getValueCapacity() >= rows && inRange(values, rows);
      default -> false;
    };
  }

  private static boolean hasLayout(FieldVector vector, Type type) {
    Field field = vector.getField();
    if (field.getDictionary() != null
        || type.isNestedType()
        || type.typeId() == Type.TypeID.UUID
        || type.typeId() == Type.TypeID.FIXED) {
      return false;
    }
    // Arrow stores a timestamp in UTC, whichever zone it names.
    return field.getType() instanceof ArrowType.Timestamp timestamp
        ? type.typeId() == Type.TypeID.TIMESTAMP && timestamp.getUnit() == TimeUnit.MICROSECOND
        : field.getType().equals(ArrowTypeMapping.arrowType(type));
  }

  private static boolean inRange(BaseFixedWidthVector vector, int rows) {
    ArrowBuf data = vector.getDataBuffer();
    IntPredicate valid =
        switch (vector) {
          case TimeStampVector _ ->
              row -> TemporalValues.isTimestamp(data.getLong((long) row * Long.BYTES));
          case DateDayVector _ ->
              row -> data.getInt((long) row * Integer.BYTES) != Integer.MIN_VALUE;
          case TimeMicroVector _ ->
              row ->
                  Long.compareUnsigned(
                          data.getLong((long) row * Long.BYTES), TemporalValues.MICROS_PER_DAY)
                      <= 0;
          case DecimalVector decimals -> fitsPrecision(data, decimals.getPrecision());
          default -> null;
        };
    for (int row = 0; valid != null && row < rows; row++) {
      if (!valid.test(row) && !vector.isNull(row)) {
        return false;
      }
    }
    return true;
  }

  private static IntPredicate fitsPrecision(ArrowBuf decimals, int precision) {
    BigInteger limit = BigInteger.TEN.pow(precision);
    long limitHigh = limit.shiftRight(Long.SIZE).longValue();
    long limitLow = limit.longValue();
    return row -> {
      long position = (long) row * DecimalVector.TYPE_WIDTH;
      long low = decimals.getLong(position);
      long high = decimals.getLong(position + Long.BYTES);
      if (high < 0) {
        high = low == 0 ? -high : ~high;
        low = -low;
      }
      return high == limitHigh
          ? Long.compareUnsigned(low, limitLow) < 0
          : Long.compareUnsigned(high, limitHigh) < 0;
    };
  }

  private static boolean hasValidOffsets(BaseVariableWidthVector vector, int rows) {
    if (vector.getOffsetBuffer().capacity() < (rows + 1L) * Integer.BYTES
        || offset(vector, 0) != 0) {
      return false;
    }
    int previous = 0;
    for (int row = 1; row <= rows; row++) {
      int offset = offset(vector, row);
      if (offset < previous) {
        return false;
      }
      previous = offset;
    }
    return previous <= vector.getDataBuffer().capacity();
  }

  private static boolean isUtf8(VarCharVector strings, int rows) {
    ArrowBuf data = strings.getDataBuffer();
    int length = offset(strings, rows);
    if (isAscii(data, length)) {
      return true;
    }
    byte[] bytes = new byte[length];
    data.getBytes(0, bytes);
    for (int row = 0; row < rows; row++) {
      int start = offset(strings, row);
      if (!ScalarValues.isUtf8(bytes, start, offset(strings, row + 1) - start)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAscii(ArrowBuf data, int length) {
    long bits = 0;
    int position = 0;
    for (; position + Long.BYTES <= length; position += Long.BYTES) {
      bits |= data.getLong(position);
    }
    for (; position < length; position++) {
      bits |= data.getByte(position);
    }
    return (bits & HIGH_BITS) == 0;
  }

  private static int offset(BaseVariableWidthVector vector, int row) {
    return vector.getOffsetBuffer().getInt((long) row * Integer.BYTES);
  }
}
