package dev.weir.config;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.PostgresConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives the port of the PostgreSQL protocol from the settings. */
public final class PostgresPort {
  private static final int PORT_MAX = 65_535;
  private static final int CONNECTIONS_LIMIT = 100_000;

  private PostgresPort() {}

  /**
   * Returns the configuration of the PostgreSQL server. A port that is derived from a very high
   * Flight SQL port can be out of range.
   *
   * @param host the default interface
   * @param componentTls the directory of the gateway's own certificate, which serves if no other is
   *     configured; null if it has none
   */
  public static PostgresConfig of(ServerConfig config, String host, @Nullable Path componentTls) {
    ServerConfig.Postgres postgres = config.postgres();
    int flight = config.flight().port();
    int distance = PodEnvironment.POSTGRES_PORT - PodEnvironment.FLIGHT_PORT;
    return new PostgresConfig(
        postgres.host().orElse(host),
        postgres.port().orElse(flight == 0 ? 0 : flight + distance),
        postgres
            .tlsDirectory()
            .orElse(
                componentTls != null ? componentTls : config.flight().tlsDirectory().orElse(null)),
        postgres.allowCleartext().orElse("").equals("true"),
        postgres.connectionsMax().orElse(PostgresConfig.CONNECTIONS_MAX));
  }

  static List<String> findProblems(ServerConfig.Postgres postgres) {
    List<String> problems = new ArrayList<>();
    if (!postgres.allowCleartext().orElse("false").matches("true|false")) {
      problems.add(PodEnvironment.POSTGRES_ALLOW_CLEARTEXT + " must be true or false");
    }
    int port = postgres.port().orElse(0);
    if (port < 0 || port > PORT_MAX) {
      problems.add("WEIR_POSTGRES_PORT must be between 0 and " + PORT_MAX);
    }
    int connections = postgres.connectionsMax().orElse(1);
    if (connections < 1 || connections > CONNECTIONS_LIMIT) {
      problems.add(
          PodEnvironment.POSTGRES_CONNECTIONS_MAX + " must be between 1 and " + CONNECTIONS_LIMIT);
    }
    return problems;
  }
}
