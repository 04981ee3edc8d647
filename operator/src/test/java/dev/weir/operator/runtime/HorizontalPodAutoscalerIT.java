package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.component.ComponentAddresses;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a real HorizontalPodAutoscaler on the scale subresource. The test cluster has no metrics,
 * so the autoscaler only enforces its minimum and maximum. That is enough to show which controller
 * writes the replica count.
 */
@Tag("long")
class HorizontalPodAutoscalerIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String NAME = "default";

  /** The observation period. The autoscaler syncs every 15 seconds. */
  private static final Duration WATCHED = Duration.ofSeconds(40);

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();

  @Test
  void shouldLeaveScalingToTheHpa() throws Exception {
    String namespace = controlPlane.namespace("hpa");
    TestingResources.createWarehouse(client, "development", namespace);
    try (RunningOperator running =
        new RunningOperator(controlPlane, namespace, ComponentAddresses.inCluster())) {
      TestingResources.createCluster(client, "external-autoscaler", namespace);
      Eventually.holds(
          () -> assertThat(replicasOf(deployment(namespace))).as("nodes").isEqualTo(1));
      try (ReplicaHistory<ComputeCluster> requested =
              new ReplicaHistory<>(
                  cluster -> orZero(cluster.getSpec().replicas()),
                  watcher ->
                      client
                          .resources(ComputeCluster.class)
                          .inNamespace(namespace)
                          .watch(watcher));
          ReplicaHistory<Deployment> created =
              new ReplicaHistory<>(
                  HorizontalPodAutoscalerIT::replicasOf,
                  watcher -> client.apps().deployments().inNamespace(namespace).watch(watcher))) {
        // When
        autoscaler(namespace, 3, 5);
        Eventually.holds(() -> assertThat(replicasOf(deployment(namespace))).isEqualTo(3));
        long end = System.nanoTime() + WATCHED.toNanos();
        boolean another = false;
        while (System.nanoTime() < end) {
          // Make the operator apply repeatedly.
          patch(namespace, "{\"limits\":{\"concurrentQueriesMax\":" + (another ? 2 : 3) + "}}");
          another = !another;
          TimeUnit.SECONDS.sleep(10);
        }
        autoscaler(namespace, 4, 5);
        Eventually.holds(() -> assertThat(replicasOf(deployment(namespace))).isEqualTo(4));

        // Then, once the watches have caught up, the replica count was never reverted
        Eventually.holds(() -> assertThat(requested.distinct()).endsWith(4));
        Eventually.holds(() -> assertThat(created.distinct()).endsWith(4));
        assertThat(requested.distinct()).containsExactly(1, 3, 4);
        assertThat(created.distinct()).containsExactly(1, 3, 4);
      }
      assertThat(running.isReady()).isTrue();
    }
  }

  private void patch(String namespace, String spec) {
    client
        .resources(ComputeCluster.class)
        .inNamespace(namespace)
        .withName(NAME)
        .patch(MERGE, "{\"spec\":" + spec + "}");
  }

  private Deployment deployment(String namespace) {
    return client.apps().deployments().inNamespace(namespace).withName(NAME + "-compute").require();
  }

  private static int replicasOf(Deployment deployment) {
    return orZero(deployment.getSpec().getReplicas());
  }

  private static int orZero(Integer number) {
    return number == null ? 0 : number;
  }

  private void autoscaler(String namespace, int min, int max) {
    client
        .resource(
            new HorizontalPodAutoscalerBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withMinReplicas(min)
                .withMaxReplicas(max)
                .withNewScaleTargetRef("weir.dev/v1alpha1", "ComputeCluster", NAME)
                .addNewMetric()
                .withType("Resource")
                .withNewResource()
                .withName("cpu")
                .withNewTarget()
                .withType("Utilization")
                .withAverageUtilization(70)
                .endTarget()
                .endResource()
                .endMetric()
                .endSpec()
                .build())
        .serverSideApply();
  }

  /**
   * Records every value of a spec field from a watch. An interrupted watch may repeat events, so
   * values are keyed by generation.
   */
  private static final class ReplicaHistory<T extends HasMetadata>
      implements Watcher<T>, AutoCloseable {
    private final Map<Long, Integer> seen = new ConcurrentSkipListMap<>();
    private final ToIntFunction<T> field;
    private final Watch watch;

    ReplicaHistory(ToIntFunction<T> field, Function<Watcher<T>, Watch> start) {
      this.field = field;
      this.watch = start.apply(this);
    }

    @Override
    public void eventReceived(Action action, T resource) {
      seen.put(resource.getMetadata().getGeneration(), field.applyAsInt(resource));
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new AssertionError(cause);
    }

    /** Returns the values in order, without consecutive duplicates. */
    List<Integer> distinct() {
      List<Integer> distinct = new ArrayList<>();
      for (Integer number : seen.values()) {
        if (distinct.isEmpty() || !distinct.getLast().equals(number)) {
          distinct.add(number);
        }
      }
      return distinct;
    }

    @Override
    public void close() {
      watch.close();
    }
  }
}
