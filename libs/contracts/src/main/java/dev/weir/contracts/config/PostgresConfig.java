package dev.weir.contracts.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a gateway's server of the PostgreSQL protocol.
 *
 * @param host address to listen on
 * @param port port to listen on; 0 for any free port
 * @param tlsDirectory holds {@code tls.crt} and {@code tls.key}, which may be replaced at any time;
 *     null to refuse requests for TLS
 * @param allowCleartext whether a client that is not on the loopback interface may send its token
 *     without TLS
 * @param connectionsMax maximum number of signed-in connections; further ones are rejected
 * @param signInMillisMax how long a connection may take to sign in
 * @param stalledMillisMax how long a client may stop in the middle of a result, a message or a COPY
 */
public record PostgresConfig(
    String host,
    int port,
    @Nullable Path tlsDirectory,
    boolean allowCleartext,
    int connectionsMax,
    long signInMillisMax,
    long stalledMillisMax) {

  /** The default of {@code connectionsMax}. */
  public static final int CONNECTIONS_MAX = 1_000;

  /** Creates a configuration with the default timeouts. */
  public PostgresConfig(
      String host,
      int port,
      @Nullable Path tlsDirectory,
      boolean allowCleartext,
      int connectionsMax) {
    this(host, port, tlsDirectory, allowCleartext, connectionsMax, 30_000, 600_000);
  }

  /** Returns the defaults for standalone mode, which listen on the loopback address. */
  public static PostgresConfig defaults(int port) {
    return new PostgresConfig("127.0.0.1", port, null, false, CONNECTIONS_MAX);
  }
}
