package dev.weir.worker.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.report.WebhookType;
import dev.weir.report.document.Document;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportRows;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WebhookMessageTest {
  private static final String LONG_NUMBER = "123456789012345678901234567.89";

  private static JsonNode message(WebhookType type, int rows, @Nullable Long total) {
    String row = "[\"" + LONG_NUMBER + "\",[1,2],3,4,5,6,7]";
    ChartRows chart =
        new ChartRows(
            Collections.nCopies(7, new ResultColumn("c", "VARCHAR", true)),
            Collections.nCopies(rows, row).toString(),
            total != null,
            total,
            null,
            null);
    ReportRows report =
        new ReportRows(
            "Stock",
            "",
            "/",
            MissingNode.getInstance(),
            true,
            Map.of("rows", chart),
            List.of(),
            ZoneOffset.UTC);
    Document file = new Document("a.pdf", "application/pdf", new byte[1], List.of("a notice"));
    return WebhookMessage.of(type, "default/stock", report, "", new ReportLink("/", ""), file);
  }

  @Test
  void shouldReportRowsAndColumnsOmittedFromAChatMessage() {
    assertThat(message(WebhookType.SLACK, 12, null).path("text").asText())
        .contains(LONG_NUMBER + "  [1,2]", "first 10 of 12 rows", "first 5 of 7 columns");
    assertThat(message(WebhookType.TEAMS, 10, 4_000L).toString())
        .contains("first 10 of 4,000 rows");
    assertThat(message(WebhookType.SLACK, 10, null).toString()).doesNotContain(" rows");
  }

  @Test
  void shouldMarkTruncatedRowsInJson() {
    assertThat(message(WebhookType.JSON, 2, 4_000L).toString())
        .contains("\"truncated\":true,\"totalRows\":4000,\"notices\":[\"a notice\"]");
  }
}
