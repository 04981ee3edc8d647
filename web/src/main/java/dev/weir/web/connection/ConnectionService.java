package dev.weir.web.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.SqlText;
import dev.weir.web.api.catalog.ConnectionProperties;
import dev.weir.web.api.catalog.ConnectionRequest;
import dev.weir.web.api.catalog.ConnectionResponse;
import dev.weir.web.api.catalog.ConnectionTest;
import dev.weir.web.session.Administrators;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages connections by running the gateway's statements, which validate, encrypt and audit. The
 * credentials travel as parameters, which are never recorded. For administrators only. Thread-safe.
 */
public final class ConnectionService {
  private static final String OPERATION = "manage connections";
  private static final int LISTED_MAX = 10_000;
  private static final int CREDENTIAL_LENGTH_MAX = 4_096;
  private static final int SETTINGS_LENGTH_MAX = 32_768;
  private static final int PORT_MAX = 65_535;

  private final QueryGateway gateway;

  public ConnectionService(QueryGateway gateway) {
    this.gateway = gateway;
  }

  /** Lists all connections, sorted by name. */
  public List<ConnectionResponse> list(Caller caller) {
    Administrators.require(caller, OPERATION);
    return run(caller, "SHOW CONNECTIONS", List.of())
        .valueStream()
        .map(ConnectionService::toResponse)
        .toList();
  }

  private static ConnectionResponse toResponse(JsonNode row) {
    ObjectNode settings =
        (ObjectNode) InternalJson.readTree(JsonMappers.STRICT, row.path(6).asText());
    return new ConnectionResponse(
        row.path(0).asText(),
        InternalJson.read(
            JsonMappers.STRICT,
            settings.remove(List.of("name", "secret")),
            ConnectionProperties.class),
        row.path(4).textValue(),
        row.path(5).asBoolean());
  }

  /**
   * Stores a connection and adds its tables to the catalog. Nothing is stored unless the database
   * can be reached.
   *
   * @param onlyNew whether to fail with ALREADY_EXISTS instead of replacing a connection
   * @throws WeirException BAD_REQUEST, INVALID_RESOURCE, or the failure of the database
   */
  public ConnectionTest put(
      Caller caller, String name, @Nullable ConnectionRequest request, boolean onlyNew) {
    Optional<ConnectionResponse> existing = find(caller, name);
    if (existing.isPresent() && onlyNew) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "The connection '" + name + "' already exists.",
          "Choose another name.");
    }
    existing.ifPresent(ConnectionService::requireEditable);
    return reach(caller, existing.isPresent() ? "CREATE OR REPLACE" : "CREATE", name, request);
  }

  /** Reaches the database with settings that are not stored. Fails like {@link #put}. */
  public ConnectionTest check(Caller caller, String name, @Nullable ConnectionRequest request) {
    Administrators.require(caller, OPERATION);
    return reach(caller, "TEST", name, request);
  }

  /** Reaches the database of a stored connection, and refreshes its tables in the catalog. */
  public ConnectionTest test(Caller caller, String name) {
    Administrators.require(caller, OPERATION);
    return toTest(run(caller, "TEST CONNECTION " + SqlText.name(name), List.of()));
  }

  /**
   * Deletes a connection with its credentials. The external database is unchanged.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; BAD_REQUEST if it is not editable
   */
  public void delete(Caller caller, String name) {
    find(caller, name).ifPresent(ConnectionService::requireEditable);
    JsonNode unused = run(caller, "DROP CONNECTION " + SqlText.name(name), List.of());
  }

  private Optional<ConnectionResponse> find(Caller caller, String name) {
    return list(caller).stream().filter(each -> each.name().equals(name)).findFirst();
  }

  private static void requireEditable(ConnectionResponse connection) {
    if (!connection.editable()) {
      throw invalid(
          "A Connection resource or a SQL statement defines the connection '"
              + connection.name()
              + "'.",
          "Change or delete it there.");
    }
  }

  private ConnectionTest reach(
      Caller caller, String verb, String name, @Nullable ConnectionRequest request) {
    if (request == null || request.settings() == null) {
      throw invalid("The request has no 'settings'.", "Send at least the type, host and database.");
    }
    List<@Nullable Object> credentials = credentials(request);
    String sql =
        "%s CONNECTION %s AS %s %s"
            .formatted(
                verb,
                SqlText.name(name),
                SqlText.string(toJson(request.settings())),
                credentials.isEmpty()
                    ? "KEEP CREDENTIALS"
                    : credentials.size() == 1 ? "CREDENTIALS (?)" : "CREDENTIALS (?, ?)");
    return toTest(run(caller, sql, credentials));
  }

  private static String toJson(ConnectionProperties settings) {
    if (settings.port() != null && (settings.port() < 1 || settings.port() > PORT_MAX)) {
      throw invalid("The port is out of range.", "Specify a port from 1 to " + PORT_MAX + ".");
    }
    String json = JsonMappers.STRICT.valueToTree(settings).toString();
    if (json.length() > SETTINGS_LENGTH_MAX) {
      throw invalid(
          "The settings have more than " + SETTINGS_LENGTH_MAX + " characters.",
          "List fewer schemas or properties.");
    }
    return json;
  }

  private static List<@Nullable Object> credentials(ConnectionRequest request) {
    String username = request.username();
    String password = request.password();
    boolean database = request.settings().catalog() == null && request.settings().bucket() == null;
    if (database ? request.credentials() != null : username != null || password != null) {
      throw invalid(
          "The credentials do not fit the type of the connection.",
          "Send 'username' and 'password' for a database, and 'credentials' for a catalog or bucket.");
    }
    if (request.credentials() != null) {
      return List.of(InternalJson.write(JsonMappers.STRICT, request.credentials()));
    }
    if (username == null && password == null) {
      return List.of();
    }
    if (username == null
        || username.isEmpty()
        || password == null
        || Math.max(username.length(), password.length()) > CREDENTIAL_LENGTH_MAX) {
      throw invalid(
          "The credentials are incomplete or too long.",
          "Send both 'username' and 'password', with at most "
              + CREDENTIAL_LENGTH_MAX
              + " characters each, or neither to keep the stored ones.");
    }
    return List.of(username, password);
  }

  private JsonNode run(Caller caller, String sql, List<@Nullable Object> parameters) {
    QueryRequest request = QueryRequest.of(caller, sql, Origin.WEB).withParameters(parameters);
    return gateway.runForJson(request).readJsonRows(JsonMappers.STRICT, LISTED_MAX);
  }

  private static ConnectionTest toTest(JsonNode rows) {
    return new ConnectionTest(rows.path(0).path(0).asText(), rows.path(0).path(1).asLong());
  }

  private static WeirException invalid(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
