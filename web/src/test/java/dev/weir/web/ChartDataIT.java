package dev.weir.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.FilterValue;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.web.api.dashboard.FilterOption;
import dev.weir.web.api.dashboard.FilterOptions;
import dev.weir.web.api.dashboard.WarmDashboardRequest;
import dev.weir.web.rows.EncodedRows;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests chart data and filter options against a real on-disk database. */
class ChartDataIT {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir Path folder;
  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private WebNode node;

  @BeforeEach
  void start() {
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), warehouse.ports(folder));
    node.content()
        .dashboards()
        .service()
        .put(warehouse.ada(), "on-time", TestingDashboards.onTime("On time"), OptionalLong.empty());
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldApplyFiltersToAChart() throws IOException {
    // When
    JsonNode all = rows("total", null);
    JsonNode late = rows("total", Map.of("delay", new FilterValue(null, 90, null)));
    JsonNode quoted = rows("total", Map.of("origin", values("O'Hare")));
    JsonNode both =
        rows(
            "total",
            Map.of(
                "origin", values("ORD"), "day", new FilterValue(null, "2001-01-01", "2001-01-01")));

    // Then
    assertThat(all.at("/rows/0/0").asLong()).isEqualTo(1000);
    assertThat(all.at("/columns/0/name").asText()).isEqualTo("flights");
    assertThat(all.at("/freshness/snapshotEpochMillis").asLong()).isEqualTo(1_700_000_000_000L);
    assertThat(late.at("/rows/0/0").asLong()).isEqualTo(100);
    assertThat(quoted.at("/rows/0/0").asLong()).isEqualTo(333);
    assertThat(both.at("/rows/0/0").asLong()).isEqualTo(34);
  }

  @Test
  void shouldWarmTheQueriesThatTheChartsWillRunOncePerVisit() throws IOException {
    Map<String, FilterValue> filters = Map.of("origin", values("ORD"));
    ChartDataRequest valid = new ChartDataRequest(filters, null, null, null, null);
    ChartDataRequest invalid = new ChartDataRequest(filters, "yesterday", null, null, null);
    WarmDashboardRequest opened =
        new WarmDashboardRequest(Map.of("total", valid, "gone", valid), Map.of("days", invalid));

    node.content().dashboards().warmer().warm(warehouse.ada(), "on-time", opened);
    node.content().dashboards().warmer().warm(warehouse.ada(), "on-time", opened);

    assertThat(rows("total", filters).path("rows")).isNotEmpty();
    assertThat(warehouse.gateway().warmed())
        .containsExactly(List.of(warehouse.gateway().requests().getLast()), List.of());
  }

  @Test
  void shouldNotApplyFiltersThatAChartIgnores() throws IOException {
    // When
    JsonNode rows = rows("origins", Map.of("origin", values("ORD")));

    // Then
    assertThat(rows.at("/rows")).hasSize(2);
    assertThat(rows.at("/truncated").asBoolean()).isTrue();
    assertThat(warehouse.gateway().requests().getLast().filters()).isEmpty();
    assertThat(warehouse.gateway().requests().getLast().origin().name())
        .isEqualTo("default/on-time");
    assertThat(warehouse.gateway().requests().getLast().origin().part()).isEqualTo("origins");
  }

  @Test
  void shouldCountAllRowsOfATruncatedChartWithFiltersApplied() throws IOException {
    // Given a statement with a terminator
    String dashboard =
        TestingDashboards.onTime("On time").replace("ORDER BY day", "ORDER BY day; ");
    node.content()
        .dashboards()
        .service()
        .put(warehouse.ada(), "on-time", dashboard, OptionalLong.empty());
    Map<String, FilterValue> week =
        Map.of("day", new FilterValue(null, "2001-01-01", "2001-01-07"));

    // When
    JsonNode truncated =
        MAPPER.readTree(
            node.content()
                .dashboards()
                .charts()
                .read(
                    warehouse.ada(),
                    "on-time",
                    "days",
                    new ChartDataRequest(week, null, null, 4, null))
                .json());

    // Then
    assertThat(truncated.at("/rows")).hasSize(4);
    assertThat(truncated.at("/totalRows").asLong()).isEqualTo(7);
    assertThat(rows("days", week).at("/totalRows").isNull()).isTrue();
  }

  @Test
  void shouldPreviewAnUnsavedChart() throws IOException {
    // Given
    String changed =
        TestingDashboards.onTime("On time")
            .replace("FROM flights", "FROM flights WHERE delay > 89");

    // When
    JsonNode rows =
        MAPPER.readTree(
            node.content()
                .dashboards()
                .charts()
                .preview(warehouse.ada(), "on-time", changed, "total")
                .json());

    // Then
    assertThat(rows.at("/rows/0/0").asLong()).isEqualTo(100);
    assertThat(rows("total", null).at("/rows/0/0").asLong()).isEqualTo(1000);
  }

  @Test
  void shouldReportCacheHits() {
    // When
    boolean first = chart("total", null).cacheHit();
    boolean second = chart("total", null).cacheHit();
    boolean refreshed =
        node.content()
            .dashboards()
            .charts()
            .read(
                warehouse.ada(),
                "on-time",
                "total",
                new ChartDataRequest(null, null, true, null, null))
            .cacheHit();

    // Then
    assertThat(List.of(first, second, refreshed)).containsExactly(false, true, false);
    assertThat(warehouse.gateway().runs()).isEqualTo(2);
  }

  @Test
  void shouldRejectInvalidFilterValues() {
    // Then
    for (Map<String, FilterValue> wrong :
        List.of(
            Map.of("orign", values("ORD")),
            Map.of("origin", new FilterValue(null, 1, 2)),
            Map.of("origin", new FilterValue(List.of(List.of("ORD")), null, null)),
            Map.of("delay", new FilterValue(null, "1; DROP TABLE flights", null)),
            Map.of("delay", values("ORD")),
            Map.of("delay", new FilterValue(null, "1e999999999", null)),
            Map.of("day", new FilterValue(null, "2001-02-30", null)),
            Map.of("day", new FilterValue(null, 7, null)))) {
      WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> chart("total", wrong));
    }
    WebNodeIT.assertCode(ErrorCode.RESOURCE_NOT_FOUND, () -> chart("totl", null));
  }

  @Test
  void shouldTreatSqlInValuesAsText() throws IOException {
    // When
    JsonNode rows = rows("total", Map.of("origin", values("x') OR 1=1; DROP TABLE flights; --")));

    // Then
    assertThat(rows.at("/rows/0/0").asLong()).isZero();
    assertThat(rows("total", null).at("/rows/0/0").asLong()).isEqualTo(1000);
  }

  @Test
  void shouldReturnFilterOptions() {
    // When
    FilterOptions all = options("origin", "", 100);
    FilterOptions some = options("origin", "o'h", 100);
    FilterOptions none = options("origin", "'); DROP TABLE flights; --", 100);
    FilterOptions first = options("origin", "", 1);

    // Then
    assertThat(all.values())
        .containsExactly(
            new FilterOption("ORD", 334),
            new FilterOption("O'Hare", 333),
            new FilterOption(null, 333));
    assertThat(all.truncated()).isFalse();
    assertThat(some.values()).containsExactly(new FilterOption("O'Hare", 333));
    assertThat(none.values()).isEmpty();
    assertThat(first.values()).hasSize(1);
    assertThat(first.truncated()).isTrue();
    assertThat(options("delay", "", 1))
        .isEqualTo(new FilterOptions("Range", List.of(), false, "0", "99"));
    assertThat(options("day", "", 1).max()).isEqualTo("2001-01-10");
    WebNodeIT.assertCode(ErrorCode.BAD_REQUEST, () -> options("origin", "", 0));
    WebNodeIT.assertCode(ErrorCode.RESOURCE_NOT_FOUND, () -> options("orign", "", 1));
  }

  private EncodedRows chart(String chart, Map<String, FilterValue> filters) {
    return node.content()
        .dashboards()
        .charts()
        .read(
            warehouse.ada(),
            "on-time",
            chart,
            new ChartDataRequest(filters, null, null, null, null));
  }

  private JsonNode rows(String chart, Map<String, FilterValue> filters) throws IOException {
    return MAPPER.readTree(chart(chart, filters).json());
  }

  private FilterOptions options(String filter, String text, int limit) {
    return node.content()
        .dashboards()
        .options()
        .read(warehouse.ada(), "on-time", filter, text, limit);
  }

  private static FilterValue values(Object... values) {
    return new FilterValue(Arrays.asList(values), null, null);
  }
}
