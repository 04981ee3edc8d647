package dev.weir.engine.cache.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.DecimalType;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.jspecify.annotations.Nullable;

/**
 * Converts a column's minimum and maximum from a Parquet footer to Iceberg's binary form. A bound
 * is converted only if the column's Parquet type matches its Iceberg type, or a narrower type that
 * the column may have been promoted from.
 */
final class ParquetBounds {
  private ParquetBounds() {}

  /**
   * Returns the bound in Iceberg's form, or null if it cannot be converted.
   *
   * @param element the column in the file
   * @param bound null if the footer has no bound
   * @param type the column's type in the table; null if the table lacks the column
   */
  static @Nullable ByteBuffer of(
      SchemaElement element, byte @Nullable [] bound, @Nullable Type type) {
    if (bound == null || type == null || !element.isSetType()) {
      return null;
    }
    boolean sameEncoding =
        switch (type.typeId()) {
          case INTEGER, DATE -> has(element, org.apache.parquet.format.Type.INT32);
          case LONG -> has(element, org.apache.parquet.format.Type.INT32) || isLong(element);
          case FLOAT -> has(element, org.apache.parquet.format.Type.FLOAT);
          case DOUBLE ->
              has(element, org.apache.parquet.format.Type.FLOAT)
                  || has(element, org.apache.parquet.format.Type.DOUBLE);
          case TIMESTAMP -> isLong(element) && isOfMicroseconds(element);
          case STRING -> has(element, org.apache.parquet.format.Type.BYTE_ARRAY);
          default -> false;
        };
    if (sameEncoding) {
      return ByteBuffer.wrap(bound);
    }
    return type instanceof DecimalType decimal && element.getScale() == decimal.scale()
        ? unscaled(element, bound)
        : null;
  }

  private static boolean has(SchemaElement element, org.apache.parquet.format.Type type) {
    return element.getType() == type;
  }

  private static boolean isLong(SchemaElement element) {
    return has(element, org.apache.parquet.format.Type.INT64);
  }

  private static boolean isOfMicroseconds(SchemaElement element) {
    LogicalType logical = element.getLogicalType();
    return logical == null
        ? element.getConverted_type() == ConvertedType.TIMESTAMP_MICROS
        : logical.isSetTIMESTAMP() && logical.getTIMESTAMP().getUnit().isSetMICROS();
  }

  /**
   * Converts a decimal bound to big-endian, as Iceberg requires. Parquet stores INT32 and INT64
   * little-endian.
   */
  private static @Nullable ByteBuffer unscaled(SchemaElement element, byte[] bound) {
    return switch (element.getType()) {
      case INT32, INT64 -> {
        byte[] reversed = Arrays.copyOf(bound, bound.length);
        for (int i = 0; i < bound.length; i++) {
          reversed[i] = bound[bound.length - 1 - i];
        }
        yield ByteBuffer.wrap(reversed);
      }
      case FIXED_LEN_BYTE_ARRAY -> ByteBuffer.wrap(bound);
      default -> null;
    };
  }
}
