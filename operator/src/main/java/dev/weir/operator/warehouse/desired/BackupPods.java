package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.contracts.config.BucketVariables;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.pod.PodDefaults;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The configuration that the pods of backup and restore Jobs share. Has no side effects. */
public final class BackupPods {
  private static final PodDefaults DEFAULTS = new PodDefaults("100m", "768Mi");

  /**
   * Makes Istio and Linkerd inject their proxy as a native sidecar, which starts before the main
   * container and stops after it.
   */
  private static final Map<String, String> NATIVE_SIDECARS =
      Map.of(
          "sidecar.istio.io/nativeSidecar",
          "true",
          "config.alpha.linkerd.io/proxy-enable-native-sidecar",
          "true");

  private BackupPods() {}

  /**
   * Starts building a pod that reaches a Warehouse's state and the bucket with its backups.
   *
   * @param role the server role, which is also the component name
   */
  public static ComponentPodBuilder of(
      String role,
      Warehouse warehouse,
      OperatorConfig config,
      BackupBucket bucket,
      PodSettings settings) {
    ComponentPodBuilder pod =
        WeirPods.withoutListener(role, warehouse, config, settings)
            .defaults(DEFAULTS)
            // Above the default, because the Jobs run neither DuckDB nor RocksDB.
            .environment("WEIR_HEAP_PERCENT", "60")
            .environment(PodEnvironment.META_TARGET, WarehouseNames.of(warehouse).metaTarget())
            .emptyDirVolume(WarehouseNames.DATA, WeirPods.DATA_FOLDER, null);
    DatabaseSettings.of(warehouse).addTo(pod);
    StorageSettings.of(warehouse).addTo(pod);
    return StorageSettings.of(bucket)
        .addTo(
            pod,
            new BucketVariables(
                BackupEnvironment.STORAGE_VARIABLE_PREFIX, BackupEnvironment.STORAGE_FOLDER));
  }

  /** Builds the template of a pod that runs once. */
  public static PodTemplateSpec template(ComponentPodBuilder pod, Map<String, String> labels) {
    PodTemplateSpec template = pod.template(labels);
    template.getSpec().setRestartPolicy("Never");
    Map<String, String> annotations = new TreeMap<>(NATIVE_SIDECARS);
    annotations.putAll(template.getMetadata().getAnnotations());
    template.getMetadata().setAnnotations(annotations);
    return template;
  }

  /** Returns the name by which backups identify a Warehouse. It outlasts the resource's UID. */
  public static String identity(Warehouse warehouse) {
    return warehouse.namespaceOrDefault() + "/" + warehouse.getMetadata().getName();
  }

  /**
   * Returns the conflicts within a backup location, and with the Warehouse's own storage.
   *
   * @param path the path of the location's field
   */
  public static List<String> conflicts(String path, BackupBucket bucket, Warehouse warehouse) {
    List<String> problems = new ArrayList<>();
    bucket.findProblem(path).ifPresent(problems::add);
    BackupBucket own = StorageSettings.of(warehouse).bucket();
    String name = "Warehouse \"" + warehouse.getMetadata().getName() + "\"";
    if (bucket.overlaps(own, warehouse.namespaceOrDefault())) {
      problems.add(
          "%s: %s overlaps the storage of %s (%s); use another bucket, or a prefix beside the Warehouse's"
              .formatted(path, bucket.url(), name, own.url()));
    }
    if (own.findServiceAccount().orElse(null) instanceof String account
        && bucket.findServiceAccount().orElse(null) instanceof String other
        && !account.equals(other)) {
      problems.add(
          "%s.%s.serviceAccountName: one pod accesses both buckets, so it must be \"%s\", as in %s"
              .formatted(
                  path,
                  bucket.s3() != null ? "s3.webIdentity" : "azure.workloadIdentity",
                  account,
                  name));
    }
    return problems;
  }

  /** Returns one message for each Secret that a backup location needs and that is missing. */
  public static List<String> missingSecrets(
      KubernetesClient client, String namespace, String path, BackupBucket bucket) {
    return new MissingSecrets(client)
        .of(namespace, RequiredSecret.ofBucket(path, bucket).stream().toList());
  }
}
