package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Checks that repeating an export or the download of a chart starts no job. */
final class CachedExports {
  private static final String EXPORT =
      "{\"sql\": \"SELECT city FROM orders\", \"format\": \"CSV\", \"name\": \"cached\"}";

  private CachedExports() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    // A slow response suspends the cache for a time.
    Eventually.holds(() -> exportTwice(suite, admin));
    Eventually.holds(() -> downloadTwice(admin));
  }

  private static void exportTwice(AcceptanceSuite suite, AcceptanceRestClient admin)
      throws Exception {
    JsonNode first = suite.awaitJob(admin.call("POST", "/api/v1/exports", EXPORT));
    assertThat(first.path("state").asText()).as("%s", first).isEqualTo("SUCCEEDED");
    assertThat(admin.call("POST", "/api/v1/exports", EXPORT).path("id").asText())
        .isEqualTo(first.path("id").asText());
  }

  private static void downloadTwice(AcceptanceRestClient admin) throws Exception {
    String csv = downloadChart(admin);
    List<String> jobs = listDownloadJobs(admin);
    assertThat(downloadChart(admin)).contains("Lisbon").isEqualTo(csv);
    assertThat(listDownloadJobs(admin)).isEqualTo(jobs);
  }

  private static String downloadChart(AcceptanceRestClient admin) throws Exception {
    HttpResponse<byte[]> response =
        admin.send("POST", "/api/v1/dashboards/sales/charts/by-city/csv", "{}");
    assertThat(response.statusCode()).isEqualTo(200);
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  private static List<String> listDownloadJobs(AcceptanceRestClient admin) throws Exception {
    return admin.call("GET", "/api/v1/jobs", null).findValuesAsText("kind").stream()
        .filter("chart-file"::equals)
        .toList();
  }
}
