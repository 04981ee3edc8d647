package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.role.RoleBudget;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.role.WarehouseRoleSpec;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BudgetHealthTest extends AppliersFixture {
  private static final String PATH = "/api/v1/budgets/chicago-station";
  private static final String STORED =
      """
      {"role": "chicago-station", "month": "2026-01", "limit": 5, "unit": "EUR", "used": 4.5,
       "warnPercent": 80, "refuses": false, "managed": %s, "state": "WARNING"}""";

  private WarehouseRole role(@Nullable RoleBudget budget) throws IOException {
    WarehouseRole role = (WarehouseRole) add("access/warehouserole.yaml").getFirst().resource();
    WarehouseRoleSpec spec = role.getSpec();
    role.setSpec(
        new WarehouseRoleSpec(
            spec.warehouseRef(),
            spec.roleName(),
            spec.description(),
            spec.members(),
            spec.grants(),
            budget));
    return role;
  }

  @Test
  void shouldReportAWarningWithoutRewritingTheBudget() throws IOException {
    server.set(PATH, STORED.formatted(true));

    assertReady(
        appliers.apply(role(new RoleBudget(5.0, null, null, null)), NOW), "True", "BudgetAlert");
    assertThat(server.takeCalls()).doesNotContain("PUT " + PATH);
  }

  @Test
  void shouldRemoveOnlyABudgetThatAResourceHasSet() throws IOException {
    WarehouseRole role = role(null);
    server.set(PATH, STORED.formatted(false));
    assertReady(appliers.apply(role, NOW), "True", "BudgetAlert");
    assertThat(server.takeCalls()).doesNotContain("DELETE " + PATH);

    server.set(PATH, STORED.formatted(true));
    assertReady(appliers.apply(role, NOW), "True", "AsSpecified");
    assertThat(server.takeCalls()).contains("DELETE " + PATH);
  }
}
