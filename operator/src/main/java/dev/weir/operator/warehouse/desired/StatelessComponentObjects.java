package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.warehouse.GatewaySettings;
import dev.weir.crds.warehouse.WebSettings;
import dev.weir.crds.warehouse.WorkerSettings;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.pod.PodDefaults;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the objects of the stateless components: gateway, web and workers. Has no side effects.
 */
final class StatelessComponentObjects {
  private static final PodDefaults GATEWAY = new PodDefaults("250m", "1536Mi");

  /**
   * The default resources of a web pod. CPU is shared in proportion to requests, so with a smaller
   * request a starting compute node on the same machine would starve the web pod.
   */
  private static final PodDefaults WEB = new PodDefaults("250m", "768Mi");

  /**
   * The number of jobs that a worker runs concurrently. A web server runs fewer, because it also
   * serves users.
   */
  private static final String JOBS_PER_WORKER = "4";

  /**
   * The termination grace period of a gateway: the time to drain its queries, plus the preStop
   * delay and the time to shut down.
   */
  private static final long GATEWAY_GRACE_SECONDS = PodEnvironment.GATEWAY_DRAIN_SECONDS + 30;

  private static final long WEB_GRACE_SECONDS = PodEnvironment.WEB_DRAIN_SECONDS + 20;

  private StatelessComponentObjects() {}

  static List<HasMetadata> gateway(WarehouseModel model) {
    WarehouseNames names = model.names();
    GatewaySettings gateway = model.spec().gateway();
    ComponentPodBuilder pod =
        WeirPods.of(WarehouseNames.GATEWAY, model, gateway.pod())
            .defaults(GATEWAY)
            .graceSeconds(GATEWAY_GRACE_SECONDS)
            .environment(PodEnvironment.META_TARGET, names.metaTarget())
            .environment(PodEnvironment.META_URL, names.metaUrl())
            .environment(PodEnvironment.GATEWAY_ALL_TARGET, names.gatewayAllTarget())
            .environment(PodEnvironment.COMPUTE_NAME, names.computeName());
    FlightObjects.addTo(pod, model.warehouse());
    PostgresEndpoint.addTo(pod, model.warehouse());
    pod.port("parts", PodEnvironment.INTERNAL_PORT)
        .port("scaler", PodEnvironment.SCALER_PORT)
        .port("https", PodEnvironment.HTTPS_PORT);
    model.storage().addTo(pod);
    DatabaseSettings.of(model.warehouse()).addTo(pod);
    CachePodSettings.addToGateway(pod, model.warehouse());
    WeirPods.mountConnections(pod, model.warehouse());
    List<HasMetadata> objects = new ArrayList<>();
    objects.add(
        Services.headlessReady(
            model.metadata(WarehouseNames.GATEWAY, names.gatewayPods()),
            model.labels().selector(WarehouseNames.GATEWAY),
            Map.of("parts", PodEnvironment.INTERNAL_PORT)));
    objects.add(
        Services.headless(
            model.metadata(WarehouseNames.GATEWAY, names.gatewayAll()),
            model.labels().selector(WarehouseNames.GATEWAY),
            // A service mesh secures a forwarded cancel request only if a Service lists the port.
            Map.of(
                "parts",
                PodEnvironment.INTERNAL_PORT,
                PostgresEndpoint.PORT_NAME,
                PodEnvironment.POSTGRES_PORT)));
    objects.addAll(
        deploymentObjects(
            model,
            WarehouseNames.GATEWAY,
            names.gateway(),
            gateway.replicas(),
            pod,
            FlightObjects.withPlaintextPort(
                model.warehouse(),
                Map.of(
                    "http",
                    PodEnvironment.HTTP_PORT,
                    "https",
                    PodEnvironment.HTTPS_PORT,
                    PostgresEndpoint.PORT_NAME,
                    PodEnvironment.POSTGRES_PORT,
                    "scaler",
                    PodEnvironment.SCALER_PORT))));
    return objects;
  }

  static List<HasMetadata> web(WarehouseModel model) {
    WebSettings web = model.spec().web();
    ComponentPodBuilder pod =
        webPod(WarehouseNames.WEB, model, web.pod())
            .environment(PodEnvironment.JOBS_MAX, model.workers() == 0 ? null : "0")
            .port("https", PodEnvironment.HTTPS_PORT);
    return deploymentObjects(
        model,
        WarehouseNames.WEB,
        model.names().web(),
        web.replicas(),
        pod,
        Map.of("http", PodEnvironment.HTTP_PORT, "https", PodEnvironment.HTTPS_PORT));
  }

  /** Returns the objects of dedicated worker pods, or none if the web pods run the jobs. */
  static List<HasMetadata> workers(WarehouseModel model) {
    WorkerSettings worker = model.spec().worker();
    if (worker == null || model.workers() == 0) {
      return List.of();
    }
    ComponentPodBuilder pod =
        webPod(WarehouseNames.WORKER, model, worker.pod())
            .environment(PodEnvironment.JOBS_MAX, JOBS_PER_WORKER);
    return deploymentObjects(
        model, WarehouseNames.WORKER, model.names().worker(), model.workers(), pod, Map.of());
  }

  private static ComponentPodBuilder webPod(
      String role, WarehouseModel model, PodSettings settings) {
    WarehouseNames names = model.names();
    ComponentPodBuilder pod =
        WeirPods.of(role, model, settings)
            .defaults(WEB)
            .graceSeconds(WEB_GRACE_SECONDS)
            .environment(PodEnvironment.META_TARGET, names.metaTarget())
            .environment(PodEnvironment.META_URL, names.metaUrl())
            .environment(PodEnvironment.GATEWAY_TARGET, names.gatewayTarget())
            .environment(PodEnvironment.GATEWAY_ALL_TARGET, names.gatewayAllTarget())
            .environment(PodEnvironment.WEB_DRAIN, PodEnvironment.WEB_DRAIN_SECONDS + "S")
            .environment(PodEnvironment.PUBLIC_URL, IngressObjects.publicUrl(model.warehouse()));
    if (role.equals(WarehouseNames.WEB)
        && IngressObjects.externalUrl(model.warehouse()).isPresent()) {
      pod.environment(PodEnvironment.TRUSTED_PROXIES, IngressObjects.PROXY_NETWORKS);
    }
    if (role.equals(WarehouseNames.WEB)) {
      RepositoryPodSettings.addTo(pod, model.spec());
    }
    DatabaseSettings.of(model.warehouse()).addTo(pod);
    RedisPodSettings.addTo(pod, model.warehouse());
    CachePodSettings.addToWebOrWorker(pod, model.warehouse());
    SearchPodSettings.addTo(pod, model.warehouse());
    ReportPodSettings.addTo(pod, model);
    // The web pods need object store access, because the catalog pages read a table's file list
    // from its Iceberg metadata.
    return model.storage().addTo(pod);
  }

  private static List<HasMetadata> deploymentObjects(
      WarehouseModel model,
      String component,
      String name,
      int replicas,
      ComponentPodBuilder pod,
      Map<String, Integer> ports) {
    Map<String, String> selector = model.labels().selector(component);
    ComponentPodBuilder unused =
        pod.emptyDirVolume(WarehouseNames.DATA, WeirPods.DATA_FOLDER, null)
            .spreadFrom(selector)
            .evictFromLostNode();
    WeirPods.mountAdminToken(pod, model);
    List<HasMetadata> objects = new ArrayList<>();
    if (!ports.isEmpty()) {
      objects.add(Services.clusterIp(model.metadata(component, name), selector, ports));
    }
    if (replicas > 1) {
      // Only replicated components get a disruption budget. With a single replica it would only
      // block node drains.
      objects.add(DisruptionBudgets.oneAtATime(model.metadata(component, name), selector));
    }
    objects.add(
        new DeploymentBuilder()
            .withMetadata(model.metadata(component, name))
            .withNewSpec()
            .withReplicas(replicas)
            .withRevisionHistoryLimit(3)
            .withNewSelector()
            .withMatchLabels(selector)
            .endSelector()
            .withNewStrategy()
            .withType("RollingUpdate")
            .withNewRollingUpdate()
            .withNewMaxUnavailable(0)
            .withNewMaxSurge(1)
            .endRollingUpdate()
            .endStrategy()
            .withTemplate(pod.template(model.labels().of(component)))
            .endSpec()
            .build());
    return objects;
  }
}
