package dev.weir.engine.execution.duckdb;

import dev.weir.types.NumberValues;
import dev.weir.types.ValueConverter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/**
 * Parses values as DuckDB prints them, mainly in statistics, into Iceberg's internal
 * representation: dates as days, times and timestamps as microseconds. Stateless.
 */
public final class PrintedValue {

  private PrintedValue() {}

  /**
   * Parses the text as a value of the given type.
   *
   * @throws RuntimeException if the text is not a valid value of {@code type}
   */
  public static Object of(Type type, String text) {
    return switch (type.typeId()) {
      case FLOAT -> (float) floating(text);
      case DOUBLE -> floating(text);
      // A Parquet file can mark its times as UTC, whichever type the column has.
      case TIME -> convert(text.replace("+00", ""), type);
      case TIMESTAMP -> convert(text, Types.TimestampType.withZone());
      case STRING -> text;
      case UUID -> UUID.fromString(text);
      case BINARY, FIXED -> ByteBuffer.wrap(HexFormat.of().parseHex(text));
      case TIMESTAMP_NANO, LIST, MAP, STRUCT ->
          throw new IllegalArgumentException("bounds are not supported for type " + type);
      default -> convert(text, type);
    };
  }

  private static Object convert(String text, Type type) {
    return Objects.requireNonNull(ValueConverter.convert(text, type));
  }

  private static double floating(String text) {
    return NumberValues.findNonFinite(text).orElseGet(() -> Double.parseDouble(text));
  }
}
