package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the attributes of users and guests, and the role editor's support for the filters. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class UserAttributesIT {
  private static final String BY_ID = "id IN (user_attribute('ids'))";
  private static final String CHARTS =
      "`charts`: [{`name`: `c`, `type`: `Table`, `sql`: `SELECT sum(id)::INT AS n FROM #`}]";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess access;

  private void setUp(String name, String filter) {
    access =
        new TestingAccess(
            "attr" + name, new TestingApi(base, node.adminToken()), meta, coordination.jobs());
    access.sql("INSERT INTO # SELECT i, 'O''Hare ' || i, i FROM range(2, 101) r(i)");
    putRole(grant("#", filter));
  }

  @Test
  void shouldFollowAttributesFromSqlAndRest() {
    setUp("user", "person IN (user_attribute('people'))");
    String sql = access.named("SELECT id FROM # ORDER BY id");
    assertThat(access.user.rows(sql)).isEmpty();

    access.sql("ALTER USER # SET ATTRIBUTES (People = ('O''Hare 2', 'O''Hare 3'), other = 'x')");
    String stored = "/api/v1/queries/" + access.user.succeed(sql).path("id").asText() + "/rows";
    assertThat(ok(access.user.get(stored)).path("rows")).hasToString("[[2],[3]]");

    assertThat(ok(patch(access.admin, "{`people`: `O'Hare 4`, `other`: []}")).path("attributes"))
        .hasToString(json("{`people`:[`O'Hare 4`]}"));
    assertThat(access.user.rows(sql)).hasToString("[[4]]");
    assertThat(access.user.get(stored).statusCode()).isEqualTo(403);
    assertThat(patch(access.user, "{`people`: `Zebulon`}").statusCode()).isEqualTo(403);
    assertThat(access.user.fail(access.named("ALTER USER # SET ATTRIBUTES (a = 'b')")).toString())
        .contains("PERMISSION_DENIED");
    for (String bad :
        List.of(
            "{`A b`: `x`}",
            "{`a`: 1}",
            "{`a`: [null]}",
            "{`a`: `\\n`}",
            "{`a`: `" + "x".repeat(16_384) + "`}")) {
      assertThat(patch(access.admin, bad).statusCode()).as(bad).isEqualTo(400);
    }
    assertThat(access.user.rows("SHOW ATTRIBUTES"))
        .hasToString(json("[[`#`,`people`,`O'Hare 4`,`administrator`]]"));

    access.sql("ALTER USER # UNSET ALL ATTRIBUTES");
    assertThat(access.user.rows(sql)).isEmpty();
  }

  @Test
  void shouldGiveEachGuestItsOwnRows() {
    setUp("guests", BY_ID);
    String path = access.put(access.admin, "Dashboard", "#", json(CHARTS));
    assertThat(total(access.admin, path)).isEqualTo(5050);

    IntStream.rangeClosed(1, 10)
        .parallel()
        .forEach(
            id -> {
              TestingApi guest = guest(access.admin, path, "{`ids`: `" + id + "`}");
              assertThat(total(guest, path)).isEqualTo(id);
              assertThat(guest.post(path + "/charts/c/csv", "{}").body().lines()).endsWith("" + id);
            });

    assertThat(total(guest(access.admin, path, "{`ids`: [`7`, `8`]}"), path)).isEqualTo(15);
    assertThat(total(guest(access.admin, path, "{}"), path)).isZero();
    ok(access.admin.delete(path));
  }

  @Test
  void shouldLimitAGuestToTheCurrentRowsOfItsCreator() {
    setUp("creator", "id < 5 AND id NOT IN (user_attribute('ids'))");
    String path =
        access.put(
            access.user,
            "Dashboard",
            "#",
            json("`grants`: [{`role`: `#`, `privileges`: [`Select`]}], " + CHARTS));
    assertThat(addGuest(access.user, path, "{`ids`: `1`}").statusCode()).isEqualTo(403);

    access.sql("ALTER USER # SET ATTRIBUTES (ids = ('1', '2'))");
    TestingApi guest = guest(access.user, path, "{`ids`: `1`}");
    assertThat(total(guest, path)).isEqualTo(7);
    assertThat(addGuest(access.user, path, "{`ids`: `3`}").statusCode()).isEqualTo(403);

    access.sql("ALTER USER # UNSET ATTRIBUTES (ids)");
    assertThat(guest.get(path).statusCode()).isEqualTo(401);
    assertThat(ok(access.admin.get(path + "/guests")).at("/0/active")).hasToString("false");
    ok(access.admin.delete(path));
  }

  @Test
  void shouldOfferTheFilterThatClosesABaseTable() {
    setUp("star", BY_ID);
    access.sql(
        "ALTER USER # SET ATTRIBUTES (ids = '2')",
        "CREATE TABLE #_orders AS FROM (VALUES (1, 1, 1), (1, 2, 2), (2, 1, 2)) v(shop, nr, buyer)",
        "CREATE TABLE #_lines AS FROM (VALUES (1, 1, 40), (1, 2, 30), (2, 1, 1), (2, NULL, 500)) v(shop, nr, amount)");
    String model =
        access.put(
            access.admin,
            "Model",
            "#",
            json(
                """
        `table`: `#_lines`, `joins`: [
          {`name`: `o`, `table`: `#_orders`, `keys`: [{`field`: `shop`, `column`: `shop`}, {`field`: `nr`, `column`: `nr`}]},
          {`name`: `b`, `table`: `#`, `keys`: [{`field`: `o.buyer`, `column`: `id`}]}]"""));
    String joined = grant("#", BY_ID) + "," + grant("#_orders", "") + ",";

    JsonNode open = check(joined + grant("#_lines", "")).at("/openTables/0");
    assertThat(open.path("grants")).hasToString("[2]");
    assertWarnsOnApply(joined + grant("#_lines", ""), open.path("message").asText());

    String closed = joined + grant("#_lines", open.path("rowFilter").asText());
    assertThat(check(closed).path("openTables")).isEmpty();
    assertThat(check(closed).findValues("problems")).allMatch(JsonNode::isEmpty);
    putRole(closed);
    assertThat(access.user.rows(access.named("SELECT sum(amount)::INT FROM #_lines")))
        .hasToString("[[31]]");

    assertThat(check(closed.replace(grant("#", BY_ID), grant("#", "id = 1"))).toString())
        .contains("outdated copy");
    String second = access.named("/api/v1/roles/#-lines");
    assertThat(ok(access.tryPut(access.admin, second, role(grant("#_lines", "")))).toString())
        .contains(access.named("also have the role #,"));
    assertThat(check(closed).at("/openTables/0/message").asText())
        .contains(access.named("#-lines"));
    ok(access.admin.delete(second));

    JsonNode unrelated = check(joined + grant("#_lines", "amount = 40 OR amount = 30 -- note"));
    String extended = joined + grant("#_lines", unrelated.at("/openTables/0/rowFilter").asText());
    assertThat(check(extended).path("openTables")).isEmpty();
    putRole(extended);
    assertThat(access.user.rows(access.named("SELECT amount FROM #_lines"))).hasToString("[[30]]");
    assertThat(
            check(grant("#_orders", "shop = 1") + "," + grant("#_lines", "shop = 1"))
                .path("openTables"))
        .isEmpty();
    assertThat(check(joined + grant("#_lines", "(shop = 'x")).at("/grants/2/problems")).hasSize(1);
    ok(access.admin.delete(model));
  }

  @Test
  void shouldCheckSubqueriesAsTheEngineDoes() {
    setUp("check", BY_ID);
    access.sql("CREATE TABLE #_acl AS SELECT 3 AS k", "CREATE VIEW #_v AS FROM #_acl");
    String count = access.named("SELECT count(*)::INT FROM #");
    for (String filter :
        List.of("id IN (SELECT k FROM #_ACL)", "EXISTS (FROM #_acl a WHERE a.k = #.id)")) {
      JsonNode result = check(grant("#", filter));
      assertThat(result.at("/grants/0/visibleRows").asInt()).as(result.toString()).isOne();
      putRole(grant("#", filter));
      assertThat(access.user.rows(count)).hasToString("[[1]]");
    }
    for (String filter :
        List.of(
            "id IN (SELECT id FROM #_acl)", "id IN (FROM #_v)", "id = user_attribute(person)")) {
      assertThat(check(grant("#", filter)).at("/grants/0/problems")).as(filter).hasSize(1);
    }
  }

  private void assertWarnsOnApply(String grants, String message) {
    String yaml =
        json("---\n{apiVersion: weir.dev/v1alpha1, kind: Warehouse, metadata: {name: local}, spec: {profile: Development}}\n"
                + "---\n{apiVersion: weir.dev/v1alpha1, kind: WarehouseRole, metadata: {name: `#-git`}, spec: {warehouseRef: {name: local}, grants: [%s]}}")
            .formatted(grants.replace("SELECT", "Select"));
    JsonNode applied =
        ok(
            TestingApi.send(
                access
                    .admin
                    .request("/api/v1/resources")
                    .header("Content-Type", "application/yaml")
                    .PUT(BodyPublishers.ofString(yaml))));
    assertThat(applied.at("/items/1/warnings").toString()).contains(message, "Close it with");
    String path = access.named("/api/v1/resources/warehouserole/#-git");
    TestingAccess.await(path, () -> access.admin.get(path).body().contains(message));
    ok(access.admin.delete(path));
  }

  private String json(String text) {
    return access.named(text).replace('`', '"');
  }

  private String grant(String table, String filter) {
    return json(
        "{`object`: `default."
            + table
            + "`, `privileges`: [`SELECT`]"
            + (filter.isEmpty() ? "" : ", `rowFilter`: " + TextNode.valueOf(filter))
            + "}");
  }

  private String role(String grants) {
    return json("{`members`: [`#`], `grants`: [" + grants + "]}");
  }

  private void putRole(String grants) {
    ok(access.tryPut(access.admin, "/api/v1/roles/#", role(grants)));
  }

  private JsonNode check(String grants) {
    return ok(access.admin.post(access.named("/api/v1/roles/#/check"), role(grants)));
  }

  private HttpResponse<String> patch(TestingApi api, String attributes) {
    return TestingApi.send(
        api.request(access.named("/api/v1/users/#"))
            .header("Content-Type", "application/json")
            .method("PATCH", BodyPublishers.ofString(json("{`attributes`: " + attributes + "}"))));
  }

  private HttpResponse<String> addGuest(TestingApi creator, String dashboard, String attributes) {
    return creator.post(
        dashboard + "/guests",
        json("{`role`: `#`, `sites`: [`https://a.example`], `attributes`: " + attributes + "}"));
  }

  private TestingApi guest(TestingApi creator, String dashboard, String attributes) {
    String url = ok(addGuest(creator, dashboard, attributes)).path("url").asText();
    return new TestingApi(base, url.substring(url.lastIndexOf('/') + 1));
  }

  private static int total(TestingApi api, String dashboard) {
    return ok(api.post(dashboard + "/charts/c/data", "{}")).at("/rows/0/0").asInt();
  }
}
