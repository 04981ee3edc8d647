package dev.weir.web.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.FilterValue;
import dev.weir.content.dashboard.LinkRequest;
import dev.weir.content.dashboard.ResolvedLink;
import dev.weir.content.query.Mark;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.calendar.WeekStart;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.WebNode;
import dev.weir.web.api.content.TrashItem;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the warehouse's calendar and the links between dashboards. Only ada is an administrator.
 */
class CalendarAndLinksIT {
  private static final TestingWebWarehouse WAREHOUSE = new TestingWebWarehouse();
  private static final String FILTERS =
      """
      filters: [{name: airport, type: Values, targets: [{table: flights, column: origin}]},
                {name: flown, type: DateRange, default: {min: today}, targets: [{table: flights, column: day}]}]
      """;
  private static final String PLAIN = "charts: [{name: c, type: Table, sql: SELECT 1}]";
  private static WebNode node;

  private final Caller ada = WAREHOUSE.ada();
  private final Caller bob = WAREHOUSE.bob();

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), WAREHOUSE.ports(folder));
  }

  @AfterAll
  static void stop() {
    node.close();
    WAREHOUSE.close();
  }

  @Test
  void shouldResolveRelativeDatesInTheInheritedCalendar() {
    CalendarService calendar = node.content().calendar();
    CalendarSettings settings = new CalendarSettings("America/Los_Angeles", WeekStart.SUNDAY, 4);
    assertThatThrownBy(() -> calendar.put(bob, settings))
        .hasMessageContaining("Only administrators");
    assertThatThrownBy(() -> calendar.put(ada, new CalendarSettings("Mars/Olympus", null, null)))
        .hasMessageContaining("is not a known time zone");
    put(
        ada,
        "fiscal",
        false,
        "calendar: {fiscalYearStartMonth: 2}, " + FILTERS + ", " + linking("{dashboard: fiscal}"));

    try {
      calendar.put(ada, settings);

      assertThat(dashboards().read(ada, "fiscal").calendar())
          .isEqualTo(new EffectiveCalendar("America/Los_Angeles", WeekStart.SUNDAY, 2));
      Map<String, FilterValue> filters = Map.of("flown", new FilterValue(null, "quarter", "week"));
      ChartDataRequest view =
          new ChartDataRequest(filters, "2026-02-01T03:00:00Z", null, null, null);
      assertThat(link(ada, "fiscal", view, Map.of()).path())
          .contains("f.flown=2025-11-01..2026-01-25");
    } finally {
      calendar.put(ada, null);
    }
  }

  @Test
  void shouldMapAMarkAndTheFiltersToTheTarget() {
    put(ada, "detail", false, FILTERS + ", " + PLAIN);
    put(
        ada,
        "overview",
        false,
        """
        filters: [{name: period, type: DateRange, targets: [{table: flights, column: day}]},
                  {name: delay, type: Range, targets: [{table: flights, column: delay}]}],
        """
            + linking("{dashboard: detail}"));
    Map<String, FilterValue> filters =
        Map.of(
            "period",
            new FilterValue(null, "2001-01-15", "2001-06-30"),
            "delay",
            new FilterValue(null, 5, null));
    ChartDataRequest view = new ChartDataRequest(filters, null, null, null, null);

    ResolvedLink link = link(ada, "overview", view, Map.of("origin", "O&D", "day", "2001-01-01"));

    assertThat(link.path()).isEqualTo("/d/detail?f.airport=O%26D&f.flown=2001-01-15..2001-01-31");
    assertThat(link.omitted()).containsExactly("Delay");
    // The target's default must not narrow the rows that the user saw.
    assertThat(link(ada, "overview", null, Map.of()).path()).isEqualTo("/d/detail?f.flown=");
  }

  @Test
  void shouldFollowTheTargetAndNotItsName() {
    put(ada, "target", false, "visibility: Private, " + PLAIN);
    put(ada, "source", false, linking("{dashboard: target}"));
    assertThat(link(bob, "source", null, Map.of()).problem()).contains("not shared with you");
    assertThatThrownBy(() -> put(bob, "spy", false, linking("{dashboard: target}")))
        .hasMessageContaining("there is no dashboard \"target\"");

    TrashItem trashed =
        node.library().trash().add(ada, new TrashRequest(ContentKind.DASHBOARD, "target"));
    put(ada, "target", false, PLAIN);
    put(ada, "source", false, "description: edited, " + linking("{dashboard: target}"));
    assertThat(link(ada, "source", null, Map.of()).path()).isNull();

    String restored = node.library().trash().restore(ada, trashed.id()).slug();
    assertThat(link(ada, "source", null, Map.of()).path())
        .isEqualTo("/d/" + restored)
        .isNotEqualTo("/d/target");
  }

  @Test
  void shouldLetDeclaredDashboardsLinkToEachOther() {
    put(ada, "ping", true, linking("{dashboard: pong}"));
    assertThat(link(ada, "ping", null, Map.of()).path()).isNull();

    put(ada, "pong", true, linking("{dashboard: ping}"));

    assertThat(link(ada, "ping", null, Map.of()).path()).isEqualTo("/d/pong");
    assertThat(link(ada, "pong", null, Map.of()).path()).isEqualTo("/d/ping");
  }

  @Test
  void shouldRejectInvalidLinks() {
    assertThatThrownBy(() -> put(ada, "bad", true, linking("{dashboard: 'javascript:alert(1)'}")))
        .hasMessageContaining("never a URL or script");
    assertThatThrownBy(
            () ->
                put(
                    ada,
                    "bad",
                    false,
                    FILTERS
                        + ", "
                        + linking("{dashboard: bad, filters: [{filter: airprot, field: count}]}")))
        .hasMessageContaining("has no filter \"airprot\"; did you mean \"airport\"?")
        .hasMessageContaining("marks have no column \"count\"");
  }

  private static String linking(String link) {
    return "charts: [{name: c, type: Table, links: ["
        + link
        + "], structuredQuery: {table: flights,"
        + " dimensions: [{field: origin}, {field: day, grain: Month}], measures: [{aggregate: Count}]}}]";
  }

  private static ResolvedLink link(
      Caller caller, String slug, @Nullable ChartDataRequest view, Map<String, Object> mark) {
    LinkRequest request = new LinkRequest(view, new Mark(mark, null));
    return node.content().dashboards().links().resolve(caller, slug, "c", request).getFirst();
  }

  private static void put(Caller caller, String name, boolean declared, String spec) {
    String resource =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Dashboard
        metadata: {name: %s, annotations: {%s}}
        spec: {title: %s, warehouseRef: {name: local}, %s}
        """
            .formatted(
                name,
                declared ? "weir.dev/managed-by: resource" : "",
                name,
                spec.replace('\n', ' '));
    dashboards().put(caller, name, resource, OptionalLong.empty());
  }

  private static DashboardService dashboards() {
    return node.content().dashboards().service();
  }
}
