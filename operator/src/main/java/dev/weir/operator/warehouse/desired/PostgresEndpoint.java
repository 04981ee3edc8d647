package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.endpoint.PostgresProtocol;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Objects;

/** Derives the gateway's port of the PostgreSQL protocol and its URL. Has no side effects. */
public final class PostgresEndpoint {
  /** Not {@code postgres}, which the database proxy in a pod template may already use. */
  static final String PORT_NAME = "postgres-wire";

  private PostgresEndpoint() {}

  private static PostgresProtocol settings(Warehouse warehouse) {
    return Objects.requireNonNullElse(
        warehouse.getSpec().gateway().postgres(), PostgresProtocol.DEFAULT);
  }

  /** Returns whether the Service and the certificate of Flight SQL over TLS serve the port. */
  static boolean isExternal(Warehouse warehouse) {
    return settings(warehouse).external();
  }

  /** Adds the port and the settings that differ from the server's defaults to a gateway pod. */
  static void addTo(ComponentPodBuilder pod, Warehouse warehouse) {
    PostgresProtocol postgres = settings(warehouse);
    int connections = postgres.connectionsMax();
    pod.port(PORT_NAME, PodEnvironment.POSTGRES_PORT)
        .environment(
            PodEnvironment.POSTGRES_ALLOW_CLEARTEXT, postgres.allowCleartext() ? "true" : null)
        .environment(
            PodEnvironment.POSTGRES_TLS_DIRECTORY,
            postgres.external() ? PodEnvironment.FLIGHT_TLS_FOLDER : null)
        .environment(
            PodEnvironment.POSTGRES_CONNECTIONS_MAX,
            connections == PostgresConfig.CONNECTIONS_MAX ? null : Integer.toString(connections));
  }

  /** Returns the endpoint, by a host name that its certificate covers. */
  public static String url(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    String external = isExternal(warehouse) ? FlightObjects.tlsHost(warehouse) : null;
    String host = Objects.requireNonNullElse(external, names.host(names.gateway()));
    return "postgresql://" + host + ":" + PodEnvironment.POSTGRES_PORT + "/postgres";
  }
}
