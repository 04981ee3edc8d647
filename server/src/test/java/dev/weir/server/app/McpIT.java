package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks the policies, limits and errors of the MCP server. In JSON, {@code `} stands for a quote.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class McpIT {
  private static final String CHART =
      """
      "charts": [{"name": "pay", "type": "Bar", "sql": "%s", "encoding": {"x": "person", "y": ["pay"]}}]""";
  private static final String MODERN_META =
      "`_meta`: {`io.modelcontextprotocol/protocolVersion`: `%s`, `io.modelcontextprotocol/clientCapabilities`: {}}";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess access;
  private TestingApi admin;

  private void setUp(String name) {
    admin = new TestingApi(base, node.adminToken());
    access = new TestingAccess(name, admin, meta, coordination.jobs());
  }

  @Test
  void shouldApplyTheCallersPoliciesInEveryTool() {
    setUp("mcppolicy");
    access.sql(
        "INSERT INTO # VALUES (2, 'Ann', 10)",
        "CREATE TABLE #_hidden AS SELECT id, person FROM #",
        "CREATE VIEW #_view AS SELECT pay FROM #");
    ok(
        access.tryPut(
            admin,
            "/api/v1/roles/#",
            json(
                "{`members`: [`#`], `grants`: [{`object`: `default.#`, `privileges`: [`Select`], `rowFilter`: `id = 2`}]}")));
    access.put(
        admin,
        "Model",
        "#",
        json(
            "`table`: `#`, `measures`: [{`name`: `payroll`, `aggregate`: `Sum`, `field`: `pay`}]"));
    access.put(
        admin,
        "Dashboard",
        "#-private",
        json("`visibility`: `Private`, ") + CHART.formatted("FROM #"));
    String payroll = "{`query`: {`model`: `#`, `measures`: [{`measure`: `payroll`}]}}";
    TestingApi user = access.user;

    assertThat(succeed(admin, "run_structured_query", payroll).path("rows"))
        .hasToString("[[4721]]");
    assertThat(succeed(user, "run_structured_query", payroll).path("rows")).hasToString("[[10]]");
    assertThat(succeed(user, "run_sql", "{`sql`: `SELECT person FROM #`}").path("rows"))
        .hasToString("[[\"Ann\"]]");
    assertThat(succeed(user, "describe_model", "{`model`: `#`}").at("/measures/0/name").asText())
        .isEqualTo("payroll");
    assertThat(succeed(admin, "describe_table", "{`table`: `#`}").path("rows").asInt())
        .isEqualTo(2);
    assertThat(succeed(user, "describe_table", "{`table`: `#`}").has("rows")).isFalse();
    assertThat(succeed(admin, "describe_table", "{`table`: `#_view`}").has("rows")).isFalse();
    Map.of("search", "{`text`: `#`}", "get_lineage", "{`table`: `#`}")
        .forEach(
            (tool, arguments) -> {
              TestingAccess.await(
                  tool, () -> succeed(admin, tool, arguments).toString().contains("_hidden"));
              assertThat(succeed(user, tool, arguments).toString())
                  .contains("default.mcppolicy")
                  .doesNotContain("_hidden", "-private");
            });
    assertThat(fail(user, "describe_table", "{`table`: `#_hidden`}")).startsWith("TABLE_NOT_FOUND");
    assertThat(fail(user, "run_sql", "{`sql`: `FROM #_hiden`}"))
        .startsWith("TABLE_NOT_FOUND")
        .doesNotContain("_hidden");
    for (String tool : List.of("describe_dashboard", "render_dashboard")) {
      assertThat(fail(user, tool, "{`dashboard`: `#-private`}"))
          .matches("(RESOURCE_NOT_FOUND|PERMISSION_DENIED).*");
    }
    assertThat(ok(user.get("/api/v1/queries")).findValues("origin"))
        .extracting(origin -> origin.path("kind").asText())
        .containsExactly("MCP", "MCP");
  }

  @Test
  void shouldReturnTheCaveatsOfAComparison() {
    setUp("mcpcompared");
    access.sql("CREATE TABLE #_days AS SELECT DATE '2023-12-01' + range::INT AS d FROM range(397)");
    String change =
        "{`query`: {`table`: `#_days`, `measures`: [{`aggregate`: `Count`, `calculation`: `Change`}]";
    String years = ", `dimensions`: [{`field`: `d`, `grain`: `Year`}]";

    assertThat(
            succeed(admin, "run_structured_query", change + years + "}}")
                .at("/warnings/0")
                .asText())
        .contains("begins on 2023-12-01");
    assertThat(succeed(admin, "run_structured_query", change + "}}").at("/warnings/0").asText())
        .contains("needs a date range");
    String counts = "{`query`: {`table`: `#_days`, `measures`: [{`aggregate`: `Count`}]";
    assertThat(succeed(admin, "run_structured_query", counts + years + "}}").path("warnings"))
        .singleElement()
        .asString()
        .contains("may be incomplete");
  }

  @Test
  void shouldOnlyReadUntilTheWarehouseAllowsWrites() throws InterruptedException {
    setUp("mcpwrites");
    for (String read :
        List.of(
            "/* DELETE */ FROM #;",
            "EXPLAIN ANALYZE FROM #",
            "DESCRIBE #",
            "SHOW TABLES",
            "SHOW CLUSTERS")) {
      assertThat(succeed(admin, "run_sql", sql(read)).path("rows")).as(read).isNotEmpty();
    }
    for (String write :
        List.of(
            "/* SELECT */ DELETE FROM #",
            "TRUNCATE #",
            "DROP TABLE #",
            "CREATE TABLE #_copy AS FROM #",
            "GRANT INSERT ON # TO ROLE #",
            "OPTIMIZE TABLE #",
            "BEGIN")) {
      assertThat(fail(admin, "run_sql", sql(write)))
          .as(write)
          .startsWith("PERMISSION_DENIED")
          .contains("spec.web.mcp.allowWrites");
    }
    assertThat(fail(admin, "run_sql", sql("SELECT nextval('ids')"))).contains("MCP query");
    for (String disguised :
        List.of(
            "SELECT 1; DELETE FROM #",
            "WITH t AS (SELECT 1) DELETE FROM #",
            "WITH t AS (DELETE FROM # RETURNING id) FROM t",
            "EXPLAIN ANALYZE DELETE FROM #",
            "DESCRIBE DELETE FROM #",
            "SELECT * INTO #_copy FROM #")) {
      assertThat(fail(admin, "run_sql", sql(disguised))).as(disguised).doesNotStartWith("INTERNAL");
    }
    assertThat(fail(admin, "render_dashboard", draft("DELETE FROM #")))
        .contains("expected a query");
    assertThat(fail(admin, "run_write_sql", sql("DELETE FROM #"))).startsWith("PERMISSION_DENIED");
    assertThat(listTools()).doesNotContain("run_write_sql");
    assertThat(countRows()).isOne();
    assertThat(ok(admin.get("/api/v1/audit?limit=50")).findValuesAsText("object"))
        .contains("MCP run_sql", "MCP run_write_sql");

    WarehouseSettings before = new WarehouseSettingsCache(meta).load();
    Warehouse warehouse =
        ResourceParser.parseOne(
            Warehouse.class,
            "test",
            "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: local}\n"
                + "spec: {web: {mcp: {allowWrites: true}}}");
    WarehouseSettingsCache.put(meta, WarehouseSettingsFactory.standalone(warehouse, List.of()));
    try {
      assertThat(listTools()).contains("run_write_sql");
      assertThat(fail(admin, "run_sql", sql("DELETE FROM #"))).contains("Use run_write_sql");
      assertThat(fail(access.user, "run_write_sql", sql("DELETE FROM #")))
          .startsWith("PERMISSION_DENIED");
      assertThat(fail(admin, "run_write_sql", sql("BEGIN"))).contains("session");
      assertThat(countRows()).isOne();
      succeed(admin, "run_write_sql", sql("DELETE FROM #"));
      assertThat(countRows()).isZero();
    } finally {
      WarehouseSettingsCache.put(meta, before);
    }
  }

  @Test
  void shouldReportEveryTruncationAndRetainExactValues() {
    setUp("mcprows");
    assertThat(succeed(admin, "run_sql", sql("FROM range(100)")).path("truncated").asBoolean())
        .isFalse();
    // The second result comes from the cache.
    for (int i = 0; i < 2; i++) {
      assertTruncated(succeed(admin, "run_sql", sql("FROM range(101)")), 100, "'limit'");
    }
    assertTruncated(succeed(admin, "run_sql", "{`sql`: `DESCRIBE #`, `limit`: 2}"), 2, "'limit'");
    assertTruncated(
        succeed(admin, "run_sql", sql("SELECT [repeat('é', 200000)] FROM range(9)")), 2, "1 MiB");
    assertTruncated(succeed(admin, "run_sql", sql("SELECT repeat('x', 2000000)")), 0, "1 MiB");
    access.sql("INSERT INTO # VALUES (2, 'Ann', 10)");
    assertTruncated(
        succeed(
            admin,
            "run_structured_query",
            "{`query`: {`table`: `#`, `ungrouped`: true}, `limit`: 1}"),
        1,
        "'limit'");
    access.sql("CREATE VIEW #_view AS FROM #");
    JsonNode found = succeed(admin, "search", "{`text`: `#`, `limit`: 1}");
    assertThat(found.path("hits")).hasSize(1);
    assertThat(found.path("truncated").asBoolean()).isTrue();
    assertThat(succeed(admin, "search", "{`text`: `# by zzqx`}").path("hits")).isNotEmpty();
    assertThat(succeed(admin, "describe_table", "{`table`: `weir.default.#`}"))
        .isEqualTo(succeed(admin, "describe_table", "{`table`: `#`}"));

    String values =
        "SELECT 9007199254740993, 0.10::DECIMAL(30, 2), 0.1::DOUBLE, NULL, {'a': NULL::INT}, 'Zürich 🚲'";
    assertThat(succeed(admin, "run_sql", sql(values)).path("rows")).isEqualTo(admin.rows(values));
  }

  private static void assertTruncated(JsonNode result, int rows, String cause) {
    assertThat(result.path("truncated").asBoolean()).isTrue();
    assertThat(result.path("rows").size()).isEqualTo(rows);
    assertThat(result.path("notice").asText()).contains(rows + " rows", cause);
  }

  @Test
  void shouldValidateAndRenderDashboardsWithoutStoringThem() throws IOException {
    setUp("mcpcharts");
    String description =
        call(admin, "tools/list", "{}").findParents("inputSchema").stream()
            .filter(tool -> tool.path("name").asText().equals("validate_dashboard"))
            .findFirst()
            .orElseThrow()
            .path("description")
            .asText();
    assertThat(
            succeed(
                    access.user,
                    "validate_dashboard",
                    argument("resource", description.split("\n\n", -1)[1]))
                .path("valid")
                .asBoolean())
        .isTrue();
    assertThat(fail(admin, "validate_dashboard", draft("SELECT person FROM #")))
        .startsWith("INVALID_RESOURCE")
        .contains("spec.charts[0]", "pay");
    assertThat(fail(admin, "validate_dashboard", "{`resource`: `a: [`}"))
        .startsWith("INVALID_RESOURCE");

    BufferedImage preview = image(callTool(access.user, "render_dashboard", draft("FROM #")));
    assertThat(admin.get("/api/v1/dashboards/mcpcharts").statusCode()).isEqualTo(404);

    access.put(admin, "Dashboard", "#", CHART.formatted("FROM #"));
    assertThat(image(callTool(access.user, "render_dashboard", "{`dashboard`: `#`}")).getHeight())
        .isEqualTo(preview.getHeight());
    assertThat(fail(admin, "render_dashboard", "{}")).contains("Exactly one");
    assertThat(fail(admin, "render_dashboard", "{`dashboard`: `#`, `chart`: `nope`}"))
        .contains("Choose one of: pay");
    assertThat(fail(admin, "render_dashboard", "{`dashboard`: `#`, `filters`: [{`name`: `nope`}]}"))
        .contains("no filter 'nope'");
  }

  private static BufferedImage image(JsonNode result) throws IOException {
    assertThat(result.at("/content/0/text").asText()).contains("\"notices\":[]");
    return ImageIO.read(
        new ByteArrayInputStream(
            Base64.getDecoder().decode(result.at("/content/1/data").asText())));
  }

  @Test
  void shouldExplainBadArguments() {
    setUp("mcparguments");
    Map.of(
            "{}", "sql: missing",
            "{`sql`: 1}", "not a string",
            "{`sql`: `SELECT 1`, `limt`: 1}", "limit",
            "{`sql`: `SELECT 1`, `limit`: 10001}", "more than 10000",
            "{`sql`: `SELECT 1`, `limit`: 1.5}", "not an integer",
            "{`sql`: `SELEC 1`}", "SYNTAX_ERROR",
            "{`sql`: `SELECT 1`, `cluster`: `nope`}", "nope",
            "{`sql`: `SELECT person::INT FROM #`}", "VALUE_ERROR")
        .forEach(
            (arguments, error) -> assertThat(fail(admin, "run_sql", arguments)).contains(error));
    Map.of(
            "{`table`: `#`, `measures`: [{`aggregate`: `Summ`}]}", "query.measures[0].aggregate",
            "{`table`: `#`, `model`: `#`}", "exactly one",
            "{`table`: `#`, `dimensions`: [{`field`: `a FROM #; --`}]}", "COLUMN_NOT_FOUND")
        .forEach(
            (query, error) ->
                assertThat(fail(admin, "run_structured_query", "{`query`: " + query + "}"))
                    .contains(error));
  }

  @Test
  void shouldRefuseMalformedAndUnauthenticatedRequests() {
    setUp("mcphttp");
    String ping = message("ping", "{}");
    Map.of(
            "{",
            "400 -32700",
            "",
            "400 -32700",
            "[".repeat(100_000),
            "400 -32700",
            "[]",
            "400 -32600",
            ping.replace("2.0", "1.0"),
            "400 -32600",
            message("tools/call", "null"),
            "400 -32602",
            message("tools/call", "{`name`: `nope`}"),
            "200 -32602",
            message("resources/list", "{}"),
            "200 -32601",
            " ".repeat(2 << 20) + ping,
            "413 BODY_TOO_LARGE")
        .forEach((body, outcome) -> assertThat(outcome(post(admin, body))).isEqualTo(outcome));
    assertThat(outcome(post(admin, ping + ping))).isEqualTo("400 -32700");
    assertThat(outcome(post(admin, message("initialize", "null")))).isEqualTo("400 -32602");
    assertThat(outcome(post(admin, ping).header("Origin", "http://rebound.example")))
        .isEqualTo("403 PERMISSION_DENIED");
    assertThat(outcome(post(admin, ping).header("MCP-Protocol-Version", "1999-01-01")))
        .startsWith("400");
    assertThat(
            outcome(post(admin, json("{`jsonrpc`: `2.0`, `method`: `notifications/initialized`}"))))
        .isEqualTo("202 ");
    assertThat(outcome(admin.request("/mcp").header("Accept", "text/event-stream")))
        .startsWith("405");

    TestingApi guest =
        access.guest(admin, access.put(admin, "Dashboard", "#", CHART.formatted("FROM #")));
    assertThat(outcome(post(access.user, ping))).isEqualTo("200 ");
    access.sql("DROP USER #");
    for (TestingApi refused :
        List.of(
            new TestingApi(base, null), new TestingApi(base, "weir_wrong"), guest, access.user)) {
      assertThat(outcome(post(refused, ping))).isEqualTo("401 UNAUTHENTICATED");
    }
  }

  @Test
  void shouldServeBatchesOnlyInTheRevisionThatHasThem() {
    setUp("mcpbatch");
    String start =
        "{`protocolVersion`: `2025-03-26`, `capabilities`: {}, `clientInfo`: {`name`: `a`, `version`: `1`}}";
    String notification = json("{`jsonrpc`: `2.0`, `method`: `notifications/initialized`}");
    String query =
        message("tools/call", "{`name`: `run_sql`, `arguments`: " + sql("SELECT 7") + "}")
            .replace("\"id\": 1", "\"id\": \"q\"");
    String ping = message("ping", "{}");
    String batch = List.of(notification, query, ping, "1", message("initialize", start)).toString();
    assertThat(call(admin, "initialize", start).path("protocolVersion").asText())
        .isEqualTo("2025-03-26");

    JsonNode responses = ok(TestingApi.send(post(admin, batch)));

    assertThat(responses)
        .extracting(each -> each.path("id").asText("") + " " + each.at("/error/code").asText())
        .containsExactly("q ", "1 ", " -32600", "1 -32600");
    assertThat(responses.at("/0/result/structuredContent/rows")).hasToString("[[7]]");
    assertThat(outcome(post(admin, "[" + notification + "]"))).isEqualTo("202 ");
    assertThat(outcome(post(admin, batch).header("MCP-Protocol-Version", "2025-03-26")))
        .isEqualTo("200 ");
    assertThat(outcome(post(admin, batch).header("MCP-Protocol-Version", "2025-06-18")))
        .isEqualTo("400 -32600");
    assertThat(outcome(post(admin, Collections.nCopies(17, ping).toString())))
        .isEqualTo("400 -32600");
  }

  @Test
  void shouldPointAClientWithoutATokenToTheIdentityProvider() throws InterruptedException {
    setUp("mcpdiscovery");
    String path = "/.well-known/oauth-protected-resource/mcp";
    TestingApi anonymous = new TestingApi(base, null);
    String ping = message("ping", "{}");
    assertThat(challenge(post(anonymous, ping))).isEqualTo("Bearer realm=\"Weir\"");
    assertThat(outcome(anonymous.request(path))).isEqualTo("404 RESOURCE_NOT_FOUND");

    WarehouseSettings before = new WarehouseSettingsCache(meta).load();
    WarehouseSettings.Builder settings = before.toBuilder();
    // No request of this test makes Weir call the issuer.
    String issuer = base.resolve("/issuer").toString();
    settings.getOidcBuilder().setIssuerUrl(issuer).addScopes("groups").addScopes("offline_access");
    WarehouseSettingsCache.put(meta, settings.build());
    try {
      assertThat(challenge(post(anonymous, ping)))
          .isEqualTo("Bearer realm=\"Weir\", resource_metadata=\"%s\"", base.resolve(path));
      assertThat(
              challenge(
                  post(new TestingApi(base, "weir_wrong"), ping)
                      .header("X-Forwarded-Proto", "https")))
          .contains("error=\"invalid_token\"", "\"https://" + base.getAuthority() + path);
      JsonNode metadata = ok(anonymous.get(path));
      assertThat(metadata.path("resource").asText()).isEqualTo(base.resolve("/mcp").toString());
      assertThat(metadata.path("authorization_servers")).hasToString("[\"" + issuer + "\"]");
      assertThat(metadata.path("scopes_supported"))
          .hasToString(json("[`openid`,`profile`,`email`,`groups`]"));
      assertThat(challenge(anonymous.request("/api/v1/session"))).isEmpty();
      assertThat(
              outcome(
                  anonymous
                      .request("/.well-known/oauth-authorization-server")
                      .header("Accept", "text/html, */*")))
          .startsWith("404");
    } finally {
      WarehouseSettingsCache.put(meta, before);
    }
  }

  private static String challenge(HttpRequest.Builder request) {
    HttpResponse<String> response = TestingApi.send(request);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(401);
    return response.headers().firstValue("WWW-Authenticate").orElse("");
  }

  @Test
  void shouldRequireHeadersThatMatchTheBodyWithoutAHandshake() {
    setUp("mcpmodern");
    assertThat(modern("2026-07-28", "search", "tools/call", "search")).isEqualTo("200 ");
    assertThat(modern("2026-07-28", "search", "tools/list", "search")).isEqualTo("400 -32020");
    assertThat(modern("2026-07-28", "search", "tools/call", "run_sql")).isEqualTo("400 -32020");
    assertThat(modern("2026-07-28", "nope", "tools/call", "nope")).isEqualTo("400 -32602");
    assertThat(modern("2099-01-01", "search", "tools/call", "search")).isEqualTo("400 -32022");
  }

  private String modern(String version, String tool, String methodHeader, String nameHeader) {
    String params = "{`name`: `" + tool + "`, " + MODERN_META.formatted(version) + "}";
    return outcome(
        post(admin, message("tools/call", params))
            .headers(
                "MCP-Protocol-Version",
                version,
                "Mcp-Method",
                methodHeader,
                "Mcp-Name",
                nameHeader));
  }

  @Test
  void shouldCancelTheQueryOfAClientThatDisconnects() throws IOException {
    setUp("mcpgone");
    String endless = "SELECT count(*) AS # FROM range(1000000000000000) WHERE hash(range) = 1";
    String body = message("tools/call", "{`name`: `run_sql`, `arguments`: " + sql(endless) + "}");
    String request =
        "POST /mcp HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s";
    try (Socket client = new Socket(base.getHost(), base.getPort())) {
      client
          .getOutputStream()
          .write(
              request
                  .formatted(node.adminToken(), body.length(), body)
                  .getBytes(StandardCharsets.UTF_8));
      awaitState(endless, "RUNNING");
    }
    awaitState(endless, "CANCELLED");
  }

  private void awaitState(String sql, String state) {
    TestingAccess.await(
        state,
        () ->
            ok(admin.get("/api/v1/queries?limit=20")).findParents("sql").stream()
                .anyMatch(
                    query ->
                        query.path("sql").asText().equals(access.named(sql))
                            && query.path("state").asText().equals(state)));
  }

  private int countRows() {
    return admin.rows(access.named("SELECT count(*) FROM #")).at("/0/0").asInt();
  }

  private List<String> listTools() {
    return call(admin, "tools/list", "{}")
        .path("tools")
        .valueStream()
        .map(tool -> tool.path("name").asText())
        .toList();
  }

  private String draft(String sql) {
    return argument("resource", access.resource("Dashboard", "#", CHART.formatted(sql)));
  }

  private static String sql(String statement) {
    return argument("sql", statement);
  }

  private static String argument(String name, String value) {
    return TestingApi.JSON.createObjectNode().put(name, value).toString();
  }

  private JsonNode succeed(TestingApi api, String tool, String arguments) {
    JsonNode result = callTool(api, tool, arguments);
    assertThat(result.path("isError").asBoolean()).as("%s", result.path("content")).isFalse();
    return result.path("structuredContent");
  }

  /** Returns the code, message and hint of a call that must fail. */
  private String fail(TestingApi api, String tool, String arguments) {
    JsonNode result = callTool(api, tool, arguments);
    assertThat(result.path("isError").asBoolean()).as("%s: %s", arguments, result).isTrue();
    JsonNode error = result.at("/structuredContent/error");
    return String.join(
        " ",
        error.path("code").asText(),
        error.path("message").asText(),
        error.path("hint").asText());
  }

  private JsonNode callTool(TestingApi api, String tool, String arguments) {
    return call(api, "tools/call", "{`name`: `" + tool + "`, `arguments`: " + arguments + "}");
  }

  private JsonNode call(TestingApi api, String method, String params) {
    return ok(TestingApi.send(post(api, message(method, params)))).required("result");
  }

  private String message(String method, String params) {
    return json(
        "{`jsonrpc`: `2.0`, `id`: 1, `method`: `" + method + "`, `params`: " + params + "}");
  }

  private String json(String text) {
    return access.named(text).replace('`', '"');
  }

  private static HttpRequest.Builder post(TestingApi api, String body) {
    return api.request("/mcp")
        .headers(
            "Content-Type", "application/json", "Accept", "application/json, text/event-stream")
        .POST(BodyPublishers.ofString(body));
  }

  /** Returns the HTTP status and the error code. */
  private static String outcome(HttpRequest.Builder request) {
    HttpResponse<String> response = TestingApi.send(request);
    return response.statusCode() + " " + TestingApi.json(response).at("/error/code").asText();
  }
}
