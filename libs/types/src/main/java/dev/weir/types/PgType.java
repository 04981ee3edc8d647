package dev.weir.types;

import dev.weir.sql.TypeName;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL type that the server can send and receive, with the OID that PostgreSQL gives it.
 */
public enum PgType {
  BOOL(16, 1, "boolean", "BOOLEAN"),
  BYTEA(17, -1, "bytea", "BLOB"),
  CHAR(18, 1, "\"char\"", "VARCHAR"),
  NAME(19, 64, "name", "VARCHAR"),
  INT8(20, 8, "bigint", "BIGINT"),
  INT2(21, 2, "smallint", "SMALLINT"),
  INT2VECTOR(22, -1, "int2vector", "VARCHAR"),
  INT4(23, 4, "integer", "INTEGER"),
  TEXT(25, -1, "text", "VARCHAR"),
  OID(26, 4, "oid", "BIGINT"),
  JSON(114, -1, "json", "JSON"),
  FLOAT4(700, 4, "real", "REAL"),
  FLOAT8(701, 8, "double precision", "DOUBLE"),
  BPCHAR(1042, -1, "character", "VARCHAR"),
  VARCHAR(1043, -1, "character varying", "VARCHAR"),
  DATE(1082, 4, "date", "DATE"),
  TIME(1083, 8, "time without time zone", "TIME"),
  TIMESTAMP(1114, 8, "timestamp without time zone", "TIMESTAMP"),
  TIMESTAMPTZ(1184, 8, "timestamp with time zone", "TIMESTAMPTZ"),
  INTERVAL(1186, 16, "interval", "INTERVAL"),
  NUMERIC(1700, -1, "numeric", "DECIMAL"),
  UUID(2950, 16, "uuid", "UUID"),
  JSONB(3802, -1, "jsonb", "JSON"),
  BOOL_ARRAY(1000, BOOL),
  BYTEA_ARRAY(1001, BYTEA),
  CHAR_ARRAY(1002, CHAR),
  NAME_ARRAY(1003, NAME),
  INT8_ARRAY(1016, INT8),
  INT2_ARRAY(1005, INT2),
  INT4_ARRAY(1007, INT4),
  TEXT_ARRAY(1009, TEXT),
  OID_ARRAY(1028, OID),
  JSON_ARRAY(199, JSON),
  FLOAT4_ARRAY(1021, FLOAT4),
  FLOAT8_ARRAY(1022, FLOAT8),
  BPCHAR_ARRAY(1014, BPCHAR),
  VARCHAR_ARRAY(1015, VARCHAR),
  DATE_ARRAY(1182, DATE),
  TIME_ARRAY(1183, TIME),
  TIMESTAMP_ARRAY(1115, TIMESTAMP),
  TIMESTAMPTZ_ARRAY(1185, TIMESTAMPTZ),
  INTERVAL_ARRAY(1187, INTERVAL),
  NUMERIC_ARRAY(1231, NUMERIC),
  UUID_ARRAY(2951, UUID),
  JSONB_ARRAY(3807, JSONB);

  private static final Map<Integer, PgType> BY_OID = new HashMap<>();
  private static final Map<String, PgType> BY_NAME =
      new HashMap<>(Map.of("int", INT4, "decimal", NUMERIC, "float", FLOAT8, "char", BPCHAR));
  private static final Map<PgType, PgType> ARRAYS = new HashMap<>();

  static {
    for (PgType type : values()) {
      BY_OID.put(type.oid, type);
      BY_NAME.putIfAbsent(type.typeName(), type);
      BY_NAME.putIfAbsent(type.displayName, type);
      if (type.element != null) {
        ARRAYS.put(type.element, type);
      }
    }
  }

  private final int oid;
  private final int length;
  private final String displayName;
  private final String engineType;
  private final @Nullable PgType element;

  PgType(int oid, int length, String displayName, String engineType) {
    this.oid = oid;
    this.length = length;
    this.displayName = displayName;
    this.engineType = engineType;
    this.element = null;
  }

  PgType(int oid, PgType element) {
    this.oid = oid;
    this.length = -1;
    this.displayName = element.displayName + "[]";
    this.engineType = element.engineType + "[]";
    this.element = element;
  }

  /** Returns the type with this OID; empty if the server does not support it. */
  public static Optional<PgType> find(int oid) {
    return Optional.ofNullable(BY_OID.get(oid));
  }

  /** Returns the type with this internal or SQL name, in any case; empty if there is none. */
  public static Optional<PgType> findByName(String name) {
    return Optional.ofNullable(BY_NAME.get(name.toLowerCase(Locale.ROOT)));
  }

  /**
   * Returns the type in which clients receive values of a DuckDB type. A list of scalars is an
   * array, any other nested type is {@code json}, and a type without an equivalent is {@code text}.
   */
  public static PgType of(TypeName type) {
    if (type.isList()) {
      TypeName element = type.member(0);
      return element.members().isEmpty() ? of(element).array() : JSON;
    }
    return type.kind().equals("JSONB") ? JSONB : SqlType.of(type).postgres();
  }

  /** Like {@link #of(TypeName)}, for a type name as DESCRIBE prints it. */
  public static PgType of(String sqlType) {
    return of(TypeName.parseLenient(sqlType));
  }

  public int oid() {
    return oid;
  }

  /** Returns {@code pg_type.typlen}: the size in bytes, or -1 if it varies. */
  public int length() {
    return length;
  }

  /** Returns {@code pg_type.typname}, such as {@code int4} or {@code _int4}. */
  public String typeName() {
    return element == null ? name().toLowerCase(Locale.ROOT) : "_" + element.typeName();
  }

  /** Returns the name that {@code format_type} prints, such as {@code integer[]}. */
  public String displayName() {
    return displayName;
  }

  /** Returns the DuckDB type that holds a parameter of this type. */
  public String engineType() {
    return engineType;
  }

  /** Returns the element type of an array; null for any other type. */
  public @Nullable PgType element() {
    return element;
  }

  /** Returns the array of this type, which must not be an array itself. */
  public PgType array() {
    return Objects.requireNonNull(ARRAYS.get(this));
  }

  /** Returns whether values are strings, whose text and binary formats are equal. */
  public boolean isString() {
    return engineType.equals("VARCHAR");
  }
}
