package dev.weir.engine.federation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.JdbcUrl;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.federation.lake.BucketSettings;
import dev.weir.engine.federation.lake.CatalogSettings;
import dev.weir.engine.federation.lake.StoreSettings;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a connection to a database, an Iceberg catalog or a bucket. They name the secret
 * that holds the credentials or contain them encrypted, so they are safe to store.
 *
 * @param name the first part of the qualified names of its tables
 * @param host null for type Jdbc
 * @param port null for the default port
 * @param database the database on the server; null for type Jdbc
 * @param jdbcUrl the server and database of type Jdbc; null for other types
 * @param driverClass the driver of type Jdbc; null for other types
 * @param secret the name of a secret with the keys {@code username}, {@code password} and
 *     optionally {@code ca.crt}; null if the server needs no credentials
 * @param properties JDBC driver properties
 * @param schemas the schemas to expose; empty for all
 * @param connectionsMax the maximum number of concurrent connections per node
 * @param requireTls whether to reject a server without TLS
 * @param rowsMax the maximum number of rows that one query may read from one table, after filter
 *     pushdown
 * @param timeoutSeconds the timeout of one query on the database
 * @param credentials the user name and password, encrypted by {@link CredentialCipher}; null if the
 *     connection has a secret or no credentials
 * @param catalog set only for type Iceberg
 * @param bucket set only for type Bucket
 * @param store set only for the types Iceberg and Bucket, which have none of the JDBC settings
 * @param readOnly false only for a bucket that accepts exports
 * @param refreshSeconds how long the snapshot or listing of a table in a catalog or bucket is
 *     reused
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ConnectionSettings(
    String name,
    DatabaseType type,
    @Nullable String host,
    @Nullable Integer port,
    @Nullable String database,
    @Nullable String jdbcUrl,
    @Nullable String driverClass,
    @Nullable String secret,
    Map<String, String> properties,
    List<String> schemas,
    int connectionsMax,
    boolean requireTls,
    long rowsMax,
    int timeoutSeconds,
    @Nullable String credentials,
    @Nullable CatalogSettings catalog,
    @Nullable BucketSettings bucket,
    @Nullable StoreSettings store,
    boolean readOnly,
    int refreshSeconds) {

  private static final List<String> DATABASE_FIELDS =
      List.of(
          "host",
          "port",
          "database",
          "jdbcUrl",
          "driverClass",
          "properties",
          "connectionsMax",
          "rowsMax");
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final ObjectNode DEFAULTS =
      JSON.createObjectNode()
          .put("connectionsMax", 4)
          .put("requireTls", true)
          .put("readOnly", true)
          .put("refreshSeconds", 5)
          .put("rowsMax", 10_000_000)
          .put("timeoutSeconds", 300);

  public ConnectionSettings {
    properties = properties == null ? Map.of() : Map.copyOf(properties);
    schemas = schemas == null ? List.of() : List.copyOf(schemas);
    store = store == null && type != null && !type.isDatabase() ? StoreSettings.DEFAULT : store;
  }

  /**
   * Parses and validates the JSON settings of {@code CREATE CONNECTION}.
   *
   * @throws WeirException INVALID_RESOURCE
   */
  public static ConnectionSettings parse(String name, String json) {
    ConnectionSettings settings = parseStored(name, json);
    if (settings.credentials() != null) {
      throw invalid("invalid connection settings: there is no setting credentials", null);
    }
    return settings;
  }

  /** Like {@link #parse}, for settings that may contain encrypted credentials. */
  static ConnectionSettings parseStored(String name, String json) {
    try {
      JsonNode given = JSON.readTree(json);
      if (!(given instanceof ObjectNode fields)) {
        throw invalid("the connection settings must be a JSON object", null);
      }
      ObjectNode all = DEFAULTS.deepCopy();
      all.setAll(fields);
      all.put("name", name);
      ConnectionSettings settings = JSON.treeToValue(all, ConnectionSettings.class);
      for (String field : inapplicableFields(settings.type())) {
        if (fields.hasNonNull(field)) {
          throw new WeirException(
              ErrorCode.INVALID_RESOURCE,
              "a connection of type " + settings.type().text() + " has no setting " + field,
              "Remove it, or change the type.");
        }
      }
      ConnectionGuard.check(settings);
      return settings;
    } catch (JsonProcessingException e) {
      throw invalid("invalid connection settings: " + describe(e), null);
    }
  }

  private static List<String> inapplicableFields(@Nullable DatabaseType type) {
    return switch (type) {
      case null -> List.of();
      case ICEBERG -> Stream.concat(DATABASE_FIELDS.stream(), Stream.of("bucket")).toList();
      case BUCKET -> Stream.concat(DATABASE_FIELDS.stream(), Stream.of("catalog")).toList();
      case POSTGRESQL, MYSQL, TRINO, JDBC ->
          List.of("catalog", "bucket", "store", "refreshSeconds");
    };
  }

  /**
   * Describes a parse failure for the user. The JSON parser's own message is not used, because it
   * names Java classes and may quote a password.
   */
  private static String describe(JsonProcessingException failure) {
    if (failure instanceof UnrecognizedPropertyException unknown) {
      return "there is no setting " + unknown.getPropertyName();
    }
    if (failure instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
      return mapping.getPath().stream()
          .map(JsonMappingException.Reference::getFieldName)
          .filter(Objects::nonNull)
          .collect(Collectors.joining(".", "the value of ", " is not valid"));
    }
    return failure instanceof JsonMappingException
        ? "a required setting is missing"
        : "the text is not valid JSON";
  }

  /** Returns the server's host name or address, for any type. */
  public String serverHost() {
    if (!type.isDatabase()) {
      return hosts().getFirst();
    }
    return host == null ? JdbcUrl.parse(Objects.requireNonNull(jdbcUrl)).host() : host;
  }

  /** Returns every host that may receive the credentials. */
  List<String> hosts() {
    return type.isDatabase()
        ? List.of(serverHost())
        : endpoints().stream().map(url -> URI.create(url).getHost()).distinct().toList();
  }

  /** Returns the directories whose files may be read; empty for a database. */
  public List<StoreLocation> locations() {
    return catalog != null
        ? catalog.locations()
        : bucket != null ? List.of(bucket.root()) : List.of();
  }

  private List<String> endpoints() {
    return Stream.concat(
            catalog == null ? Stream.empty() : Stream.of(catalog.uri(), catalog.tokenEndpoint()),
            locations().stream().map(store::endpointOf).distinct().sorted())
        .toList();
  }

  /** Throws PERMISSION_DENIED unless the connection is a bucket that accepts exports. */
  public void requireWritable() {
    if (readOnly) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "the connection " + name + " is read-only",
          "Export to a connection of type Bucket that has readOnly: false.");
    }
  }

  /** Returns whether the tables of a schema appear in the catalog. */
  public boolean exposes(String schema) {
    return schemas.isEmpty() || schemas.contains(schema);
  }

  /** Returns a copy with other encrypted credentials, or with none. */
  public ConnectionSettings withCredentials(@Nullable String sealed) {
    return new ConnectionSettings(
        name,
        type,
        host,
        port,
        database,
        jdbcUrl,
        driverClass,
        secret,
        properties,
        schemas,
        connectionsMax,
        requireTls,
        rowsMax,
        timeoutSeconds,
        sealed,
        catalog,
        bucket,
        store,
        readOnly,
        refreshSeconds);
  }

  /**
   * Returns the settings that determine where and how the password is sent. Stored ciphertexts are
   * bound to this string, so its format must not change.
   */
  public String destination() {
    if (!type.isDatabase()) {
      return name + " " + type.text() + " " + String.join(" ", endpoints());
    }
    if (type == DatabaseType.JDBC) {
      return String.join(" ", name, type.text(), jdbcUrl, driverClass, String.valueOf(requireTls));
    }
    return String.join(
        " ",
        name,
        type.text(),
        host.toLowerCase(Locale.ROOT),
        String.valueOf(port),
        String.valueOf(requireTls));
  }

  /** Serializes the settings in the format that {@link #parseStored} reads. */
  public String toJson() {
    ObjectNode fields = JSON.valueToTree(this);
    fields.remove(inapplicableFields(type));
    if (readOnly) {
      fields.remove("readOnly");
    }
    return InternalJson.write(JSON, fields);
  }

  private static WeirException invalid(String message, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.INVALID_RESOURCE,
        message,
        "Write {\"type\": \"PostgreSQL\", \"host\": …, \"database\": …, \"secret\": …}.",
        cause);
  }
}
