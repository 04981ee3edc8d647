package dev.weir.operator.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.condition.Condition;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.membership.MetaMemberStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The results of the meta pods' probe in the status of a Warehouse. */
class StoreCapabilitiesTest {
  private static final List<StoreCapabilityStatus> LIMITED =
      List.of(new StoreCapabilityStatus("conditionalWrites", false, "it ignores If-Match"));
  private static final List<StoreCapabilityStatus> COMPLETE =
      List.of(new StoreCapabilityStatus("conditionalWrites", true, null));

  private Warehouse warehouse =
      Serialization.unmarshal(
          "metadata: {name: lake, namespace: test, uid: '1'}\nspec: {}", Warehouse.class);

  @Test
  void shouldReportALimitUntilALaterProbePasses() {
    assertThat(reconcile(LIMITED))
        .contains("Ready True StoreLimited", "Degraded True StoreLimited");
    assertThat(warehouse.getStatus().conditions().getFirst().message())
        .endsWith("spec.storage: it ignores If-Match");

    assertThat(reconcile(List.of())).as("during a restart").contains("Degraded True StoreLimited");
    assertThat(warehouse.getStatus().storeCapabilities()).isEqualTo(LIMITED);

    assertThat(reconcile(COMPLETE))
        .contains("Ready True AsSpecified", "Degraded False AsSpecified");
  }

  @Test
  void shouldReportADisabledCacheUnlessTheStoreIsLimited() {
    warehouse =
        Serialization.unmarshal(
            "metadata: {name: lake, namespace: test, uid: '1'}\nspec: {cache: {backend: None}}",
            Warehouse.class);

    assertThat(reconcile(COMPLETE))
        .contains("Ready True CacheDisabled", "Degraded False AsSpecified");
    assertThat(reconcile(LIMITED)).contains("Ready True StoreLimited");
  }

  private List<String> reconcile(List<StoreCapabilityStatus> probed) {
    MetaMemberStatus member = new MetaMemberStatus("a", "a", Set.of("a"), 1, 1, probed);
    ObservedMetaGroup meta = new ObservedMetaGroup(1, true, Optional.empty(), Map.of(0, member));
    ObservedObjects none = ObservedObjects.of(List.of());
    WarehousePlan plan =
        WarehousePlan.of(
            warehouse,
            TestingConfig.withoutLeaderElection(),
            none,
            meta,
            Set.of(),
            0,
            Instant.EPOCH);
    WarehouseStatusFactory factory = new WarehouseStatusFactory(warehouse, Instant.EPOCH);
    factory.report(meta.storeCapabilities(warehouse));
    WarehouseStatus status =
        factory.applied(
            plan.model(),
            none,
            plan.membership(),
            List.of(),
            new WarehouseDiagnosis(true, List.of(), List.of()));
    warehouse.setStatus(status);
    return status.conditions().stream().map(StoreCapabilitiesTest::summary).toList();
  }

  private static String summary(Condition condition) {
    return String.join(" ", condition.type(), condition.status(), condition.reason());
  }
}
