package dev.weir.engine.protocol.flight;

import dev.weir.types.SqlType;
import dev.weir.types.Storage;
import dev.weir.types.TimeScale;
import java.math.BigInteger;
import java.sql.Types;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.arrow.flight.sql.FlightSqlProducer.Schemas;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.jspecify.annotations.Nullable;

/**
 * A SQL type as described to ODBC and JDBC clients ({@code SQLGetTypeInfo}).
 *
 * @param code the XDBC type code
 * @param size maximum number of digits, characters or bytes; null if unlimited
 */
record TypeInfo(SqlType type, int code, @Nullable Integer size) {
  private static final int NULLABLE = 1;
  private static final int SEARCHABLE_FULL = 3;
  private static final Map<Integer, Integer> INTEGER_CODES =
      Map.of(8, Types.TINYINT, 16, Types.SMALLINT, 32, Types.INTEGER, 64, Types.BIGINT);

  /** Returns the type information rows, ordered by type code. */
  static MetadataRows rows(@Nullable Integer code) {
    MetadataRows rows = new MetadataRows(Schemas.GET_TYPE_INFO_SCHEMA);
    Stream.of(SqlType.values())
        .filter(TypeInfo::isListed)
        .map(TypeInfo::of)
        .filter(type -> code == null || type.code == code)
        .sorted(Comparator.comparingInt(TypeInfo::code))
        .forEach(type -> type.addTo(rows));
    return rows;
  }

  /** Selects the scalar types that a name suffices to declare, and the type of integer sums. */
  private static boolean isListed(SqlType type) {
    return switch (type.storage()) {
      case Storage.Native _, Storage.Widened _ -> type != SqlType.ENUM && type != SqlType.NULL;
      case Storage.Approximated _, Storage.Nested _, Storage.Unsupported _ ->
          type == SqlType.HUGEINT;
    };
  }

  private static TypeInfo of(SqlType type) {
    return switch (type.arrow()) {
      case ArrowType.Bool _ -> new TypeInfo(type, Types.BIT, 1);
      case ArrowType.Int integer -> {
        int bits = integer.getBitWidth();
        BigInteger limit = BigInteger.TWO.pow(integer.getIsSigned() ? bits - 1 : bits);
        yield new TypeInfo(type, INTEGER_CODES.get(bits), limit.toString().length());
      }
      case ArrowType.Decimal _ ->
          new TypeInfo(type, Types.DECIMAL, type == SqlType.DECIMAL ? 38 : 39);
      case ArrowType.FloatingPoint _ when type == SqlType.FLOAT ->
          new TypeInfo(type, Types.REAL, 7);
      case ArrowType.FloatingPoint _ -> new TypeInfo(type, Types.DOUBLE, 15);
      case ArrowType.Utf8 _ -> new TypeInfo(type, Types.VARCHAR, type == SqlType.UUID ? 36 : null);
      case ArrowType.Binary _ -> new TypeInfo(type, Types.VARBINARY, null);
      case ArrowType.Date _ -> new TypeInfo(type, Types.DATE, 10);
      case ArrowType.Time _ -> new TypeInfo(type, Types.TIME, 15);
      case ArrowType.Timestamp time ->
          new TypeInfo(type, Types.TIMESTAMP, TimeScale.isZoned(time) ? 32 : 26);
      default -> new TypeInfo(type, Types.OTHER, null);
    };
  }

  private void addTo(MetadataRows rows) {
    boolean number = type.isNumber();
    boolean unsigned = type.arrow() instanceof ArrowType.Int integer && !integer.getIsSigned();
    String quote = number || type == SqlType.BOOLEAN ? null : "'";
    Integer scaleMin = code == Types.DECIMAL ? 0 : null;
    rows.add(
        type.sqlName(),
        code,
        size,
        quote,
        quote,
        type == SqlType.DECIMAL ? List.of("precision", "scale") : List.of(),
        NULLABLE,
        type == SqlType.VARCHAR,
        SEARCHABLE_FULL,
        number ? unsigned : null,
        false,
        number ? false : null,
        type.sqlName(),
        scaleMin,
        type == SqlType.DECIMAL ? size : scaleMin,
        code,
        null,
        number ? 10 : null,
        null);
  }
}
