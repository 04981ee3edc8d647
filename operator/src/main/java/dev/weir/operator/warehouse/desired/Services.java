package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds Services. Each Service port has the same name and number as the container port. Has no
 * side effects.
 */
public final class Services {
  /**
   * The protocols of the ports that a service mesh would otherwise infer from their names or
   * traffic. The object store is opaque, because a proxy that rewrites a request breaks its
   * signature. Flight SQL is omitted: it may use TLS or not, and meshes detect both.
   */
  private static final Map<Integer, String> APP_PROTOCOLS =
      Map.of(
          PodEnvironment.META_PORT, "tls",
          PodEnvironment.RAFT_PORT, "tls",
          PodEnvironment.COMPUTE_PORT, "tls",
          PodEnvironment.INTERNAL_PORT, "tls",
          PodEnvironment.POSTGRES_PORT, "tcp",
          WarehouseNames.STORAGE_PORT, "tcp",
          WarehouseNames.DATABASE_PORT, "tcp",
          WarehouseNames.REDIS_PORT, "tcp");

  private Services() {}

  /**
   * Returns the headless Service of all compute nodes. Weir calls the nodes by IP address, but a
   * service mesh secures such calls only if a Service lists the address.
   */
  static HasMetadata computeNodes(WarehouseModel model) {
    return headless(
        model.metadata(WarehouseNames.COMPUTE, model.names().name() + "-compute-nodes"),
        model.labels().ofWarehouse(WarehouseNames.COMPUTE),
        Map.of("query", PodEnvironment.COMPUTE_PORT));
  }

  /** Returns a ClusterIP Service that balances across the ready pods. */
  public static HasMetadata clusterIp(
      ObjectMeta metadata, Map<String, String> selector, Map<String, Integer> ports) {
    return new ServiceBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withType("ClusterIP")
        .withSelector(selector)
        .withPorts(ports(ports))
        .endSpec()
        .build();
  }

  /**
   * Returns a headless Service that includes unready and terminating pods. StatefulSet pods also
   * get individual DNS names.
   */
  static HasMetadata headless(
      ObjectMeta metadata, Map<String, String> selector, Map<String, Integer> ports) {
    return addresses(metadata, selector, ports, true);
  }

  /** Returns a headless Service of the ready pods, for client-side load balancing. */
  public static HasMetadata headlessReady(
      ObjectMeta metadata, Map<String, String> selector, Map<String, Integer> ports) {
    // Pass null rather than false: the API server omits false, so the object would always appear to
    // have drifted.
    return addresses(metadata, selector, ports, null);
  }

  private static HasMetadata addresses(
      ObjectMeta metadata,
      Map<String, String> selector,
      Map<String, Integer> ports,
      @Nullable Boolean alsoNotReady) {
    return new ServiceBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withClusterIP("None")
        .withPublishNotReadyAddresses(alsoNotReady)
        .withSelector(selector)
        .withPorts(ports(ports))
        .endSpec()
        .build();
  }

  private static List<ServicePort> ports(Map<String, Integer> ports) {
    return ports.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(
            port ->
                new ServicePortBuilder()
                    .withName(port.getKey())
                    .withProtocol("TCP")
                    .withAppProtocol(APP_PROTOCOLS.get(port.getValue()))
                    .withPort(port.getValue())
                    .withNewTargetPort(port.getKey())
                    .build())
        .toList();
  }
}
