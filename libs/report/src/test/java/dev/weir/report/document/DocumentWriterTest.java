package dev.weir.report.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.cache.MemoryCacheBackend;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.report.ReportFormat;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportRows;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the pages of report documents. Uses HTML, which has the same pages as PDF but is faster to
 * write and search.
 */
class DocumentWriterTest {
  private static final DocumentWriter WRITER = new DocumentWriter(SharedCache.disabled());

  private static Document html(boolean flow, ChartRows rows) throws IOException {
    String spec = "{\"charts\": [{\"name\": \"stock\", \"type\": \"Table\"}], \"layout\": []}";
    return html(spec, flow, rows);
  }

  private static Document html(String spec, boolean flow, ChartRows rows) throws IOException {
    return WRITER.write(
        new ReportRows(
            "Stock: by depot",
            "",
            "/",
            new ObjectMapper().readTree(spec),
            flow,
            Map.of("stock", rows),
            List.of(),
            ZoneId.of("Asia/Tokyo")),
        ReportFormat.HTML);
  }

  private static String text(Document document) {
    return new String(document.bytes(), StandardCharsets.UTF_8);
  }

  @Test
  void shouldSplitAWideTableWithoutTruncatingNumbers() throws IOException {
    List<ResultColumn> columns =
        IntStream.range(0, 30)
            .mapToObj(i -> new ResultColumn("total" + i, "BIGINT", true))
            .toList();
    List<Long> row = IntStream.range(0, 30).mapToObj(i -> 987_654_100L + i).toList();

    Document document =
        html(true, new ChartRows(columns, "[" + row + "]", false, null, null, null));

    String digits = text(document).replace(",", "");
    assertThat(row).allMatch(value -> digits.contains(">" + value + "<"));
    assertThat(digits).contains("of 30)").doesNotContain("…");
    assertThat(document.notices()).isEmpty();
    assertThat(document.name()).isEqualTo("stock-by-depot.html");
  }

  @Test
  void shouldReuseTheImageOfAReportUntilItsRowsChange() throws IOException {
    CollectorRegistry metrics = new CollectorRegistry();
    InstantSource clock = InstantSource.system();
    try (SharedCache cache =
        new SharedCache(new MemoryCacheBackend(8 << 20, clock), clock, metrics)) {
      DocumentWriter worker = new DocumentWriter(cache);
      Document first = worker.writeForDelivery(stock("09:00", "[[1]]"), ReportFormat.PNG);

      Document again =
          new DocumentWriter(cache).writeForDelivery(stock("09:20", "[[1]]"), ReportFormat.PNG);

      assertThat(again).usingRecursiveComparison().isEqualTo(first);
      assertThat(worker.writeForDelivery(stock("09:20", "[[2]]"), ReportFormat.PNG).bytes())
          .isNotEqualTo(first.bytes());
      assertThat(worker.write(stock("09:20", "[[1]]"), ReportFormat.PNG).bytes())
          .as("a download shows its own timestamp")
          .isNotEqualTo(first.bytes());
    }
  }

  private static ReportRows stock(String time, String rows) throws IOException {
    String spec = "{\"charts\": [{\"name\": \"stock\", \"type\": \"Table\"}], \"layout\": []}";
    List<ResultColumn> columns = List.of(new ResultColumn("n", "BIGINT", true));
    return new ReportRows(
        "Stock",
        "data as of " + time,
        "/",
        new ObjectMapper().readTree(spec),
        true,
        Map.of("stock", new ChartRows(columns, rows, false, null, null, null)),
        List.of(),
        ZoneId.of("Asia/Tokyo"));
  }

  @Test
  void shouldContinueALongDashboardTableAndReportOmittedRows() throws IOException {
    List<ResultColumn> columns = List.of(new ResultColumn("item", "VARCHAR", true));
    String rows = IntStream.range(0, 80).mapToObj(i -> "[\"i" + i + "\"]").toList().toString();

    Document document = html(false, new ChartRows(columns, rows, true, 4_000L, null, null));

    assertThat(text(document)).contains(">i79<");
    assertThat(document.notices()).containsExactly("stock: first 80 of 4,000 rows.");
  }

  @ParameterizedTest
  @CsvSource({
    "PivotTable, false, 'stock: Showing the first \\d+ of 120 columns.'",
    "PivotTable, true, 'stock: Showing the first \\d+ of 120 columns.'",
    "Pie, false, 'stock: 1 negative value .total .1. not shown or counted.*'"
  })
  void shouldPassTheNoticesOfAChartToTheMessage(String type, boolean flow, String notice)
      throws IOException {
    String spec =
        """
        {"layout": [], "charts": [{"name": "stock", "type": "%s",
          "encoding": {"x": "bin", %s "value": "n"}}]}"""
            .formatted(type, type.equals("Pie") ? "" : "\"y\": [\"item\"],");
    List<ResultColumn> columns =
        List.of(
            new ResultColumn("bin", "VARCHAR", true),
            new ResultColumn("item", "VARCHAR", true),
            new ResultColumn("n", "BIGINT", true));
    String rows =
        IntStream.range(-1, 119)
            .mapToObj(i -> "[\"b" + i + "\", \"nails\", " + i + "]")
            .toList()
            .toString();

    Document document = html(spec, flow, new ChartRows(columns, rows, false, null, null, null));

    assertThat(document.notices()).singleElement().asString().matches(notice);
  }

  @ParameterizedTest
  @CsvSource({
    "8, '', 1",
    "40, '{\"chart\": \"stock\", \"x\": 0, \"y\": 0, \"w\": 6, \"h\": 60}', 2"
  })
  void shouldContinueATableOnlyIfItsCardIsTooSmall(int count, String item, int copies)
      throws IOException {
    String spec =
        "{\"charts\": [{\"name\": \"stock\", \"type\": \"Table\"}], \"layout\": [" + item + "]}";
    List<ResultColumn> columns = List.of(new ResultColumn("item", "VARCHAR", true));
    String rows = IntStream.range(0, count).mapToObj(i -> "[\"i" + i + "\"]").toList().toString();

    String html = text(html(spec, false, new ChartRows(columns, rows, false, null, null, null)));

    assertThat(html).contains(">i" + (count - 1) + "<");
    assertThat(html.split(">i0<", -1)).hasSize(copies + 1);
  }

  @Test
  void shouldShowTimestampsInTheReportTimeZone() throws IOException {
    List<ResultColumn> columns = List.of(new ResultColumn("at", "TIMESTAMP WITH TIME ZONE", true));
    String rows = "[[\"2026-01-31T20:15:00Z\"],[null]]";

    assertThat(text(html(true, new ChartRows(columns, rows, false, null, null, null))))
        .contains("05:15")
        .doesNotContain("20:15");
  }
}
