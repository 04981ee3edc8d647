package dev.weir.engine.federation;

import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.SqlType;
import dev.weir.types.SqlTypeNames;
import java.math.BigDecimal;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Maps the types that any JDBC driver reports, and reads their values exactly or not at all.
 * Drivers report some types under the code of a narrower one, so the type name is examined too.
 */
final class JdbcTypes {
  /** For numbers without a declared precision, or with more digits than Weir's widest type. */
  private static final Type WIDE_DECIMAL = Types.DecimalType.of(38, 12);

  private static final int DOUBLE_BITS = 53;
  private static final int NANOS_PER_MICRO = 1_000;
  private static final String DATA_EXCEPTION = "22000";
  private static final Pattern ZONED = Pattern.compile(".*(tz|with (local )?time zone|offset)");
  private static final Pattern NOT_A_FLAG = Pattern.compile("-\\d+|[2-9]|[1-9]\\d+");

  /** The class of a source type, which determines its mapping. */
  enum Kind {
    BOOLEAN(SqlType.BOOLEAN),
    INTEGER(SqlType.INTEGER),
    BIGINT(SqlType.BIGINT),
    UNSIGNED_BIGINT(SqlType.UBIGINT),
    REAL(SqlType.FLOAT),
    DOUBLE(SqlType.DOUBLE),
    DECIMAL(SqlType.DECIMAL),
    /** A string that the database can compare with a parameter. */
    VARCHAR(SqlType.VARCHAR),
    TEXT(SqlType.VARCHAR),
    BINARY(SqlType.BLOB),
    UUID(SqlType.UUID),
    DATE(SqlType.DATE),
    TIME(SqlType.TIME),
    TIMESTAMP(SqlType.TIMESTAMP),
    TIMESTAMPTZ(SqlType.TIMESTAMPTZ),
    UNSUPPORTED(SqlType.VARCHAR);

    private final SqlType type;

    Kind(SqlType type) {
      this.type = type;
    }
  }

  private JdbcTypes() {}

  /**
   * Returns the description of a source type that is stored in the catalog, such as {@code int4
   * (INTEGER)}.
   *
   * @param code a constant of {@link java.sql.Types}, or a code of the driver's own
   */
  static String describe(int code, String name, int precision) {
    return name + " (" + classify(code, name.toLowerCase(Locale.ROOT), precision) + ")";
  }

  /** Returns the kind in a result of {@link #describe}. */
  static Kind kindOf(String description) {
    String suffix = description.substring(description.lastIndexOf('(') + 1);
    // Until the catalog is refreshed, it may describe a column of another type of connection.
    return Stream.of(Kind.values())
        .filter(kind -> suffix.equals(kind + ")"))
        .findFirst()
        .orElse(Kind.UNSUPPORTED);
  }

  private static Kind classify(int code, String name, int precision) {
    if (ZONED.matcher(name).matches() && name.contains("time")) {
      return name.contains("timestamp") || name.contains("datetime")
          ? Kind.TIMESTAMPTZ
          : Kind.UNSUPPORTED;
    }
    return switch (name) {
      case "uuid" -> Kind.UUID;
      case "json", "jsonb", "xml" -> Kind.TEXT;
      case "year" -> Kind.UNSUPPORTED; // reported as a date
      case "money" -> code == java.sql.Types.DECIMAL ? Kind.DECIMAL : Kind.UNSUPPORTED;
      default ->
          Stream.of(JDBCType.values())
              .filter(type -> type.getVendorTypeNumber() == code)
              .findFirst()
              .map(type -> classify(type, name, precision))
              .orElse(Kind.UNSUPPORTED);
    };
  }

  private static Kind classify(JDBCType type, String name, int precision) {
    boolean unsigned = name.contains("unsigned") || name.startsWith("uint");
    return switch (type) {
      case BOOLEAN -> Kind.BOOLEAN;
      case BIT -> precision <= 1 ? Kind.BOOLEAN : Kind.UNSUPPORTED;
      case TINYINT, SMALLINT -> Kind.INTEGER;
      case INTEGER -> unsigned ? Kind.BIGINT : Kind.INTEGER;
      case BIGINT -> unsigned ? Kind.UNSIGNED_BIGINT : Kind.BIGINT;
      // MySQL sends only six digits of its FLOAT, and Oracle's FLOAT is a decimal number.
      case REAL -> name.equals("float") || unsigned ? Kind.UNSUPPORTED : Kind.REAL;
      case FLOAT -> precision > DOUBLE_BITS ? Kind.DECIMAL : Kind.DOUBLE;
      case DOUBLE -> Kind.DOUBLE;
      case DECIMAL, NUMERIC -> Kind.DECIMAL;
      case VARCHAR, NVARCHAR ->
          name.contains("var") || name.equals("text") ? Kind.VARCHAR : Kind.TEXT;
      case CHAR, NCHAR, LONGVARCHAR, LONGNVARCHAR, CLOB, NCLOB -> Kind.TEXT;
      case BINARY, VARBINARY, LONGVARBINARY, BLOB -> Kind.BINARY;
      case DATE -> Kind.DATE;
      case TIME -> Kind.TIME;
      case TIMESTAMP -> Kind.TIMESTAMP;
      case TIMESTAMP_WITH_TIMEZONE -> Kind.TIMESTAMPTZ;
      default -> Kind.UNSUPPORTED;
    };
  }

  static Type map(Kind kind, int precision, int scale) {
    if (kind != Kind.DECIMAL) {
      return IcebergTypeMapping.derived("", kind.type.sqlName(), new AtomicInteger());
    }
    boolean fits = precision >= 1 && precision <= DatabaseDialect.DECIMAL_DIGITS_MAX;
    return fits && scale >= 0 && scale <= precision
        ? Types.DecimalType.of(precision, scale)
        : WIDE_DECIMAL;
  }

  /**
   * Reads a value of the current row. The caller checks that a decimal fits its type.
   *
   * @throws SQLException with an SQL state of class 22 if the type cannot hold the value. The
   *     message omits the value, because the column may be masked for the user.
   */
  static @Nullable Object read(ResultSet row, int index, Type type) throws SQLException {
    try {
      Object value = readUnchecked(row, index, type);
      if (value instanceof TemporalAccessor time
          && time.isSupported(ChronoField.NANO_OF_SECOND)
          && time.get(ChronoField.NANO_OF_SECOND) % NANOS_PER_MICRO != 0
          && !time.equals(LocalDateTime.MAX) // infinity
          && !time.equals(OffsetDateTime.MAX)) {
        throw new DateTimeException("finer than microseconds");
      }
      return value;
    } catch (ArithmeticException | DateTimeException | IllegalArgumentException e) {
      throw new SQLException(
          "the column "
              + row.getMetaData().getColumnLabel(index)
              + " has a value that does not fit "
              + SqlTypeNames.of(type),
          DATA_EXCEPTION);
    }
  }

  private static @Nullable Object readUnchecked(ResultSet row, int index, Type type)
      throws SQLException {
    return switch (type.typeId()) {
      case BOOLEAN -> readBoolean(row, index);
      case INTEGER -> convert(row.getBigDecimal(index), BigDecimal::intValueExact);
      case LONG -> convert(row.getBigDecimal(index), BigDecimal::longValueExact);
      case FLOAT -> unlessNull(row.getFloat(index), row);
      case DOUBLE -> unlessNull(row.getDouble(index), row);
      case DECIMAL -> row.getBigDecimal(index);
      case BINARY -> row.getBytes(index);
      case UUID -> convert(row.getString(index), UUID::fromString);
      case DATE -> readTemporal(row, index, LocalDate.class);
      // As a LocalTime, a duration of more than a day would wrap around.
      case TIME -> convert(row.getString(index), LocalTime::parse);
      case TIMESTAMP ->
          readTemporal(
              row,
              index,
              DatabaseDialect.isInstant(type) ? OffsetDateTime.class : LocalDateTime.class);
      default -> row.getString(index);
    };
  }

  private static <T> @Nullable Object convert(@Nullable T value, Function<T, Object> conversion) {
    return value == null ? null : conversion.apply(value);
  }

  private static @Nullable Object unlessNull(Object value, ResultSet row) throws SQLException {
    return row.wasNull() ? null : value;
  }

  /** Some drivers report a small integer as a boolean, and read every number but 0 as true. */
  private static @Nullable Object readBoolean(ResultSet row, int index) throws SQLException {
    Object value = unlessNull(row.getBoolean(index), row);
    if (Boolean.TRUE.equals(value) && NOT_A_FLAG.matcher(row.getString(index)).matches()) {
      throw new ArithmeticException("neither 0 nor 1");
    }
    return value;
  }

  /** Some drivers read an invalid date, such as 0000-00-00, as NULL. */
  private static @Nullable Object readTemporal(ResultSet row, int index, Class<?> type)
      throws SQLException {
    Object value = row.getObject(index, type);
    if (value == null && row.getString(index) != null) {
      throw new DateTimeException("not a date");
    }
    return value;
  }
}
