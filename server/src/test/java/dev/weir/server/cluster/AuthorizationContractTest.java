package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingWarehouse.select;
import static dev.weir.server.testing.TestingQueryRunner.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.server.testing.TestingQueryRunner;
import java.nio.file.Path;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The effect of grants, row filters and column masks on queries, which every engine must share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AuthorizationContractTest {
  TestingWarehouse warehouse;
  Caller user;
  private @Nullable String cluster;
  private int users;

  /** Starts the engine and returns the name of its cluster, or null for the default cluster. */
  abstract @Nullable String startEngine(Path folder) throws Exception;

  /** Returns the clause that selects a snapshot in the engine's dialect. */
  abstract String atVersion(long snapshotId);

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    warehouse = new TestingWarehouse(root);
    warehouse.administer(
        "CREATE TABLE people (id INTEGER PRIMARY KEY, name VARCHAR, team VARCHAR, salary INTEGER)",
        "INSERT INTO people VALUES (1, 'ada', 'x', 10), (2, 'bob', 'y', 20), (3, 'cyd', 'z', 30), (4, 'dan', NULL, 40)");
    cluster = startEngine(root.resolve("engine"));
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  @BeforeEach
  void createUser() {
    user = warehouse.createUser("user" + ++users);
  }

  /** Replaces the user's roles with one role per grant. */
  void grant(Grant.Builder... grants) {
    for (int i = 0; i < grants.length; i++) {
      warehouse.putRole(user.principal() + "-" + i, user, grants[i]);
    }
  }

  QueryRequest request(Caller caller, String sql) {
    return TestingQueryRunner.request(caller, sql).withCluster(cluster);
  }

  private String rows(QueryRequest request) {
    return TestingQueryRunner.json(warehouse.run(request)).replace('"', '\'');
  }

  String rows(String sql) {
    return rows(request(user, sql));
  }

  WeirException assertFails(String sql, ErrorCode code) {
    WeirException failure = catchThrowableOfType(WeirException.class, () -> rows(sql));
    assertThat(failure).as(sql).isNotNull();
    assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
    return failure;
  }

  @Test
  void shouldDistinguishUnknownFromForbiddenTables() {
    assertFails("SELECT * FROM people", ErrorCode.TABLE_NOT_FOUND);
    grant(select("people").clearPrivileges().addPrivileges(Privilege.INSERT));
    for (String sql :
        List.of(
            "SELECT * FROM people",
            "EXPLAIN SELECT * FROM people",
            "SELECT (SELECT 1 FROM people)")) {
      assertThat(assertFails(sql, ErrorCode.PERMISSION_DENIED).hint())
          .contains("GRANT SELECT ON default.people");
    }
  }

  @Test
  void shouldApplyRowFiltersAndMasksWhereverATableIsRead() {
    Grant.Builder masked =
        select("people")
            .putColumnMasks("salary", "NULL")
            .putColumnMasks("NAME", "left(name, 1) || '…'");
    grant(
        masked.clone().setRowFilter("team = 'x' -- only x"),
        masked.clone().setRowFilter("team = 'y'"));

    assertThat(rows("SELECT * FROM people ORDER BY name"))
        .isEqualTo("[[1,'a…','x',null],[2,'b…','y',null]]");
    assertThat(rows("SELECT count(*), count(salary) FROM people")).isEqualTo("[[2,0]]");
    assertThat(rows("SELECT id FROM people WHERE name = 'ada' OR salary > 0 OR id = 3"))
        .isEqualTo("[]");
    assertThat(
            rows(
                "WITH p AS (SELECT id FROM weir.default.\"PEOPLE\") SELECT count(*), (SELECT max(name) FROM people)"
                    + " FROM p CROSS JOIN (SELECT id FROM people UNION ALL SELECT id FROM people) q"))
        .isEqualTo("[[8,'b…']]");
  }

  @Test
  void shouldBindTheCallersNameInAPolicy() {
    grant(
        select("people")
            .setRowFilter("name <> current_user AND id = ('1')")
            .putColumnMasks("name", "session_user()"));
    assertThat(rows("SELECT name FROM people")).isEqualTo("[['" + user.principal() + "']]");

    grant(select("people").setRowFilter("NOT coalesce(team = user_attribute('team'), false)"));
    assertThat(rows("SELECT id FROM people")).isEqualTo("[]");

    grant(select("people").putColumnMasks("name", "current_role"));
    assertFails("SELECT name, current_user FROM people", ErrorCode.PERMISSION_DENIED);
  }

  @Test
  void shouldApplyRequestFiltersToMaskedValues() {
    grant(select("people").putColumnMasks("name", "left(name, 1)"));
    QueryRequest ids = request(user, "SELECT id FROM people");
    assertThat(
            rows(
                ids.withFilters(
                    List.of(
                        new TableFilter(
                            "people", "name", TableFilter.Operator.EQ, List.of("bob"))))))
        .isEqualTo("[]");
    assertThat(
            rows(
                ids.withFilters(
                    List.of(
                        new TableFilter("people", "name", TableFilter.Operator.EQ, List.of("b"))))))
        .isEqualTo("[[2]]");
  }

  @Test
  void shouldEvaluateFiltersAndMasksOnStoredValues() {
    grant(
        select("people")
            .setRowFilter("salary >= 30")
            .putColumnMasks("salary", "salary * 0")
            .putColumnMasks("name", "'*' || team")
            .putColumnMasks("team", "name || salary"));
    assertThat(rows("SELECT * FROM people ORDER BY id"))
        .isEqualTo("[[3,'*z','cyd30',0],[4,null,'dan40',0]]");
  }

  @Test
  void shouldAggregateMaskedValues() {
    warehouse.administer(
        "CREATE TABLE orders PRIMARY KEY (id) AS SELECT range AS id, ['north', 'south'][range % 2 + 1] AS region, range / 4 AS amount FROM range(1002)");
    grant(
        select("orders")
            .setRowFilter("region <> 'north'")
            .putColumnMasks("amount", "round(amount / 100)"));
    assertThat(rows("SELECT region, count(*), CAST(max(amount) AS INTEGER) FROM orders GROUP BY 1"))
        .isEqualTo("[['south',501,3]]");
  }

  @Test
  void shouldUnmaskOnlyTheRowsThatARoleShowsUnmasked() {
    grant(
        select("people").setRowFilter("team = 'x'"),
        select("people").setRowFilter("team <> 'z'").putColumnMasks("salary", "-1"),
        select("people").setRowFilter("team IS NULL").putColumnMasks("salary", "NULL"));
    assertThat(rows("SELECT id, salary FROM people ORDER BY id"))
        .isEqualTo("[[1,10],[2,-1],[4,null]]");
  }

  @Test
  void shouldNotShareCachedResultsBetweenPolicies() {
    String sql = "SELECT sum(salary) FROM people";
    assertThat(rows(request(ADMIN, sql))).containsPattern("\\b100\\b");
    grant(select("people").setRowFilter("id = 3"));
    assertThat(rows(sql)).containsPattern("\\b30\\b");
    grant(select("people").setRowFilter("id = 3").putColumnMasks("salary", "7"));
    assertThat(rows(sql)).containsPattern("\\b7\\b");
  }

  @Test
  void shouldSeePrivilegeChangeBetweenDescribeAndRun() {
    String sql = "SELECT count(*) FROM people";
    grant(select("people"));
    var unused = warehouse.gateway().sql().describe(request(user, sql));
    grant(select("people").setRowFilter("id = 3"));
    assertThat(rows(sql)).isEqualTo("[[1]]");
    unused = warehouse.gateway().sql().describe(request(user, sql));
    warehouse.administer("DROP ROLE \"" + user.principal() + "-0\"");
    assertFails(sql, ErrorCode.TABLE_NOT_FOUND);
  }

  @Test
  void shouldDenyAccessWhenAPolicyIsInvalid() {
    grant(select("people").setRowFilter("team IN (SELECT team FROM absent)"));
    assertFails("SELECT id FROM people", ErrorCode.PERMISSION_DENIED);
    grant(select("people").putColumnMasks("salary", "(SELECT 1 FROM absent)"));
    assertFails("SELECT id FROM people", ErrorCode.PERMISSION_DENIED);
  }

  @Test
  void shouldNotLeakHiddenValuesInErrors() {
    grant(select("people").setRowFilter("length(team) = 1 AND id <> 1"));
    assertThat(
            assertFails(
                "SELECT id FROM people WHERE CAST(name AS INTEGER) > 0", ErrorCode.VALUE_ERROR))
        .hasMessageNotContaining("ada");
  }

  @Test
  void shouldCopyOnlyVisibleRowsAndValues() {
    warehouse.administer("CREATE TABLE copy (id INTEGER PRIMARY KEY, salary INTEGER)");
    grant(
        select("people").setRowFilter("id < 3").putColumnMasks("salary", "0"),
        select("copy").addPrivileges(Privilege.INSERT));
    var unused = warehouse.run(request(user, "INSERT INTO copy SELECT id, salary FROM people"));
    assertThat(rows("SELECT * FROM copy ORDER BY id")).isEqualTo("[[1,0],[2,0]]");
  }

  @Test
  void shouldApplyThePolicyToEverySnapshotAndSchema() {
    // Given
    warehouse.administer(
        "CREATE TABLE \"Pay\" PRIMARY KEY (id) AS SELECT range::INTEGER AS id, 5 AS \"Salary\" FROM range(3)");
    String old = "\"Pay\" " + atVersion(warehouse.currentSnapshot("Pay"));
    warehouse.administer(
        "DELETE FROM \"Pay\" WHERE id = 1", "ALTER TABLE \"Pay\" ADD COLUMN note VARCHAR");
    grant(
        select("Pay")
            .setRowFilter("id > 0")
            .putColumnMasks("salary", "0")
            .putColumnMasks("note", "'?'"));

    // Then
    assertThat(
            rows("SELECT *, NULL FROM " + old + " UNION ALL SELECT * FROM \"Pay\" ORDER BY 1, 3"))
        .isEqualTo("[[1,0,null],[2,0,'?'],[2,0,null]]");

    // When
    warehouse.administer("ALTER TABLE \"Pay\" RENAME COLUMN \"Salary\" TO wage");

    // Then
    assertFails("SELECT wage FROM \"Pay\"", ErrorCode.PERMISSION_DENIED);
    assertFails("SELECT salary FROM " + old, ErrorCode.PERMISSION_DENIED);
    grant(select("Pay").putColumnMasks("wage", "wage - 5"));
    assertThat(rows("SELECT max(salary) FROM " + old)).isEqualTo("[[0]]");
  }

  @Test
  void shouldMatchTheColumnsOfHistoryByFieldId() {
    warehouse.administer(
        "CREATE TABLE trips AS FROM (VALUES ('a', 'b', 'x', 7), ('b', 'a', 'y', 8)) v(src, dst, tel, pin)");
    String old = "SELECT * FROM trips " + atVersion(warehouse.currentSnapshot("trips"));
    warehouse.administer(
        "ALTER TABLE trips DROP COLUMN pin",
        "ALTER TABLE trips RENAME COLUMN tel TO tel_old",
        "ALTER TABLE trips ADD COLUMN tel VARCHAR",
        "ALTER TABLE trips RENAME COLUMN src TO origin",
        "ALTER TABLE trips RENAME COLUMN dst TO src",
        "INSERT INTO trips VALUES ('c', 'c', 'z', 'z')");

    grant(select("trips").setRowFilter("src = 'a'").putColumnMasks("tel", "'*'"));
    assertThat(rows("SELECT * FROM trips")).isEqualTo("[['b','a','*','*']]");
    assertThat(rows(old)).isEqualTo("[['b','a','*']]");
    grant(select("trips").addPrivileges(Privilege.ALTER));
    assertThat(rows(old + " WHERE src = 'a'")).isEqualTo("[['a','b','x',7]]");
    grant(select("trips"));
    assertThat(rows(old + " WHERE src = 'a'")).isEqualTo("[['a','b','x']]");
  }

  @Test
  void shouldKeepThePoliciesOfSimilarNamesApart() {
    warehouse.administer(
        "CREATE NAMESPACE default.inner_ns",
        "CREATE TABLE default.inner_ns.people PRIMARY KEY (id) AS SELECT range AS id FROM range(5)");
    grant(
        select("people").setRowFilter("id = 1"), select("inner_ns.people").setRowFilter("id > 1"));
    assertThat(
            rows("SELECT (SELECT count(*) FROM people), count(*) FROM \"default.inner_ns\".people"))
        .isEqualTo("[[1,3]]");
  }

  @Test
  void shouldNotReadTheFilesOfAnotherTable() {
    // Given a commit by an Iceberg client that references a file of people
    warehouse.administer(
        "CREATE TABLE mine (id INTEGER PRIMARY KEY, name VARCHAR, team VARCHAR, salary INTEGER)");
    Table people = warehouse.rest().table("people");
    DataFile foreign = people.currentSnapshot().addedDataFiles(people.io()).iterator().next();
    warehouse.rest().table("mine").newAppend().appendFile(foreign).commit();
    grant(select("mine"));

    // Then
    assertThatThrownBy(() -> rows("SELECT name FROM mine"))
        .hasMessageContaining("outside of its folder");
  }
}
