package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;

/** The acceptance step for a ComputeCluster and a folder that are reserved for one role. */
final class GrantLists {
  private static final String FOLDER = "/api/v1/folders/sharing?path=Treasury";
  private static final String PATH = "/api/v1/dashboards/treasury";
  private static final String CLUSTER =
      """
      apiVersion: weir.dev/v1alpha1
      kind: ComputeCluster
      metadata: {name: treasury, namespace: default}
      spec:
        warehouseRef: {name: %s}
        autoscaling: {min: 0, max: 1}
        cache: {size: 96Mi}
        node: {resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}}
        grants: [{role: treasury}]
      """;
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "treasury"},
       "spec": {"title": "Cash", "warehouseRef": {"name": "local"}, "folder": "Treasury/Daily",
        "charts": [{"name": "one", "type": "Table", "sql": "SELECT 1 AS n"}]}}
      """;

  private GrantLists() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    suite.target.apply(
        Files.writeString(
            suite.folder.resolve("treasury.yaml"), CLUSTER.formatted(AcceptanceTarget.WAREHOUSE)));
    admin.sql("CREATE USER teller");
    admin.sql("CREATE ROLE treasury");
    admin.call("PUT", FOLDER, "{\"grants\": [{\"role\": \"treasury\", \"editor\": false}]}");
    admin.call("PUT", PATH, DASHBOARD);
    String token =
        admin.call("POST", "/api/v1/tokens", "{\"user\": \"teller\"}").path("token").asText();
    String url = "jdbc:postgresql://127.0.0.1:" + suite.target.postgresPort() + "/weir";
    try (AcceptanceRestClient teller = AcceptanceRestClient.at(suite.target.web(), token);
        Connection connection = DriverManager.getConnection(url, "teller", token);
        Statement statement = connection.createStatement()) {
      assertThatThrownBy(() -> statement.execute("USE CLUSTER treasury"))
          .hasMessageContaining("may not use cluster treasury");
      assertThat(teller.send("POST", "/api/v1/clusters/treasury/wake", "{}").statusCode())
          .isEqualTo(403);
      assertThat(teller.call("GET", "/api/v1/clusters", null).toString())
          .doesNotContain("treasury");
      assertThat(teller.send("GET", PATH, null).statusCode()).isEqualTo(404);

      admin.sql("GRANT ROLE treasury TO USER teller");

      statement.execute("USE CLUSTER treasury");
      assertThat(teller.call("GET", "/api/v1/clusters", null).toString()).contains("treasury");
      Eventually.holds(
          () -> assertThat(teller.send("GET", PATH, null).statusCode()).isEqualTo(200));
    }
    admin.call("DELETE", PATH, null);
    admin.call("DELETE", FOLDER, null);
    if (suite.target instanceof PodTarget pods) {
      pods.kubectl().and("delete", "computecluster", "treasury").run("delete the cluster");
    }
    admin.sql("DROP USER teller");
    admin.sql("DROP ROLE treasury");
  }
}
