package dev.weir.engine.federation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.JdbcUrl;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a connection to an external database. They name the secret that holds the
 * credentials or contain them encrypted, so they are safe to store.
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
    @Nullable String credentials) {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final ObjectNode DEFAULTS =
      JSON.createObjectNode()
          .put("connectionsMax", 4)
          .put("requireTls", true)
          .put("rowsMax", 10_000_000)
          .put("timeoutSeconds", 300);

  public ConnectionSettings {
    properties = properties == null ? Map.of() : Map.copyOf(properties);
    schemas = schemas == null ? List.of() : List.copyOf(schemas);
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
      ConnectionGuard.check(settings);
      return settings;
    } catch (JsonProcessingException e) {
      throw invalid("invalid connection settings: " + describe(e), null);
    }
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
      return "the value of " + mapping.getPath().getFirst().getFieldName() + " is not valid";
    }
    return failure instanceof JsonMappingException
        ? "a required setting is missing"
        : "the text is not valid JSON";
  }

  /** Returns the server's host name or address, for any type. */
  public String serverHost() {
    return host == null ? JdbcUrl.parse(Objects.requireNonNull(jdbcUrl)).host() : host;
  }

  /** Returns whether the tables of a schema appear in the catalog. */
  boolean exposes(String schema) {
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
        sealed);
  }

  /**
   * Returns the settings that determine where and how the password is sent. Stored ciphertexts are
   * bound to this string, so its format must not change.
   */
  public String destination() {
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
    return InternalJson.write(JSON, this);
  }

  private static WeirException invalid(String message, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.INVALID_RESOURCE,
        message,
        "Write {\"type\": \"PostgreSQL\", \"host\": …, \"database\": …, \"secret\": …}.",
        cause);
  }
}
