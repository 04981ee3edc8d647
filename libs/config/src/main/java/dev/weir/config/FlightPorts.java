package dev.weir.config;

import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.config.PodEnvironment;
import java.util.ArrayList;
import java.util.List;

/** Derives the Flight SQL ports from the settings. */
public final class FlightPorts {
  private static final int PORT_MAX = 65_535;

  private FlightPorts() {}

  /**
   * Returns the configuration of the Flight SQL server.
   *
   * @param host the default interface of both ports
   */
  public static FlightConfig of(ServerConfig.Flight flight, String host) {
    FlightConfig config = FlightConfig.defaults(flight.port()).withHost(host);
    return flight
        .tlsDirectory()
        .map(
            directory ->
                config.withTls(
                    new FlightConfig.Tls(flight.tlsHost().orElse(host), tlsPort(flight), directory),
                    isPlaintextServed(flight)))
        .orElse(config);
  }

  private static int tlsPort(ServerConfig.Flight flight) {
    return flight.tlsPort().orElse(flight.port() == 0 ? 0 : flight.port() + 1);
  }

  private static boolean isPlaintextServed(ServerConfig.Flight flight) {
    return !flight.plaintext().orElse("").equals("false");
  }

  static List<String> findProblems(ServerConfig.Flight flight) {
    List<String> problems = new ArrayList<>();
    if (flight.port() < 0 || flight.port() > PORT_MAX) {
      problems.add("WEIR_FLIGHT_PORT must be between 0 and " + PORT_MAX);
    }
    if (!flight.plaintext().orElse("true").matches("true|false")) {
      problems.add(PodEnvironment.FLIGHT_PLAINTEXT + " must be true or false");
    }
    if (flight.tlsDirectory().isPresent()) {
      if (tlsPort(flight) < 0 || tlsPort(flight) > PORT_MAX) {
        problems.add("WEIR_FLIGHT_TLS_PORT must be between 0 and " + PORT_MAX);
      }
    } else if (!isPlaintextServed(flight)
        || flight.tlsPort().isPresent()
        || flight.tlsHost().isPresent()) {
      problems.add("the TLS settings of Flight SQL require " + PodEnvironment.FLIGHT_TLS_DIRECTORY);
    }
    return problems;
  }
}
