package dev.weir.operator.compute;

import dev.weir.apply.PodTimeApi;
import dev.weir.client.RestClient;
import dev.weir.crds.cluster.ClusterUsage;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.ObjectNames;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.compute.PodTime.LivePod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the pods of clusters, and reports their time to the bill. Thread-safe, but calls for the
 * same cluster must not overlap.
 */
final class PodTimeMeter {
  private static final Logger LOG = LoggerFactory.getLogger(PodTimeMeter.class);
  private static final int CLUSTERS_MAX = 10_000;

  /** The operator does not watch pods, so this bounds the error in a pod's end time. */
  private static final Duration TERMINATION_POLL = Duration.ofSeconds(2);

  private final Function<Warehouse, RestClient> apis;
  private final Map<String, Observed> clusters = new ConcurrentHashMap<>();

  /** The state that a restart may lose. */
  private static final class Observed {
    private final AtomicBoolean reporting = new AtomicBoolean();
    private volatile Instant lastSeen = Instant.EPOCH;
    private volatile @Nullable ClusterUsage reported;
  }

  /**
   * The status with its current counters.
   *
   * @param poll when to observe the pods again; null if there are none
   */
  record Metered(ComputeClusterStatus status, @Nullable Duration poll) {}

  PodTimeMeter(Function<Warehouse, RestClient> apis) {
    this.apis = apis;
  }

  /** Changes the counters only if the pods have changed or {@link PodTime#INTERVAL} has passed. */
  Metered observe(
      KubernetesClient client, ComputeCluster cluster, ComputeClusterStatus status, Instant now) {
    List<LivePod> pods = listPods(client, cluster, now);
    if (status.usage() == null && pods.isEmpty()) {
      return new Metered(status, null);
    }
    ClusterUsage usage = status.usage() == null ? PodTime.begin(pods, now) : status.usage();
    Observed observed = observed(cluster);
    boolean standby = isInStandby(cluster.getStatus());
    boolean due =
        !pods.isEmpty() && !now.isBefore(Instant.parse(usage.time()).plus(PodTime.INTERVAL));
    if (due || PodTime.hasChanged(usage, pods) || standby != isInStandby(status)) {
      usage = PodTime.advance(usage, pods, standby, observed.lastSeen, now);
    } else {
      observed.lastSeen = now;
    }
    Duration poll =
        pods.stream().anyMatch(LivePod::terminating) ? TERMINATION_POLL : PodTime.INTERVAL;
    return new Metered(status.withUsage(usage), pods.isEmpty() ? null : poll);
  }

  /**
   * Reports stored counters in the background, because an unresponsive web service must not delay
   * scaling. After a failure, the next reconcile reports them again.
   */
  void report(ComputeCluster cluster, Warehouse warehouse, ClusterUsage usage) {
    Observed observed = observed(cluster);
    if (usage.equals(observed.reported) || !observed.reporting.compareAndSet(false, true)) {
      return;
    }
    String name = cluster.getMetadata().getName();
    Thread.ofVirtual()
        .name("pod-time")
        .start(
            () -> {
              try {
                send(apis.apply(warehouse), name, observed.reported, usage);
                observed.reported = usage;
              } catch (RuntimeException e) {
                LOG.info(
                    "the pod time will be reported later: cluster={} cause={}",
                    name,
                    e.getMessage());
              } finally {
                observed.reporting.set(false);
              }
            });
  }

  private static void send(
      RestClient api, String cluster, @Nullable ClusterUsage last, ClusterUsage usage) {
    Instant time = Instant.parse(usage.time());
    if (last != null && Objects.equals(last.pods(), 0)) {
      // Without this reading, the new time would be spread over the days of the suspension.
      Instant resumed = time.minusSeconds(usage.podSeconds() - last.podSeconds());
      if (resumed.isAfter(Instant.parse(last.time())) && resumed.isBefore(time)) {
        PodTimeApi.report(api, cluster, last, resumed);
      }
    }
    PodTimeApi.report(api, cluster, usage, time);
  }

  private Observed observed(ComputeCluster cluster) {
    if (clusters.size() >= CLUSTERS_MAX) {
      clusters.clear();
    }
    return clusters.computeIfAbsent(cluster.getMetadata().getUid(), uid -> new Observed());
  }

  private static boolean isInStandby(@Nullable ComputeClusterStatus status) {
    return status != null && Conditions.isTrue(status.conditions(), ConditionType.STANDBY);
  }

  /** Includes the pods of the engine that the cluster had before. */
  private static List<LivePod> listPods(
      KubernetesClient client, ComputeCluster cluster, Instant now) {
    if (cluster.getMetadata().getName().length() > ObjectNames.LABEL_MAX) {
      // No pod can have this name in a label, and the API server would reject the selector.
      return List.of();
    }
    Map<String, String> labels = new HashMap<>(ComputeModel.selectorOf(cluster));
    labels.remove(Labels.COMPONENT);
    return client
        .pods()
        .inNamespace(cluster.namespaceOrDefault())
        .withLabels(labels)
        .withLabelIn(
            Labels.COMPONENT,
            WarehouseNames.COMPUTE,
            WarehouseNames.TRINO_WORKER,
            WarehouseNames.TRINO_COORDINATOR)
        .list()
        .getItems()
        .stream()
        .map(pod -> LivePod.of(pod, now))
        .flatMap(Optional::stream)
        .toList();
  }
}
