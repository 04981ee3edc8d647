package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how the settings of dashboards and notebooks reach a chart's rows, files and reports. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ChartRequestsIT {
  private static final String RESOURCE =
      """
      {'apiVersion': 'weir.dev/v1alpha1', 'kind': '%s', 'metadata': {'name': '%s'},
       'spec': {'warehouseRef': {'name': 'local'}, 'title': 'T', %s}}""";
  private static final String REPORT =
      """
      'suspend': true, 'format': 'Csv', 'schedule': {'cron': '0 7 1 1 *', 'timeZone': 'Asia/Tokyo'},
      'content': {%s}, 'recipients': [{'bucket': {'prefix': 'reports/chart-requests'}}]""";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingCalls admin;
  private final List<String> created = new ArrayList<>();

  @BeforeEach
  void connect() {
    admin = new TestingCalls(new TestingApi(base, node.adminToken()), Map.of());
  }

  @AfterEach
  void deleteContent() {
    created.reversed().forEach(path -> admin.send("DELETE " + path, ""));
  }

  @Test
  void shouldValidateStoreAndRenderDisplayOptions() {
    String charts =
        """
        'charts': [{'name': 'map', 'type': 'RegionMap', 'encoding': {'x': 'state', 'value': 'n'},
          'sql': 'SELECT `Georgia` AS state, 1 AS n', 'display': {'map': '%s'}},
         {'name': 'gauge', 'type': 'Gauge', 'sql': 'SELECT 1500 AS n', 'encoding': {'value': 'n'},
          'display': {'gauge': {'target': 2000}}},
         {'name': 'rows', 'type': 'Table', 'sql': 'SELECT 1500 AS n', 'display': {'cellColors': [
          {'column': 'n', 'rules': [{'operator': 'AtLeast', 'value': 1, 'color': 'Green'}]}]}}]""";

    assertThat(put("Dashboard", "state-map", charts.formatted("UK")).body())
        .contains("display.map: there is no map of");
    ok(put("Dashboard", "state-map", charts.formatted("US")));

    JsonNode stored = admin.call("GET /dashboards/state-map").at("/resource/spec/charts");
    assertThat(stored.at("/0/display/map").asText()).isEqualTo("US");
    assertThat(stored.at("/1/display/gauge/target").asInt()).isEqualTo(2000);
    assertThat(admin.send("POST /dashboards/state-map/pdf", "{}").body()).startsWith("%PDF-");
  }

  @Test
  void shouldFilterAndDrillIntoChartsWithSqlOnAView() {
    sql(
        "CREATE TABLE explored AS SELECT i AS id, i % 2 = 1 AS odd, ['Reno', 'Waco', NULL][1 + i % 3] AS city FROM range(12) t(i)");
    sql("CREATE VIEW explored_view AS SELECT * FROM explored WHERE id > 0");
    ok(
        put(
            "Dashboard",
            "explored",
            """
            'filters': [{'name': 'city', 'type': 'Values', 'required': true,
              'targets': [{'table': 'explored_view', 'column': 'city'}]}],
            'charts': [
              {'name': 'parity', 'type': 'Table', 'sql': 'SELECT odd, count(*) AS n FROM explored_view WHERE id < 9 GROUP BY 1'},
              {'name': 'total', 'type': 'Table', 'sql': 'SELECT count(*) AS n FROM explored_view'},
              {'name': 'computed', 'type': 'Table', 'sql': 'SELECT upper(city) AS city, count(*) AS n FROM explored GROUP BY 1'}]"""));
    String charts = "POST /dashboards/explored/charts/";
    String notReno = "'filters': {'city': {'values': ['Reno'], 'exclude': true}}";
    String odd = "'mark': {'values': {'odd': true}}";
    String view = "{%s, 'crossFilters': [{'chart': 'parity', %s}]}".formatted(notReno, odd);
    String drill = "{'view': {%s}, 'steps': [{%s}], 'rows': true}".formatted(notReno, odd);

    assertThat(admin.fail(charts + "total/data", "{}")).contains("is required");
    // The rows 1, 5, 7 and 11 remain; the city of 5 and 11 is NULL.
    JsonNode total = admin.call(charts + "total/data", view);
    assertThat(total.path("rows")).hasToString("[[4]]");
    assertThat(total.has("ignoredFilters") || total.has("ignoredCrossFilters")).isFalse();
    JsonNode unreached = admin.call(charts + "computed/data", view);
    assertThat(unreached.path("ignoredFilters")).hasToString("[\"city\"]");
    assertThat(unreached.path("ignoredCrossFilters")).hasToString("[\"parity\"]");
    assertThat(admin.send(charts + "computed/csv", view).headers().allValues("X-Weir-Notice"))
        .singleElement()
        .asString()
        .contains("Ignores the filter city.", "Ignores the selection in parity.");
    assertThat(admin.send(charts + "parity/drill/csv", drill).body().lines().skip(1))
        .containsExactlyInAnyOrder("1,true,Waco", "5,true,", "7,true,Waco");
    assertThat(admin.send(charts + "computed/drill/data", drill).body())
        .contains("computed column");
  }

  @Test
  void shouldOfferAndCheckTheRolesOfAJoinedTable() {
    sql("CREATE TABLE ride_stops AS FROM (VALUES (1, 'Oslo'), (2, 'Rome')) t(id, name)");
    sql("CREATE TABLE ride_fares AS FROM (VALUES (1, 2, 30), (2, 1, 40)) t(src, dst, fare)");
    String query =
        "SELECT sum(fare) AS fare FROM ride_fares JOIN ride_stops a ON a.id = src JOIN ride_stops b ON b.id = dst";
    String spec =
        """
        'filters': [{'name': 'stop', 'type': 'Values', 'targets': [{'table': 'ride_stops', 'column': 'name'}]}],
        'charts': [{'name': 'both', 'type': 'Table', 'sql': '%1$s'},
          {'name': 'chosen', 'type': 'Table', 'sql': '%1$s', 'filterJoins': [{'table': 'ride_stops', 'roles': ['%2$s']}]}]""";
    String oslo = "{'filters': {'stop': {'values': ['Oslo']}}}";

    assertThat(admin.call("POST /chart-joins", "{'sql': '" + query + "'}").at("/1/roles"))
        .hasToString("[\"a\",\"b\"]");
    assertThat(put("Dashboard", "rides", spec.formatted(query, "c")).body())
        .contains("available roles: a, b");
    ok(put("Dashboard", "rides", spec.formatted(query, "a")));

    assertThat(admin.fail("POST /dashboards/rides/charts/both/data", oslo))
        .contains("AMBIGUOUS_FILTER", "a or b");
    assertThat(
            admin.call("POST /dashboards/rides/charts/chosen/data", oslo).at("/rows/0/0").asInt())
        .isEqualTo(30);
  }

  @Test
  void shouldUseOneCalendarOnADashboardAndInItsReports() {
    sql(
        """
        CREATE TABLE nights AS SELECT t::TIMESTAMPTZ AS t, v FROM (VALUES ('2026-10-31 18:00-07', 1),
          ('2026-11-01 01:30-07', 10), ('2026-11-01 01:30-08', 100), ('2026-11-01 23:30-08', 1000)) r(t, v)""");
    String spec =
        """
        'calendar': {'timeZone': '%s', 'weekStart': 'Sunday', 'fiscalYearStartMonth': 11},
        'filters': [{'name': 'day', 'type': 'DateRange', 'targets': [{'table': 'nights', 'column': 't'}]}],
        'charts': [
          {'name': 'days', 'type': 'Table', 'links': [{'dashboard': 'nights'}], 'structuredQuery': {'table': 'nights',
           'dimensions': [{'field': 't', 'grain': 'Day'}], 'measures': [{'aggregate': 'Sum', 'field': 'v'}]}},
          {'name': 'written', 'type': 'Table', 'sql': 'SELECT t::DATE AS d, sum(v) AS v FROM nights GROUP BY 1 ORDER BY 1'}]""";
    assertThat(put("Dashboard", "nights", spec.formatted("Mars/Olympus")).body())
        .contains("is not a known time zone");
    ok(put("Dashboard", "nights", spec.formatted("America/Los_Angeles")));

    assertThat(sums("written", "{}")).containsExactly("1", "1110");
    // 1 November is a Sunday, and starts both a week and the fiscal year.
    for (String view : List.of("{}", "{'grain': 'Week'}", "{'grain': 'Year'}")) {
      assertThat(sums("days", view)).as(view).containsExactly("1", "1110");
    }
    assertThat(sums("days", "{'filters': {'day': {'max': '2026-10-31'}}}")).containsExactly("1");
    JsonNode day = admin.call("POST /dashboards/nights/charts/days/data", "{}").at("/rows/1/0");
    String mark = "{'mark': {'values': {'t': %s}}, 'view': {'grain': 'Week'}}".formatted(day);
    assertThat(admin.call("POST /dashboards/nights/charts/days/links", mark).at("/0/path").asText())
        .isEqualTo("/d/nights?f.day=2026-11-01..2026-11-07");

    String content = "'dashboardRef': {'name': 'nights'}, 'chart': 'days', 'grain': 'Month'";
    ok(put("Report", "nights", REPORT.formatted(content)));
    assertThat(admin.send("GET /reports/nights/file", "").body().lines().skip(1))
        .map(line -> line.substring(line.lastIndexOf(',') + 1))
        .containsExactly("1", "1110");
  }

  private List<String> sums(String chart, String view) {
    return admin
        .call("POST /dashboards/nights/charts/" + chart + "/data", view)
        .path("rows")
        .valueStream()
        .map(row -> row.get(1).asText())
        .toList();
  }

  @Test
  void shouldCheckTheFieldsOfAModelAndRefuseTooManyPeriods() {
    sql(
        "CREATE TABLE vans AS FROM (VALUES (10, DATE '1920-01-01'), (20, DATE '2020-01-01')) t(rent, built)");
    String model = "'table': 'vans', 'fields': [{'name': '%s', 'title': 'Fee', 'hidden': true}]";
    String byHour =
        """
        {'query': {'table': 'vans', 'dimensions': [{'field': 'built', 'grain': 'Hour'}],
         'measures': [{'aggregate': 'Count', 'calculation': 'MovingAverage'}]}}""";

    assertThat(put("Model", "vans", model.formatted("rnet")).body())
        .contains("the model has no field");
    ok(put("Model", "vans", model.formatted("rent")));

    assertThat(admin.call("GET /models/vans/fields").path("fields"))
        .filteredOn(field -> field.path("hidden").asBoolean())
        .map(field -> field.path("title").asText())
        .containsExactly("Fee");
    assertThat(admin.send("POST /structured-queries/data", byHour).body())
        .contains("RESULT_TOO_LARGE", "coarser time grain");
  }

  @Test
  void shouldAggregateAllRowsOfANotebookCell() {
    String spec =
        """
        'parameters': [{'name': 'below', 'type': 'Number', 'default': '%d'}],
        'cells': [
          {'name': 'all-numbers', 'type': 'Query', 'sql': 'SELECT n FROM range(10000) t(n)'},
          {'name': 'some', 'type': 'Query', 'sql': 'SELECT n, n %% 2 AS odd FROM all_numbers WHERE n < $below; -- not all'},
          {'name': 'sums', 'type': 'Chart', 'chart': {'query': 'some', 'type': 'Table',
           'structuredQuery': {'dimensions': [{'field': 'odd'}], 'totals': {},
            'measures': [{'aggregate': 'Count'}, {'aggregate': 'Max', 'field': 'n'}]}}}]""";
    String notebook = RESOURCE.formatted("Notebook", "summarized", spec);
    String run = "POST /notebooks/summarized/cells/sums/run";
    ok(put("Notebook", "summarized", spec.formatted(5000)));

    admin.call(run, notebook.formatted(5000));
    awaitStored("[null,5000,4999,");
    admin.call(run + "?background=true", notebook.formatted(6000));
    awaitStored("[null,6000,5999,");

    String content =
        "'notebookRef': {'name': 'summarized'}, 'chart': 'sums', 'filters': {'below': '7000'}";
    ok(put("Report", "summarized", REPORT.formatted(content)));
    assertThat(admin.send("GET /reports/summarized/file", "").body()).contains("Total,7000,6999");
    assertThat(admin.send(run, notebook.formatted(1).replace("$below", "$above")).body())
        .contains("The notebook has no parameter $above.");
  }

  private void awaitStored(String row) {
    TestingAccess.await(
        row,
        () -> admin.send("GET /notebooks/summarized/results?cell=sums", "").body().contains(row));
  }

  private HttpResponse<String> put(String kind, String name, String spec) {
    String path = "/" + kind.toLowerCase(Locale.ROOT) + "s/" + name;
    created.add(path);
    return admin.send("PUT " + path, RESOURCE.formatted(kind, name, spec));
  }

  private void sql(String statement) {
    admin.api().succeed(statement);
  }
}
