package dev.weir.engine.federation;

import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.driver.SingleHostTrinoDriver;
import dev.weir.sql.SqlText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** The dialect for Trino. A connection refers to one Trino catalog. */
final class TrinoDialect implements BuiltInDialect {
  /** Shared by all connections, so that they share its thread pools. */
  private static final SingleHostTrinoDriver DRIVER = new SingleHostTrinoDriver();

  /** Matches type names such as {@code decimal(12,2)} and {@code timestamp(3) with time zone}. */
  private static final Pattern TYPE =
      Pattern.compile("([a-z ]+)(?:\\((\\d+)(?:, ?(\\d+))?\\))?( with time zone)?");

  private static final Pattern ARRAY = Pattern.compile("array\\((.*)\\)");
  private static final int MICROS = 6;

  private static final String COLUMNS =
      """
      SELECT table_schema, table_name, column_name, data_type, 0, 0, comment
      FROM information_schema.columns
      WHERE table_schema <> 'information_schema'\
      """;

  private static final String ORDER = " ORDER BY table_schema, table_name, ordinal_position";

  @Override
  public int defaultPort(boolean tls) {
    return tls ? 443 : 8080;
  }

  @Override
  public Set<String> allowedProperties() {
    return Set.of("clientTags", "disableCompression", "roles", "sessionProperties", "timezone");
  }

  /**
   * Opens a connection to Trino. With TLS, the server certificate is always verified, because
   * Trino's authentication sends the password itself to the server.
   */
  @Override
  public Connection open(
      ConnectionSettings settings, String address, Properties properties, @Nullable Path caFile)
      throws SQLException {
    boolean tls = settings.requireTls() || caFile != null;
    properties.putIfAbsent("user", "weir");
    properties.setProperty("source", "weir");
    properties.putIfAbsent("timezone", "UTC");
    properties.setProperty("SSL", Boolean.toString(tls));
    if (!tls) {
      properties.remove("password"); // Trino rejects passwords without TLS
    }
    if (caFile != null) {
      properties.setProperty("SSLTrustStorePath", caFile.toString());
    }
    String catalog = URLEncoder.encode(settings.database(), StandardCharsets.UTF_8);
    return DRIVER.connect("jdbc:trino://" + address + "/" + catalog, properties);
  }

  /**
   * Restricts the query to the configured schemas: a catalog may have many, and listing each one is
   * slow.
   */
  @Override
  public ExternalQuery columnsQuery(ConnectionSettings settings, @Nullable TableName only) {
    if (only != null) {
      return new ExternalQuery(
          COLUMNS + " AND table_schema = ? AND table_name = ?" + ORDER,
          List.of(only.schema(), only.table()));
    }
    List<String> schemas = settings.schemas();
    String desired =
        schemas.isEmpty()
            ? ""
            : " AND table_schema IN ("
                + String.join(", ", Collections.nCopies(schemas.size(), "?"))
                + ")";
    return new ExternalQuery(COLUMNS + desired + ORDER, List.copyOf(schemas));
  }

  @Override
  public NativeDialect nativeDialect() {
    return new TrinoNativeDialect();
  }

  @Override
  public Type mapType(String type, int precision, int scale, int id) {
    Matcher array = ARRAY.matcher(type);
    if (array.matches()) {
      Type element = mapType(array.group(1), 0, 0, id + 1);
      return switch (element.typeId()) {
        case BOOLEAN, INTEGER, LONG, FLOAT, DOUBLE, DECIMAL, STRING, DATE ->
            Types.ListType.ofOptional(id, element);
        default -> Types.StringType.get();
      };
    }
    Matcher parts = TYPE.matcher(type);
    if (!parts.matches()) {
      return Types.StringType.get();
    }
    boolean zone = parts.group(4) != null;
    return switch (parts.group(1)) {
      case "boolean" -> Types.BooleanType.get();
      case "tinyint", "smallint", "integer" -> Types.IntegerType.get();
      case "bigint" -> Types.LongType.get();
      case "real" -> Types.FloatType.get();
      case "double" -> Types.DoubleType.get();
      case "decimal" ->
          Types.DecimalType.of(Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
      case "date" -> Types.DateType.get();
      case "time" -> zone ? Types.StringType.get() : Types.TimeType.get();
      case "timestamp" -> zone ? Types.TimestampType.withZone() : Types.TimestampType.withoutZone();
      case "uuid" -> Types.UUIDType.get();
      case "varbinary" -> Types.BinaryType.get();
      default -> Types.StringType.get();
    };
  }

  @Override
  public String quote(String name) {
    return SqlText.name(name);
  }

  @Override
  public String readExpression(ExternalColumn column) {
    String name = quote(column.name());
    String source = column.source();
    return switch (column.type().typeId()) {
      case STRING -> text(name, source);
      case LIST ->
          // Fetch decimals as strings, because DuckDB parses JSON numbers as doubles.
          column.elementType().typeId() == Type.TypeID.DECIMAL
              ? json(cast(name, "array(varchar)"), "array(varchar)")
              : json(name, source);
      case TIME, TIMESTAMP -> {
        Matcher parts = TYPE.matcher(source);
        boolean finer =
            parts.matches() && parts.group(2) != null && Integer.parseInt(parts.group(2)) > MICROS;
        yield finer ? cast(name, source.replaceFirst("\\d+", "" + MICROS)) : name;
      }
      default -> name;
    };
  }

  private static String text(String name, String source) {
    int end = source.indexOf('(');
    return switch (end < 0 ? source : source.substring(0, end)) {
      case "varchar" -> name;
      case "char" -> "rtrim(" + cast(name, "varchar") + ")"; // CHAR is padded with spaces
      case "json" -> "json_format(" + name + ")";
      case "array", "map", "row" -> json(name, source);
      default -> cast(name, "varchar");
    };
  }

  private static String json(String name, String source) {
    return "json_format(" + TrinoJson.of(name, source) + ")";
  }

  private static String cast(String name, String type) {
    return "CAST(" + name + " AS " + type + ")";
  }

  @Override
  public @Nullable String comparisonExpression(
      ExternalColumn column, Comparison comparison, Collection<?> values) {
    return switch (column.type().typeId()) {
      case TIME -> null; // the driver does not accept TIME parameters
      case UUID -> comparison == Comparison.EQUAL ? cast(readExpression(column), "varchar") : null;
      // DuckDB treats NaN as greater than all other values; Trino does not.
      case FLOAT, DOUBLE ->
          comparison == Comparison.GREATER
              ? "IF(is_nan(%1$s), infinity(), %1$s)".formatted(readExpression(column))
              : readExpression(column);
      // The driver would write a tiny decimal with an exponent, which Trino does not parse as a
      // decimal.
      case DECIMAL ->
          values.stream().anyMatch(value -> value.toString().contains("E"))
              ? null
              : readExpression(column);
      default -> readExpression(column);
    };
  }

  /**
   * Returns the parameter marker for a value. Timestamps with time zone are interpreted in UTC
   * explicitly, because the connection or the server may set any session time zone.
   */
  @Override
  public String placeholder(ExternalColumn column, Comparison comparison, Collection<?> values) {
    return DatabaseDialect.isInstant(column.type()) ? "with_timezone(?, 'UTC')" : "?";
  }

  @Override
  public Object parameter(Object value, Type type) {
    Object parameter = BuiltInDialect.super.parameter(value, type);
    return switch (parameter) {
      case OffsetDateTime instant -> instant.toLocalDateTime();
      case UUID id -> id.toString();
      default -> parameter;
    };
  }

  @Override
  public @Nullable Object value(ResultSet rows, int index, Type type) throws SQLException {
    if (DatabaseDialect.isInstant(type)) {
      Instant instant = rows.getObject(index, Instant.class);
      return instant == null ? null : instant.atOffset(ZoneOffset.UTC);
    }
    if (type.typeId() == Type.TypeID.TIME) {
      String time = rows.getString(index);
      return time == null ? null : LocalTime.parse(time);
    }
    return BuiltInDialect.super.value(rows, index, type);
  }

  @Override
  public String sqlState(SQLException failure) {
    return switch (failure.getErrorCode()) {
      case 0 -> "08000"; // a transport error, not a server error
      case 1 -> "42601"; // SYNTAX_ERROR
      case 4 -> "42501"; // PERMISSION_DENIED
      case 45, 46 -> "42P01"; // SCHEMA_NOT_FOUND, TABLE_NOT_FOUND
      case 47 -> "42703"; // COLUMN_NOT_FOUND
      default -> BuiltInDialect.super.sqlState(failure);
    };
  }
}
