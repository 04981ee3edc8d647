package dev.weir.server.app;

import static dev.weir.server.testing.TestingQueryRunner.ADMIN;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ResourceDocument;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.ChartMark;
import dev.weir.content.dashboard.ChartRemarks;
import dev.weir.content.dashboard.DashboardChartSource;
import dev.weir.content.dashboard.FilterValue;
import dev.weir.content.dashboard.IgnoredFilters;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.Mark;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.database.content.Authorship;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportRows;
import dev.weir.report.rows.ReportView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a structured chart and its conversion to SQL have the same rows under random filters
 * and cross-filters, unless the chart says why not.
 */
@Timeout(600)
class ConvertedChartsIT {
  private static final String JOINS =
      """
      {name: origin, table: city, keys: [{field: src, column: id}]},
      {name: dest, table: city, keys: [{field: dst, column: id}]},
      {name: origin_land, table: land, keys: [{field: origin.land, column: code}]},
      {name: dest_land, table: land, keys: [{field: dest.land, column: code}]},
      {name: carrier, table: carriers, keys: [{field: firm, column: id}]},
      {name: inbound, table: trip, keys: [{field: follows, column: nr}]}""";

  /** The other charts supply the marks of cross-filters. */
  private static final String DASHBOARD =
      """
      {namespace: default, title: Trips, filters: [
        {name: from, type: Values, targets: [{model: trips, column: origin.name}]},
        {name: zone, type: Values, targets: [{model: trips, column: dest_land.zone}]},
        {name: state, type: Values, targets: [{model: trips, column: state}]},
        {name: city, type: Values, targets: [{table: city, column: name}]},
        {name: kind, type: Values, targets: [{table: company, column: kind}]},
        {name: fee, type: Range, targets: [{model: trips, column: dest.fee}]},
        {name: toll, type: Range, targets: [{model: trips, column: toll}]},
        {name: day, type: DateRange, targets: [{model: trips, column: d}]}],
       charts: [
        {name: structured, type: Table, filterJoins: [%s], structuredQuery: {model: trips, %s}},
        {name: marks, type: Table, structuredQuery: {model: trips, dimensions: [
          {field: origin_land.zone}, {field: dest.name}, {field: inbound.state}, {field: d, grain: Quarter}]}},
        {name: cities, type: Table, sql: "SELECT name FROM city"},
        {name: places, type: Table, structuredQuery: {table: city, measures: [{aggregate: Count}]}},
        {name: routes, type: Table, sql: "SELECT b.name AS start, a.name AS stop, sum(v) FROM small JOIN city b ON b.id = src JOIN city a ON dst = a.id GROUP BY ALL"}]}""";

  private static final List<String> DIMENSIONS =
      List.of(
          "{field: origin.name}",
          "{field: dest.name, top: {count: 2}}",
          "{field: origin_land.zone}",
          "{field: dest_land.zone, top: {count: 1, other: false}}",
          "{field: carrier.label}",
          "{field: inbound.state}",
          "{field: state}");
  private static final List<String> MEASURES =
      List.of(
          "aggregate: Sum, field: v",
          "aggregate: Count",
          "aggregate: Median, field: v",
          "aggregate: CountDistinct, field: dest.name",
          "aggregate: Sum, field: origin.fee",
          "aggregate: Max, field: toll");
  private static final List<String> LOOK_BACKS =
      List.of("PreviousPeriod", "Change", "PercentChange", "MovingAverage");
  private static final List<String> OWN_FILTERS =
      List.of(
          "{field: origin.name, operator: NotIn, values: [Rome]}",
          "{field: dest.id, operator: IsNull}",
          "{field: origin_land.zone, operator: In, values: [North], withNull: true}",
          "{field: v, operator: GreaterThan, values: [\"3\"]}");

  @TempDir static Path folder;
  private static TestingLocal local;
  private static ChartCompiler compiler;

  private record Result(String rows, ChartRemarks remarks, Set<Topic> doubts) {}

  @BeforeAll
  static void start() throws IOException {
    local = new TestingLocal(folder);
    List.of(
            "CREATE TABLE land AS FROM (VALUES (1, 'North'), (2, 'South'), (3, NULL)) t(code, zone)",
            "CREATE TABLE city AS FROM (VALUES (1, 'Oslo', 100, 1), (2, 'Rome', 200, 2),"
                + " (3, NULL, 300, 3), (4, 'Bonn', NULL, 9), (5, 'Aix', 150, NULL)) t(id, name, fee, land)",
            "CREATE TABLE company AS FROM (VALUES (1, 'A', 'rail'), (2, 'B', 'road'), (3, 'C', NULL))"
                + " t(id, label, kind)",
            "CREATE VIEW carriers AS SELECT id, label FROM company",
            "CREATE TABLE trip AS SELECT i AS nr, nullif(i % 7, 0) AS src, nullif(i // 3 % 7, 0) AS dst,"
                + " i % 5 AS firm, nullif(i * 11 % 190, 0) AS follows, nullif(i % 13, 0) AS v,"
                + " ['paid', 'void', NULL][i // 2 % 3 + 1] AS state,"
                + " CASE WHEN i % 17 > 0 THEN DATE '2024-01-01' + (i * 37 % 260)::INTEGER END AS d"
                + " FROM range(150) t(i)",
            "CREATE TABLE small AS FROM (VALUES (1, 2, 10), (1, 2, 20), (2, 1, 40), (1, 1, 1)) t(src, dst, v)")
        .forEach(local::run);
    ContentRepository repository = new ContentRepository(local.node().metadata().database());
    ObjectNode model =
        resource(
            "Model",
            "{namespace: default, title: Trips, table: trip, joins: [%s], columns: [{name: toll, expression: \"v * dest.fee\"}]}"
                .formatted(JOINS));
    model.set("status", parse("{joins: [{name: carrier, tables: [default.company]}]}"));
    assertThat(repository.insert(stored(ContentKind.MODEL, model), ADMIN.id())).isTrue();
    compiler = new ChartCompiler(SourceResolver.current(repository), local.sql());
  }

  @AfterAll
  static void stop() {
    local.close();
  }

  @Test
  void shouldAgreeUnderRandomFilters() {
    compare(0, 30);
    // Exclusions under a top-N join and totals, on which DuckDB's optimizer can fail.
    assertThat(agree(141)).isTrue();
  }

  @Test
  @Tag("long")
  void shouldAgreeUnderManyRandomFilters() {
    compare(30, 150);
  }

  @Test
  void shouldRestrictFactsAndOnlyFilteredRole() {
    String twice = "SELECT sum(v) FROM small JOIN city a ON a.id = src JOIN city b ON b.id = dst";
    Map<String, FilterValue> city = Map.of("city", values(false, "Oslo"));

    assertSum("SELECT sum(v) FROM small LEFT JOIN city a ON a.id = src", "", city, 31);
    assertSum(twice, "", Map.of("from", values(false, "Oslo")), 31);
    assertSum(twice, "{table: city, roles: [a, b]}", city, 1);
    assertSum(twice, "{table: city, roles: [a]}", city, 31);
    assertSum(
        twice, "{table: city, roles: [a]}, {table: city, filter: city, roles: [b]}", city, 41);
    assertSum(twice, "{table: city, effect: None}", city, 71);
  }

  @Test
  void shouldIgnoreMarkWithTwoRolesWhereNeitherIsRecognized() {
    String query = "dimensions: [{field: origin.name}, {field: dest.name}]";
    for (ChartMark mark :
        List.of(
            new ChartMark("routes", new Mark(Map.of("start", "Oslo", "stop", "Rome"), null)),
            new ChartMark(
                "structured",
                new Mark(Map.of("origin.name", "Oslo", "dest.name", "Rome"), null)))) {
      LoadedDashboard dashboard =
          dashboard("", query, "SELECT sum(v) FROM small JOIN city ON id = src");
      Map.of(
              "cities",
              "SELECT name FROM city",
              "places",
              "SELECT count(*) FROM city",
              "converted",
              "SELECT sum(v) FROM small WHERE src = 1")
          .forEach(
              (chart, sql) -> {
                Result result = run(dashboard, chart, Map.of(), List.of(mark));

                assertThat(result.rows()).as(chart).isEqualTo(local.rows(sql));
                assertThat(result.remarks().ignored().crossFilters())
                    .as(chart)
                    .containsExactly(mark.chart());
              });
    }
  }

  @Test
  void shouldRestrictOnlyRoleOfMarkInSql() {
    // The aliases are those of the marked chart, but stand for the opposite roles.
    String twice = "SELECT sum(v) FROM small JOIN city a ON a.id = src JOIN city b ON b.id = dst";
    LoadedDashboard dashboard = dashboard("", "measures: [{aggregate: Count}]", twice);
    Map.of(
            Map.<String, Object>of("start", "Oslo"), "src = 1",
            Map.<String, Object>of("stop", "Oslo"), "dst = 1",
            Map.<String, Object>of("start", "Oslo", "stop", "Rome"), "src = 1 AND dst = 2")
        .forEach(
            (cells, condition) -> {
              List<ChartMark> marks = List.of(new ChartMark("routes", new Mark(cells, null)));
              Result sql = run(dashboard, "converted", Map.of(), marks);
              Result structured = run(dashboard, "structured", Map.of(), marks);

              assertThat(sql.rows())
                  .isEqualTo(local.rows("SELECT sum(v) FROM small WHERE " + condition));
              assertThat(structured.rows())
                  .isEqualTo(local.rows("SELECT count(*) FROM trip WHERE " + condition));
              assertThat(sql.doubts()).isEmpty();
              assertThat(structured.doubts()).isEmpty();
            });
  }

  @Test
  void shouldFilterSqlOnModelByCalculatedColumnOrReportItAsIgnored() {
    String query = "dimensions: [{field: toll}], measures: [{aggregate: Count}]";
    Map<String, FilterValue> toll = Map.of("toll", new FilterValue(null, 600, 600));
    List<ChartMark> mark =
        List.of(new ChartMark("structured", new Mark(Map.of("toll", 600), null)));
    String expected =
        local.rows("SELECT count(*) FROM trip JOIN city ON id = dst WHERE v * fee = 600");
    for (String sql :
        List.of(
            "SELECT count(*) FROM MODEL('trips')",
            "WITH t AS (SELECT nr FROM MODEL('trips') LEFT JOIN land ON code = nr) SELECT count(*) FROM t")) {
      LoadedDashboard dashboard = dashboard("", query, sql);
      for (Result result :
          List.of(
              run(dashboard, "converted", toll, List.of()),
              run(dashboard, "converted", Map.of(), mark))) {
        assertThat(result.rows()).isEqualTo(expected);
        assertThat(result.remarks().ignored()).isEqualTo(IgnoredFilters.NONE);
      }
    }

    String outer = "SELECT count(*) FROM city LEFT JOIN MODEL('trips') ON id = nr";
    assertThat(run(dashboard("", query, outer), "converted", toll, mark).remarks().ignored())
        .isEqualTo(new IgnoredFilters(List.of("toll"), List.of("structured")));
  }

  @Test
  void shouldShowNoticeAboutPeriodsDespiteChoices() {
    String query =
        "dimensions: [{field: d, grain: Month}, {field: origin.name}], measures: [{aggregate: Max, field: toll, calculation: MovingAverage}]";
    Map<String, FilterValue> city = Map.of("city", values(false, "Oslo"));
    for (String choices :
        List.of("{table: city, roles: [origin]}", "{table: city, roles: [origin], effect: Rows}")) {
      assertThat(
              run(dashboard(choices, query, null), "converted", city, List.of())
                  .remarks()
                  .notices())
          .singleElement()
          .matches(notice -> notice.contains("other periods"));
    }
  }

  @Test
  void shouldRefuseSeveralRolesOfModelInSql() {
    LoadedDashboard dashboard =
        dashboard("", "measures: [{aggregate: Count}]", "SELECT sum(v) FROM MODEL('trips')");
    ChartDataRequest request =
        new ChartDataRequest(Map.of("city", values(false, "Oslo")), null, null, null, List.of());

    assertThatThrownBy(() -> compiler.view(ADMIN, dashboard, request).chart("converted"))
        .hasMessage("Which role of city should the filter restrict: origin or dest?");
  }

  @Test
  void shouldSayThatDateFilterRemovesEarlierPeriod() {
    LoadedDashboard dashboard =
        dashboard(
            "",
            "dimensions: [{field: d, grain: Month}], measures: [{aggregate: Count, calculation: PreviousPeriod}]",
            null);
    Map<String, FilterValue> march =
        Map.of("day", new FilterValue(null, "2024-03-01", "2024-03-31"));

    Result structured = run(dashboard, "structured", march, List.of());
    Result converted = run(dashboard, "converted", march, List.of());

    assertThat(structured.rows()).doesNotContain("null");
    assertThat(structured.remarks().notices()).isEmpty();
    assertThat(converted.doubts()).containsExactly(Topic.FIXED_PERIODS);
    assertThat(converted.remarks().ambiguousTables()).containsExactly("default.trip");
  }

  @Test
  void shouldGiveReportsTheQuestionsAndNoticesOfThePage() throws InterruptedException {
    String twice = "SELECT sum(v) FROM small JOIN city a ON a.id = src JOIN city b ON b.id = dst";
    Map<String, FilterValue> filters =
        Map.of("city", values(false, "Oslo"), "state", values(false, "paid"));
    // The loader is needed only for stored dashboards.
    DashboardChartSource source = new DashboardChartSource(null, compiler);
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);

    ReportRows report =
        new ReportReader(local.sql(), source, source)
            .read(
                source.charts(
                    ADMIN,
                    dashboard("", "measures: [{aggregate: Count}]", twice),
                    new ChartDataRequest(
                        filters, now.toInstant().toString(), null, null, List.of(), null, true),
                    ReportView.Output.RENDERED,
                    null),
                now);

    assertThat(report.charts().get("structured").error()).endsWith("origin or dest?");
    assertThat(report.charts().get("converted").error()).endsWith("a or b?");
    assertThat(report.spec().at("/charts/2/notices"))
        .map(JsonNode::asText)
        .containsExactly("Ignores the filter state.");
  }

  @Test
  void shouldGiveReportsTheBinWidthOfHandWrittenSql() {
    String bins = "SELECT floor(v / 10) * 10 AS bin, count(*) AS n FROM small GROUP BY 1";

    JsonNode spec =
        new DashboardChartSource(null, compiler)
            .charts(
                ADMIN,
                dashboard("", "measures: [{aggregate: Count}]", bins),
                new ChartDataRequest(
                    Map.of(), "2026-01-01T00:00:00Z", null, null, List.of(), null, true),
                ReportView.Output.RENDERED,
                null)
            .spec();

    assertThat(spec.at("/charts/5/tracedColumns"))
        .hasToString("[{\"name\":\"bin\",\"binWidth\":10.0}]");
  }

  private static void assertSum(
      String sql, String choices, Map<String, FilterValue> filters, int sum, Topic... doubts) {
    Result result =
        run(
            dashboard(choices, "measures: [{aggregate: Count}]", sql),
            "converted",
            filters,
            List.of());
    assertThat(result.rows().replace("\"", "")).isEqualTo("[[" + sum + "]]");
    assertThat(result.doubts()).containsExactly(doubts);
  }

  private static void compare(int firstSeed, int endSeed) {
    int equal = 0;
    for (int seed = firstSeed; seed < endSeed; seed++) {
      equal += agree(seed) ? 1 : 0;
    }
    assertThat(equal)
        .as("cases that applied a filter and were compared")
        .isGreaterThan((endSeed - firstSeed) / 3);
  }

  /** Returns false if the case proves nothing, because of a notice or for lack of a filter. */
  private static boolean agree(int seed) {
    // Consecutive seeds would give similar first values.
    Random random = new Random(new Random(seed).nextLong());
    String query = randomQuery(random);
    String choices =
        pick(
            random,
            List.of("", "{table: city, roles: [origin]}", "{table: city, roles: [origin, dest]}"));
    LoadedDashboard dashboard = dashboard(choices, query, null);
    Map<String, FilterValue> filters = randomFilters(random);
    List<ChartMark> marks = randomMarks(random);
    String scenario = "seed %d: %s; %s; %s; %s".formatted(seed, query, choices, filters, marks);
    boolean byTable =
        filters.containsKey("city")
            || marks.stream().anyMatch(mark -> mark.chart().equals("cities"));
    if (byTable && choices.isEmpty()) {
      assertThatThrownBy(() -> run(dashboard, "structured", filters, marks), scenario)
          .hasMessageEndingWith("origin or dest?");
      return false;
    }

    Result converted = run(dashboard, "converted", filters, marks);
    // The SQL has only the joins that the query uses, and the card names the filters that it lacks.
    converted.remarks().ignored().filters().forEach(filters::remove);
    marks.removeIf(mark -> converted.remarks().ignored().crossFilters().contains(mark.chart()));
    Result structured = run(dashboard, "structured", filters, marks);

    assertThat(converted.remarks().ignored().filters()).as(scenario).doesNotContain("state", "day");
    assertThat(structured.doubts()).as(scenario).isEmpty();
    List<Topic> expected = new ArrayList<>();
    if (query.contains("RunningTotal") || LOOK_BACKS.stream().anyMatch(query::contains)) {
      expected.add(Topic.FIXED_PERIODS);
    }
    if (byTable && choices.contains("dest")) {
      expected.add(Topic.MISSING_ROLE);
    }
    assertThat(converted.doubts()).as(scenario).isSubsetOf(expected);
    if (converted.doubts().contains(Topic.FIXED_PERIODS)
        || converted.doubts().contains(Topic.MISSING_ROLE)) {
      return false;
    }
    assertThat(converted.rows()).as(scenario).isEqualTo(structured.rows());
    return !filters.isEmpty() || !marks.isEmpty();
  }

  private static String randomQuery(Random random) {
    List<String> dimensions = some(random, DIMENSIONS, random.nextInt(3));
    String calculation =
        switch (random.nextInt(8)) {
          case 0 -> pick(random, LOOK_BACKS);
          case 1, 2 -> "RunningTotal";
          case 3 -> "Share";
          default -> "";
        };
    if (!calculation.isEmpty() || random.nextInt(4) == 0) {
      dimensions.addFirst("{field: d, grain: Month}");
    }
    String measures =
        "{name: a, %s}, {name: b, %s%s}"
            .formatted(
                pick(random, MEASURES),
                pick(random, MEASURES),
                calculation.isEmpty() ? "" : ", calculation: " + calculation);
    boolean totals = calculation.isEmpty() && !dimensions.isEmpty() && random.nextInt(3) == 0;
    return "dimensions: %s, measures: [%s], filters: %s%s"
        .formatted(
            dimensions,
            measures,
            some(random, OWN_FILTERS, random.nextInt(2)),
            totals ? ", totals: {}" : "");
  }

  private static Map<String, FilterValue> randomFilters(Random random) {
    Map<String, FilterValue> filters = new HashMap<>();
    for (String name :
        some(
            random,
            List.of("from", "zone", "state", "city", "kind", "fee", "day"),
            1 + random.nextInt(3))) {
      filters.put(
          name,
          switch (name) {
            case "fee" ->
                new FilterValue(null, 50 * random.nextInt(4), random.nextBoolean() ? 250 : null);
            case "day" ->
                new FilterValue(null, "2024-0" + (1 + random.nextInt(4)) + "-10", "2024-07-20");
            case "zone" -> randomValues(random, "North", "South", null);
            case "state" -> randomValues(random, "paid", "void", null);
            case "kind" -> randomValues(random, "rail", "road", null);
            default -> randomValues(random, "Oslo", "Rome", "Bonn", null);
          });
    }
    return filters;
  }

  private static List<ChartMark> randomMarks(Random random) {
    Map<String, List<@Nullable Object>> cells =
        Map.of(
            "origin_land.zone", Arrays.asList("North", null),
            "dest.name", Arrays.asList("Oslo", null),
            "inbound.state", Arrays.asList("paid", null),
            "d", List.of("2024-04-01"),
            "name", Arrays.asList("Rome", null));
    List<ChartMark> marks = new ArrayList<>();
    for (String column :
        some(random, cells.keySet().stream().sorted().toList(), random.nextInt(2))) {
      Mark mark = new Mark(Collections.singletonMap(column, pick(random, cells.get(column))), null);
      marks.add(new ChartMark(column.equals("name") ? "cities" : "marks", mark));
    }
    return marks;
  }

  private static FilterValue randomValues(Random random, @Nullable Object... all) {
    return values(
        random.nextBoolean(), some(random, Arrays.asList(all), 1 + random.nextInt(2)).toArray());
  }

  private static FilterValue values(boolean exclude, @Nullable Object... values) {
    return new FilterValue(Arrays.asList(values), null, null, exclude);
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static <T> List<T> some(Random random, List<T> all, int count) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return new ArrayList<>(shuffled.subList(0, count));
  }

  /** Returns the rows without the marks of incomplete periods, which converted SQL lacks. */
  private static String withoutMarkers(QueryHandle query) {
    List<String> names = query.status().columns().stream().map(ResultColumn::name).toList();
    int marker = names.indexOf(CompiledQuery.INCOMPLETE);
    if (marker < 0) {
      return json(query);
    }
    return InternalJson.write(
        JsonMappers.STRICT,
        InternalJson.readTree(JsonMappers.STRICT, json(query))
            .valueStream()
            .map(row -> row.valueStream().limit(marker).toList())
            .toList());
  }

  private static Result run(
      LoadedDashboard dashboard,
      String chart,
      Map<String, FilterValue> filters,
      List<ChartMark> marks) {
    PreparedChart prepared =
        compiler
            .view(ADMIN, dashboard, new ChartDataRequest(filters, null, null, null, marks))
            .chart(chart);
    QueryHandle query = local.run(prepared.request());
    return new Result(
        withoutMarkers(query),
        ChartRemarks.of(prepared, query.status()),
        prepared.findings(query.status()).all().stream()
            .filter(finding -> finding.notice().isPresent())
            .map(FilterFinding::topic)
            .collect(Collectors.toSet()));
  }

  /**
   * Returns the dashboard with the charts {@code structured} and {@code converted}.
   *
   * @param sql the SQL of the latter; null for that of the former
   */
  private static LoadedDashboard dashboard(String choices, String query, @Nullable String sql) {
    ObjectNode resource = resource("Dashboard", DASHBOARD.formatted(choices, query));
    LoadedDashboard plain = LoadedDashboard.parse(stored(ContentKind.DASHBOARD, resource));
    ArrayNode charts = resource.withArray("/spec/charts");
    ObjectNode converted = charts.get(0).deepCopy();
    converted
        .put("name", "converted")
        .put(
            "sql",
            sql == null
                ? compiler.compile(plain, plain.chart("structured").structuredQuery()).sql()
                : sql)
        .remove("structuredQuery");
    charts.add(converted);
    return LoadedDashboard.parse(stored(ContentKind.DASHBOARD, resource));
  }

  private static ObjectNode resource(String kind, String spec) {
    return parse(
        "{apiVersion: \"weir.dev/v1alpha1\", kind: %s, metadata: {name: trips}, spec: %s}"
            .formatted(kind, spec));
  }

  /** Parses JSON in which names need no quotes. */
  private static ObjectNode parse(String text) {
    return ResourceDocument.read(
        text.replaceAll("(\"[^\"]*\"|\\btrue\\b|\\bfalse\\b)|([A-Za-z][\\w.]*)", "$1<$2>")
            .replace("<>", "")
            .replaceAll("[<>]", "\""));
  }

  private static StoredContent stored(ContentKind kind, ObjectNode resource) {
    return new StoredContent(
        new ContentSummary(
            new ContentKey(ADMIN.tenant(), kind, "trips"),
            "Trips",
            null,
            0,
            List.of(),
            1,
            ADMIN.id(),
            1,
            1,
            Sharing.OPEN,
            new Authorship(List.of(ADMIN.id()), 1),
            new ContentIdentity(UUID.randomUUID().toString(), true, Map.of())),
        resource.toString());
  }
}
