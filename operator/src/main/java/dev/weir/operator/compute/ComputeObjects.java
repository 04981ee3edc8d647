package dev.weir.operator.compute;

import dev.weir.contracts.config.ComputeVolume;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.Cache;
import dev.weir.crds.cluster.CacheStrategy;
import dev.weir.crds.cluster.Standby;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.Claims;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.pod.PodDefaults;
import dev.weir.operator.scaling.Durations;
import dev.weir.operator.warehouse.desired.NetworkPolicies;
import dev.weir.operator.warehouse.desired.StorageSettings;
import dev.weir.operator.warehouse.desired.WeirPods;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the desired Kubernetes objects of a native ComputeCluster. Has no side effects. */
final class ComputeObjects {
  static final PodDefaults DEFAULTS = new PodDefaults("1", "4Gi");

  private static final BigDecimal CACHE_SHARE = BigDecimal.valueOf(ComputeVolume.CACHE_PERCENT, 2);

  /** The termination grace period, in which running queries can finish. */
  private static final long GRACE_SECONDS = 120;

  private ComputeObjects() {}

  static List<HasMetadata> of(ComputeModel model) {
    return List.of(
        NetworkPolicies.compute(model.metadata(), model.labels()), workload(model, node(model)));
  }

  /** Builds the workload of the nodes of either engine, and adds the cache disk to their pod. */
  static HasMetadata workload(ComputeModel model, ComponentPodBuilder pod) {
    return model.spec().cache().storageClassName() == null
        ? ephemeral(model, pod)
        : persistent(model, pod);
  }

  /**
   * Builds a Deployment with ephemeral caches. If a Kubernetes node is lost, its pods are recreated
   * elsewhere with an empty cache.
   */
  private static HasMetadata ephemeral(ComputeModel model, ComponentPodBuilder node) {
    ComponentPodBuilder pod =
        node.emptyDirVolume(WarehouseNames.DATA, WeirPods.DATA_FOLDER, model.spec().cache().size())
            .evictFromLostNode();
    return new DeploymentBuilder()
        .withMetadata(model.metadata())
        .withNewSpec()
        .withReplicas(model.replicas())
        .withRevisionHistoryLimit(3)
        .withNewSelector()
        .withMatchLabels(selector(model))
        .endSelector()
        .withNewStrategy()
        .withType("RollingUpdate")
        .withNewRollingUpdate()
        .withNewMaxUnavailable(0)
        .withNewMaxSurge(1)
        .endRollingUpdate()
        .endStrategy()
        .withTemplate(template(model, pod))
        .endSpec()
        .build();
  }

  /** Builds a StatefulSet whose caches are on persistent volumes and survive restarts. */
  private static HasMetadata persistent(ComputeModel model, ComponentPodBuilder node) {
    Cache cache = model.spec().cache();
    ComponentPodBuilder pod = node.claimedVolume(WarehouseNames.DATA, WeirPods.DATA_FOLDER);
    return new StatefulSetBuilder()
        .withMetadata(model.metadata())
        .withNewSpec()
        .withReplicas(model.replicas())
        .withServiceName(model.name())
        .withPodManagementPolicy("Parallel")
        .withPersistentVolumeClaimRetentionPolicy(Claims.disposable())
        .withNewSelector()
        .withMatchLabels(selector(model))
        .endSelector()
        .withTemplate(template(model, pod))
        .withVolumeClaimTemplates(
            Claims.of(WarehouseNames.DATA, cache.size(), cache.storageClassName()))
        .endSpec()
        .build();
  }

  private static ComponentPodBuilder node(ComputeModel model) {
    ComponentPodBuilder pod =
        WeirPods.of(WarehouseNames.COMPUTE, model.warehouse(), model.config(), model.spec().node())
            .podTemplate(model.spec().podTemplate())
            .defaults(DEFAULTS)
            .graceSeconds(GRACE_SECONDS)
            .environment(
                PodEnvironment.META_TARGET, WarehouseNames.of(model.warehouse()).metaTarget())
            .environment(PodEnvironment.CLUSTER, model.cluster().getMetadata().getName())
            .environment(PodEnvironment.CACHE_BYTES, cacheBytes(model.spec().cache().size()))
            .environment(PodEnvironment.CACHE_STRATEGY, strategy(model.spec().cache()))
            .environment(
                PodEnvironment.QUERIES_RUNNING_MAX,
                String.valueOf(model.spec().limits().concurrentQueriesMax()))
            .environment(PodEnvironment.STANDBY_AFTER, standbyAfter(model.spec().autoscaling()))
            .port("query", PodEnvironment.COMPUTE_PORT)
            .spreadFrom(selector(model));
    WeirPods.mountConnections(pod, model.warehouse());
    return StorageSettings.of(model.warehouse()).addTo(pod);
  }

  private static @Nullable String strategy(Cache cache) {
    return cache.strategy() == CacheStrategy.LOAD_ON_DEMAND ? null : cache.strategy().name();
  }

  private static @Nullable String standbyAfter(@Nullable Autoscaling autoscaling) {
    Standby standby = autoscaling == null ? null : autoscaling.standby();
    return standby == null ? null : Durations.parse(standby.after()).toSeconds() + "s";
  }

  private static String cacheBytes(String size) {
    return Quantity.getAmountInBytes(new Quantity(size))
        .multiply(CACHE_SHARE)
        .setScale(0, RoundingMode.DOWN)
        .toPlainString();
  }

  private static Map<String, String> selector(ComputeModel model) {
    return ComputeModel.selectorOf(model.cluster());
  }

  private static PodTemplateSpec template(ComputeModel model, ComponentPodBuilder pod) {
    return pod.template(model.labels().of(ComputeModel.componentOf(model.cluster())));
  }
}
