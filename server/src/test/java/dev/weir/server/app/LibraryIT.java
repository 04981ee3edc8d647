package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests certified marks and lists, which follow the IDs of their objects, and the sample data. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class LibraryIT {
  private static final String NOTEBOOK =
      """
      {'apiVersion': 'weir.dev/v1alpha1', 'kind': 'Notebook', 'metadata': {'name': '%s', 'annotations': {%s}},
       'spec': {'warehouseRef': {'name': 'local'}, 'title': '%1$s', 'visibility': 'Everyone',
        'cells': [{'name': 'main', 'type': 'Query', 'sql': '%s'}]}}""";
  private static final String DECLARATION =
      "'weir.dev/certified': 'true', 'weir.dev/certified-note': 'Audited'";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingCalls admin;

  @BeforeEach
  void connect() {
    admin = new TestingCalls(new TestingApi(base, node.adminToken()), Map.of());
  }

  @Test
  void shouldFollowTheIdsOfCertifiedAndListedObjects() {
    TestingCalls user = new TestingCalls(admin.api().asNewUser("curator", node.meta()), Map.of());
    admin.api().succeed("CREATE TABLE almanac_t (id INTEGER)");
    save(user, "almanac-a", "", "SELECT 1");
    save(user, "almanac-b", "", "SELECT 1");

    certify(user);
    String list = shareList(user);

    admin.api().succeed("ALTER TABLE almanac_t RENAME TO almanac_u");
    admin.api().succeed("CREATE TABLE almanac_t (id INTEGER)");
    String trashed =
        user.call("POST /trash", "{'kind': 'notebook', 'slug': 'almanac-b'}").path("id").asText();
    save(user, "almanac-b", DECLARATION, "SELECT 3");
    assertThat(slugs(admin, "/certifications")).containsExactly("default.almanac_u");
    assertThat(slugs(admin, list)).containsExactly("default.almanac_u", "almanac-a");

    String restored = user.call("POST /trash/" + trashed + "/restore").path("slug").asText();
    admin.api().succeed("DROP TABLE almanac_u");
    assertThat(slugs(admin, "/certifications")).containsExactly(restored);
    assertThat(slugs(admin, list)).containsExactly(restored, "almanac-a");
    assertThat(admin.call("GET " + list).path("hiddenItems").asInt()).isOne();
    assertThat(admin.call("DELETE " + list + "/hidden-items").path("hiddenItems").asInt()).isZero();
    for (String slug : List.of("almanac-a", "almanac-b", restored)) {
      admin.call("DELETE /notebooks/" + slug);
    }
  }

  private void certify(TestingCalls user) {
    assertThat(user.fail("PUT /certifications/notebook/almanac-b", "{}"))
        .startsWith("PERMISSION_DENIED");
    admin.call("PUT /certifications/notebook/almanac-b", "{'note': 'Checked'}");
    admin.call("PUT /certifications/table/default.almanac_t", "{}");
    assertThat(slugs(user, "/certifications")).containsExactly("almanac-b");
    TestingAccess.await(
        "the certified notebook ranks first",
        () ->
            slugs(user, "/search?q=almanac").stream()
                .limit(2)
                .toList()
                .equals(List.of("almanac-b", "almanac-a")));

    assertThat(mark("almanac-b").path("changed").asBoolean()).isFalse();
    save(user, "almanac-b", "", "SELECT 2");
    assertThat(mark("almanac-b").path("changed").asBoolean()).isTrue();
  }

  private String shareList(TestingCalls user) {
    String list = "/lists/" + admin.call("POST /lists", "{'title': 'Closing'}").path("id").asText();
    for (String item :
        List.of("notebook/almanac-a", "table/default.almanac_t", "notebook/almanac-b")) {
      admin.call("PUT " + list + "/items/" + item);
    }
    assertThat(user.fail("GET " + list, "")).startsWith("RESOURCE_NOT_FOUND");

    admin.call(
        "PUT " + list + "/sharing",
        "{'visibility': 'Private', 'grants': [{'user': 'curator', 'editor': true}]}");
    assertThat(admin.audit("action=share&object=Closing").getFirst())
        .contains("List Closing: user curator can edit");
    user.call("PUT " + list + "/items/notebook/almanac-b/position", "{'position': 0}");
    assertThat(slugs(user, list)).containsExactly("almanac-b", "almanac-a");
    assertThat(slugs(admin, list)).containsExactly("almanac-b", "default.almanac_t", "almanac-a");
    assertThat(user.fail("DELETE " + list, "")).startsWith("PERMISSION_DENIED");
    return list;
  }

  @Test
  void shouldCertifyByAnnotationOnlyForAResource() {
    TestingCalls user = new TestingCalls(admin.api().asNewUser("forger", node.meta()), Map.of());
    String forged = DECLARATION + ", 'weir.dev/managed-by': 'resource'";
    assertThat(user.fail("PUT /notebooks/forged", NOTEBOOK.formatted("forged", forged, "SELECT 1")))
        .startsWith("PERMISSION_DENIED");

    admin.call(
        "PUT /resources",
        """
        {'apiVersion': 'weir.dev/v1alpha1', 'kind': 'Warehouse', 'metadata': {'name': 'local'},
         'spec': {'profile': 'Development'}}""");
    admin.call("PUT /resources", NOTEBOOK.formatted("audited", DECLARATION, "SELECT 1"));
    TestingAccess.await("the mark", () -> mark("audited").path("note").asText().equals("Audited"));
    assertThat(admin.fail("DELETE /certifications/notebook/audited", "")).startsWith("BAD_REQUEST");

    // Only the annotations change.
    admin.call("PUT /resources", NOTEBOOK.formatted("audited", "", "SELECT 1"));
    TestingAccess.await("the removal", () -> mark("audited").isMissingNode());
    admin.call("DELETE /resources/Notebook/audited");
  }

  @Test
  void shouldGenerateSampleDataBesideANamesakeAndRemoveItOnlyIfUnused() {
    admin.api().succeed("CREATE SCHEMA sample");
    admin.api().succeed("CREATE TABLE sample.sales (mine INTEGER)");

    JsonNode sample = admin.call("PUT /sample-data");

    assertThat(sample.path("tables"))
        .map(JsonNode::asText)
        .containsExactly("sample_2.products", "sample_2.sales", "sample_2.stores");
    assertThat(admin.call("PUT /sample-data")).isEqualTo(sample);
    String chart = "POST /dashboards/" + sample.path("dashboard").asText() + "/charts/sales/data";
    assertThat(admin.call(chart, "{}").at("/rows/0/0").asInt()).isEqualTo(17_199);

    save(admin, "on-sample", "", "FROM sample_2.stores");
    assertThat(admin.send("DELETE /sample-data", "").statusCode()).isEqualTo(409);
    assertThat(admin.call("GET /sample-data")).isEqualTo(sample);
    admin.call("DELETE /notebooks/on-sample");
    admin.call("DELETE /sample-data");

    assertThat(admin.call("GET /catalog").toString()).doesNotContain("sample_2");
    assertThat(admin.api().rows("SELECT count(mine) FROM sample.sales")).hasToString("[[0]]");
    admin.api().succeed("DROP SCHEMA sample CASCADE");
  }

  private static void save(TestingCalls user, String name, String annotations, String sql) {
    user.call("PUT /notebooks/" + name, NOTEBOOK.formatted(name, annotations, sql));
  }

  private JsonNode mark(String slug) {
    return admin
        .call("GET /certifications")
        .valueStream()
        .filter(mark -> mark.findValuesAsText("slug").contains(slug))
        .findFirst()
        .orElse(TestingApi.JSON.missingNode());
  }

  /** Omits the objects of other tests. */
  private static List<String> slugs(TestingCalls user, String path) {
    return user.call("GET " + path).findValuesAsText("slug").stream()
        .filter(slug -> slug.contains("almanac"))
        .toList();
  }
}
