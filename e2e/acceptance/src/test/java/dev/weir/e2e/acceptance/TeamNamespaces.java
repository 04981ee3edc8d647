package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.build.HostCommand;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The acceptance step in which the teams of {@code examples/kubernetes/teams} share the suite's
 * Warehouse. Each is a Kubernetes user with permissions only in the team's namespace.
 */
final class TeamNamespaces {
  private static final Path EXAMPLE = CloneCommands.CLONE.resolve("examples/kubernetes/teams");
  private static final List<String> KINDS = List.of("Table", "Dashboard", "Report");
  private static final String NAME = "spending";
  private static final String FINANCE = "{\"namespace\": \"finance\", \"role\": \"finance\"}";
  private static final String MARKETING = "{\"namespace\": \"marketing\", \"role\": \"marketing\"}";
  private static final String FORBIDDEN =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Report
      metadata: {name: theirs, namespace: %1$s}
      spec:
        warehouseRef: {name: shop, namespace: default}
        title: Their spending
        schedule: {cron: "@yearly"}
        content: {sql: SELECT * FROM %2$s.spending}
        format: Csv
        recipients: [{bucket: {prefix: reports/%1$s/theirs}}]
      ---
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata: {name: theirs, namespace: %1$s}
      spec:
        warehouseRef: {name: shop, namespace: default}
        namespace: %2$s
        tableName: spending
        deletionPolicy: Delete
        columns: [{name: id, type: BIGINT}]
      ---
      apiVersion: weir.dev/v1alpha1
      kind: Notebook
      metadata: {name: users, namespace: %1$s}
      spec:
        warehouseRef: {name: shop, namespace: default}
        title: Users after spending
        after: [%1$s.spending]
        cells: [{name: create, type: Query, sql: CREATE USER made_by_%1$s ADMIN}]
      """;

  private final AcceptanceRestClient admin;
  private final HostCommand kubectl;
  private final NamespaceMember platform;
  private final NamespaceMember finance;
  private final NamespaceMember marketing;
  private final List<NamespaceMember> teams;

  TeamNamespaces(AcceptanceRestClient admin, HostCommand kubectl, Path folder) {
    this.admin = admin;
    this.kubectl = kubectl;
    platform = new NamespaceMember(PodTarget.NAMESPACE, kubectl, folder);
    finance = member("finance", folder);
    marketing = member("marketing", folder);
    teams = List.of(finance, marketing);
  }

  void run() throws Exception {
    deploy();
    for (NamespaceMember team : teams) {
      admin.sql("INSERT INTO %1$s.spending VALUES ('row of %1$s', 10)".formatted(team.namespace()));
    }
    finance.apply(FORBIDDEN.formatted(finance.namespace(), otherThan(finance)));
    checkOwnRows(marketing);
    checkIsolation(finance);
    cleanUp();
  }

  private void deploy() throws Exception {
    platform.apply(Files.readString(EXAMPLE.resolve("namespaces.yaml")));
    list(FINANCE, MARKETING);
    platform.apply(example("platform/roles.yaml"));
    for (NamespaceMember team : teams) {
      platform.await("WarehouseRole", team.namespace(), "AsSpecified");
      team.apply(example(team.namespace() + "/spending.yaml"));
    }
    for (NamespaceMember team : teams) {
      for (String kind : KINDS) {
        team.await(kind, NAME, "AsSpecified");
      }
    }
  }

  private void checkOwnRows(NamespaceMember team) throws Exception {
    String report = path("reports", team, NAME);
    admin.call("POST", report + "/run", "{}");
    assertThat(new String(admin.download(report + "/file"), StandardCharsets.UTF_8))
        .contains("row of " + team.namespace())
        .doesNotContain(otherThan(team));
    Eventually.holds(
        () -> {
          JsonNode run = admin.call("GET", report, null).at("/runs/0");
          assertThat(run.path("sent").asInt()).as("%s", run).isEqualTo(1);
        });
  }

  private void checkIsolation(NamespaceMember team) throws Exception {
    team.await("Report", "theirs", "TableNotFound");
    assertThat(admin.send("GET", path("reports", team, "theirs"), null).statusCode())
        .isEqualTo(404);
    team.await("Table", "theirs", "PermissionDenied");
    team.delete("Table", "theirs");
    assertThat(admin.sql("SELECT * FROM " + otherThan(team) + ".spending")).hasSize(1);

    String user = "made_by_" + team.namespace();
    Eventually.holds(
        () ->
            assertThat(
                    admin.call("GET", path("notebooks", team, "users") + "/runs", null).toString())
                .contains("CREATE USER is restricted to administrators"));
    String audit = "/api/v1/audit?action=apply&user=team/" + team.namespace();
    Eventually.holds(() -> assertThat(admin.call("GET", audit, null).toString()).contains(NAME));
    assertThat(admin.sql("SHOW USERS").toString()).doesNotContain(user);

    assertThatThrownBy(
            () -> team.kubectl().and("get", "tables", "-n", otherThan(team)).run("list Tables"))
        .hasMessageContaining("Forbidden");
    assertThatThrownBy(() -> team.apply(example("platform/roles.yaml")))
        .hasMessageContaining("forbidden");
  }

  private void cleanUp() throws Exception {
    finance.delete("Report", "theirs");
    finance.delete("Notebook", "users");
    for (NamespaceMember team : teams) {
      team.delete("Report", NAME);
      team.delete("Dashboard", NAME);
      team.delete("Table", NAME);
    }
    list();
    platform.delete("WarehouseRole", "finance", "marketing");
    for (NamespaceMember team : teams) {
      admin.sql("DROP TABLE " + team.namespace() + ".spending PURGE");
      admin.sql("DROP NAMESPACE " + team.namespace());
    }
    for (JsonNode item : admin.call("GET", "/api/v1/trash", null).path("items")) {
      if (item.path("title").asText().matches("(?i).*spending.*")) {
        admin.call("DELETE", "/api/v1/trash/" + item.path("id").asText(), null);
      }
    }
    kubectl
        .and("delete", "--wait=false", "-f", EXAMPLE.resolve("namespaces.yaml").toString())
        .run("delete the namespaces");
  }

  /** Sets the Warehouse's teams and waits until it has observed them. */
  private void list(String... entries) throws Exception {
    String teamsJson = "[" + String.join(",", entries) + "]";
    kubectl
        .and("patch", "warehouse", AcceptanceTarget.WAREHOUSE, "--type=merge")
        .and("-p", "{\"spec\": {\"teams\": " + teamsJson + "}}")
        .run("list the teams");
    Eventually.holds(
        () -> {
          JsonNode warehouse = platform.get("Warehouse", AcceptanceTarget.WAREHOUSE);
          assertThat(warehouse.at("/status/observedGeneration"))
              .isEqualTo(warehouse.at("/metadata/generation"));
        });
  }

  private NamespaceMember member(String team, Path folder) {
    return new NamespaceMember(
        team, kubectl.and("--as=member-of-" + team, "--as-group=" + team), folder);
  }

  private String otherThan(NamespaceMember team) {
    return (team.equals(finance) ? marketing : finance).namespace();
  }

  private static String path(String plural, NamespaceMember team, String name) {
    return "/api/v1/" + plural + "/" + team.namespace() + "~" + name;
  }

  private static String example(String file) throws IOException {
    return Files.readString(EXAMPLE.resolve(file))
        .replace("name: lake", "name: " + AcceptanceTarget.WAREHOUSE)
        .replace("namespace: platform", "namespace: " + PodTarget.NAMESPACE);
  }
}
