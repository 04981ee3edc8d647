package dev.weir.operator.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.apply.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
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
    HasMetadata persistent =
        new StatefulSetBuilder()
            .withMetadata(running.getMetadata())
            .withNewSpec()
            .withTemplate(running.getSpec().getTemplate())
            .endSpec()
            .build();
    Deployment suspended = deployment("compute", "old", 0);
    Deployment gateway = deployment("gateway", "old", 1);
    UpgradeOrder order = new UpgradeOrder("new", List.of(gateway, persistent, suspended), Set.of());

    assertThat(order.findHold(persistent, false)).contains(WAIT);
    assertThat(order.findHold(suspended, false)).contains(WAIT);
    assertThat(order.findHold(running, true)).contains(WAIT);
    assertThat(order.findHold(running, false)).contains(new UpgradeHold(true, "gateway"));
    assertThat(order.findHold(gateway, false)).as("they do not block the gateways").isEmpty();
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

  private static Deployment deployment(String component, String image, int replicas) {
    return new DeploymentBuilder()
        .withNewMetadata()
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
