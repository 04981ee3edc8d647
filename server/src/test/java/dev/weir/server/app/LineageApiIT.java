package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.WeirCli;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.datadir.ProcessRecord;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests table lineage and reader tracking end to end, from statements to the REST API and the CLI.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
class LineageApiIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
    new ProcessRecord(ProcessHandle.current().pid(), base.getPort(), 0, 0, null, null)
        .write(node.folder());
  }

  @Test
  void shouldShowUpstreamAndDownstreamLineageVisibleToUser() throws Exception {
    // Given
    admin.succeed("CREATE SCHEMA flow");
    admin.succeed("CREATE TABLE flow.raw (id BIGINT, price DOUBLE, PRIMARY KEY (id))");
    admin.succeed("CREATE TABLE flow.rates (id BIGINT, rate DOUBLE, PRIMARY KEY (id))");
    admin.succeed(
        "CREATE TABLE flow.sales PRIMARY KEY (id) AS SELECT id, price * rate AS total"
            + " FROM flow.raw JOIN flow.rates USING (id)");
    admin.succeed("CREATE VIEW flow.top AS SELECT total FROM flow.sales");
    TestingApi user = admin.asNewUser("flora", meta);
    admin.succeed("GRANT SELECT ON flow.sales TO ROLE flora");
    admin.succeed("GRANT SELECT ON flow.rates TO ROLE flora");
    user.succeed("SELECT max(total) FROM flow.sales");
    user.succeed("SELECT max(total) FROM flow.sales");

    // When
    JsonNode all = TestingApi.json(admin.get("/api/v1/catalog/flow/SALES/lineage"));
    JsonNode seen = TestingApi.json(user.get("/api/v1/catalog/flow/sales/lineage"));

    // Then
    assertThat(all.path("table").asText()).isEqualTo("flow.sales");
    assertThat(all.path("from").findValuesAsText("source"))
        .containsExactlyInAnyOrder("flow.raw", "flow.rates");
    assertThat(all.path("to").findValuesAsText("target")).containsExactly("flow.top");
    assertThat(all.path("to").at("/0/columns/0").toString())
        .isEqualTo("{\"column\":\"total\",\"from\":[\"total\"]}");
    assertThat(all.at("/from/0/sql").asText()).contains("price * rate");
    assertThat(seen.path("from").findValuesAsText("source")).containsExactly("flow.rates");
    assertThat(seen.path("to")).isEmpty();
    assertThat(seen.at("/from/0/user").asText()).isEqualTo("admin");
    assertThat(seen.at("/from/0/sql").isNull()).isTrue();

    // And the table's readers are listed
    JsonNode readers = TestingApi.json(admin.get("/api/v1/catalog/flow/sales/readers"));
    assertThat(readers.at("/users/0/user").asText()).isEqualTo("flora");
    assertThat(readers.at("/users/0/reads").asInt()).isEqualTo(2);
    assertThat(readers.at("/queries/0/sql").asText())
        .isEqualTo("SELECT max(total) FROM flow.sales");
    assertThat(readers.at("/queries/0/reads").asInt()).isEqualTo(2);
    assertThat(TestingApi.json(user.get("/api/v1/catalog/flow/rates/readers")).path("queries"))
        .isEmpty();
    assertThat(TestingApi.error(user.get("/api/v1/catalog/flow/raw/lineage")).path("code").asText())
        .isEqualTo("TABLE_NOT_FOUND");

    // And the CLI shows the lineage
    List<String> lines = lineage("table/flow.top");
    assertThat(lines)
        .startsWith("flow.top", "  upstream:")
        .anyMatch(line -> line.startsWith("    flow.sales  by admin, 20"))
        .contains("      total ← total", "        total ← price", "  downstream: none known");
  }

  @Test
  void shouldRequireAlterPrivilegeToDescribeView() throws Exception {
    // Given
    admin.succeed("CREATE SCHEMA words");
    admin.succeed("CREATE VIEW words.greetings AS SELECT 'hello' AS word");
    TestingApi user = admin.asNewUser("walt", meta);
    admin.succeed("GRANT SELECT ON words.greetings TO ROLE walt");

    // Then
    String output = "{\"doc\": \"What people say.\", \"tags\": [\"kind\"]}";
    assertThat(TestingApi.error(patch(user, output)).path("code").asText())
        .isEqualTo("PERMISSION_DENIED");
    assertThat(TestingApi.json(patch(admin, output)).path("doc").asText())
        .isEqualTo("What people say.");
    assertThat(TestingApi.json(user.get("/api/v1/catalog/words/greetings")).at("/tags/0").asText())
        .isEqualTo("kind");
    assertThat(user.rows("SELECT word FROM words.greetings").toString()).isEqualTo("[[\"hello\"]]");
  }

  private static HttpResponse<String> patch(TestingApi api, String body) {
    return TestingApi.send(
        api.request("/api/v1/catalog/words/greetings")
            .header("Content-Type", "application/json")
            .method("PATCH", BodyPublishers.ofString(body)));
  }

  @Test
  void shouldListDependentsOfColumnBeforeDrop() {
    // Given a column that a dashboard reads through a view, and an unused column
    admin.succeed("CREATE SCHEMA shop");
    admin.succeed(
        "CREATE TABLE shop.orders (id BIGINT, total DOUBLE, note VARCHAR, PRIMARY KEY (id))");
    admin.succeed("CREATE VIEW shop.sums AS SELECT total AS t FROM shop.orders");
    putDashboard("sales", "Sales", "SELECT sum(t) AS s FROM shop.sums", "");
    putDashboard(
        "secret",
        "Secret",
        "SELECT max(total) AS s FROM shop.orders",
        ", \"grants\": [{\"role\": \"admins\", \"privileges\": [\"Select\"]}]");
    TestingApi user = admin.asNewUser("olga", meta);
    admin.succeed("GRANT SELECT, ALTER ON shop.orders TO ROLE olga");

    // Then
    String total = "/api/v1/catalog/shop/orders/columns/TOTAL";
    JsonNode refused = TestingApi.error(admin.delete(total));
    assertThat(refused.path("code").asText()).isEqualTo("IN_USE");
    assertThat(refused.path("message").asText())
        .isEqualTo("Column total is used by the dashboard 'Sales', the dashboard 'Secret'.");
    assertThat(TestingApi.error(user.delete(total)).path("message").asText())
        .contains("'Sales', 1 object that is not shared with you")
        .doesNotContain("Secret");
    assertThat(TestingApi.error(user.delete("/api/v1/catalog/shop/orders")).path("code").asText())
        .isEqualTo("PERMISSION_DENIED");

    // When
    assertThat(admin.delete("/api/v1/catalog/shop/orders/columns/note").statusCode())
        .isEqualTo(204);
    assertThat(admin.delete(total + "?force=true").statusCode()).isEqualTo(204);

    // Then
    assertThat(
            TestingApi.json(admin.get("/api/v1/catalog/shop/orders"))
                .path("columns")
                .findValuesAsText("name"))
        .containsExactly("id");
    assertThat(TestingApi.error(admin.delete("/api/v1/catalog/shop/orders")).path("code").asText())
        .isEqualTo("IN_USE");
    assertThat(admin.delete("/api/v1/catalog/shop/orders?force=true").statusCode()).isEqualTo(204);
    assertThat(admin.get("/api/v1/catalog/shop/orders").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldWarnOfTheContentThatAStatementBreaks() {
    // Given
    admin.succeed("CREATE SCHEMA yard");
    admin.succeed("CREATE TABLE yard.bins (id INT, s INT, kept INT, hidden INT, spare INT)");
    admin.succeed("CREATE VIEW yard.ids AS SELECT id FROM yard.bins");
    putDashboard("yard-star", "Star", "SELECT * FROM yard.bins", "");
    putDashboard("yard-view", "View", "SELECT sum(id) AS s FROM yard.ids", "");
    putDashboard("yard-where", "Where", "SELECT 1 AS s FROM yard.bins WHERE kept > 0", "");
    putDashboard(
        "yard-own", "Own", "SELECT hidden AS s FROM yard.bins", ", \"visibility\": \"Private\"");
    TestingApi user = admin.asNewUser("yara", meta);
    admin.succeed("GRANT ALTER ON yard.bins TO ROLE yara");

    // Then a column that only SELECT * reads breaks nothing, unless the chart shows it
    assertThat(listBroken(admin, "ALTER TABLE yard.bins DROP COLUMN spare")).isEmpty();
    assertThat(listBroken(admin, "ALTER TABLE yard.bins RENAME COLUMN s TO t"))
        .containsExactly("the dashboard 'Star'.");
    assertThat(listBroken(user, "ALTER TABLE yard.bins DROP COLUMN hidden"))
        .containsExactly("1 object that is not shared with you.");
    assertThat(listBroken(admin, "ALTER VIEW yard.ids RENAME TO keys"))
        .containsExactly("the dashboard 'View'.");

    // And content that is broken already is not named again
    assertThat(listBroken(admin, "DROP NAMESPACE yard CASCADE"))
        .containsExactly("the dashboard 'Where'.");
  }

  @Test
  void shouldWarnOfTheContentThatAReplacementBreaks() {
    // Given
    admin.succeed("CREATE SCHEMA dock");
    admin.succeed("CREATE TABLE dock.crates (id INT, weight INT, label VARCHAR, spare INT[])");
    admin.succeed("CREATE TABLE dock.other (n INT)");
    admin.succeed("CREATE VIEW dock.ids AS SELECT id, id + 1 AS next FROM dock.crates");
    putDashboard("dock-sum", "Sum", "SELECT sum(weight) AS s FROM dock.crates", "");
    putDashboard("dock-label", "Label", "SELECT count(label) AS s FROM dock.crates", "");
    putDashboard("dock-id", "Id", "SELECT sum(id) AS s FROM dock.ids", "");
    putDashboard("dock-next", "Next", "SELECT sum(next) AS s FROM dock.ids", "");
    String replace = "CREATE OR REPLACE TABLE dock.crates ";

    // Then
    assertThat(listBroken(admin, replace + "AS SELECT * EXCLUDE (spare) FROM dock.crates"))
        .isEmpty();
    assertThat(listBroken(admin, replace + "(id BIGINT, weight DATE, label VARCHAR)"))
        .containsExactly("the dashboard 'Sum'.");
    assertThat(listBroken(admin, replace + "AS SELECT id, weight FROM dock.crates"))
        .containsExactly("the dashboard 'Label'.");
    assertThat(
            listBroken(admin, "CREATE OR REPLACE VIEW dock.ids AS SELECT n AS id FROM dock.other"))
        .containsExactly("the dashboard 'Next'.");
    putDashboard("dock-all", "All", "SELECT 1 AS s UNION ALL SELECT * FROM dock.other", "");
    assertThat(listBroken(admin, "CREATE OR REPLACE TABLE dock.other (n INT, added INT)"))
        .containsExactly("the dashboard 'All'.");
  }

  private static List<String> listBroken(TestingApi api, String sql) {
    return api.succeed(sql)
        .path("warnings")
        .valueStream()
        .map(warning -> warning.asText().replace("This change breaks ", ""))
        .toList();
  }

  private void putDashboard(String name, String title, String sql, String more) {
    HttpResponse<String> stored =
        TestingApi.send(
            admin
                .request("/api/v1/dashboards/" + name)
                .header("Content-Type", "application/json")
                .PUT(
                    BodyPublishers.ofString(
                        """
                        {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard",
                         "metadata": {"name": "%s"},
                         "spec": {"title": "%s", "warehouseRef": {"name": "local"}, "charts": [
                           {"name": "one", "type": "BigNumber", "sql": "%s",
                            "encoding": {"value": "s"}}]%s}}
                        """
                            .formatted(name, title, sql, more))));
    assertThat(stored.statusCode()).as(stored.body()).isEqualTo(200);
  }

  private List<String> lineage(String table) {
    PrintStream before = System.out;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    try {
      assertThat(WeirCli.execute("lineage", "--data", node.folder().root().toString(), table))
          .isZero();
    } finally {
      System.setOut(before);
    }
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
