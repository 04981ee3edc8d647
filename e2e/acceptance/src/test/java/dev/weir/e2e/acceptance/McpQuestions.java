package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.build.HostCommand;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The acceptance step in which the Python SDK's MCP client finds a table and queries it. */
final class McpQuestions {
  private static final String ALL_HUBS = "[[\"Graz\", 700], [\"Linz\", 50]]";
  private static final String ONE_HUB = "[[\"Linz\", 50]]";
  private static final String WRITE = "DELETE FROM parcels WHERE id = 1";
  private static final String NO_QUERY = "run_sql PERMISSION_DENIED";
  private static final String NO_WRITE = "run_write_sql PERMISSION_DENIED";
  private static final String ROLE =
      """
      {"members": ["mia"],
       "grants": [{"object": "default.parcels", "privileges": ["Select"], "rowFilter": "hub = 'Linz'"}]}""";

  private McpQuestions() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    suite.admin.sql(
        "CREATE TABLE parcels PRIMARY KEY (id) AS FROM"
            + " (VALUES (1, 'Graz', 300), (2, 'Graz', 400), (3, 'Linz', 50)) t(id, hub, mass)");
    suite.admin.sql("COMMENT ON COLUMN parcels.mass IS 'Weight in grams'");
    suite.admin.sql("CREATE USER mia");
    suite.admin.call("PUT", "/api/v1/roles/linz-hub", ROLE);
    String admin = suite.cli("token").strip();
    String restricted =
        suite
            .cli("token", "--user", "mia")
            .lines()
            .filter(line -> line.startsWith("weir_"))
            .findFirst()
            .orElseThrow();

    assertThat(runClient(suite, admin, "auto")).containsExactly(ALL_HUBS, NO_QUERY, NO_WRITE);

    applyWarehouse(suite, true);
    assertThat(runClient(suite, restricted, "auto")).containsExactly(ONE_HUB, NO_QUERY, NO_WRITE);
    assertThat(runClient(suite, admin, "legacy"))
        .containsExactly(ALL_HUBS, NO_QUERY, "run_write_sql OK");
    assertThat(suite.admin.sql("SELECT count(*) FROM parcels")).hasToString("[[2]]");
    applyWarehouse(suite, false);
  }

  private static void applyWarehouse(AcceptanceSuite suite, boolean allowWrites) throws Exception {
    Path file = suite.resource("warehouse.yaml");
    String field = allowWrites ? "  web: { mcp: { allowWrites: true } }\n" : "";
    suite.target.apply(
        Files.writeString(file, Files.readString(file).replaceFirst("---", field + "---")));
    String list = "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"tools/list\"}";
    Eventually.holds(
        () ->
            assertThat(
                    suite.admin.call("POST", "/mcp", list).toString().contains("\"run_write_sql\""))
                .as("whether the write tool is listed")
                .isEqualTo(allowWrites));
  }

  /** Returns the command that runs a script with the Python SDK. */
  static HostCommand client(AcceptanceSuite suite, String script) throws IOException {
    Path python = PythonEnvironment.python("mcp==2.4.1\n");
    return HostCommand.of(python.toString(), suite.resource(script).toString());
  }

  private static List<String> runClient(AcceptanceSuite suite, String token, String mode)
      throws IOException {
    return client(suite, "mcp_question.py")
        .and(mode, WRITE)
        .with("WEIR_MCP", suite.target.web().resolve("/mcp").toString())
        .with("WEIR_TOKEN", token)
        .run("run the MCP client")
        .lines()
        .toList();
  }
}
