package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingWarehouse.select;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingTrino;
import dev.weir.server.testing.TestingQueryRunner;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class TrinoAuthorizationIT extends AuthorizationContractTest {
  private static final String CLUSTER = "trino";

  private TestingTrinoEndpoint endpoint;
  private TestingTrino trino;

  @Override
  String startEngine(Path folder) throws Exception {
    endpoint =
        TestingTrinoEndpoint.start(() -> warehouse.gateway().engine().trinoAccess().endpoint());
    trino = TestingTrino.start(folder, endpoint.url());
    WarehouseSettingsCache.put(
        warehouse.rest().meta(),
        WarehouseSettings.newBuilder()
            .setDefaultCluster("default")
            .addClusters(TestingCluster.definition("default"))
            .addClusters(
                TestingCluster.definition(CLUSTER)
                    .setTrino(TrinoCluster.newBuilder().setUrl(trino.url())))
            .build());
    return CLUSTER;
  }

  @AfterAll
  void stopEngine() {
    trino.close();
    endpoint.close();
  }

  @Override
  String atVersion(long snapshotId) {
    return "FOR VERSION AS OF " + snapshotId;
  }

  @Test
  void shouldCloseATableWhosePolicyCannotBeTranslated() {
    grant(select("people").setRowFilter("regexp_matches(team, 'x')"));
    String sql = "SELECT id FROM people";
    assertThat(TestingQueryRunner.json(warehouse.run(TestingQueryRunner.request(user, sql))))
        .isEqualTo("[[1]]");
    assertThat(assertFails(sql, ErrorCode.PERMISSION_DENIED))
        .hasMessageContainingAll("default.people", "the row filter", "the function regexp_matches");
  }

  @Test
  void shouldNotRevealHiddenColumnsStatisticsOrCredentials() {
    grant(select("people").setRowFilter("id = 1"));
    assertFails("SELECT \"$path\" FROM people", ErrorCode.PERMISSION_DENIED);
    assertFails("SELECT * FROM \"people$files\"", ErrorCode.TABLE_NOT_FOUND);
    assertThat(rows("EXPLAIN ANALYZE SELECT id FROM people")).contains("row counts are hidden");
    assertThat(rows("SELECT current_user")).isEqualTo("[['" + user.principal() + "']]");
  }
}
