package dev.weir.web.catalog;

import dev.weir.contracts.error.Excerpts;
import dev.weir.types.SqlType;
import dev.weir.types.TimeScale;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.util.ByteBuffers;

/** Formats a column's lower or upper bound for display. */
final class BoundFormatter {
  /** Maximum number of characters shown for a string bound. Longer strings are truncated. */
  static final int TEXT_MAX = 200;

  private BoundFormatter() {}

  /** Formats {@code value}, which is in Iceberg's internal representation of {@code type}. */
  static String of(Type type, Object value) {
    boolean zoned = TimeScale.isZoned(SqlType.of(type).arrow());
    TimeScale unit =
        type.typeId() == Type.TypeID.TIMESTAMP_NANO ? TimeScale.NANOS : TimeScale.MICROS;
    return switch (SqlType.of(type).family()) {
      case DATE -> TimeScale.date((Integer) value).toString();
      case TIME -> TimeScale.MICROS.time((Long) value).toString();
      case TIMESTAMP -> new TimeScale(unit.perSecond(), zoned).timestamp((Long) value).toString();
      case DECIMAL -> ((BigDecimal) value).toPlainString();
      case BINARY ->
          Excerpts.of(
              HexFormat.of().formatHex(ByteBuffers.toByteArray((ByteBuffer) value)), TEXT_MAX);
      default -> Excerpts.of(value.toString(), TEXT_MAX);
    };
  }
}
