package dev.weir.web.role;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.web.api.access.GrantEntry;
import dev.weir.web.api.access.RoleCheck.GrantCheck;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.testing.TestingWebWarehouse;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.Test;

class RoleCheckerTest {
  @Test
  void shouldWarnIfTheRoleMayWriteATableThatItsPolicyReads() {
    try (TestingWebWarehouse warehouse = new TestingWebWarehouse()) {
      MetaServiceCalls meta = new MetaServiceCalls(warehouse.meta().stub());
      ModelExposure exposure = new ModelExposure(meta, tenant -> List.of());
      RoleChecker checker = new RoleChecker(meta, warehouse.gateway(), exposure);
      Caller ada = warehouse.ada();
      String subquery = "id IN (SELECT id FROM Orders)";
      List<String> read = List.of("SELECT");
      Map<GrantEntry, Integer> warningCounts =
          Map.of(
              new GrantEntry("default.orders", List.of("INSERT"), null, null), 1,
              new GrantEntry("*", List.of("UPDATE", "DELETE"), null, null), 1,
              new GrantEntry("default.orders", read, null, null), 0,
              new GrantEntry("other.orders", List.of("INSERT"), null, null), 0);
      for (GrantEntry policy :
          List.of(
              new GrantEntry("default", read, subquery, null),
              new GrantEntry("default.future", List.of("SELECT", "INSERT"), subquery, null),
              new GrantEntry(
                  "shop.items",
                  read,
                  null,
                  Map.of("id", "(SELECT max(id) FROM weir.default.Orders)")))) {
        warningCounts.forEach(
            (other, count) -> {
              RoleRequest role = new RoleRequest(List.of(), List.of(policy, other));

              List<String> status =
                  exposure.listWarnings(ada, RoleMessages.toMessage(ada.tenant(), "r", role));

              assertThat(status)
                  .as("%s", role)
                  .hasSize(count)
                  .allMatch(warning -> warning.contains("by writing default.Orders"));
              assertThat(checker.check(ada, "r", role).grants().getFirst().warnings())
                  .filteredOn(warning -> warning.contains("by writing"))
                  .isEqualTo(status);
            });
      }
    }
  }

  @Test
  void shouldNotCheckPoliciesAgainstTheViewsThatStoreMacros() {
    try (TestingWebWarehouse warehouse = new TestingWebWarehouse()) {
      Table any = warehouse.catalog().loadTable(TableIdentifier.of("default", "flights"));
      String macro = MacroNames.stored("twice");
      warehouse.meta().show("ada", macro, any, Policy.newBuilder());
      MetaServiceCalls meta = new MetaServiceCalls(warehouse.meta().stub());
      RoleChecker checker =
          new RoleChecker(meta, warehouse.gateway(), new ModelExposure(meta, tenant -> List.of()));
      List<GrantEntry> grants =
          List.of(
              new GrantEntry("default", List.of("SELECT"), "id < 2", null),
              new GrantEntry("default." + macro, List.of("SELECT"), null, null));

      assertThat(checker.check(warehouse.ada(), "r", new RoleRequest(List.of(), grants)).grants())
          .containsExactly(
              new GrantCheck(List.of(), List.of(), 2L, 1000L),
              new GrantCheck(List.of(), List.of(), null, null));
    }
  }
}
