package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The acceptance step that checks report files: they must be complete, use the schedule's time zone
 * and preserve arbitrary text values.
 */
final class ReportFiles {
  private static final String PATH = "/api/v1/reports/files";
  private static final String REPORT =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Report", "metadata": {"name": "files"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Files", "suspend": true,
        "schedule": {"cron": "0 7 1 1 *", "timeZone": "Asia/Tokyo"}, "format": "%s",
        "content": {"sql": "%s"}, "recipients": [{"bucket": {"prefix": "reports/files"}}]}}
      """;

  private ReportFiles() {}

  static void check(AcceptanceRestClient admin) throws Exception {
    String sql =
        "SELECT range, (TIMESTAMPTZ '2026-01-31 20:00:00+00')::DATE AS d, '-1+1' AS t"
            + " FROM range(100001) ORDER BY 1";
    List<String> lines = file(admin, "Csv", sql).lines().toList();
    assertThat(lines.size()).isEqualTo(100_002);
    assertThat(lines.getLast()).isEqualTo("100000,2026-02-01,'-1+1");

    assertThat(file(admin, "Pdf", "SELECT '札幌 부산 🚚' AS city")).startsWith("%PDF-");
    assertThat(admin.send("DELETE", PATH, null).statusCode()).isEqualTo(204);
  }

  private static String file(AcceptanceRestClient admin, String format, String sql)
      throws Exception {
    assertThat(admin.send("PUT", PATH, REPORT.formatted(format, sql)).statusCode()).isEqualTo(200);
    return new String(admin.download(PATH + "/file"), StandardCharsets.UTF_8);
  }
}
