package dev.weir.operator.warehouse.desired;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.operator.FieldEffects;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.membership.MembershipPlan;
import dev.weir.operator.scaling.TestingDecisions;
import dev.weir.operator.warehouse.HttpRoutes;
import dev.weir.operator.warehouse.WarehouseRestore;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WarehouseFieldsTest {
  @Test
  void shouldActOnEveryField() {
    // The profile decides whether the operator runs an OpenSearch.
    FieldEffects.assertEveryFieldActs(
        Warehouse.class,
        "search: {managed: {}}\nworker: {}\nrestore: {source: {s3: {endpoint: 'http://s3', bucket: backups}}}",
        WarehouseFieldsTest::effects);
  }

  private static Object effects(Warehouse warehouse) {
    WarehouseSpec spec = warehouse.getSpec();
    WarehouseSettings settings = WarehouseSettingsFactory.of(warehouse, List.of());
    int members = MembershipPlan.of(spec.meta().replicas(), 0, false, Map.of()).replicas();
    WarehouseModel model =
        TestingWarehouseModels.of(warehouse, TestingConfig.withoutLeaderElection(), members, false);
    return List.of(
        WarehouseObjects.of(model),
        HttpRoutes.of(model),
        spec.tls() == null ? List.of() : CertManagerCertificates.of(model, spec.tls().issuerRef()),
        spec.restore() == null ? List.of() : WarehouseRestore.pod(model),
        settings,
        spec.hibernates(),
        FlightObjects.issuedHosts(warehouse),
        // These requests act through procedures of several steps, which have their own tests.
        Arrays.asList(spec.meta().recovery(), spec.rotation()),
        TestingDecisions.workers(warehouse));
  }
}
