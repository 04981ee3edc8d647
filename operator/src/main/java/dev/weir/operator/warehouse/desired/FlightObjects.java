package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.endpoint.FlightService;
import dev.weir.crds.warehouse.endpoint.FlightSettings;
import dev.weir.crds.warehouse.endpoint.FlightTls;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Derives the gateway's Flight SQL ports, certificate and Service. Has no side effects. */
public final class FlightObjects {
  private static final String PLAINTEXT_PORT = "flight-sql";
  private static final String TLS_PORT = "flight-sql-tls";
  private static final List<String> KEYS = List.of(TlsDirectory.CERTIFICATE, TlsDirectory.KEY);

  private FlightObjects() {}

  private static FlightSettings settings(Warehouse warehouse) {
    return Objects.requireNonNullElse(
        warehouse.getSpec().gateway().flight(), new FlightSettings(true, null));
  }

  private static String serviceName(WarehouseNames names) {
    return names.name() + "-flight";
  }

  /** Returns the name of the Secret with the certificate that the Warehouse's CA issues. */
  static String issuedSecret(WarehouseNames names) {
    return serviceName(names) + "-tls";
  }

  /** Returns the host names of the certificate to issue, or none if no certificate is needed. */
  static Set<String> issuedHosts(Warehouse warehouse) {
    FlightTls tls = settings(warehouse).tls();
    if (tls == null || tls.secretRef() != null) {
      return Set.of();
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    Set<String> hosts = new TreeSet<>(tls.dnsNames());
    String service = serviceName(names);
    hosts.addAll(
        List.of(
            service,
            service + "." + names.namespace(),
            names.host(service),
            names.host(service) + ".cluster.local"));
    return hosts;
  }

  /** Returns the user's certificate Secret, if the spec references one. */
  static List<RequiredSecret> requiredSecrets(Warehouse warehouse) {
    FlightTls tls = settings(warehouse).tls();
    return tls == null || tls.secretRef() == null
        ? List.of()
        : List.of(
            new RequiredSecret("spec.gateway.flight.tls.secretRef", tls.secretRef().name(), KEYS));
  }

  /** Adds the ports and the certificate to a gateway pod. */
  static void addTo(ComponentPodBuilder pod, Warehouse warehouse) {
    FlightSettings flight = settings(warehouse);
    if (flight.plaintext()) {
      pod.port(PLAINTEXT_PORT, PodEnvironment.FLIGHT_PORT);
    } else {
      pod.environment(PodEnvironment.FLIGHT_PLAINTEXT, "false");
    }
    FlightTls tls = flight.tls();
    if (tls != null) {
      pod.port(TLS_PORT, PodEnvironment.FLIGHT_TLS_PORT)
          .environment(PodEnvironment.FLIGHT_TLS_DIRECTORY, PodEnvironment.FLIGHT_TLS_FOLDER)
          .secretVolume(
              "flight-tls",
              PodEnvironment.FLIGHT_TLS_FOLDER,
              tls.secretRef() == null
                  ? issuedSecret(WarehouseNames.of(warehouse))
                  : tls.secretRef().name(),
              KEYS.stream().collect(Collectors.toMap(key -> key, key -> key)));
    }
  }

  /**
   * Returns the given ports of the gateway's own Service, and the plaintext port if it is served.
   */
  static Map<String, Integer> withPlaintextPort(Warehouse warehouse, Map<String, Integer> others) {
    Map<String, Integer> ports = new HashMap<>(others);
    if (settings(warehouse).plaintext()) {
      ports.put(PLAINTEXT_PORT, PodEnvironment.FLIGHT_PORT);
    }
    return ports;
  }

  /** Returns the ports that clients may reach: the given ones, and the TLS port if it is served. */
  static int[] withTlsPort(Warehouse warehouse, int... others) {
    IntStream tls =
        settings(warehouse).tls() == null
            ? IntStream.empty()
            : IntStream.of(PodEnvironment.FLIGHT_TLS_PORT);
    return IntStream.concat(IntStream.of(others), tls).toArray();
  }

  /** Returns the Service of the TLS port. It may be public, so it has only ports with TLS. */
  static List<HasMetadata> of(WarehouseModel model) {
    FlightTls tls = settings(model.warehouse()).tls();
    if (tls == null) {
      return List.of();
    }
    FlightService settings = tls.service();
    Map<String, Integer> ports = new HashMap<>(Map.of(TLS_PORT, PodEnvironment.FLIGHT_TLS_PORT));
    if (PostgresEndpoint.isExternal(model.warehouse())) {
      ports.put(PostgresEndpoint.PORT_NAME, PodEnvironment.POSTGRES_PORT);
    }
    Service service =
        (Service)
            Services.clusterIp(
                model.metadata(WarehouseNames.GATEWAY, serviceName(model.names())),
                model.labels().selector(WarehouseNames.GATEWAY),
                ports);
    return List.of(
        new ServiceBuilder(service)
            .editMetadata()
            .addToAnnotations(settings.annotations())
            .endMetadata()
            .editSpec()
            .withType(
                switch (settings.type()) {
                  case CLUSTER_IP -> "ClusterIP";
                  case NODE_PORT -> "NodePort";
                  case LOAD_BALANCER -> "LoadBalancer";
                })
            .withLoadBalancerSourceRanges(settings.loadBalancerSourceRanges())
            .endSpec()
            .build());
  }

  /** Returns the plaintext endpoint, or the TLS endpoint if plaintext is turned off. */
  public static @Nullable String url(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    return settings(warehouse).plaintext()
        ? "grpc://" + names.host(names.gateway()) + ":" + PodEnvironment.FLIGHT_PORT
        : tlsUrl(warehouse);
  }

  /** Returns the TLS endpoint, or null without TLS. */
  public static @Nullable String tlsUrl(Warehouse warehouse) {
    String host = tlsHost(warehouse);
    return host == null ? null : "grpc+tls://" + host + ":" + PodEnvironment.FLIGHT_TLS_PORT;
  }

  /**
   * Returns the host of the TLS Service, or null without TLS. For a NodePort Service it is the
   * in-cluster name, because the ports on the nodes differ.
   */
  static @Nullable String tlsHost(Warehouse warehouse) {
    FlightTls tls = settings(warehouse).tls();
    if (tls == null) {
      return null;
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    boolean external =
        !tls.dnsNames().isEmpty() && tls.service().type() != FlightService.Type.NODE_PORT;
    return external ? tls.dnsNames().getFirst() : names.host(serviceName(names));
  }
}
