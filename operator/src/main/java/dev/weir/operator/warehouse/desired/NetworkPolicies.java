package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the NetworkPolicies that restrict access to internal ports, which trust their callers.
 * Client-facing ports are not restricted here, because they require user tokens. They are the web
 * port, the Iceberg REST port, and all gateway ports except the internal one. Has no side effects.
 */
public final class NetworkPolicies {
  private NetworkPolicies() {}

  static List<HasMetadata> of(WarehouseModel model) {
    WarehouseNames names = model.names();
    Labels labels = model.labels();
    List<HasMetadata> policies = new ArrayList<>();
    policies.add(
        ingressPolicy(
            model.metadata(WarehouseNames.META, names.meta()),
            labels.selector(WarehouseNames.META),
            List.of(
                from(
                    List.of(
                        component(labels, WarehouseNames.GATEWAY),
                        component(labels, WarehouseNames.WEB),
                        component(labels, WarehouseNames.WORKER),
                        component(labels, WarehouseNames.COMPUTE),
                        component(labels, WarehouseNames.META),
                        component(labels, WarehouseNames.BACKUP),
                        component(labels, WarehouseNames.RESTORE),
                        operator(model.config().namespace())),
                    PodEnvironment.META_PORT),
                from(List.of(), PodEnvironment.HTTP_PORT, PodEnvironment.HTTPS_PORT),
                from(List.of(component(labels, WarehouseNames.META)), PodEnvironment.RAFT_PORT))));
    policies.add(
        ingressPolicy(
            model.metadata(WarehouseNames.GATEWAY, names.gateway()),
            labels.selector(WarehouseNames.GATEWAY),
            List.of(
                from(
                    List.of(
                        component(labels, WarehouseNames.WEB),
                        component(labels, WarehouseNames.WORKER),
                        operator(model.config().namespace())),
                    PodEnvironment.INTERNAL_PORT),
                from(
                    List.of(component(labels, WarehouseNames.TRINO_COORDINATOR)),
                    PodEnvironment.HTTPS_PORT),
                from(
                    List.of(),
                    FlightObjects.withTlsPort(
                        model.warehouse(),
                        PodEnvironment.HTTP_PORT,
                        PodEnvironment.FLIGHT_PORT,
                        PodEnvironment.POSTGRES_PORT,
                        PodEnvironment.SCALER_PORT)))));
    if (ManagedServices.runsStorage(model.warehouse())) {
      policies.add(
          ingressPolicy(
              model.metadata(WarehouseNames.STORAGE, names.storage()),
              labels.selector(WarehouseNames.STORAGE),
              List.of(
                  from(
                      Stream.of(
                              WarehouseNames.META,
                              WarehouseNames.GATEWAY,
                              WarehouseNames.COMPUTE,
                              WarehouseNames.TRINO_COORDINATOR,
                              WarehouseNames.TRINO_WORKER,
                              WarehouseNames.WEB,
                              WarehouseNames.WORKER,
                              WarehouseNames.BACKUP,
                              WarehouseNames.RESTORE,
                              WarehouseNames.STORAGE)
                          .map(component -> component(labels, component))
                          .toList(),
                      WarehouseNames.STORAGE_PORT))));
    }
    if (ManagedServices.runsDatabase(model.warehouse())) {
      policies.add(
          ingressPolicy(
              model.metadata(WarehouseNames.DATABASE, names.database()),
              labels.selector(WarehouseNames.DATABASE),
              List.of(
                  from(
                      List.of(
                          component(labels, WarehouseNames.META),
                          component(labels, WarehouseNames.GATEWAY),
                          component(labels, WarehouseNames.WEB),
                          component(labels, WarehouseNames.WORKER),
                          component(labels, WarehouseNames.BACKUP),
                          component(labels, WarehouseNames.RESTORE),
                          operator(model.config().namespace())),
                      WarehouseNames.DATABASE_PORT))));
    }
    if (ManagedServices.redis(model.warehouse()) != null) {
      List<NetworkPolicyPeer> clients =
          new ArrayList<>(
              List.of(
                  component(labels, WarehouseNames.WEB),
                  component(labels, WarehouseNames.WORKER),
                  operator(model.config().namespace())));
      if (CachePodSettings.usesQueueRedis(model.warehouse())) {
        clients.add(component(labels, WarehouseNames.GATEWAY));
      }
      policies.add(
          ingressPolicy(
              model.metadata(WarehouseNames.REDIS, names.redis()),
              labels.selector(WarehouseNames.REDIS),
              List.of(from(clients, WarehouseNames.REDIS_PORT))));
    }
    if (ManagedServices.search(model.warehouse()) != null) {
      policies.add(
          ingressPolicy(
              model.metadata(WarehouseNames.SEARCH, names.search()),
              labels.selector(WarehouseNames.SEARCH),
              List.of(
                  from(
                      List.of(component(labels, WarehouseNames.WEB)),
                      WarehouseNames.SEARCH_PORT))));
    }
    return policies;
  }

  /**
   * Returns the policy for compute nodes. Allows queries from gateways, file requests from other
   * compute nodes, and probes and metrics from anywhere.
   */
  public static HasMetadata compute(ObjectMeta metadata, Labels labels) {
    return ingressPolicy(
        metadata,
        labels.selector(WarehouseNames.COMPUTE),
        List.of(
            from(
                List.of(
                    component(labels, WarehouseNames.GATEWAY),
                    component(labels, WarehouseNames.COMPUTE)),
                PodEnvironment.COMPUTE_PORT),
            from(List.of(), PodEnvironment.HTTP_PORT)));
  }

  /**
   * Returns the policy for the coordinator or the workers of a Trino cluster. Allows calls from the
   * cluster's own pods and, for the coordinator, from gateways.
   */
  public static HasMetadata trino(ObjectMeta metadata, Labels labels, String component) {
    List<NetworkPolicyPeer> callers = new ArrayList<>();
    if (component.equals(WarehouseNames.TRINO_COORDINATOR)) {
      callers.add(component(labels, WarehouseNames.GATEWAY));
    }
    callers.add(pods(labels.selector(WarehouseNames.TRINO_COORDINATOR)));
    callers.add(pods(labels.selector(WarehouseNames.TRINO_WORKER)));
    return ingressPolicy(
        metadata, labels.selector(component), List.of(from(callers, PodEnvironment.HTTPS_PORT)));
  }

  private static HasMetadata ingressPolicy(
      ObjectMeta metadata, Map<String, String> pods, List<NetworkPolicyIngressRule> rules) {
    return new NetworkPolicyBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(pods)
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .withIngress(rules)
        .endSpec()
        .build();
  }

  private static NetworkPolicyIngressRule from(List<NetworkPolicyPeer> peers, int... ports) {
    return new NetworkPolicyIngressRuleBuilder()
        .withFrom(peers)
        .withPorts(IntStream.of(ports).mapToObj(NetworkPolicies::port).toList())
        .build();
  }

  private static NetworkPolicyPort port(int number) {
    return new NetworkPolicyPortBuilder().withProtocol("TCP").withNewPort(number).build();
  }

  private static NetworkPolicyPeer component(Labels labels, String component) {
    return pods(labels.ofWarehouse(component));
  }

  private static NetworkPolicyPeer pods(Map<String, String> selector) {
    return new NetworkPolicyPeerBuilder()
        .withNewPodSelector()
        .withMatchLabels(selector)
        .endPodSelector()
        .build();
  }

  private static NetworkPolicyPeer operator(String namespace) {
    return new NetworkPolicyPeerBuilder()
        .withNewNamespaceSelector()
        .addToMatchLabels("kubernetes.io/metadata.name", namespace)
        .endNamespaceSelector()
        .withNewPodSelector()
        .addToMatchLabels("app.kubernetes.io/name", Labels.OPERATOR)
        .endPodSelector()
        .build();
  }
}
