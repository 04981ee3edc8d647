package dev.weir.operator.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The cases that the upgrade in {@code WarehouseIT} does not reach. */
class UpgradeOrderTest {
  private static final UpgradeHold WAIT = new UpgradeHold(false, "gateway");

  @Test
  void shouldKeepNodesThatCannotOverlapUntilTheGatewaysAreReplaced() {
    Deployment running = deployment("compute", "old", 1);
    Deployment suspended = deployment("compute", "old", 0);
    Deployment gateway = deployment("gateway", "old", 1);
    UpgradeOrder order = new UpgradeOrder("new", List.of(gateway, suspended), Set.of());

    assertThat(order.findHold(suspended, false)).contains(WAIT);
    assertThat(order.findHold(running, true)).contains(WAIT);
    assertThat(order.findHold(running, false)).contains(new UpgradeHold(true, "gateway"));
    assertThat(order.findHold(gateway, false)).as("they do not block the gateways").isEmpty();
  }

  @Test
  void shouldAddOneNodeToAStatefulSetBeforeTheFirstNewGateway() {
    StatefulSet nodes = persistentNodes();
    Deployment gateway = deployment("gateway", "old", 1);
    UpgradeOrder order = new UpgradeOrder("new", List.of(gateway, nodes), Set.of());
    UpgradeHold hold = order.findHold(nodes, false).orElseThrow();
    ObservedObjects observed = ObservedObjects.of(List.of(persistentNodes()));

    nodes.getSpec().setTemplate(deployment("compute", "new", 1).getSpec().getTemplate());
    hold.applyTo(nodes, observed);
    nodes.getStatus().setUpdatedReplicas(1);

    assertThat(nodes.getSpec().getReplicas()).isEqualTo(2);
    assertThat(Rollout.of(nodes).desired()).as("the autoscaler's input").isEqualTo(1);
    assertThat(order.findHold(gateway, false)).isPresent();
    nodes.getStatus().setReadyReplicas(2);
    assertThat(order.findHold(gateway, false)).isEmpty();

    // Hibernation changes only the replicas.
    nodes.getSpec().setReplicas(0);
    assertThat(UpgradeHold.overlaps(nodes)).isFalse();
    assertThat(Rollout.of(nodes).desired()).isZero();
  }

  @Test
  void shouldKeepOldNodesWhileAnOldGatewayDrains() {
    assertThat(holdOfNodes(deployment("gateway", "new", 1), Set.of("gateway"))).isPresent();
    assertThat(holdOfNodes(deployment("gateway", "new", 1), Set.of())).isEmpty();
  }

  @Test
  void shouldNotOverlapAfterHibernation() {
    assertThat(holdOfNodes(deployment("gateway", "old", 0), Set.of())).isEmpty();
  }

  private static Optional<UpgradeHold> holdOfNodes(Deployment gateway, Set<String> draining) {
    return new UpgradeOrder("new", List.of(gateway), draining)
        .findHold(deployment("compute", "old", 1), false);
  }

  private static StatefulSet persistentNodes() {
    Deployment like = deployment("compute", "old", 1);
    return new StatefulSetBuilder()
        .withMetadata(like.getMetadata())
        .withNewSpec()
        .withReplicas(1)
        .withTemplate(like.getSpec().getTemplate())
        .endSpec()
        .withNewStatus()
        .withReadyReplicas(1)
        .endStatus()
        .build();
  }

  private static Deployment deployment(String component, String image, int replicas) {
    return new DeploymentBuilder()
        .withNewMetadata()
        .withName(component)
        .addToLabels(Labels.COMPONENT, component)
        .endMetadata()
        .withNewSpec()
        .withReplicas(replicas)
        .withNewTemplate()
        .withNewSpec()
        .addNewContainer()
        .withImage(image)
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .withNewStatus()
        .withReplicas(replicas)
        .withUpdatedReplicas(replicas)
        .withReadyReplicas(replicas)
        .endStatus()
        .build();
  }
}
