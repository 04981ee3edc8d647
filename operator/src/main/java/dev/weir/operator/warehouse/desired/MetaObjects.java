package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.MetaSettings;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.Claims;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.pod.PodDefaults;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;

/**
 * Builds the objects of the meta group, a StatefulSet whose pods have stable names and their own
 * volumes. Has no side effects.
 */
final class MetaObjects {
  /**
   * The default resources of a meta pod. All components depend on meta, so its CPU request must be
   * high enough that a compute node on the same machine cannot starve it.
   */
  private static final PodDefaults DEFAULTS = new PodDefaults("500m", "768Mi");

  /** The termination grace period, long enough to transfer leadership and close the Raft log. */
  private static final long GRACE_SECONDS = 30;

  private MetaObjects() {}

  static List<HasMetadata> of(WarehouseModel model) {
    WarehouseNames names = model.names();
    Map<String, String> selector = model.labels().selector(WarehouseNames.META);
    return List.of(
        group(model),
        Services.headless(
            model.metadata(WarehouseNames.META, names.metaMembers()),
            selector,
            Map.of("grpc", PodEnvironment.META_PORT, "raft", PodEnvironment.RAFT_PORT)),
        Services.clusterIp(
            model.metadata(WarehouseNames.META, names.meta()),
            selector,
            Map.of(
                "http",
                PodEnvironment.HTTP_PORT,
                "grpc",
                PodEnvironment.META_PORT,
                "https",
                PodEnvironment.HTTPS_PORT)),
        DisruptionBudgets.oneAtATime(model.metadata(WarehouseNames.META, names.meta()), selector),
        members(model, selector));
  }

  /**
   * Builds the ConfigMap that names the pod that bootstraps the Raft group. The name is not in the
   * pod template, so changing it restarts no pod.
   */
  private static HasMetadata group(WarehouseModel model) {
    WarehouseNames names = model.names();
    return new ConfigMapBuilder()
        .withMetadata(model.metadata(WarehouseNames.META, names.metaGroup()))
        .addToData(PodEnvironment.META_FOUNDER_FILE, model.metaFounded() ? "" : names.metaPod(0))
        .build();
  }

  private static HasMetadata members(WarehouseModel model, Map<String, String> selector) {
    WarehouseNames names = model.names();
    MetaSettings meta = model.spec().meta();
    ComponentPodBuilder pod =
        WeirPods.of(WarehouseNames.META, model, meta.pod())
            .defaults(DEFAULTS)
            .graceSeconds(GRACE_SECONDS)
            .environment(
                PodEnvironment.META_MEMBER,
                "$("
                    + PodEnvironment.POD
                    + ")."
                    + names.host(names.metaMembers())
                    + ":"
                    + PodEnvironment.RAFT_PORT)
            .configMapVolume("meta-group", PodEnvironment.META_GROUP_FOLDER, names.metaGroup())
            .claimedVolume(WarehouseNames.DATA, WeirPods.DATA_FOLDER)
            .port("https", PodEnvironment.HTTPS_PORT)
            .port("grpc", PodEnvironment.META_PORT)
            .port("raft", PodEnvironment.RAFT_PORT)
            .spreadFrom(selector);
    WeirPods.mountAdminToken(pod, model);
    model.storage().addTo(pod);
    StorageSettings.addVending(model.warehouse(), pod);
    OidcPodSettings.addTo(pod, model.spec().auth().oidc());
    // The meta service writes the audit log of the Iceberg REST catalog to the metadata DB.
    DatabaseSettings.of(model.warehouse()).addTo(pod);
    return new StatefulSetBuilder()
        .withMetadata(model.metadata(WarehouseNames.META, names.meta()))
        .withNewSpec()
        .withReplicas(model.metaReplicas())
        .withServiceName(names.metaMembers())
        .withPodManagementPolicy("Parallel")
        .withPersistentVolumeClaimRetentionPolicy(Claims.retained(model.spec().deletionPolicy()))
        .withNewSelector()
        .withMatchLabels(selector)
        .endSelector()
        .withTemplate(pod.template(model.labels().of(WarehouseNames.META)))
        .withVolumeClaimTemplates(
            Claims.ofData(WarehouseNames.DATA, meta.size(), meta.storageClassName()))
        .endSpec()
        .build();
  }
}
