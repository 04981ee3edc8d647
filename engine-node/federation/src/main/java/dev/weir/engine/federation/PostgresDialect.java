package dev.weir.engine.federation;

import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.driver.PostgresSockets;
import dev.weir.sql.SqlText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/** The dialect for PostgreSQL and databases compatible with its protocol and system catalog. */
final class PostgresDialect implements BuiltInDialect {
  /** Precision of {@code money}, which is a 64-bit integer. */
  private static final int MONEY_DIGITS = 19;

  /**
   * Offset between the field IDs of successive nesting levels of a list. It is large enough to
   * avoid the field IDs of the columns, because a PostgreSQL table has at most 1,600 columns.
   */
  private static final int NESTED_ID_STEP = 10_000;

  /**
   * The scale of a table's numeric column that has no precision. Scales add up in a product, so it
   * leaves room for arithmetic.
   */
  private static final int STORED_SCALE = 9;

  /** The same for a view or query. It holds the quotients that PostgreSQL computes. */
  static final int COMPUTED_SCALE = 20;

  /** SQLSTATEs that indicate that COPY is unavailable: feature not supported, and syntax error. */
  private static final Set<String> NO_COPY = Set.of("0A000", "42601");

  /**
   * The query that lists the readable columns of all tables.
   *
   * <p>A domain is reported as its base type. Partitions are omitted, because they are read through
   * their parent table. A type name has one leading underscore per declared array dimension.
   * User-defined types get a prefix, so that they cannot be mistaken for built-in types. A numeric
   * column's scale is decoded from the type modifier as a signed 11-bit number.
   */
  private static final String COLUMNS =
      """
      SELECT n.nspname, c.relname, a.attname,
        CASE WHEN e.oid = t.oid THEN '' ELSE repeat('_', least(greatest(a.attndims, 1), 6)) END
          || CASE s.nspname WHEN 'pg_catalog' THEN '' ELSE 'user.' END || e.typname,
        CASE WHEN e.typname = 'numeric' AND m.typmod >= 4 THEN ((m.typmod - 4) >> 16) & 65535 END,
        CASE WHEN e.typname = 'numeric' AND m.typmod >= 4
          THEN ((m.typmod - 4) & 1023) - ((m.typmod - 4) & 1024)
          WHEN c.relkind IN ('v', 'm') THEN %d ELSE %d END,
        col_description(c.oid, a.attnum)
      FROM pg_catalog.pg_class c
      JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
      JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
      JOIN pg_catalog.pg_type o ON o.oid = a.atttypid
      JOIN pg_catalog.pg_type t ON t.oid = CASE o.typtype WHEN 'd' THEN o.typbasetype ELSE o.oid END
      JOIN pg_catalog.pg_type e
        ON e.oid = CASE WHEN left(t.typname, 1) = '_' AND t.typelem <> 0 THEN t.typelem ELSE t.oid END
      JOIN pg_catalog.pg_namespace s ON s.oid = e.typnamespace
      CROSS JOIN LATERAL (
        SELECT CASE o.typtype WHEN 'd' THEN o.typtypmod ELSE a.atttypmod END AS typmod) m
      WHERE c.relkind IN ('r', 'v', 'm', 'f', 'p') AND NOT c.relispartition
        AND n.nspname <> 'information_schema' AND n.nspname NOT LIKE 'pg\\_%%'
        AND has_schema_privilege(n.oid, 'USAGE')
        AND has_column_privilege(c.oid, a.attnum, 'SELECT')"""
          .formatted(COMPUTED_SCALE, STORED_SCALE);

  private static final String ORDER = " ORDER BY n.nspname, c.relname, a.attnum";

  @Override
  public int defaultPort(boolean tls) {
    return 5432;
  }

  @Override
  public Set<String> allowedProperties() {
    return Set.of("ApplicationName", "prepareThreshold", "sslmode", "tcpKeepAlive");
  }

  @Override
  public Optional<Map.Entry<String, String>> unverifiedTls() {
    return Optional.of(Map.entry("sslmode", "require"));
  }

  @Override
  public Connection open(
      ConnectionSettings settings, String address, Properties properties, @Nullable Path caFile)
      throws SQLException {
    String seconds = Integer.toString(ExternalDatabases.CONNECT_SECONDS);
    properties.putIfAbsent("ApplicationName", "weir");
    properties.setProperty("connectTimeout", seconds);
    properties.setProperty("loginTimeout", seconds);
    properties.setProperty("cancelSignalTimeout", seconds);
    properties.setProperty("readOnly", "true");
    properties.setProperty("socketFactory", PostgresSockets.Plain.class.getName());
    properties.setProperty("sslfactory", PostgresSockets.Tls.class.getName());
    properties.putIfAbsent(
        "sslmode", caFile != null || settings.requireTls() ? "verify-full" : "prefer");
    if (caFile != null) {
      properties.setProperty("sslrootcert", caFile.toString());
    }
    String database = URLEncoder.encode(settings.database(), StandardCharsets.UTF_8);
    Connection connection =
        new Driver().connect("jdbc:postgresql://" + address + "/" + database, properties);
    // The driver streams rows only inside a transaction.
    connection.setAutoCommit(false);
    return connection;
  }

  @Override
  public ExternalQuery columnsQuery(ConnectionSettings settings, @Nullable TableName only) {
    return only == null
        ? new ExternalQuery(COLUMNS + ORDER, List.of())
        : new ExternalQuery(
            COLUMNS + " AND n.nspname = ? AND c.relname = ?" + ORDER,
            List.of(only.schema(), only.table()));
  }

  /** The scale of money depends on the database's lc_monetary. */
  @Override
  public int scale(ExternalSession session, String type, int declared) throws SQLException {
    if (!element(type).equals("money")) {
      return declared;
    }
    try (ResultSet rows =
        session.query(new ExternalQuery("SELECT scale(1::money::numeric)", List.of()))) {
      return rows.next() ? rows.getInt(1) : declared;
    }
  }

  private static String element(String type) {
    return type.replaceFirst("^_+", "");
  }

  @Override
  public NativeDialect nativeDialect() {
    return new PostgresNativeDialect();
  }

  @Override
  public Type mapType(String type, int precision, int scale, int id) {
    if (type.startsWith("_")) {
      return switch (mapType(element(type), precision, scale, id).typeId()) {
        case BOOLEAN, INTEGER, LONG, FLOAT, DOUBLE, DECIMAL, STRING, UUID, DATE ->
            Types.ListType.ofOptional(
                id, mapType(type.substring(1), precision, scale, id + NESTED_ID_STEP));
        default -> Types.StringType.get();
      };
    }
    return switch (type) {
      case "bool" -> Types.BooleanType.get();
      case "int2", "int4" -> Types.IntegerType.get();
      case "int8" -> Types.LongType.get();
      case "float4" -> Types.FloatType.get();
      case "float8" -> Types.DoubleType.get();
      // In PostgreSQL, a numeric column's scale can be negative or larger than its precision.
      // DECIMAL allows neither, so both are adjusted.
      case "numeric" ->
          precision == 0
              ? Types.DecimalType.of(DECIMAL_DIGITS_MAX, scale)
              : DatabaseDialect.decimal(
                  Math.max(precision - Math.min(scale, 0), scale), Math.max(scale, 0));
      case "money" -> Types.DecimalType.of(MONEY_DIGITS, scale);
      case "date" -> Types.DateType.get();
      case "time" -> Types.TimeType.get();
      case "timestamp" -> Types.TimestampType.withoutZone();
      case "timestamptz" -> Types.TimestampType.withZone();
      case "uuid" -> Types.UUIDType.get();
      case "bytea" -> Types.BinaryType.get();
      default -> Types.StringType.get();
    };
  }

  @Override
  public String quote(String name) {
    return SqlText.name(name);
  }

  /**
   * Returns the column with an explicit cast, which fixes the binary format in which COPY sends its
   * values. The caller must verify that the column's type in the database has not changed.
   */
  @Override
  public String readExpression(ExternalColumn column) {
    String name = quote(column.name());
    return switch (column.type().typeId()) {
      case BOOLEAN -> name + "::bool";
      case INTEGER -> name + "::int4";
      case LONG -> name + "::int8";
      case FLOAT -> name + "::float4";
      case DOUBLE -> name + "::float8";
      case DECIMAL -> name + "::numeric";
      case DATE -> name + "::date";
      case TIME -> name + "::time";
      case TIMESTAMP ->
          name + (DatabaseDialect.isInstant(column.type()) ? "::timestamptz" : "::timestamp");
      case UUID -> name + "::uuid";
      case BINARY -> name + "::bytea";
      case LIST -> readList(name, column.elementType());
      default -> name + "::text";
    };
  }

  private static String readList(String name, Type element) {
    return switch (element.typeId()) {
      // Fetch decimals as strings, because DuckDB parses JSON numbers as doubles.
      case DECIMAL -> "array_to_json(" + name + "::numeric[]::text[])::text";
      case DATE -> "replace(array_to_json(" + name + ")::text, ' BC', ' (BC)')";
      default -> "array_to_json(" + name + ")::text";
    };
  }

  @Override
  public Conversion conversion(ExternalColumn column) {
    // PostgreSQL does not enforce the declared number of array dimensions, so it may vary between
    // rows. Arrays of JSON values are excluded, because the brackets in their elements would be
    // mistaken for dimensions.
    if (column.type().isListType() && !element(column.source()).startsWith("json")) {
      return Conversion.VARIABLE_DIMENSIONS;
    }
    return Conversion.NONE;
  }

  @Override
  public @Nullable String comparisonExpression(
      ExternalColumn column, Comparison comparison, Collection<?> values) {
    if (values.stream().anyMatch(value -> value.toString().indexOf('\0') >= 0)) {
      return null; // PostgreSQL allows NUL neither in strings nor in queries
    }
    return switch (column.type().typeId()) {
      case STRING ->
          dependsOnEncoding(column, comparison, values)
              ? utf8(readExpression(column))
              : readExpression(column) + (comparison == Comparison.EQUAL ? "" : " COLLATE \"C\"");
      case DECIMAL ->
          column.source().equals("money") ? readExpression(column) : quote(column.name());
      case DOUBLE -> readExpression(column);
      case UUID ->
          comparison == Comparison.EQUAL
              ? quote(column.name())
              : null; // UUIDs sort differently in the database
      default -> quote(column.name());
    };
  }

  @Override
  public String placeholder(ExternalColumn column, Comparison comparison, Collection<?> values) {
    return dependsOnEncoding(column, comparison, values) ? utf8("?") : "?";
  }

  /**
   * Returns whether the comparison's result depends on the database's encoding. Non-ASCII strings
   * can sort differently in that encoding than in UTF-8.
   */
  private static boolean dependsOnEncoding(
      ExternalColumn column, Comparison comparison, Collection<?> values) {
    return column.type().typeId() == Type.TypeID.STRING
        && comparison.isOrder()
        && !values.stream()
            .allMatch(value -> StandardCharsets.US_ASCII.newEncoder().canEncode(value.toString()));
  }

  private static String utf8(String text) {
    return "convert_to(" + text + ", 'UTF8')";
  }

  /**
   * Reads with COPY, falling back to a cursor on PostgreSQL-compatible databases that do not
   * support it.
   */
  @Override
  public ExternalRows rows(ExternalSession session, ExternalQuery query) throws SQLException {
    PGConnection server = session.connection().unwrap(PGConnection.class);
    // Before COPY the driver would begin a read-write transaction, despite its readOnly property.
    try (Statement begin = session.connection().createStatement()) {
      begin.execute("SET TRANSACTION READ ONLY");
    }
    session.setCancelAction(server::cancelQuery);
    try {
      return new PostgresCopy(server.getCopyAPI().copyOut(PostgresCopy.statement(query)));
    } catch (SQLException e) {
      if (!NO_COPY.contains(sqlState(e))) {
        throw e;
      }
      session.connection().rollback();
      return BuiltInDialect.super.rows(session, query);
    }
  }
}
