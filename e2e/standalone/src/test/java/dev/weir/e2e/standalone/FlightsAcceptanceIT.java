package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.npm.NpmFileCache;
import dev.weir.client.testing.TestingApi;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.duckdb.DuckDBDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the main use case: one command loads three million flights and serves a dashboard. */
@OnFlights
class FlightsAcceptanceIT {
  private static final String TOP_ORIGINS =
      "SELECT origin, count(*) FROM flights GROUP BY 1 ORDER BY 2 DESC LIMIT 5";

  @TempDir Path temp;

  @Test
  void shouldReturnTheSameResultsAsTheSourceFile(RunningWeir weir) throws Exception {
    String csv = weir.succeed("sql", "--format", "csv", TOP_ORIGINS).out();

    assertThat(csv.lines().skip(1).toList()).isEqualTo(topOriginsOfTheSource());
  }

  @Test
  void shouldReturnRowsForEveryChartOfTheDashboard(RunningWeir weir) {
    TestingApi api = weir.api();
    String slug = getJson(api, "/api/v1/dashboards").get(0).path("slug").asText();
    JsonNode spec = getJson(api, "/api/v1/dashboards/" + slug).path("resource").path("spec");

    assertThat(spec.path("charts")).hasSizeGreaterThanOrEqualTo(6);
    assertThat(spec.path("filters")).hasSizeGreaterThanOrEqualTo(2);
    for (JsonNode chart : spec.path("charts")) {
      HttpResponse<String> response = chartData(api, slug, chart.path("name").asText());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      assertThat(TestingApi.json(response).path("rows"))
          .as(chart.path("name").asText())
          .isNotEmpty();
    }
    String first = spec.path("charts").get(0).path("name").asText();
    assertThat(chartData(api, slug, first).headers().firstValue("X-Weir-Cache")).contains("hit");
  }

  private static JsonNode getJson(TestingApi api, String path) {
    HttpResponse<String> response = api.get(path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return TestingApi.json(response);
  }

  private static HttpResponse<String> chartData(TestingApi api, String slug, String chart) {
    return api.post("/api/v1/dashboards/" + slug + "/charts/" + chart + "/data", "{}");
  }

  @Test
  void shouldSearchAfterRebuildingTheIndex(RunningWeir weir) {
    assertThat(weir.succeed("search", "rebuild").out())
        .matches("The search index was rebuilt: [1-9][0-9]* .+\\R");
    assertThat(getJson(weir.api(), "/api/v1/search?q=flihgts").findValuesAsText("slug"))
        .contains("default.flights");
  }

  @Test
  void shouldShowTheChangesThatAnApplyWouldMake(RunningWeir weir) throws Exception {
    // Given
    String yaml = weir.succeed("get", "dashboard", "on-time", "-o", "yaml").out();
    Path same = Files.writeString(temp.resolve("same.yaml"), yaml);
    Path other =
        Files.writeString(
            temp.resolve("other.yaml"),
            yaml.replace("FROM flights", "FROM (SELECT * FROM flights WHERE id < 9)"));

    // Then
    assertThat(weir.succeed("diff", "-f", same.toString()).out())
        .isEqualTo("Dashboard/on-time is unchanged\n");
    assertThat(weir.succeed("diff", "-f", other.toString()).out())
        .contains("Dashboard/on-time changes", "rows differ", "(new)");
    // The status has the cost, which every query of the dashboard raises.
    assertThat(weir.succeed("get", "dashboard", "on-time", "-o", "yaml").out())
        .startsWith(yaml.substring(0, yaml.indexOf("\nstatus:") + "\nstatus:".length()));
  }

  @Test
  void shouldRejectASecondProcessOnTheSameDirectoryAndNameTheFirst(RunningWeir weir) {
    RunningWeir.Outcome second = weir.run("up", "--detach");

    assertThat(second.exitCode()).isEqualTo(1);
    assertThat(second.err())
        .contains("DATA_FOLDER_IN_USE")
        .contains("process " + weir.process().pid());
  }

  @Test
  void shouldRefuseATakenPort(RunningWeir weir) {
    try (RunningWeir other = new RunningWeir(temp.resolve("other"))) {
      RunningWeir.Outcome outcome =
          other.run("up", "--detach", "--port", URI.create(weir.url()).getPort() + "");

      assertThat(outcome.exitCode()).isEqualTo(1);
      assertThat(outcome.err()).contains("PORT_IN_USE").contains("--port");
    }
  }

  @Test
  void shouldPointAtTheErrorInAStatement(RunningWeir weir) {
    RunningWeir.Outcome outcome = weir.run("sql", "SELECT orign\nFROM flights");

    assertThat(outcome.exitCode()).isEqualTo(1);
    assertThat(outcome.err())
        .contains("COLUMN_NOT_FOUND")
        .contains("1 | SELECT orign")
        .contains("origin");
  }

  @Test
  void shouldRequireATokenOnEveryEndpoint(RunningWeir weir) {
    URI url = URI.create(weir.url());
    for (String path :
        List.of(
            "/api/v1/queries?limit=1",
            "/api/v1/dashboards",
            "/api/v1/catalog",
            "/api/v1/resources",
            "/api/v1/status",
            "/iceberg/v1/namespaces")) {
      assertThat(new TestingApi(url, null).get(path).statusCode()).as(path).isEqualTo(401);
      assertThat(new TestingApi(url, "weir_wrong").get(path).statusCode()).as(path).isEqualTo(401);
      assertThat(weir.api().get(path).statusCode()).as(path).isEqualTo(200);
    }
  }

  @Test
  void shouldListAndPrintResourcesAsTheyWereApplied(RunningWeir weir) {
    assertThat(weir.succeed("get", "all").out()).contains("Table", "flights", "Ready");
    assertThat(weir.succeed("get", "tbl", "flights", "-o", "yaml").out())
        .contains("kind: Table", "primaryKey:", "conditions:");
    assertThat(weir.run("get", "table", "nothing").err()).contains("RESOURCE_NOT_FOUND");
  }

  private static List<String> topOriginsOfTheSource() throws Exception {
    Path source = flightsFile();
    List<String> rows = new ArrayList<>();
    // Bypass DriverManager, because other tests in this JVM register drivers from other class
    // loaders.
    try (Connection plain = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
        ResultSet result =
            plain
                .createStatement()
                .executeQuery(TOP_ORIGINS.replace("flights", "'" + source + "'"))) {
      while (result.next()) {
        rows.add(result.getString(1) + "," + result.getLong(2));
      }
    }
    return rows;
  }

  private static Path flightsFile() throws Exception {
    String yaml =
        Files.readString(RunningWeir.repositoryRoot().resolve("examples/flights/table.yaml"));
    String source =
        yaml.lines()
            .filter(line -> line.contains("npm:"))
            .map(line -> line.substring(line.indexOf("npm:")).strip())
            .findFirst()
            .orElseThrow();
    return new NpmFileCache(NpmFileCache.defaultCache()).fetch(source.replaceAll("[\"']", ""));
  }
}
