package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The acceptance step for GitOps mistakes: renamed, duplicated, pruned and edited resources. */
final class ResourceOwners {
  private static final String ROLE = "/api/v1/roles/accruals-readers";

  private final AcceptanceSuite suite;
  private final AcceptanceRestClient admin;

  private ResourceOwners(AcceptanceSuite suite) {
    this.suite = suite;
    this.admin = suite.admin;
  }

  static void verify(AcceptanceSuite suite) throws Exception {
    ResourceOwners step = new ResourceOwners(suite);
    step.claimTwice();
    step.editManually();
    step.pruneAndApplyAgain();
  }

  private void claimTwice() throws Exception {
    apply(
        table("accruals-old", "accruals", "Delete"),
        table("stock", "stock_levels", "Retain"),
        role("readers-old", "id = 1"));
    await("Table", "accruals-old", "AsSpecified");
    await("Table", "stock", "AsSpecified");
    await("WarehouseRole", "readers-old", "AsSpecified");
    admin.sql("INSERT INTO accruals VALUES (1), (2), (3)");
    admin.sql("INSERT INTO stock_levels VALUES (1), (2), (3)");
    JsonNode policy = get(ROLE);

    apply(
        table("accruals-new", "accruals", "Delete"),
        table("stock-copy", "stock_levels", "Delete"),
        role("readers-new", "id = 1"),
        role("readers-copy", "true"));
    assertThat(await("Table", "accruals-new", "AlreadyOwned")).contains("/accruals-old");
    assertThat(await("Table", "stock-copy", "AlreadyOwned")).contains("/stock;");
    assertThat(await("WarehouseRole", "readers-copy", "AlreadyOwned")).contains("/readers-old");

    delete("Table", "accruals-old", "stock-copy");
    delete("WarehouseRole", "readers-copy", "readers-old");
    await("Table", "accruals-new", "AsSpecified");
    await("WarehouseRole", "readers-new", "AsSpecified");
    assertRows("accruals");
    assertRows("stock_levels");
    assertThat(get(ROLE)).as("the role and its version").isEqualTo(policy);
  }

  private void editManually() throws Exception {
    apply(dashboard("edited"), dashboard("deleted"));
    String edited = dashboardPath("edited");
    String deleted = dashboardPath("deleted");
    for (String path : List.of(edited, deleted)) {
      admin.call("PUT", path.replace("/dashboards/", "/favourites/dashboard/"), null);
    }
    ObjectNode changed = (ObjectNode) get(edited).path("resource");
    changed.withObject("/spec").put("title", "By hand").put("visibility", "Private");

    assertThat(admin.send("PUT", edited, changed.toString()).headers().allValues("Warning"))
        .singleElement()
        .asString()
        .contains("resource Dashboard ", "/edited");
    assertThat(admin.send("DELETE", deleted, null).headers().allValues("Warning"))
        .singleElement()
        .asString()
        .contains("/deleted");
    assertThat(warnings("GRANT SELECT ON TABLE stock_levels TO ROLE \"accruals-readers\""))
        .contains("resource WarehouseRole ", "/readers-new");
    assertThat(warnings("DROP TABLE accruals")).contains("resource Table ", "/accruals-new");

    Eventually.holds(
        () -> {
          assertThat(get(edited).at("/resource/spec/title").asText()).isEqualTo("From Git");
          assertThat(get(deleted).path("favourite").asBoolean()).isTrue();
          assertThat(get(ROLE).path("grants")).hasSize(1);
        });
    assertThat(await("Table", "accruals-new", "TableMissing")).contains("UNDROP TABLE");
    admin.sql("UNDROP TABLE accruals");
    await("Table", "accruals-new", "AsSpecified");
    assertRows("accruals");
  }

  private void pruneAndApplyAgain() throws Exception {
    String path = dashboardPath("edited");
    JsonNode versions = get(path + "/versions");
    assertThat(versions).hasSize(3);

    delete("Dashboard", "edited");
    delete("Table", "accruals-new");
    assertThat(admin.send("GET", path, null).statusCode()).isEqualTo(404);
    assertThat(get("/api/v1/trash").findValuesAsText("title")).contains("From Git");
    assertThat(admin.sql("SHOW DROPPED TABLES LIKE 'accruals'")).hasSize(1);

    apply(dashboard("edited"), table("accruals-last", "accruals", "Delete"));
    await("Dashboard", "edited", "AsSpecified");
    await("Table", "accruals-last", "AsSpecified");
    assertThat(get(path + "/versions")).isEqualTo(versions);
    assertThat(get(path).path("favourite").asBoolean()).isTrue();
    assertRows("accruals");

    delete("Dashboard", "edited", "deleted");
    delete("WarehouseRole", "readers-new");
    delete("Table", "accruals-last", "stock");
    assertThat(admin.send("GET", ROLE, null).statusCode()).isEqualTo(404);
    admin.sql("UNDROP TABLE accruals");
    assertRows("accruals");
    assertThat(warnings("DROP TABLE accruals PURGE") + warnings("DROP TABLE stock_levels PURGE"))
        .doesNotContain("resource Table");
    for (JsonNode item : get("/api/v1/trash").path("items")) {
      if (item.path("title").asText().equals("From Git")) {
        admin.call("DELETE", "/api/v1/trash/" + item.path("id").asText(), null);
      }
    }
  }

  private static String table(String name, String table, String policy) {
    return resource(
        "Table",
        name,
        "tableName: %s, deletionPolicy: %s, columns: [{name: id, type: BIGINT}]"
            .formatted(table, policy));
  }

  private static String role(String name, String filter) {
    return resource(
        "WarehouseRole",
        name,
        "roleName: accruals-readers, grants: [{object: default.accruals, privileges: [Select], rowFilter: '%s'}]"
            .formatted(filter));
  }

  private static String dashboard(String name) {
    return resource(
        "Dashboard",
        name,
        "title: From Git, charts: [{name: one, type: BigNumber, sql: SELECT 1 AS total, encoding: {value: total}}]");
  }

  private static String resource(String kind, String name, String spec) {
    return "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {warehouseRef: {name: %s}, %s}\n"
        .formatted(kind, name, AcceptanceTarget.WAREHOUSE, spec);
  }

  /** Applies resources without requiring that they become ready. */
  private void apply(String... resources) throws IOException {
    Path file =
        Files.writeString(suite.folder.resolve("owners.yaml"), String.join("---\n", resources));
    if (suite.target instanceof PodTarget pods) {
      pods.kubectl().and("apply", "-f", file.toString()).run("apply the resources");
    } else {
      boolean unusedReady = suite.target.cli().and("apply", "-f", file.toString()).succeeds();
    }
  }

  private void delete(String kind, String... names) throws Exception {
    for (String name : names) {
      if (suite.target instanceof PodTarget pods) {
        pods.kubectl().and("delete", kind, name).run("delete " + name);
      } else {
        admin.call("DELETE", "/api/v1/resources/" + kind + "/" + name, null);
      }
    }
  }

  private JsonNode status(String kind, String name) throws Exception {
    return (suite.target instanceof PodTarget
            ? suite.target.get(kind, name)
            : get("/api/v1/resources/" + kind + "/" + name))
        .path("status");
  }

  /** Waits for a reason of the Ready condition, and returns the condition's message. */
  private String await(String kind, String name, String reason) throws Exception {
    AtomicReference<String> message = new AtomicReference<>();
    Eventually.holds(
        () ->
            assertThat(status(kind, name).path("conditions"))
                .anySatisfy(
                    condition -> {
                      assertThat(condition.path("type").asText()).isEqualTo("Ready");
                      assertThat(condition.path("reason").asText()).isEqualTo(reason);
                      assertThat(condition.path("status").asText())
                          .isEqualTo(reason.equals("AsSpecified") ? "True" : "False");
                      message.set(condition.path("message").asText());
                    }));
    return message.get();
  }

  private String dashboardPath(String name) throws Exception {
    await("Dashboard", name, "AsSpecified");
    String url = status("Dashboard", name).path("url").asText();
    return "/api/v1/dashboards" + url.substring(url.lastIndexOf('/'));
  }

  private String warnings(String sql) throws Exception {
    String id = admin.submit(sql);
    admin.rows(id);
    return get("/api/v1/queries/" + id).path("warnings").toString();
  }

  private void assertRows(String table) throws Exception {
    assertThat(admin.sql("SELECT count(*) FROM " + table)).hasToString("[[3]]");
  }

  private JsonNode get(String path) throws Exception {
    return admin.call("GET", path, null);
  }
}
