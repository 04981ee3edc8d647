package dev.weir.types;

import dev.weir.sql.TypeName;
import dev.weir.types.Storage.Approximated;
import dev.weir.types.Storage.Native;
import dev.weir.types.Storage.Nested;
import dev.weir.types.Storage.Unsupported;
import dev.weir.types.Storage.Widened;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.vector.types.DateUnit;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.IntervalUnit;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.UnionMode;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/**
 * The declaration of a SQL type: its names, its family and JSON form, its Iceberg storage and
 * conversion rules, its Arrow type and its PostgreSQL type. Arguments, such as a precision or the
 * fields of a struct, belong to a {@link TypeName}; the mappings here are those without arguments.
 *
 * <p>Of the types that share an Arrow type, the first is the type of a field without a type name.
 */
public enum SqlType {
  BOOLEAN(
      "BOOLEAN, BOOL, LOGICAL",
      Family.BOOLEAN,
      new Native(Types.BooleanType.get(), ScalarValues.BOOLEAN),
      ArrowType.Bool.INSTANCE,
      PgType.BOOL),
  TINYINT(
      "TINYINT, INT1, INT8_T",
      Family.INTEGER,
      new Widened(Types.IntegerType.get()),
      new ArrowType.Int(8, true),
      PgType.INT2),
  SMALLINT(
      "SMALLINT, INT2, INT16, SHORT",
      Family.INTEGER,
      new Widened(Types.IntegerType.get()),
      new ArrowType.Int(16, true),
      PgType.INT2),
  INTEGER(
      "INTEGER, INT, INT4, INT32, SIGNED",
      Family.INTEGER,
      new Native(Types.IntegerType.get(), NumberValues.INTEGER),
      new ArrowType.Int(32, true),
      PgType.INT4),
  BIGINT(
      "BIGINT, INT8, INT64, LONG",
      Family.INTEGER,
      new Native(Types.LongType.get(), NumberValues.BIGINT),
      new ArrowType.Int(64, true),
      PgType.INT8),
  UTINYINT(
      "UTINYINT",
      Family.INTEGER,
      new Widened(Types.IntegerType.get()),
      new ArrowType.Int(8, false),
      PgType.INT2),
  USMALLINT(
      "USMALLINT",
      Family.INTEGER,
      new Widened(Types.IntegerType.get()),
      new ArrowType.Int(16, false),
      PgType.INT4),
  UINTEGER(
      "UINTEGER",
      Family.INTEGER,
      new Widened(Types.LongType.get()),
      new ArrowType.Int(32, false),
      PgType.INT8),
  UBIGINT(
      "UBIGINT, UINT64",
      Family.INTEGER,
      new Widened(Types.DecimalType.of(20, 0)),
      new ArrowType.Int(64, false),
      PgType.NUMERIC),
  DECIMAL(
      "DECIMAL, NUMERIC, DEC",
      Family.DECIMAL,
      new Native(Types.DecimalType.of(18, 3), NumberValues.DECIMAL),
      new ArrowType.Decimal(18, 3, 128),
      PgType.NUMERIC),
  HUGEINT(
      "HUGEINT, INT128",
      Family.INTEGER,
      new Approximated(Types.DecimalType.of(38, 0)),
      new ArrowType.Decimal(38, 0, 128),
      PgType.NUMERIC),
  UHUGEINT(
      "UHUGEINT",
      Family.INTEGER,
      new Approximated(Types.DecimalType.of(38, 0)),
      new ArrowType.Decimal(38, 0, 128),
      PgType.NUMERIC),
  FLOAT(
      "FLOAT, REAL, FLOAT4",
      Family.FLOATING,
      new Native(Types.FloatType.get(), NumberValues.FLOAT),
      new ArrowType.FloatingPoint(FloatingPointPrecision.SINGLE),
      PgType.FLOAT4),
  DOUBLE(
      "DOUBLE, DOUBLE PRECISION, FLOAT8",
      Family.FLOATING,
      new Native(Types.DoubleType.get(), NumberValues.DOUBLE),
      new ArrowType.FloatingPoint(FloatingPointPrecision.DOUBLE),
      PgType.FLOAT8),
  VARCHAR(
      "VARCHAR, TEXT, STRING, CHAR, BPCHAR, CHARACTER, CHARACTER VARYING",
      Family.STRING,
      new Native(Types.StringType.get(), ScalarValues.STRING),
      ArrowType.Utf8.INSTANCE,
      PgType.TEXT),
  JSON(
      "JSON",
      Family.STRING,
      new Widened(Types.StringType.get()),
      ArrowType.Utf8.INSTANCE,
      PgType.JSON),
  ENUM(
      "ENUM",
      Family.STRING,
      new Widened(Types.StringType.get()),
      ArrowType.Utf8.INSTANCE,
      PgType.TEXT),
  UUID(
      "UUID",
      Family.STRING,
      new Native(Types.UUIDType.get(), ScalarValues.UUID_STRING),
      ArrowType.Utf8.INSTANCE,
      PgType.UUID),
  BLOB(
      "BLOB, BYTEA, BINARY, VARBINARY",
      Family.BINARY,
      new Native(Types.BinaryType.get(), ScalarValues.BINARY),
      ArrowType.Binary.INSTANCE,
      PgType.BYTEA),
  GEOMETRY("GEOMETRY", Family.BINARY, new Unsupported(), ArrowType.Binary.INSTANCE, PgType.BYTEA),
  BIT("BIT", Family.BITS, new Unsupported(), ArrowType.Binary.INSTANCE, PgType.TEXT),
  BIGNUM(
      "BIGNUM",
      Family.INTEGER,
      new Approximated(Types.DecimalType.of(38, 0)),
      ArrowType.Binary.INSTANCE,
      PgType.NUMERIC),
  DATE(
      "DATE",
      Family.DATE,
      new Native(Types.DateType.get(), TemporalValues.DATE),
      new ArrowType.Date(DateUnit.DAY),
      PgType.DATE),
  TIME(
      "TIME, TIME WITHOUT TIME ZONE",
      Family.TIME,
      new Native(Types.TimeType.get(), TemporalValues.TIME),
      new ArrowType.Time(TimeUnit.MICROSECOND, 64),
      PgType.TIME),
  TIME_NS(
      "TIME_NS",
      Family.TIME,
      new Unsupported(),
      new ArrowType.Time(TimeUnit.NANOSECOND, 64),
      PgType.TIME),
  /** DuckDB exports its values without their offset. */
  TIMETZ(
      "TIME WITH TIME ZONE, TIMETZ",
      Family.TIME,
      new Unsupported(),
      new ArrowType.Time(TimeUnit.MICROSECOND, 64),
      PgType.TEXT),
  TIMESTAMP(
      "TIMESTAMP, DATETIME, TIMESTAMP_US, TIMESTAMP WITHOUT TIME ZONE",
      Family.TIMESTAMP,
      new Native(Types.TimestampType.withoutZone(), TemporalValues.TIMESTAMP),
      new ArrowType.Timestamp(TimeUnit.MICROSECOND, null),
      PgType.TIMESTAMP),
  TIMESTAMPTZ(
      "TIMESTAMP WITH TIME ZONE, TIMESTAMPTZ",
      Family.TIMESTAMP,
      new Native(Types.TimestampType.withZone(), TemporalValues.TIMESTAMP),
      new ArrowType.Timestamp(TimeUnit.MICROSECOND, "UTC"),
      PgType.TIMESTAMPTZ),
  TIMESTAMP_S(
      "TIMESTAMP_S",
      Family.TIMESTAMP,
      new Approximated(Types.TimestampType.withoutZone()),
      new ArrowType.Timestamp(TimeUnit.SECOND, null),
      PgType.TIMESTAMP),
  TIMESTAMP_MS(
      "TIMESTAMP_MS",
      Family.TIMESTAMP,
      new Approximated(Types.TimestampType.withoutZone()),
      new ArrowType.Timestamp(TimeUnit.MILLISECOND, null),
      PgType.TIMESTAMP),
  TIMESTAMP_NS(
      "TIMESTAMP_NS",
      Family.TIMESTAMP,
      new Approximated(Types.TimestampType.withoutZone()),
      new ArrowType.Timestamp(TimeUnit.NANOSECOND, null),
      PgType.TIMESTAMP),
  TIMESTAMPTZ_NS(
      "TIMESTAMPTZ_NS",
      Family.TIMESTAMP,
      new Approximated(Types.TimestampType.withZone()),
      new ArrowType.Timestamp(TimeUnit.NANOSECOND, "UTC"),
      PgType.TIMESTAMPTZ),
  INTERVAL(
      "INTERVAL",
      Family.INTERVAL,
      new Unsupported(),
      new ArrowType.Interval(IntervalUnit.MONTH_DAY_NANO),
      PgType.INTERVAL),
  LIST("LIST", Family.LIST, new Nested(), ArrowType.List.INSTANCE, PgType.JSON),
  ARRAY("ARRAY", Family.LIST, new Nested(), new ArrowType.FixedSizeList(1), PgType.JSON),
  MAP("MAP", Family.MAP, new Nested(), new ArrowType.Map(false), PgType.JSON),
  STRUCT("STRUCT", Family.STRUCT, new Nested(), ArrowType.Struct.INSTANCE, PgType.JSON),
  TUPLE("TUPLE", Family.STRUCT, new Unsupported(), ArrowType.Struct.INSTANCE, PgType.JSON),
  UNION(
      "UNION",
      Family.UNION,
      new Unsupported(),
      new ArrowType.Union(UnionMode.Sparse, null),
      PgType.JSON),
  NULL(
      "NULL",
      Family.NULL,
      new Widened(Types.StringType.get()),
      ArrowType.Null.INSTANCE,
      PgType.TEXT),
  /** Any type that is not declared here. */
  UNKNOWN("UNKNOWN", Family.STRING, new Unsupported(), ArrowType.Utf8.INSTANCE, PgType.TEXT);

  /** A group of types with the same kind of values, and therefore the same JSON form. */
  public enum Family {
    BOOLEAN,
    INTEGER,
    DECIMAL,
    FLOATING,
    STRING,
    BINARY,
    BITS,
    DATE,
    TIME,
    TIMESTAMP,
    INTERVAL,
    LIST,
    MAP,
    STRUCT,
    UNION,
    NULL
  }

  private static final Map<String, SqlType> BY_NAME = new HashMap<>();
  private static final Map<Type.TypeID, SqlType> BY_ICEBERG = new EnumMap<>(Type.TypeID.class);

  static {
    for (SqlType type : values()) {
      type.names.forEach(name -> BY_NAME.put(name, type));
      if (type.storage instanceof Native stored) {
        BY_ICEBERG.putIfAbsent(stored.type().typeId(), type);
      }
    }
  }

  private final List<String> names;
  private final Family family;
  private final Storage storage;
  private final ArrowType arrow;
  private final PgType postgres;

  SqlType(String names, Family family, Storage storage, ArrowType arrow, PgType postgres) {
    this.names = List.of(names.split(", "));
    this.family = family;
    this.storage = storage;
    this.arrow = arrow;
    this.postgres = postgres;
  }

  /** Returns the type with this name or alias, which may have arguments. */
  public static SqlType of(String name) {
    SqlType plain = BY_NAME.get(name);
    return plain != null && !plain.isNested() ? plain : of(TypeName.parseLenient(name));
  }

  public static SqlType of(TypeName name) {
    SqlType type = BY_NAME.getOrDefault(name.kind(), UNKNOWN);
    return type.isNested() && name.members().isEmpty() ? UNKNOWN : type;
  }

  /** Returns the type as which a table column is read. Nanoseconds are truncated when read. */
  public static SqlType of(Type type) {
    return switch (type.typeId()) {
      case TIMESTAMP -> ((Types.TimestampType) type).shouldAdjustToUTC() ? TIMESTAMPTZ : TIMESTAMP;
      case TIMESTAMP_NANO ->
          ((Types.TimestampNanoType) type).shouldAdjustToUTC() ? TIMESTAMPTZ : TIMESTAMP;
      case FIXED -> BLOB;
      case LIST -> LIST;
      case MAP -> MAP;
      case STRUCT -> STRUCT;
      default -> BY_ICEBERG.getOrDefault(type.typeId(), UNKNOWN);
    };
  }

  /** Returns whether Weir can write a column of this Iceberg type, whatever its members are. */
  public static boolean isWritable(Type type) {
    return BY_ICEBERG.containsKey(type.typeId()) || type.isNestedType() || of(type) == BLOB;
  }

  /** Returns whether this is the named type or, at any depth, one of its members. */
  public boolean occursIn(TypeName name) {
    return of(name) == this || name.members().stream().anyMatch(each -> occursIn(each.type()));
  }

  /** Returns the name that DuckDB prints, followed by the aliases. */
  public List<String> names() {
    return names;
  }

  public String sqlName() {
    return names.getFirst();
  }

  public Family family() {
    return family;
  }

  public Storage storage() {
    return storage;
  }

  public ArrowType arrow() {
    return arrow;
  }

  PgType postgres() {
    return postgres;
  }

  public boolean isNested() {
    return arrow.isComplex();
  }

  public boolean isExactNumber() {
    return family == Family.INTEGER || family == Family.DECIMAL;
  }

  public boolean isNumber() {
    return isExactNumber() || family == Family.FLOATING;
  }

  /** Returns whether values are dates or timestamps. */
  public boolean hasDate() {
    return family == Family.DATE || family == Family.TIMESTAMP;
  }
}
