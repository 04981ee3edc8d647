package dev.weir.web.role;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.web.api.access.GrantEntry;
import dev.weir.web.api.access.RoleCheck.GrantCheck;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.testing.TestingWebWarehouse;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.Test;

class RoleCheckerTest {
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
