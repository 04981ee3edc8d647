package dev.weir.operator.compute;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.TrinoCoordinator;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.rotation.SecretValues;
import dev.weir.operator.warehouse.desired.DisruptionBudgets;
import dev.weir.operator.warehouse.desired.NetworkPolicies;
import dev.weir.operator.warehouse.desired.Services;
import dev.weir.operator.warehouse.desired.StorageSettings;
import dev.weir.operator.warehouse.desired.WeirPods;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Builds the desired objects of a Trino cluster, except its Secrets. Has no side effects. */
final class TrinoObjects {
  private static final String COORDINATOR = WarehouseNames.TRINO_COORDINATOR;
  private static final String WORKER = WarehouseNames.TRINO_WORKER;

  /** The pod annotation with a hash of all inputs that Trino reads only at startup. */
  private static final String REVISION = "weir.dev/trino-revision";

  private static final Map<String, Integer> PORTS = Map.of("https", PodEnvironment.HTTPS_PORT);

  /** The part of the grace period that is spent before and after the running queries. */
  private static final long STOP_SECONDS = 2 * TrinoConfigFiles.SHUTDOWN_WAIT_SECONDS + 30;

  private static final Duration QUERY_TIME_DEFAULT = Duration.ofMinutes(10);
  private static final Duration QUERY_TIME_MAX = Duration.ofHours(24);

  private TrinoObjects() {}

  static String coordinator(ComputeCluster cluster) {
    return cluster.getMetadata().getName() + "-" + COORDINATOR;
  }

  /**
   * Returns the name of the Service through which workers find the coordinator. It is headless,
   * because the certificates that Trino generates are valid only for a pod's own address.
   */
  static String discovery(ComputeModel model) {
    return TrinoCoordinator.service(model.cluster()) + "-discovery";
  }

  static List<HasMetadata> of(ComputeModel model, TrinoSecrets.Revisions secrets) {
    PodTemplate shared = model.warehouse().getSpec().podTemplate();
    TrinoSizing coordinatorSizing = TrinoSizing.ofCoordinator(model.spec(), shared);
    Map<String, String> coordinatorFiles = TrinoConfigFiles.coordinator(model, coordinatorSizing);
    Map<String, String> workerFiles =
        TrinoConfigFiles.worker(model, TrinoSizing.ofWorker(model.spec(), shared));

    String service = TrinoCoordinator.service(model.cluster());
    ConfigMapBuilder files =
        new ConfigMapBuilder().withMetadata(model.metadata(COORDINATOR, service));
    coordinatorFiles.forEach((path, text) -> files.addToData(key(COORDINATOR, path), text));
    workerFiles.forEach((path, text) -> files.addToData(key(WORKER, path), text));

    Labels labels = model.labels();
    String name = coordinator(model.cluster());
    ComponentPodBuilder coordinator =
        pod(model, COORDINATOR, coordinatorFiles, secrets.sharedSecret() + secrets.trust());
    ComponentPodBuilder worker =
        pod(model, WORKER, workerFiles, secrets.sharedSecret()).spreadFrom(labels.selector(WORKER));
    return List.of(
        files.build(),
        NetworkPolicies.trino(model.metadata(COORDINATOR, name), labels, COORDINATOR),
        NetworkPolicies.trino(model.metadata(), labels, WORKER),
        Services.clusterIp(
            model.metadata(COORDINATOR, service), labels.selector(COORDINATOR), PORTS),
        Services.headlessReady(
            model.metadata(COORDINATOR, discovery(model)), labels.selector(COORDINATOR), PORTS),
        DisruptionBudgets.oneAtATime(model.metadata(), labels.selector(WORKER)),
        coordinatorDeployment(model, coordinator, coordinatorSizing),
        ComputeObjects.workload(model, worker));
  }

  /**
   * Builds the coordinator's Deployment. Two coordinators would divide the workers between them.
   */
  private static HasMetadata coordinatorDeployment(
      ComputeModel model, ComponentPodBuilder pod, TrinoSizing sizing) {
    PodTemplateSpec template =
        pod.emptyDirVolume(WarehouseNames.DATA, WeirPods.DATA_FOLDER, null)
            .secretVolume(
                "tls",
                PodEnvironment.TLS_FOLDER,
                TrinoSecrets.certificate(model.cluster()),
                Map.of())
            .evictFromLostNode()
            .template(model.labels().of(COORDINATOR));
    template.getSpec().getContainers().getFirst().setResources(sizing.resources());
    return new DeploymentBuilder()
        .withMetadata(model.metadata(COORDINATOR, coordinator(model.cluster())))
        .withNewSpec()
        .withReplicas(Math.min(1, model.replicas()))
        .withRevisionHistoryLimit(3)
        .withNewSelector()
        .withMatchLabels(model.labels().selector(COORDINATOR))
        .endSelector()
        .withNewStrategy()
        .withType("Recreate")
        .endStrategy()
        .withTemplate(template)
        .endSpec()
        .build();
  }

  private static ComponentPodBuilder pod(
      ComputeModel model, String component, Map<String, String> files, String secretsRevision) {
    String image =
        Objects.requireNonNullElse(
            model.spec().trinoOrDefault().image(), model.config().trinoImage());
    String secret = TrinoSecrets.internal(model.cluster());
    ComponentPodBuilder pod =
        new ComponentPodBuilder(component, image, model.spec().node())
            .inWarehouse(model.warehouse(), model.config())
            .podTemplate(model.spec().podTemplate())
            .defaults(ComputeObjects.DEFAULTS)
            .annotation(REVISION, SecretValues.hash(files + secretsRevision))
            .command("bash", TrinoConfigFiles.FOLDER + "/start.sh", component)
            .fieldVariable(PodEnvironment.POD, "metadata.name")
            .secretVariable(TrinoConfigFiles.SHARED_SECRET, secret, TrinoSecrets.SHARED_SECRET)
            .secretVariable("WEIR_TRINO_TOKEN", secret, TrinoSecrets.TOKEN)
            .volume(filesVolume(model, component, files.keySet()), TrinoConfigFiles.FOLDER)
            .port("https", PodEnvironment.HTTPS_PORT)
            .probes(started(), started())
            .graceSeconds(queryTime(model).toSeconds() + STOP_SECONDS);
    return StorageSettings.of(model.warehouse()).addTo(pod);
  }

  private static Volume filesVolume(ComputeModel model, String component, Set<String> paths) {
    return new VolumeBuilder()
        .withName("weir-trino")
        .withNewConfigMap()
        .withName(TrinoCoordinator.service(model.cluster()))
        .withItems(
            paths.stream()
                .map(
                    path ->
                        new KeyToPathBuilder().withKey(key(component, path)).withPath(path).build())
                .toList())
        .endConfigMap()
        .build();
  }

  private static String key(String component, String path) {
    return component + "." + path.replace('/', '.');
  }

  /** Returns a probe that reads the response, because Trino returns 200 while it is starting. */
  private static Probe started() {
    return new ProbeBuilder()
        .withNewExec()
        .withCommand(
            "bash",
            "-c",
            "[[ $(bash "
                + TrinoConfigFiles.FOLDER
                + "/request.sh /v1/info) == *'\"starting\":false'* ]]")
        .endExec()
        .build();
  }

  /** Returns how long a stopping pod waits for its queries. */
  private static Duration queryTime(ComputeModel model) {
    long millis = WarehouseSettingsFactory.millis(model.spec().limits().statementTimeout());
    return millis == 0
        ? QUERY_TIME_DEFAULT
        : Duration.ofMillis(Math.min(millis, QUERY_TIME_MAX.toMillis()));
  }
}
