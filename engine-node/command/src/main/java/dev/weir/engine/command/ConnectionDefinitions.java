package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.ConnectionCommand.CredentialSource;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.CredentialCipher;
import dev.weir.engine.federation.lake.ConnectionCredentials;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a connection's settings from a statement, with its encrypted credentials. Thread-safe. */
final class ConnectionDefinitions {
  private final ConnectionStore connections;
  private final CredentialCipher cipher;

  ConnectionDefinitions(ConnectionStore connections, CredentialCipher cipher) {
    this.connections = connections;
    this.cipher = cipher;
  }

  /**
   * Validates a statement that is about to be prepared or stored in the job queue, so that no
   * password is ever stored with it.
   */
  static void requireStorable(ConnectionCommand command, Caller caller) {
    if (command instanceof ConnectionCommand.CreateConnection create) {
      TableAccess.requireAdmin(caller, command.kind());
      requireStorable(create.name(), create.settings(), create.credentials());
    } else if (command instanceof ConnectionCommand.TestConnection test
        && test.settings() != null) {
      TableAccess.requireAdmin(caller, command.kind());
      requireStorable(test.name(), test.settings(), test.credentials());
    }
  }

  private static void requireStorable(String name, String json, CredentialSource source) {
    var unused = ConnectionSettings.parse(name, json);
    if (source == CredentialSource.PARAMETERS) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a statement with credentials cannot be prepared or run in the background",
          "Use Administration > Connections, or PUT /api/v1/connections/" + name + ".");
    }
  }

  /**
   * Parses and validates the settings, and adds the credentials.
   *
   * @throws WeirException INVALID_RESOURCE, BAD_REQUEST
   */
  ConnectionSettings build(
      String name, String json, CredentialSource source, QueryContext context) {
    ConnectionSettings settings = ConnectionSettings.parse(name, json);
    if (source != CredentialSource.NONE && settings.secret() != null) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "a connection cannot have both a secret and stored credentials",
          "Remove the setting secret or the CREDENTIALS clause.");
    }
    return switch (source) {
      case NONE -> settings;
      case PARAMETERS ->
          settings.type().isDatabase()
              ? cipher.seal(settings, parameters(context.request().parameters()))
              : cipher.seal(
                  settings,
                  keys(name, context.request().parameters()),
                  connections.find(name).orElse(null));
      case STORED -> withStoredCredentials(settings);
    };
  }

  private static CredentialCipher.Credentials parameters(List<@Nullable Object> values) {
    if (values.size() == 2
        && values.getFirst() instanceof String username
        && values.getLast() instanceof String password) {
      return new CredentialCipher.Credentials(username, password);
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "CREDENTIALS (?, ?) needs two string parameters",
        "Pass the user name and the password.");
  }

  private static ConnectionCredentials keys(String name, List<@Nullable Object> values) {
    if (values.size() == 1 && values.getFirst() instanceof String json) {
      return ConnectionCredentials.parse(name, json);
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "a catalog or bucket needs CREDENTIALS (?) with one string parameter",
        "Pass a JSON object with keys such as accessKey and secretKey.");
  }

  private ConnectionSettings withStoredCredentials(ConnectionSettings settings) {
    return connections
        .find(settings.name())
        .filter(stored -> stored.destination().equals(settings.destination()))
        .map(ConnectionSettings::credentials)
        .map(settings::withCredentials)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.INVALID_RESOURCE,
                    "the connection "
                        + settings.name()
                        + " has no stored credentials for "
                        + switch (settings.type()) {
                          case ICEBERG, BUCKET -> "these endpoints";
                          case JDBC -> "this URL, driver and TLS setting";
                          case POSTGRESQL, MYSQL, TRINO -> "this type, host, port and TLS setting";
                        },
                    settings.type().isDatabase()
                        ? "Enter the user name and the password again."
                        : "Enter the credentials again."));
  }
}
