package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** The acceptance step in which one role and one dashboard give 100 guests their own rows. */
final class CustomerGuests {
  private static final int GUESTS = 100;
  private static final int CLIENTS = 4;
  private static final String ROLE_PATH = "/api/v1/roles/portal-customers";
  private static final String DASHBOARD_PATH = "/api/v1/dashboards/portal";
  private static final String CHART_PATH = DASHBOARD_PATH + "/charts/spent";

  private static final String ROLE =
      """
      {"members": [], "grants": [{"object": "portal.lines", "privileges": ["SELECT"], "rowFilter":
        "order_id IN (SELECT id FROM portal.orders WHERE customer = user_attribute('customer'))"}]}""";

  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "portal"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Your orders",
         "grants": [{"role": "portal-customers", "privileges": ["Select"]}],
         "charts": [{"name": "spent", "type": "Table", "sql":
           "SELECT order_id, sum(amount)::INT AS spent FROM portal.lines GROUP BY 1 ORDER BY 1"}]}}""";

  private static final String GUEST =
      """
      {"role": "portal-customers", "sites": ["https://shop.example"], "attributes": {%s}}""";

  private final AcceptanceRestClient admin;
  private final URI web;

  CustomerGuests(AcceptanceRestClient admin, URI web) {
    this.admin = admin;
    this.web = web;
  }

  static void check(AcceptanceSuite suite) throws Exception {
    new CustomerGuests(suite.admin, suite.target.web()).run();
  }

  void run() throws Exception {
    admin.sql("CREATE NAMESPACE portal");
    admin.sql(
        "CREATE TABLE portal.orders AS SELECT i::INT AS id, 'O''Hare ' || i AS customer FROM range(100) r(i)");
    admin.sql(
        "CREATE TABLE portal.lines AS SELECT id AS order_id, id AS amount FROM portal.orders, range(20)");
    admin.call("PUT", ROLE_PATH, ROLE);
    admin.call("PUT", DASHBOARD_PATH, DASHBOARD);
    assertThat(chart(admin).path("rows")).hasSize(GUESTS);

    int cacheHits = 0;
    try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Boolean> visit :
          IntStream.range(0, GUESTS).mapToObj(id -> clients.submit(() -> visit(id))).toList()) {
        cacheHits += visit.get() ? 1 : 0;
      }
    }
    assertThat(cacheHits).isGreaterThan(GUESTS / 2);

    try (AcceptanceRestClient anonymous = guest("");
        AcceptanceRestClient first = customer(1);
        AcceptanceRestClient second = customer(2)) {
      assertThat(chart(anonymous).path("rows")).isEmpty();
      admin.sql("UPDATE portal.orders SET customer = 'O''Hare 2' WHERE id = 1");
      assertThat(chart(first).path("rows")).isEmpty();
      assertThat(chart(second).path("rows")).hasToString("[[1,20],[2,40]]");
    }
    admin.call("DELETE", DASHBOARD_PATH, null);
    admin.call("DELETE", ROLE_PATH, null);
    admin.sql("DROP NAMESPACE portal CASCADE");
  }

  /** Reads a customer's chart twice, and returns whether the second result was cached. */
  private boolean visit(int id) throws Exception {
    String row = id + "," + 20 * id;
    try (AcceptanceRestClient guest = customer(id)) {
      assertThat(chart(guest).path("rows")).hasToString("[[" + row + "]]");
      JsonNode again = chart(guest);
      assertThat(again.path("rows")).hasToString("[[" + row + "]]");
      if (id % 10 == 0) {
        byte[] csv = guest.send("POST", CHART_PATH + "/csv", "{}").body();
        assertThat(new String(csv, StandardCharsets.UTF_8).lines().skip(1)).containsExactly(row);
      }
      return again.at("/stats/cacheHit").asBoolean();
    }
  }

  private AcceptanceRestClient customer(int id) throws Exception {
    return guest("\"customer\": \"O'Hare " + id + "\"");
  }

  private AcceptanceRestClient guest(String attributes) throws Exception {
    String url =
        admin
            .call("POST", DASHBOARD_PATH + "/guests", GUEST.formatted(attributes))
            .path("url")
            .asText();
    return AcceptanceRestClient.at(web, url.substring(url.lastIndexOf('/') + 1));
  }

  private static JsonNode chart(AcceptanceRestClient client) throws Exception {
    return client.call("POST", CHART_PATH + "/data", "{}");
  }
}
