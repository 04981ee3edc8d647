package dev.weir.web.catalog;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;

/** Formats a column's lower or upper bound for display. */
final class BoundFormatter {
  /** Maximum number of characters shown for a string bound. Longer strings are truncated. */
  static final int TEXT_MAX = 200;

  private BoundFormatter() {}

  /** Formats {@code value}, which is in Iceberg's internal representation of {@code type}. */
  static String of(Type type, Object value) {
    return switch (type.typeId()) {
      case DATE -> LocalDate.ofEpochDay((Integer) value).toString();
      case TIME -> LocalTime.ofNanoOfDay((Long) value * 1000).toString();
      case TIMESTAMP ->
          time(
              Instant.EPOCH.plus((Long) value, ChronoUnit.MICROS),
              ((Types.TimestampType) type).shouldAdjustToUTC());
      case TIMESTAMP_NANO ->
          time(
              Instant.EPOCH.plusNanos((Long) value),
              ((Types.TimestampNanoType) type).shouldAdjustToUTC());
      case DECIMAL -> ((BigDecimal) value).toPlainString();
      case FIXED, BINARY ->
          truncate(HexFormat.of().formatHex(ByteBuffers.toByteArray((ByteBuffer) value)));
      default -> truncate(value.toString());
    };
  }

  private static String time(Instant instant, boolean zoned) {
    return zoned ? instant.toString() : LocalDateTime.ofInstant(instant, ZoneOffset.UTC).toString();
  }

  private static String truncate(String text) {
    return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
  }
}
