package dev.weir.operator.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutTest {

  private static Deployment deployment(long observed, int replicas, int updated, int ready) {
    return new DeploymentBuilder()
        .withNewMetadata()
        .withGeneration(2L)
        .endMetadata()
        .withNewSpec()
        .withReplicas(2)
        .withNewTemplate()
        .endTemplate()
        .endSpec()
        .withNewStatus()
        .withObservedGeneration(observed)
        .withReplicas(replicas)
        .withUpdatedReplicas(updated)
        .withReadyReplicas(ready)
        .endStatus()
        .build();
  }

  private static StatefulSet set(String current, String update, int replicas, int ready) {
    return new StatefulSetBuilder()
        .withNewMetadata()
        .withGeneration(2L)
        .endMetadata()
        .withNewSpec()
        .withReplicas(3)
        .withNewTemplate()
        .endTemplate()
        .endSpec()
        .withNewStatus()
        .withObservedGeneration(2L)
        .withCurrentRevision(current)
        .withUpdateRevision(update)
        .withReplicas(replicas)
        .withReadyReplicas(ready)
        .endStatus()
        .build();
  }

  @Test
  void shouldBeCompleteWhenEveryPodIsNewAndReady() {
    assertThat(Rollout.of(deployment(2, 2, 2, 2)).complete()).isTrue();
    assertThat(Rollout.of(set("a", "a", 3, 3)).complete()).isTrue();
  }

  @Test
  void shouldIgnoreAStatusOfAnOlderGeneration() {
    Rollout rollout = Rollout.of(deployment(1, 2, 2, 2));

    assertThat(rollout).isEqualTo(new Rollout(2, 2, 2, false));
    assertThat(rollout.complete()).isFalse();
  }

  @Test
  void shouldWaitForOldPodsToTerminate() {
    assertThat(Rollout.of(deployment(2, 3, 2, 3)).complete()).isFalse();
    assertThat(Rollout.of(deployment(2, 3, 2, 3)).updated()).isFalse();
    assertThat(Rollout.of(set("a", "b", 3, 3)).updated()).isFalse();
    assertThat(Rollout.of(set("a", "a", 5, 5)).complete()).isFalse();
  }

  @Test
  void shouldDistinguishMissingPodsFromOutdatedOnes() {
    Rollout rollout = Rollout.of(set("a", "a", 3, 2));

    assertThat(rollout.updated()).isTrue();
    assertThat(rollout.complete()).isFalse();
    assertThat(rollout.ready()).isEqualTo(2);
  }

  @Test
  void shouldDistinguishAReplacementFromScaling() {
    assertThat(List.of(deployment(2, 3, 2, 3), set("a", "b", 3, 3)))
        .allMatch(workload -> Rollout.replacesPods(workload, workload));
    assertThat(List.of(deployment(1, 1, 1, 1), deployment(2, 3, 3, 3), set("a", "a", 5, 5)))
        .noneMatch(workload -> Rollout.replacesPods(workload, workload));
  }

  @Test
  void shouldCountNothingBeforeThereIsAStatus() {
    Deployment fresh = deployment(2, 2, 2, 2);
    fresh.setStatus(null);

    assertThat(Rollout.of(fresh)).isEqualTo(new Rollout(2, 0, 0, false));
  }
}
