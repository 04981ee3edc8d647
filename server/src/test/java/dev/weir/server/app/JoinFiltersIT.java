package dev.weir.server.app;

import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.FilterReach.Effect;
import dev.weir.contracts.filter.FilterReach.ModelRole;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableFilter.Operator;
import dev.weir.contracts.filter.TableRoles;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks filters on the joined tables of hand-written SQL against conditions in WHERE. */
@Timeout(120)
class JoinFiltersIT {
  private static final FilterReach NO_CHOICE = FilterReach.of("test");
  private static final String TWO_ROLES =
      "SELECT sum(v) FROM trip LEFT JOIN city a ON a.id = src LEFT JOIN city b ON b.id = dst";

  /** Each trip has another bit of v, so a sum identifies its rows. */
  private static final String TRIPS =
      "(1, 1, 2, 1), (2, 1, 1, 2), (3, 2, 1, 4), (4, 3, 9, 8), (5, 9, 2, 16), (6, NULL, NULL, 32)";

  @TempDir static Path folder;
  private static TestingLocal local;

  @BeforeAll
  static void start() throws IOException {
    local = new TestingLocal(folder);
    List.of(
            "CREATE TABLE city PRIMARY KEY (id) AS FROM (VALUES (1, 'Oslo', 1), (2, 'Rome', 2),"
                + " (3, NULL, 9), (4, 'Bonn', 2)) t(id, name, land)",
            "CREATE TABLE trip PRIMARY KEY (nr) AS FROM (VALUES %s) t(nr, src, dst, v)"
                .formatted(TRIPS),
            "CREATE TABLE land PRIMARY KEY (code) AS FROM (VALUES (1, 'N'), (2, 'S')) t(code, zone)",
            "CREATE TABLE keyless AS FROM city",
            "CREATE VIEW places AS SELECT id, land FROM city",
            "CREATE VIEW starts AS SELECT trip.* FROM trip LEFT JOIN places ON id = src",
            "CREATE VIEW all_starts AS FROM starts",
            "CREATE VIEW routes AS SELECT v FROM trip JOIN city a ON a.id = src JOIN city b ON b.id = dst")
        .forEach(local::run);
  }

  @AfterAll
  static void stop() {
    local.close();
  }

  private static TableFilter filter(String column, Operator operator, @Nullable Object... values) {
    String[] parts = column.split("\\.");
    return new TableFilter(parts[0], parts[1], operator, Arrays.asList(values), NO_CHOICE);
  }

  private static TableFilter oslo(FilterReach reach) {
    return filter("city.name", Operator.IN, "Oslo").withReach(reach);
  }

  private static FilterReach chosen(@Nullable Effect effect, String... roles) {
    return new FilterReach("test", List.of(roles), effect, null, List.of());
  }

  private static QueryHandle run(String sql, TableFilter... filters) {
    return local.run(request(sql).withFilters(List.of(filters)));
  }

  private static List<Topic> doubts(QueryHandle query) {
    return query.status().filterFindings().stream()
        .filter(finding -> finding.notice().isPresent())
        .map(FilterFinding::topic)
        .toList();
  }

  private static void assertResult(QueryHandle query, String rows, Topic... doubts) {
    assertThat(json(query)).as(query.status().sql()).isEqualTo(rows);
    assertThat(doubts(query)).as(query.status().sql()).containsExactly(doubts);
  }

  private static void assertQuestion(String sql, TableFilter filter, String question) {
    assertThatThrownBy(() -> run(sql, filter))
        .hasMessageContaining(question)
        .hasFieldOrPropertyWithValue("code", ErrorCode.AMBIGUOUS_FILTER);
  }

  private static String sumWhere(String condition) {
    return local.rows(
        "SELECT sum(v) FROM trip LEFT JOIN city a ON a.id = src LEFT JOIN land ON code = a.land"
            + " LEFT JOIN city b ON b.id = dst WHERE "
            + condition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT sum(v) FROM trip LEFT JOIN city a ON a.id = src",
        "SELECT 'é' AS \"ü\" FROM trip WHERE false UNION ALL SELECT sum(v)::VARCHAR FROM trip"
            + " left /* JOIN */ outer join city ON default.city.id = src -- end",
        "FROM land, city RIGHT JOIN trip ON id = src SELECT sum(v) WHERE code = 1;",
        "SELECT sum(v) FROM (city JOIN (SELECT 1) ON true) RIGHT JOIN trip ON id = src",
        "SELECT sum(v) FROM trip FULL JOIN a: city ON a.id = src",
        "SELECT sum(v) FROM (SELECT * FROM (SELECT src AS id, v FROM trip) LEFT JOIN city USING (id))",
        "SELECT sum(v) FROM city NATURAL FULL JOIN (SELECT src AS id, v FROM trip)",
        "WITH city(k) AS MATERIALIZED (SELECT id FROM city), c AS (FROM city)"
            + " SELECT sum(v) FROM trip LEFT JOIN c ON k = src",
        "WITH RECURSIVE c AS (SELECT id, 0 AS n FROM city UNION ALL SELECT id, n + 1 FROM c WHERE n < 2)"
            + " SELECT sum(v) FROM trip LEFT JOIN c ON id = src AND n = 2",
        "SELECT sum(v) FROM trip LEFT JOIN (WITH c AS (FROM city) SELECT DISTINCT id FROM c) ON id = src",
        "SELECT sum(v) FROM trip LEFT JOIN LATERAL (SELECT land FROM city WHERE id = src) ON true",
        "SELECT sum(v) FROM trip LEFT JOIN (city LEFT JOIN land ON code = land) ON id = src",
        "SELECT sum(v) FROM trip LEFT JOIN places ON id = src LEFT JOIN (SELECT 1 AS src) ON true",
        "SELECT sum(v) FROM trip CROSS JOIN (SELECT count(*) AS n FROM city) LEFT JOIN city ON id = src",
        "SELECT sum(v) FROM all_starts"
      })
  void shouldRestrictFactsLikeConditionInWhere(String sql) {
    Map<TableFilter, String> conditions = new LinkedHashMap<>();
    conditions.put(filter("city.name", Operator.IN, "Oslo"), "a.name = 'Oslo'");
    conditions.put(filter("city.name", Operator.NONE_OF, "Oslo"), "a.name IS DISTINCT FROM 'Oslo'");
    conditions.put(filter("city.name", Operator.IS_NULL), "a.name IS NULL");
    conditions.forEach(
        (filter, condition) -> {
          QueryHandle query = run(sql, filter);
          assertThat(json(query).replace("\"", ""))
              .isEqualTo(sumWhere(condition).replace("\"", ""));
          assertThat(doubts(query)).isEmpty();
        });
  }

  @Test
  void shouldStartDayAtFirstOfTwoMidnights() {
    local.run(
        "CREATE TABLE ticks AS SELECT TIMESTAMPTZ '2024-10-25 00:00:00Z' + INTERVAL 1 HOUR * range AS seen FROM range(96)");
    QueryRequest day =
        request("SELECT count(*) FROM ticks")
            .withTimeZone(ZoneId.of("Atlantic/Azores"))
            .withFilters(
                List.of(
                    filter("ticks.seen", Operator.GE, "2024-10-27"),
                    filter("ticks.seen", Operator.LT, "2024-10-28")));

    assertThat(json(local.run(day))).isEqualTo("[[25]]");
    assertThat(
            json(
                run(
                    "SELECT count(seen::DATE) FROM ticks",
                    filter("ticks.seen", Operator.LE, "9999-12-31T23:59:59.999999"))))
        .isEqualTo("[[96]]");
    assertResult(
        run(
            "SELECT count(seen::DATE) FROM ticks",
            filter("ticks.seen", Operator.LT, "10000-01-01")),
        "[[96]]");
  }

  @Test
  void shouldTreatMissingMatchAsNullForEveryOperator() {
    String chain =
        "SELECT sum(v) FROM trip LEFT JOIN city a ON a.id = src LEFT JOIN land ON code = a.land";
    Map<TableFilter, String> conditions = new LinkedHashMap<>();
    conditions.put(filter("land.code", Operator.EQ, 1L), "code = 1");
    conditions.put(filter("land.code", Operator.NE, 1L), "code <> 1");
    conditions.put(filter("land.code", Operator.LT, 2L), "code < 2");
    conditions.put(filter("land.code", Operator.LE, 2L), "code <= 2");
    conditions.put(filter("land.code", Operator.GT, 1L), "code > 1");
    conditions.put(filter("land.code", Operator.GE, 1L), "code >= 1");
    conditions.put(filter("land.code", Operator.BETWEEN, 2L, 3L), "code BETWEEN 2 AND 3");
    conditions.put(filter("land.code", Operator.IN, 2L, null), "code = 2 OR code IS NULL");
    conditions.put(filter("land.code", Operator.NOT_IN, 2L), "code <> 2");
    conditions.put(filter("land.code", Operator.NOT_IN), "true");
    conditions.put(filter("land.code", Operator.NONE_OF, 2L), "code IS DISTINCT FROM 2");
    conditions.put(filter("land.code", Operator.NONE_OF, 2L, null), "code <> 2");
    conditions.put(filter("land.code", Operator.IS_NOT_NULL), "code IS NOT NULL");
    TableFilter notRome = filter("city.name", Operator.NONE_OF, "Rome");
    conditions.forEach(
        (filter, condition) -> {
          assertResult(run(chain, filter), sumWhere(condition));
          assertResult(
              run(chain, filter, notRome),
              sumWhere("(%s) AND a.name IS DISTINCT FROM 'Rome'".formatted(condition)));
        });
  }

  @Test
  void shouldRetainColumnsOfStar() {
    String sql = "SELECT * FROM trip LEFT JOIN city ON id = src WHERE nr IN (1, 3, 5) ORDER BY nr";
    assertResult(
        run(sql, filter("city.name", Operator.NONE_OF, "Oslo")),
        "[[3,2,1,4,2,\"Rome\",2],[5,9,2,16,null,null,null]]");
  }

  @Test
  void shouldFilterColumnOfView() {
    assertResult(
        run("SELECT sum(v) FROM starts", filter("places.land", Operator.NONE_OF, 1L)),
        sumWhere("a.land IS DISTINCT FROM 1"));
  }

  @Test
  void shouldRefuseSeveralRolesUntilAuthorChooses() {
    assertQuestion(TWO_ROLES, oslo(NO_CHOICE), "a or b");
    assertResult(run(TWO_ROLES, oslo(chosen(null, "a", "b"))), sumWhere("src = 1 AND dst = 1"));
    assertResult(run(TWO_ROLES, oslo(chosen(null, "a"))), sumWhere("a.name = 'Oslo'"));
    assertResult(run("SELECT sum(v) FROM routes", oslo(chosen(null, "B"))), sumWhere("dst = 1"));
    assertResult(
        run(
            "WITH c AS (FROM city) " + TWO_ROLES.replace("city", "c"),
            filter("city.name", Operator.NONE_OF, "Oslo").withReach(chosen(null, "b")),
            oslo(chosen(null, "a"))),
        sumWhere("a.name = 'Oslo' AND b.name IS DISTINCT FROM 'Oslo'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WITH c AS (SELECT id FROM city GROUP BY id) SELECT sum(v) FROM trip JOIN c a ON a.id = src JOIN c b ON b.id = dst",
        "SELECT sum(v) FROM trip JOIN (SELECT id FROM city GROUP BY 1) a ON a.id = src JOIN (SELECT id FROM city GROUP BY 1) b ON b.id = dst",
        "SELECT sum(v) FROM trip JOIN city a ON a.id = src JOIN (SELECT id FROM city GROUP BY 1) b ON b.id = dst"
      })
  void shouldDistinguishRolesOfGroupedRows(String sql) {
    assertQuestion(sql, oslo(NO_CHOICE), "a or b");
    assertResult(run(sql, oslo(chosen(null, "a"))), sumWhere("src = 1"));
    assertResult(run(sql, oslo(chosen(null, "b"))), sumWhere("dst = 1"));
  }

  @Test
  void shouldTreatSummariesForSameKeyAsOneRole() {
    assertResult(
        run(
            "SELECT count(*) FROM city JOIN (SELECT src FROM trip GROUP BY 1) ON src = id"
                + " JOIN (SELECT dst FROM trip GROUP BY 1) ON dst = id",
            filter("trip.v", Operator.LE, 2L)),
        "[[1]]");
  }

  @Test
  void shouldFollowChoiceOfRowsThroughEachGroupedRole() {
    String sql =
        "WITH c AS (SELECT id FROM city GROUP BY id) "
            + "SELECT sum(v) FROM trip LEFT JOIN c a ON a.id = src LEFT JOIN c b ON b.id = dst";
    assertResult(run(sql, oslo(chosen(Effect.ROWS, "a", "b"))), sumWhere("src = 1 AND dst = 1"));
  }

  @Test
  void shouldFollowChoiceOfRowsThroughGroupedRoleBesidePlainRole() {
    String sql =
        "SELECT sum(v) FROM trip JOIN city a ON a.id = src"
            + " LEFT JOIN (SELECT id FROM city GROUP BY 1) b ON b.id = dst";
    assertResult(run(sql, oslo(chosen(Effect.ROWS, "a", "b"))), sumWhere("src = 1 AND dst = 1"));
  }

  @Test
  void shouldRetainRowsOutsideTheirOwnRankingUnderChoiceOfRows() {
    String from = " FROM trip LEFT JOIN city ON id = src";
    String ranking = "SELECT dst AS best" + from + " GROUP BY 1 ORDER BY sum(v) DESC LIMIT 1";
    assertResult(
        run(
            "SELECT sum(v)" + from + " LEFT JOIN (" + ranking + ") ON best = dst",
            oslo(chosen(Effect.ROWS))),
        sumWhere("src = 1"));
  }

  @Test
  void shouldNotShareCachedResultBetweenAliases() {
    String swapped =
        "SELECT sum(v) FROM trip LEFT JOIN city b ON b.id = src LEFT JOIN city a ON a.id = dst";
    assertResult(run(TWO_ROLES, oslo(chosen(null, "b"))), sumWhere("b.name = 'Oslo'"));
    assertResult(run(swapped, oslo(chosen(null, "b"))), sumWhere("a.name = 'Oslo'"));

    var unused = run(swapped, oslo(chosen(null, "a", "b")));
    assertQuestion(swapped, oslo(NO_CHOICE), "b or a");
  }

  @Test
  void shouldRecognizeRoleOfModelByItsKey() {
    TableFilter origin =
        oslo(
            new FilterReach(
                "test",
                List.of(),
                null,
                new ModelRole("origin", List.of("src")),
                List.of(new ModelRole("dest", List.of("dst")))));
    assertResult(run(TWO_ROLES, origin), sumWhere("a.name = 'Oslo'"));
    assertResult(run("SELECT count(*) FROM city", origin), "[[1]]");
    assertQuestion("SELECT count(*) FROM trip JOIN city ON id = nr", origin, "one role of city");

    QueryHandle other = run("SELECT sum(v) FROM trip LEFT JOIN city ON id = dst", origin);
    assertResult(other, sumWhere("true"));
    assertThat(other.status().filterFindings())
        .extracting(FilterFinding::topic)
        .containsExactly(Topic.SKIPPED);
  }

  /** The filter leaves the only trip from Rome. Each result is that of the filtered table. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT count(*) FROM city LEFT JOIN trip ON id = src WHERE nr IS NULL | 3 | ANTI_JOIN
          SELECT count(*) FROM city WHERE NOT EXISTS (FROM trip WHERE id = src) | 3 | ANTI_JOIN
          SELECT count(*) FROM city WHERE id NOT IN (SELECT src FROM trip) | 3 | ANTI_JOIN
          SELECT count(*) FROM city ANTI JOIN trip ON id = src | 3 | ANTI_JOIN
          SELECT count(*) FROM (SELECT id FROM city EXCEPT SELECT src FROM trip) | 3 | ANTI_JOIN
          SELECT count(*) FROM city LEFT JOIN trip ON id = src | 4 | UNMATCHED_RETAINED
          SELECT count(*) FROM (SELECT id, sum(v) FROM keyless LEFT JOIN trip ON id = src GROUP BY 1) | 4 | UNMATCHED_RETAINED
          SELECT count(*) FROM (SELECT (SELECT sum(v) FROM trip WHERE src = id) FROM city) | 4 | UNMATCHED_RETAINED
          SELECT count(*) FROM city WHERE EXISTS (FROM trip WHERE id = src) | 1 |
          SELECT count(*) FROM range(5) r(i) LEFT JOIN trip ON i = src | 5 |
          SELECT count(*) FROM (SELECT id / (SELECT sum(v) FROM trip) FROM city) | 4 |
          SELECT count(*) FROM trip LEFT JOIN (SELECT src AS s FROM trip GROUP BY 1) ON s = dst | 1 |
          """)
  void shouldRetainRowsWhereTheyMayBeIntended(String sql, int count, @Nullable Topic doubt) {
    TableFilter filter = filter("trip.src", Operator.EQ, 2L);
    String rows = "[[" + count + "]]";
    assertResult(run(sql, filter), rows, doubt == null ? new Topic[0] : new Topic[] {doubt});
    assertResult(run(sql, filter.withReach(chosen(Effect.MATCHES))), rows);
  }

  @Test
  void shouldReportFilterInConditionOfOuterJoin() {
    assertResult(
        run(
            "SELECT sum(v) FROM trip LEFT JOIN city ON id = src"
                + " AND city.land IN (SELECT code FROM land)",
            filter("land.zone", Operator.IN, "N")),
        sumWhere("true"),
        Topic.UNMATCHED_RETAINED);
  }

  @Test
  void shouldFollowChoiceOfRows() {
    TableFilter rows = filter("trip.src", Operator.EQ, 2L).withReach(chosen(Effect.ROWS));
    assertResult(run("SELECT count(*) FROM city LEFT JOIN trip ON id = src", rows), "[[1]]");
    assertResult(
        run("SELECT count(*) FROM city ANTI JOIN trip ON id = src", rows),
        "[[3]]",
        Topic.UNSUPPORTED);
  }

  @Test
  void shouldReportJoinThatNeitherKeysNorMeasuresExplain() {
    TableFilter filter = filter("keyless.name", Operator.IN, "Rome");
    String from = " FROM trip LEFT JOIN keyless ON id = src";
    assertResult(run("SELECT sum(v)" + from, filter), sumWhere("src = 2"));
    assertResult(run("SELECT v" + from, filter), "[[4]]", Topic.UNMATCHED_REMOVED);
    assertResult(
        run("SELECT count(*) FROM trip ASOF LEFT JOIN keyless ON src >= id", filter),
        "[[6]]",
        Topic.UNSUPPORTED);
  }

  @Test
  void shouldReportLostRowsOfGeneratedSeries() {
    String from = "SELECT count(*) FROM range(5) r(i) LEFT JOIN ";
    assertResult(
        run(from + "trip ON i = nr LEFT JOIN city ON id = src", oslo(NO_CHOICE)),
        "[[2]]",
        Topic.UNMATCHED_REMOVED);
    assertResult(
        run(from + "(trip LEFT JOIN city ON id = src) ON i = nr", oslo(NO_CHOICE)), "[[5]]");
  }

  @Test
  void shouldLeaveJoinsUnchangedWithoutReach() {
    assertResult(run(TWO_ROLES, oslo(NO_CHOICE).withReach(null)), sumWhere("true"));
  }

  @Test
  void shouldDescribeRolesForDashboard() {
    List<TableRoles> tables =
        local
            .sql()
            .describe(request("FROM routes").withOrigin(Origin.of(Origin.Kind.DASHBOARD)))
            .tableRoles();
    assertThat(tables)
        .extracting(table -> table.table() + table.roles() + table.findings().size())
        .containsExactly("default.city[a, b]1", "default.routes[routes]0", "default.trip[trip]0");
  }
}
