package dev.weir.engine.execution.scan;

import dev.weir.types.NumberValues;
import dev.weir.types.SqlType;
import dev.weir.types.SqlType.Family;
import dev.weir.types.ValueConverter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.apache.iceberg.types.Type;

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
    SqlType sql = SqlType.of(type);
    return switch (SqlType.isWritable(type) ? sql.family() : Family.NULL) {
      case BOOLEAN, INTEGER, DECIMAL, DATE, TIMESTAMP, INTERVAL, BITS -> convert(text, type);
      case FLOATING -> sql == SqlType.FLOAT ? (Object) (float) floating(text) : floating(text);
      // A Parquet file can mark its times as UTC, whichever type the column has.
      case TIME -> convert(text.replace("+00", ""), type);
      case STRING -> sql == SqlType.UUID ? UUID.fromString(text) : text;
      case BINARY -> ByteBuffer.wrap(HexFormat.of().parseHex(text));
      case LIST, MAP, STRUCT, UNION, NULL ->
          throw new IllegalArgumentException("bounds are not supported for type " + type);
    };
  }

  /** Returns the SQL expression that prints a value of the given type for {@link #of}. */
  public static String sql(Type type, String value) {
    return SqlType.of(type).family() == Family.BINARY ? "hex(" + value + ")" : value + "::VARCHAR";
  }

  private static Object convert(String text, Type type) {
    return Objects.requireNonNull(ValueConverter.convert(text, type));
  }

  private static double floating(String text) {
    return NumberValues.findNonFinite(text).orElseGet(() -> Double.parseDouble(text));
  }
}
