package dev.weir.engine.federation;

import dev.weir.engine.federation.OutsideCatalog.TableName;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * How one kind of database is reached and asked. The SQL engine gets what {@link #read} selects and
 * {@link #value} makes of it, and filters it once more. Stateless.
 */
interface DatabaseDialect {
  int DECIMAL_DIGITS_MAX = 38;

  /** How a column is compared with values. */
  enum Comparison {
    EQUAL,
    LESS,
    GREATER,
    PREFIX;

    boolean isOrder() {
      return this == LESS || this == GREATER;
    }
  }

  /** The port when a connection names none. */
  int port(boolean tls);

  /** Properties of the driver that a connection may set: none that reaches files or classes. */
  Set<String> properties();

  /**
   * Opens a connection that may only read.
   *
   * @param address of the server, {@code host:port}
   * @param properties that the connection sets, with user and password
   * @param authority a file with the certificates that the server has to prove itself by
   */
  Connection open(
      ConnectionSettings settings, String address, Properties properties, @Nullable Path authority)
      throws SQLException;

  /**
   * A query for all columns of all tables that the user may read: schema, table, column, type,
   * precision and scale or null, and comment; in their order.
   *
   * @param only the one table of interest; null: all
   */
  OutsideQuery columns(ConnectionSettings settings, @Nullable TableName only);

  /** The scale of a column, for which {@link #columns} returned {@code declared}. */
  default int scale(OutsideSession session, String type, int declared) throws SQLException {
    return declared;
  }

  /**
   * The type that values of a column get.
   *
   * @param type as {@link #columns} names it
   * @param id for what is inside of the type
   */
  Type type(String type, int precision, int scale, int id);

  /** An identifier, whatever is in it. */
  String quote(String name);

  /** What is selected of a column. */
  String read(OutsideColumn column);

  /**
   * What is compared in place of a column, so that no row is missing that the SQL engine would
   * find: it compares texts by their bytes. More rows may come. Null when there is no such thing.
   */
  @Nullable String compared(OutsideColumn column, Comparison how, Collection<?> values);

  /** The SQL for a value that {@link #compared} is compared with. It has one question mark. */
  default String placeholder(OutsideColumn column, Comparison how, Collection<?> values) {
    return "?";
  }

  /** A wider condition that lets the database use an index which {@link #compared} cannot use. */
  default @Nullable OutsideQuery indexRange(
      OutsideColumn column, Comparison how, Collection<?> values) {
    return null;
  }

  /** How the values that {@link #fetched} selects become those of the column's type. */
  default Conversion conversion(OutsideColumn column) {
    return Conversion.NONE;
  }

  /** The select item for a column: {@link #read}, unless its conversion needs the original. */
  default String fetched(OutsideColumn column) {
    return read(column);
  }

  /** Asks for rows. They end with the session. */
  default OutsideRows rows(OutsideSession session, OutsideQuery query) throws SQLException {
    ResultSet rows = session.query(query);
    return new OutsideRows() {
      @Override
      public boolean next() throws SQLException {
        return rows.next();
      }

      @Override
      public @Nullable Object value(int index, Type type) throws SQLException {
        return DatabaseDialect.this.value(rows, index, type);
      }
    };
  }

  /** A value of Iceberg's as the driver takes it. */
  default Object parameter(Object value, Type type) {
    return switch (type.typeId()) {
      case STRING -> value.toString();
      case DATE -> LocalDate.ofEpochDay(((Integer) value).longValue());
      case TIME -> LocalTime.ofNanoOfDay((Long) value * 1_000);
      case TIMESTAMP -> {
        Instant instant = Instant.EPOCH.plus((Long) value, ChronoUnit.MICROS);
        yield isInstant(type)
            ? instant.atOffset(ZoneOffset.UTC)
            : LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
      }
      default -> value;
    };
  }

  /** A value of a row as the SQL engine takes it. */
  default @Nullable Object value(ResultSet rows, int index, Type type) throws SQLException {
    Object value =
        switch (type.typeId()) {
          case BOOLEAN -> rows.getBoolean(index);
          case INTEGER -> rows.getInt(index);
          case LONG -> rows.getLong(index);
          case FLOAT -> rows.getFloat(index);
          case DOUBLE -> rows.getDouble(index);
          case DECIMAL -> rows.getBigDecimal(index);
          case DATE -> rows.getObject(index, LocalDate.class);
          case TIME -> rows.getObject(index, LocalTime.class);
          case TIMESTAMP ->
              isInstant(type)
                  ? rows.getObject(index, OffsetDateTime.class)
                  : rows.getObject(index, LocalDateTime.class);
          case BINARY -> rows.getBytes(index);
          default -> rows.getString(index);
        };
    if (value == null || rows.wasNull()) {
      return null;
    }
    return switch (type.typeId()) {
      case UUID -> UUID.fromString((String) value);
      default -> value;
    };
  }

  /** The type for a declared precision and scale. */
  static Type decimal(int precision, int scale) {
    return precision <= DECIMAL_DIGITS_MAX
        ? Types.DecimalType.of(precision, scale)
        : Types.DoubleType.get();
  }

  /** Whether values of a type are points in time, and not what a clock shows. */
  static boolean isInstant(Type type) {
    return type instanceof Types.TimestampType timestamp && timestamp.shouldAdjustToUTC();
  }

  /** The state of a failure as PostgreSQL would give it; empty when there is none. */
  default String state(SQLException failure) {
    return failure.getSQLState() == null ? "" : failure.getSQLState();
  }
}
