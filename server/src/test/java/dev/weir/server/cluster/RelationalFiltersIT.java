package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.output.GuardedGateway;
import dev.weir.web.rows.RowsEncoder;
import io.prometheus.client.CollectorRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Row filters and masks with the user's name, attributes and subqueries, on a compute node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RelationalFiltersIT {
  private static final String[] TABLES = {
    "CREATE TABLE items AS SELECT range::INT AS id, nullif(range % 7, 6)::INT AS order_id, '/a/v' || range AS note FROM range(20)",
    "CREATE TABLE orders AS SELECT range::INT AS order_id, ['de', 'fr', 'o''x'][range % 3 + 1] AS country, (range - 2)::INT AS parent FROM range(6)",
    "CREATE TABLE acl AS FROM (VALUES ('ann', 'de'), ('bob', 'fr'), ('bob', NULL)) t(\"user\", country)"
  };
  private static final String GERMAN =
      "order_id IN (SELECT order_id FROM orders WHERE country = 'de')";
  private static final String GERMAN_IDS = "[[0],[3],[7],[10],[14],[17]]";
  private static final String IDS = "SELECT id FROM items ORDER BY id";

  private TestingRestWarehouse warehouse;
  private TestingRestWarehouse.Gateway requests;
  private TestingDynamicGateway gateway;
  private Connection duck;
  private Caller ann;
  private Caller bob;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    warehouse = DynamicTableIT.newWarehouse(root);
    requests = warehouse.startCluster(new CollectorRegistry());
    gateway = new TestingDynamicGateway(warehouse, root.resolve("remote"), true);
    gateway.run(TABLES);
    gateway.run("CREATE NAMESPACE lab", "CREATE VIEW lab.listed AS FROM items");
    duck = DriverManager.getConnection("jdbc:duckdb:");
    try (Statement statement = duck.createStatement()) {
      statement.execute(String.join(";", TABLES));
    }
    ann = createUser("ann", Map.of("one", List.of("3"), "many", List.of("fr", "o'x")));
    bob = createUser("bob", Map.of("one", List.of("4"), "many", List.of("de') OR ('1' = '1")));
  }

  @AfterAll
  void stop() throws Exception {
    duck.close();
    gateway.close();
    warehouse.close();
  }

  private Caller createUser(String name, Map<String, List<String>> attributes) {
    var unused =
        warehouse
            .meta()
            .putPrincipal(
                PutPrincipalRequest.newBuilder()
                    .setPrincipal(
                        Principal.newBuilder()
                            .setTenant("default")
                            .setName(name)
                            .putAllAssignedAttributes(UserAttributes.encode(attributes)))
                    .build());
    return new UserDirectory(warehouse.meta()).findByName("default", name).orElseThrow();
  }

  private static Grant.Builder on(String table, String filter) {
    return Grant.newBuilder()
        .setObject("default." + table)
        .setRowFilter(filter)
        .addAllPrivileges(EnumSet.range(Privilege.SELECT, Privilege.DELETE));
  }

  private void grant(Grant.Builder... grants) {
    Role.Builder role =
        Role.newBuilder().setTenant("default").setName("r").addMembers("ann").addMembers("bob");
    role.addGrantsBuilder()
        .setObject("lab")
        .addAllPrivileges(EnumSet.range(Privilege.SELECT, Privilege.DROP));
    Stream.of(grants).forEach(role::addGrants);
    var unused = warehouse.meta().putRole(role.build());
  }

  /** Restricts the items to those that a new table lists, at first only item 1. */
  private void entitleBy(String table) {
    gateway.run("CREATE TABLE " + table + " AS SELECT 1 AS id, 2 AS other");
    grant(on("items", "id IN (SELECT id FROM items WHERE id IN (SELECT id FROM " + table + "))"));
    assertThat(gateway.rows(ann, IDS)).isEqualTo("[[1]]");
  }

  private void assertDenied(String sql, String message) {
    assertThatThrownBy(() -> gateway.rows(ann, sql))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
  }

  private String run(QueryRequest request) {
    return TestingQueryRunner.json(requests.sql().run(request));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "order_id = user_attribute('one') OR current_user = 'bob' AND id < 2",
        "order_id IN (SELECT order_id FROM ORDERS WHERE country IN (user_attribute('many'))) -- end",
        "order_id NOT IN (SELECT o.order_id FROM orders o JOIN acl USING (country) WHERE user = current_user)",
        "EXISTS (SELECT 1 FROM orders o, acl a WHERE o.order_id = items.order_id AND a.country = o.country AND a.user = current_user)",
        "order_id IN (FROM orders SELECT order_id WHERE country NOT IN (SELECT country FROM acl WHERE user = current_user))",
        "id = (SELECT max(i.id) FROM items i WHERE i.order_id IS NOT DISTINCT FROM items.order_id)",
        "id IN (SELECT items.id + 1 FROM (items JOIN orders USING (order_id)) WHERE country = 'fr')",
        "order_id IN (WITH RECURSIVE tree(n) AS (SELECT user_attribute('one')::INT UNION SELECT parent FROM orders, tree WHERE order_id = n) FROM tree)"
      })
  void shouldShowTheRowsThatDuckDbSelects(String filter) throws Exception {
    grant(on("items", filter));
    for (Caller user : List.of(ann, bob)) {
      boolean first = user.equals(ann);
      String condition =
          filter
              .replace("current_user", first ? "'ann'" : "'bob'")
              .replace("user_attribute('one')", first ? "3" : "4")
              .replace("user_attribute('many')", first ? "'fr', 'o''x'" : "'none'");
      try (Statement statement = duck.createStatement();
          ResultSet expected =
              statement.executeQuery(
                  "SELECT to_json(coalesce(list([id] ORDER BY id), [])) FROM items WHERE "
                      + condition)) {
        assertThat(expected.next()).isTrue();
        assertThat(gateway.rows(user, IDS)).isEqualTo(expected.getString(1));
      }
    }
  }

  @Test
  void shouldShowNothingForAMissingAttribute() {
    grant(
        on("items", "true OR NOT coalesce(note = user_attribute('absent'), false)"),
        on("orders", "").putColumnMasks("country", "coalesce(user_attribute('absent'), country)"));
    assertThat(gateway.rows(ann, IDS)).isEqualTo("[]");
    assertThat(gateway.rows(ann, "SELECT count(country), count(*) FROM orders"))
        .isEqualTo("[[0,6]]");
    assertDenied("INSERT INTO items VALUES (99, 0, '')", "would be hidden");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "note <> user_attribute('many') | several values",
        "note = user_attribute(note) | one string literal",
        "id IN (SELECT id FROM orders) | unknown column",
        "id IN (SELECT id FROM absent) | does not exist",
        "id IN (SELECT id FROM lab.listed) | is a view",
        "id IN (SELECT parent FROM orders AT (VERSION => 1)) | invalid",
        "id IN (SELECT 1 FROM glob('none')) | invalid"
      })
  void shouldCloseTheTableUnderAnInvalidFilter(String filter, String reason) {
    grant(on("items", filter));
    assertDenied(IDS, reason);
    assertDenied("INSERT INTO items VALUES (99, 0, '')", reason);
  }

  @Test
  void shouldHideTheSubquerysTableFromTheCaller() {
    grant(on("items", GERMAN));
    Caller session = ann.withSession("shadow");
    String own = "SELECT 1 AS order_id, 'de' AS country";
    gateway.rows(session, "CREATE TEMP TABLE orders AS " + own);

    assertThat(gateway.rows(session, "SELECT id FROM items, orders ORDER BY 1"))
        .isEqualTo(GERMAN_IDS);
    assertThat(gateway.rows(ann, "WITH orders AS (" + own + ") " + IDS)).isEqualTo(GERMAN_IDS);
    assertThatThrownBy(() -> gateway.rows(ann, "FROM items, orders"))
        .hasMessageContaining("does not exist");
    assertThat(gateway.rows(ann, "EXPLAIN ANALYZE " + IDS))
        .contains("items")
        .doesNotContain("orders");
    TableFilter french =
        new TableFilter("orders", "country", TableFilter.Operator.EQ, List.of("fr"));
    assertThat(run(TestingQueryRunner.request(ann, IDS).withFilters(List.of(french))))
        .isEqualTo(GERMAN_IDS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "strptime(if(id = 1, note, '2026'), '%Y') IS NOT NULL",
        "json_type(if(id = 1, note, '1')) <> ''",
        "regexp_matches(note, if(id = 1, note || '(', 'v'))",
        "to_date(if(id = 1, note, '2026'), 'YYYY') IS NOT NULL",
        "timezone(if(id = 1, note, 'UTC'), TIMESTAMP '2026-01-01') IS NOT NULL",
        "chr(if(id = 1, -1, 65)) = 'A'",
        "if(id = 1, note, '1')::INT IN (SELECT range FROM range(2))",
        "EXISTS (FROM range(1) r WHERE r.range = if(id = 1, note, '0')::BIGINT)",
        "if(id = 1, note, '1')::INT = 1",
        "ln(abs(id - 1)) >= 0",
        "if(order_id = 1, 'x', '1')::INT = 1"
      })
  void shouldNotEvaluateTheCallersConditionOnHiddenRows(String condition) {
    grant(on("items", GERMAN));
    assertThat(gateway.rows(ann, "SELECT id FROM items WHERE " + condition + " ORDER BY 1"))
        .isEqualTo(GERMAN_IDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {GERMAN, "order_id % 3 = 0"})
  void shouldNotReorderJoinsAcrossTheFilter(String filter) {
    grant(on("items", filter), on("orders", ""));
    assertThat(
            gateway.rows(
                ann,
                "SELECT id FROM items JOIN orders USING (order_id) WHERE id = 1 AND note::INT = 0"))
        .isEqualTo("[]");
    assertThat(
            gateway.rows(
                ann,
                "SELECT id FROM items JOIN range(1) r ON r.range = if(id = 1, note, '0')::BIGINT ORDER BY 1"))
        .isEqualTo(GERMAN_IDS);
    assertThat(gateway.rows(ann, "SELECT id FROM items WHERE id = 1 AND note::INT = 1"))
        .isEqualTo("[]");
    assertThat(
            gateway.rows(
                ann, "SELECT id FROM items JOIN range(1) r ON r.range = note::BIGINT WHERE id = 1"))
        .isEqualTo("[]");
  }

  @Test
  void shouldApplyPoliciesThatReferToEachOther() {
    grant(
        on("items", GERMAN),
        on("orders", "order_id IN (SELECT order_id FROM items WHERE id = 1)")
            .putColumnMasks("country", "'*'"));
    assertThat(
            gateway.rows(
                ann,
                "SELECT count(*), min(o.order_id), min(country) FROM items, orders o WHERE o.parent < 0"))
        .isEqualTo("[[6,1,*]]");
  }

  @Test
  void shouldUnmaskOnlyTheRowsOfAnotherGrantAndFilterViews() {
    gateway.run("CREATE VIEW notes AS FROM items");
    grant(on("items", GERMAN), on("items", "").putColumnMasks("note", "'*'"));
    assertThat(gateway.rows(ann, "SELECT note FROM items WHERE id < 2 ORDER BY id"))
        .isEqualTo("[[/a/v0],[*]]");
    assertDenied("INSERT INTO items VALUES (99, 0, '') RETURNING note", "RETURNING");

    grant(
        on("items", ""),
        on("notes", "EXISTS (FROM orders WHERE order_id = notes.order_id AND country = 'de')"));
    assertThat(gateway.rows(ann, "SELECT id FROM notes ORDER BY 1")).isEqualTo(GERMAN_IDS);
  }

  @Test
  void shouldCheckWrittenRows() {
    gateway.run(
        "CREATE TABLE lines PRIMARY KEY (id) AS SELECT id, order_id FROM items WHERE id < 4");
    grant(
        on(
            "lines",
            "EXISTS (FROM default.orders o JOIN acl USING (country) WHERE o.order_id = lines.order_id AND user = current_user)"));

    assertThat(gateway.rows(ann, "INSERT INTO lines VALUES (10, 3) RETURNING id"))
        .isEqualTo("[[10]]");
    assertDenied("INSERT INTO lines VALUES (11, 1)", "would be hidden");
    assertDenied("INSERT INTO lines SELECT id + 20, NULL FROM lines", "would be hidden");
    assertDenied("UPDATE lines SET order_id = 1", "would be hidden");
    assertDenied(
        "MERGE INTO lines USING (SELECT 12 AS id) s USING (id) WHEN NOT MATCHED THEN INSERT VALUES (12, 1)",
        "would be hidden");
    gateway.rows(ann, "UPDATE lines SET order_id = 0");
    gateway.rows(bob, "DELETE FROM lines");
    assertThat(gateway.rows("FROM lines ORDER BY 1")).isEqualTo("[[0,0],[2,2],[3,0],[10,0]]");
  }

  @Test
  void shouldApplyCurrentEntitlementsToCachesHistoryTransactionsAndStoredOutput() {
    entitleBy("revoked");
    Instant before = Instant.now();
    QueryStatus stored = requests.sql().run(TestingQueryRunner.request(ann, IDS)).status();
    OutputGuard guard = new OutputGuard(warehouse.meta(), requests.sql(), () -> Instant.EPOCH);
    assertThat(stored.relationsRead()).containsExactly("default.items");
    assertThat(guard.forViewer(bob).allows(stored.access())).isTrue();
    Caller open = begin();
    assertThat(gateway.rows(open, IDS)).isEqualTo("[[1]]");

    gateway.run("UPDATE revoked SET id = 5");

    assertThat(gateway.rows(ann, IDS)).isEqualTo("[[5]]");
    assertThat(gateway.rows(open, IDS)).isEqualTo("[[5]]");
    gateway.rows(open, "ROLLBACK");
    assertThat(run(TestingQueryRunner.request(ann, IDS).withAsOf(before))).isEqualTo("[[5]]");
    assertThat(guard.forViewer(ann).allows(stored.access())).isFalse();
    assertThat(guard.forViewer(bob).allows(stored, ann.id())).isFalse();
    assertThat(guard.forViewer(ann).allows(stored, ann.id())).isFalse();

    gateway.run("INSERT INTO revoked VALUES (1, 0)");
    assertThat(guard.forViewer(ann).allows(stored, ann.id())).as("only gained rows").isTrue();
    assertThat(guard.forFetch(bob).allows(stored, ann.id())).isFalse();
    OutputGuard later =
        new OutputGuard(warehouse.meta(), requests.sql(), () -> Instant.now().plusSeconds(120));
    assertThat(later.forViewer(ann).allows(stored, ann.id())).isFalse();
    assertThat(later.forFetch(ann).allows(stored, ann.id())).isTrue();
    grant(on("items", GERMAN));
    assertThat(guard.forViewer(ann).allows(stored, ann.id())).as("another policy").isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "items | id IN (SELECT id FROM SEATS WHERE name = current_user) -- end |",
        "items | current_user IN (SELECT name FROM seats WHERE seats.id = items.id) |",
        "items | | if(current_user IN (SELECT name FROM seats s WHERE s.id = items.id), note, '*')",
        "seated | id IN (SELECT id FROM seats JOIN acl ON name = user WHERE name = current_user) |",
        "seated | EXISTS (SELECT 1 FROM seats s, items i WHERE i.id = s.id AND seated.id BETWEEN s.id AND i.id AND name = current_user) |"
      })
  void shouldHideAnOwnResultOnlyAfterARevocation(String relation, String filter, String mask) {
    gateway.run(
        "CREATE OR REPLACE TABLE seats AS FROM (VALUES ('ann', 1), ('bob', 2)) t(name, id)",
        "CREATE VIEW IF NOT EXISTS seated AS SELECT range AS id FROM range(4)");
    grant(mask == null ? on(relation, filter) : on(relation, "").putColumnMasks("note", mask));
    QueryGateway guarded =
        new GuardedGateway(
            requests.sql(),
            new OutputGuard(warehouse.meta(), requests.sql(), InstantSource.system()));
    QueryHandle query = guarded.run(TestingQueryRunner.request(ann, "FROM " + relation));
    QueryHandle stored = guarded.find(query.id(), ann).orElseThrow();

    gateway.run("UPDATE seats SET id = 3 WHERE name = 'bob'");
    assertThat(TestingQueryRunner.json(stored)).contains("[1");

    gateway.run("DELETE FROM seats WHERE name = 'ann'");
    assertThatThrownBy(() -> TestingQueryRunner.json(stored))
        .hasMessageContaining("may no longer read");
  }

  @Test
  void shouldHideAnOwnResultWhenAnEmptyDenyListGainsItsRow() {
    gateway.run("CREATE TABLE blocked (id INT)");
    grant(on("items", "id NOT IN (SELECT id FROM blocked)"));
    QueryStatus stored = requests.sql().run(TestingQueryRunner.request(ann, IDS)).status();
    OutputGuard guard = new OutputGuard(warehouse.meta(), requests.sql(), InstantSource.system());

    gateway.run("INSERT INTO blocked VALUES (1000)");
    assertThat(guard.forFetch(ann).allows(stored, ann.id())).isTrue();

    gateway.run("INSERT INTO blocked VALUES (1)");
    assertThat(guard.forFetch(ann).allows(stored, ann.id())).isFalse();
  }

  /** The guard does not know when an entitlement expired, so the test need not wait for that. */
  @Test
  void shouldHideAnOwnResultWhenAnExpiredEntitlementIsDeleted() {
    gateway.run(
        "CREATE TABLE passes AS SELECT 1 AS id, unnest(['ann', 'bob']) AS name, DATE '2001-01-01' AS expiry");
    grant(
        on("items", "id IN (SELECT id FROM passes WHERE name = current_user AND expiry > now())"));
    QueryStatus stored = requests.sql().run(TestingQueryRunner.request(ann, IDS)).status();
    OutputGuard guard = new OutputGuard(warehouse.meta(), requests.sql(), InstantSource.system());

    gateway.run("UPDATE passes SET id = 2, name = 'ann' WHERE name = 'bob'");
    assertThat(guard.forFetch(ann).allows(stored, ann.id())).isTrue();

    gateway.run("DELETE FROM passes WHERE id = 1");
    assertThat(guard.forFetch(ann).allows(stored, ann.id())).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "leases | expiry > now() -- end | | true",
        "leases | expiry > CURRENT_DATE AND expiry > ago(INTERVAL 1 HOUR) | | true",
        "leases | age(expiry::TIMESTAMP) < INTERVAL 0 DAY | | true",
        "leases | | if(expiry > localtimestamp, note, '*') | true",
        "items | id IN (SELECT id FROM leases WHERE expiry > now()) | | true",
        "leased | expiry > now() | | false"
      })
  void shouldHideOutputWhoseRowsHaveExpired(
      String relation, String filter, String mask, boolean comparable) {
    gateway.run(
        "CREATE TABLE IF NOT EXISTS leases AS SELECT 1 AS id, 'x' AS note, now() + INTERVAL 10 DAY AS expiry",
        "CREATE VIEW IF NOT EXISTS leased AS SELECT now() + INTERVAL 10 DAY AS expiry");
    grant(mask == null ? on(relation, filter) : on(relation, "").putColumnMasks("note", mask));
    QueryStatus stored =
        requests.sql().run(TestingQueryRunner.request(ann, "FROM " + relation)).status();

    OutputGuard expired = guardAfter(stored, Duration.ofDays(20));
    assertThat(expired.forFetch(ann).allows(stored, ann.id())).isFalse();
    assertThat(expired.forViewer(bob).allows(stored.access())).isFalse();
    OutputGuard unexpired = guardAfter(stored, Duration.ofDays(2));
    assertThat(unexpired.forFetch(ann).allows(stored, ann.id())).isEqualTo(comparable);
    assertThat(unexpired.forViewer(bob).allows(stored, ann.id())).isEqualTo(comparable);
  }

  @Test
  void shouldPageANewResultWhileRowsExpireContinually() {
    gateway.run(
        "CREATE TABLE ticks AS SELECT range AS id, now() + to_seconds(range) AS expiry FROM range(3600)");
    grant(on("ticks", "expiry > now()"));
    QueryStatus stored = requests.sql().run(TestingQueryRunner.request(ann, "FROM ticks")).status();

    QueryGateway soon =
        new GuardedGateway(requests.sql(), guardAfter(stored, Duration.ofMinutes(4)));
    assertThat(TestingQueryRunner.json(soon.find(stored.id(), ann).orElseThrow()))
        .contains("[3599,");
    QueryGateway late =
        new GuardedGateway(requests.sql(), guardAfter(stored, Duration.ofMinutes(20)));
    assertThatThrownBy(() -> TestingQueryRunner.json(late.find(stored.id(), ann).orElseThrow()))
        .hasMessageContaining("may no longer read");
  }

  @Test
  void shouldShowOutputUntilTheDateChangesInItsTimeZone() {
    gateway.run("CREATE VIEW daily AS SELECT current_date AS due");
    grant(on("daily", "due >= current_date"));
    ZoneOffset noon = ZoneOffset.ofHours(12 - Instant.now().atZone(ZoneOffset.UTC).getHour());
    QueryStatus stored =
        requests
            .sql()
            .run(TestingQueryRunner.request(ann, "FROM daily").withTimeZone(noon))
            .status();

    assertThat(guardAfter(stored, Duration.ofHours(10)).forViewer(ann).allows(stored, ann.id()))
        .isTrue();
    assertThat(guardAfter(stored, Duration.ofHours(12)).forViewer(ann).allows(stored, ann.id()))
        .isFalse();
  }

  private OutputGuard guardAfter(QueryStatus query, Duration delay) {
    Instant later = Instant.ofEpochMilli(query.submittedEpochMillis()).plus(delay);
    return new OutputGuard(warehouse.meta(), requests.sql(), () -> later);
  }

  @Test
  void shouldNotCompareEntitlementsWithAMacro() throws InterruptedException {
    gateway.run("CREATE TABLE badges AS SELECT 1 AS id");
    gateway.rows(ann, "CREATE MACRO lab.same(x) AS x");
    grant(on("items", "id IN (SELECT lab.same(id) FROM badges)"));
    QueryStatus failed = requests.sql().submit(TestingQueryRunner.request(ann, IDS)).await();
    OutputGuard guard = new OutputGuard(warehouse.meta(), requests.sql(), InstantSource.system());

    gateway.run("INSERT INTO badges VALUES (2)");

    assertThat(failed.access().hasPolicySources()).isTrue();
    assertThat(guard.forFetch(ann).allows(failed, ann.id())).isFalse();
  }

  @Test
  void shouldMaskReturnedRowsAtTheTimeOfTheStatement() {
    gateway.run("CREATE TABLE embargoed AS SELECT 1 AS id, 'secret' AS note");
    grant(on("embargoed", "").putColumnMasks("note", "if(year(current_date) = 1970, note, '*')"));
    Caller open = ann.withTransactionStart(Instant.EPOCH);

    assertThat(
            gateway.rows(open, "INSERT INTO embargoed VALUES (2, 'x') RETURNING note, year(now())"))
        .isEqualTo("[[*,1970]]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "now()",
        "CURRENT_TIMESTAMP",
        "current_date",
        "localtimestamp",
        "main.today()",
        "ago(INTERVAL 1 DAY)",
        "('1 day').ago()",
        "CASE current_date WHEN NULL THEN NULL WHEN today() THEN now() END",
        "(SELECT max(now()) FROM orders WHERE country <> 'é' AND current_date IS NOT NULL)"
      })
  void shouldEvaluatePoliciesAtTheTimeOfTheStatement(String time) {
    String unexpired = time + " < DATE '2002-01-01'";
    grant(
        on("items", "id = 1 OR " + unexpired),
        on("acl", "").putColumnMasks("country", "if(" + unexpired + ", country, '*')"));
    Caller open = ann.withTransactionStart(Instant.parse("2001-06-01T00:00:00Z"));

    assertThat(gateway.rows(open, "SELECT DISTINCT id, country, year(now()) FROM items, acl"))
        .isEqualTo("[[1,*,2001]]");
    assertThatThrownBy(() -> gateway.rows(open, "INSERT INTO items SELECT year(now()), 0, ''"))
        .hasMessageContaining("would be hidden");
  }

  @Test
  void shouldNotTakeAColumnOfAPolicyForTheTime() {
    gateway.run("CREATE TABLE dated AS SELECT range AS \"localtime\" FROM range(3)");
    grant(on("dated", "localtime = 1"), on("items", "id IN (SELECT localtime FROM dated)"));
    Caller open = ann.withTransactionStart(Instant.EPOCH);

    assertThat(gateway.rows(open, "SELECT count(*) FROM dated, items")).isEqualTo("[[3]]");
  }

  @Test
  void shouldMarkChartsThatDependOnHiddenTables() {
    grant(on("items", GERMAN), on("orders", "country = 'de'"));
    assertThat(encodeChart(IDS)).contains("\"hiddenSources\":true").doesNotContain("orders");
    assertThat(encodeChart("FROM orders")).doesNotContain("hiddenSources");
  }

  private String encodeChart(String sql) {
    QueryHandle result = requests.sql().run(TestingQueryRunner.request(ann, sql));
    return new String(RowsEncoder.encode(result, 10).json(), StandardCharsets.UTF_8);
  }

  @Test
  void shouldCheckLoadedRows() throws Exception {
    gateway.run("CREATE TABLE loaded (id INT, order_id INT)");
    grant(on("loaded", GERMAN));

    load("1,0\n2,3\n");

    assertThatThrownBy(() -> load("3,0\n4,1\n")).hasMessageContaining("would be hidden");
    assertThat(gateway.rows("FROM loaded ORDER BY 1")).isEqualTo("[[1,0],[2,3]]");
  }

  private void load(String rows) throws Exception {
    String upload =
        requests
            .uploads()
            .store(ann, "a.csv", file -> Files.writeString(file, "id,order_id\n" + rows))
            .reference();
    requests.sql().run(TestingQueryRunner.request(ann, "COPY loaded FROM '" + upload + "'"));
  }

  private Caller begin() {
    Caller session = ann.withSession("open");
    return session.withTransaction(gateway.rows(session, "BEGIN").replaceAll("[\\[\\]]", ""));
  }

  @Test
  void shouldSeeTheTransactionsOwnChanges() {
    grant(on("items", GERMAN), on("orders", "country = 'de'"));
    Caller open = begin();
    gateway.rows(open, "INSERT INTO orders VALUES (50, 'de', 0)");
    gateway.rows(open, "INSERT INTO items VALUES (50, 50, '')");
    assertThat(gateway.rows(open, "SELECT max(id) FROM items")).isEqualTo("[[50]]");
    gateway.rows(open, "ROLLBACK");
  }

  @Test
  void shouldRenameOnlyTheFilteredTablesColumnsForAnEarlierSnapshot() {
    gateway.run("CREATE TABLE old AS SELECT id, order_id AS parent FROM items");
    long snapshot = warehouse.table("old").currentSnapshot().snapshotId();
    gateway.run("ALTER TABLE old RENAME COLUMN parent TO order_id", "DELETE FROM old");
    grant(on("old", GERMAN + " AND EXISTS (FROM orders WHERE order_id = old.order_id)"));
    assertThat(gateway.rows(ann, "SELECT id FROM old AT (VERSION => " + snapshot + ") ORDER BY 1"))
        .isEqualTo(GERMAN_IDS);
  }

  @Test
  void shouldLimitUnattendedWorkToTheAuthorsEntitlements() {
    entitleBy("authors");
    gateway.rows(ann, "CREATE VIEW lab.hers AS FROM items");
    gateway.rows(ann, "CREATE DYNAMIC TABLE lab.kept TARGET_LAG = '1 day' AS SELECT id FROM items");

    gateway.run("INSERT INTO authors VALUES (2, 0)");

    assertThat(gateway.refresh("lab.kept")).contains("FULL");
    assertThat(gateway.rows("FROM lab.kept ORDER BY 1")).isEqualTo("[[1],[2]]");
    assertThat(
            gateway.rows(
                TestingQueryRunner.ADMIN.asUnattended(),
                "SELECT count(*), count(h.id) FROM items LEFT JOIN lab.hers h USING (id)"))
        .isEqualTo("[[20,2]]");
  }

  @Test
  void shouldCloseTheTableWhenTheSubquerysTableNoLongerFits() {
    entitleBy("moving");
    gateway.run("DROP TABLE moving");
    assertDenied(IDS, "does not exist");
    gateway.run("CREATE TABLE moving AS SELECT 3 AS other");
    assertDenied(IDS, "dropped or renamed");
    gateway.run("DROP TABLE moving", "CREATE TABLE moving AS SELECT 3 AS id, 4 AS other");
    assertThat(gateway.rows(ann, IDS)).isEqualTo("[[3]]");

    QueryRequest rename =
        TestingQueryRunner.request(
            TestingQueryRunner.ADMIN, "ALTER TABLE moving RENAME COLUMN id TO former");
    assertThat(requests.sql().run(rename).status().warnings())
        .anyMatch(warning -> warning.contains("default.items"));
    assertDenied(IDS, "dropped or renamed");
    gateway.run("ALTER TABLE moving RENAME COLUMN other TO id");
    assertDenied(IDS, "passed to another column");
    grant(on("items", "id IN (SELECT id FROM moving)"));
    assertThat(gateway.rows(ann, IDS)).isEqualTo("[[4]]");
  }

  @Test
  void shouldWarnWhenTheSubquerysTableIsDroppedOrRenamed() {
    gateway.run("CREATE NAMESPACE lists");
    entitleBy("lists.leaving");
    Caller admin = TestingQueryRunner.ADMIN;
    Caller session = admin.withSession("dropping");
    Caller open =
        session.withTransaction(gateway.rows(session, "BEGIN").replaceAll("[\\[\\]]", ""));
    assertClosesItems(open, "DROP TABLE lists.leaving");
    gateway.rows(open, "ROLLBACK");

    assertClosesItems(admin, "ALTER TABLE lists.leaving RENAME TO gone");
    gateway.run("ALTER TABLE lists.gone RENAME TO leaving");
    assertClosesItems(admin, "DROP TABLE lists.leaving");
    entitleBy("lists.other");
    assertClosesItems(admin, "DROP NAMESPACE lists CASCADE");
  }

  @Test
  void shouldNotNameAClosedTableThatTheCallerCannotSee() {
    entitleBy("lab.roster");
    Role.Builder role = Role.newBuilder().setTenant("default").setName("owners").addMembers("cy");
    role.addGrantsBuilder().setObject("lab").addPrivileges(Privilege.DROP);
    var unused = warehouse.meta().putRole(role.build());
    var drop = TestingQueryRunner.request(createUser("cy", Map.of()), "DROP TABLE lab.roster");

    assertThat(requests.sql().run(drop).status().warnings())
        .singleElement()
        .asString()
        .contains("A table is closed to the role r")
        .doesNotContain("items");
  }

  private void assertClosesItems(Caller caller, String sql) {
    assertThat(requests.sql().run(TestingQueryRunner.request(caller, sql)).status().warnings())
        .as(sql)
        .singleElement()
        .asString()
        .contains("default.items is closed to the role r", "does not exist");
  }

  @Test
  void shouldNotLetAMemberSupplyTheMissingTable() {
    grant(on("items", "id IN (SELECT id FROM lab.vacant)"));
    gateway.rows(ann, "CREATE TABLE lab.vacant AS SELECT 1 AS id");
    assertDenied(IDS, "newer than the policy");
  }

  @Test
  void shouldKeepItsMeaningInPostgresDialect() {
    grant(on("items", "id IN (SELECT order_id FROM orders WHERE order_id / 2 = 0.5)"));
    assertThat(
            run(
                TestingQueryRunner.request(ann, "SELECT id, id / 2 FROM items")
                    .withDialect(SqlDialect.POSTGRESQL)))
        .isEqualTo("[[1,0]]");
  }
}
