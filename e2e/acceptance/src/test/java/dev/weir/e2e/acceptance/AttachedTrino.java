package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.testing.TestingTrino;
import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;

/** The acceptance step for a Trino cluster in standalone mode. {@link TrinoE2E} covers pods. */
final class AttachedTrino {
  private static final String CLUSTER =
      """
      apiVersion: weir.dev/v1alpha1
      kind: ComputeCluster
      metadata: {name: big, namespace: default}
      spec: {warehouseRef: {name: %s}, engine: Trino, trino: {url: "%s"}}
      """;

  private AttachedTrino() {}

  static void query(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    String byCity = "SELECT city, sum(amount) FROM orders GROUP BY 1 ORDER BY 1";
    try (TestingTrino trino =
        TestingTrino.start(suite.folder.resolve("trino"), suite.target.web().toString())) {
      suite.target.apply(
          Files.writeString(
              suite.folder.resolve("trino.yaml"),
              CLUSTER.formatted(AcceptanceTarget.WAREHOUSE, trino.url())));

      String id = admin.submit(byCity, "big");

      assertThat(admin.rows(id)).hasSize(3).isEqualTo(admin.sql(byCity));
      assertThat(admin.stats(id).path("stages")).isNotEmpty();
      assertThatThrownBy(
              () -> suite.cli("sql", "--cluster", "big", "SELECT id::VARCHAR FROM orders"))
          .hasMessageContaining("Trino's SQL dialect");
      // Only Trino's division of integers truncates.
      String postgres =
          Jdbc.postgresUrl(suite.target.postgresPort(), suite.cli("token").strip(), "big");
      assertThat(Jdbc.strings(postgres, "SELECT count(DISTINCT id / 2) FROM orders"))
          .containsExactly("151");
      admin.rows(admin.submit("CREATE TABLE halves AS SELECT id / 2 AS half FROM orders", "big"));
      assertThat(admin.sql("SELECT count(DISTINCT half) FROM halves")).hasToString("[[151]]");
    }
    Eventually.holds(
        () -> {
          assertThat(suite.cli("sql", "--format", "csv", "SHOW USAGE")).contains(",big,");
          assertThat(suite.cli("audit", "ls", "--format", "json")).contains("halves");
        });
  }
}
