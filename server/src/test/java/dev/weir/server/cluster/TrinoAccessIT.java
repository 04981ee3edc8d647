package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingWarehouse.select;
import static dev.weir.server.testing.TestingQueryRunner.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.engine.trino.access.TrinoAccess;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what Trino itself permits with a query's credentials, independently of Weir's parser. */
@Tag("long") // starts Trino
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrinoAccessIT {
  @TempDir static Path root;
  private static TestingWarehouse warehouse;
  private static TestingTrinoGrants grants;
  private static Caller ada;

  @BeforeAll
  static void start() throws Exception {
    warehouse = new TestingWarehouse(root);
    grants = new TestingTrinoGrants(warehouse, root.resolve("trino"));
    warehouse.administer(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, region VARCHAR, pin VARCHAR) PARTITION BY (pin)",
        "INSERT INTO t VALUES (1, 'EU', '11'), (2, 'secret', 'secret')",
        "CREATE TABLE other PRIMARY KEY (id) AS SELECT 1 AS id");
    ada = warehouse.createUser("ada");
    warehouse.putRole(
        "ada",
        ada,
        select("t").setRowFilter("id < 2").putColumnMasks("pin", "'?'"),
        select("other"));
  }

  @AfterAll
  static void stop() throws Exception {
    grants.close();
    warehouse.close();
  }

  private static String run(Map<String, String> credentials, String sql) throws Exception {
    return grants.client().run(credentials, sql).text();
  }

  private static Map<String, String> with(
      Map<String, String> credentials, String header, String value) {
    Map<String, String> headers = new HashMap<>(credentials);
    headers.put(header, value);
    return headers;
  }

  @Test
  void shouldApplyThePolicyOfEachQuery() throws Exception {
    assertThat(run(grants.open(ADMIN, "FROM t"), "SELECT max(pin) FROM t"))
        .isEqualTo("[[\"secret\"]]");
    assertThat(run(grants.open(ada, "FROM t"), "SELECT * FROM t")).isEqualTo("[[1,\"EU\",\"?\"]]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t VALUES (3, 'x', 'x')",
        "UPDATE t SET region = 'x'",
        "DELETE FROM t",
        "TRUNCATE TABLE t",
        "MERGE INTO t USING (VALUES 1) v (id) ON t.id = v.id WHEN MATCHED THEN DELETE",
        "CREATE TABLE copy AS SELECT * FROM t",
        "CREATE VIEW v AS SELECT 1 AS a",
        "CREATE SCHEMA s",
        "DROP TABLE t",
        "ALTER TABLE t ADD COLUMN c integer",
        "ALTER TABLE t EXECUTE optimize",
        "ANALYZE t",
        "COMMENT ON TABLE t IS 'x'",
        "CALL weir.system.unregister_table('default', 't')",
        "CALL system.runtime.kill_query('x', 'x')",
        "SELECT * FROM TABLE(weir.system.table_changes('default', 't', 1, 2))",
        "SELECT * FROM \"t$files\"",
        "SELECT * FROM \"t$partitions\"",
        "SELECT * FROM \"t$snapshots\"",
        "SELECT * FROM \"t$manifests\"",
        "SELECT * FROM \"t$properties\"",
        "SELECT count(*) FROM \"t$entries\"",
        "SELECT \"$path\" FROM t",
        "SELECT x.\"$partition\" FROM t x",
        "SELECT id FROM t WHERE \"$path\" LIKE '%secret%'",
        "SELECT id FROM t ORDER BY \"$file_modified_time\"",
        "SELECT * FROM system.runtime.queries",
        "SELECT * FROM system.runtime.nodes",
        "SELECT * FROM system.jdbc.tables",
        "SELECT * FROM information_schema.columns",
        "SELECT * FROM weir.system.iceberg_tables",
        "SHOW TABLES",
        "SHOW CREATE TABLE t",
        "SET SESSION join_distribution_type = 'BROADCAST'",
      })
  void shouldDenyEverythingButReadingEvenToAnAdministrator(String sql) throws Exception {
    assertThat(run(grants.open(ADMIN, "FROM t"), sql)).contains("Access Denied");
  }

  @Test
  void shouldNotReadHiddenColumnsThroughAJoin() throws Exception {
    assertThat(
            run(
                grants.open(ada, "FROM t"),
                "SELECT * FROM t JOIN (VALUES 'pin=11') v (\"$partition\") USING (\"$partition\")"))
        .containsAnyOf("Access Denied", "COLUMN_NOT_FOUND");
  }

  @Test
  void shouldAcceptOnlyTheSessionPropertiesOfTheGateway() throws Exception {
    Map<String, String> credentials = grants.open(ada, "FROM t");
    assertThat(run(with(credentials, "X-Trino-Session", "query_max_run_time=1h"), "SELECT 1"))
        .isEqualTo("[[1]]");
    for (String property : new String[] {"query_max_memory=1GB", "weir.statistics_enabled=false"}) {
      assertThat(run(with(credentials, "X-Trino-Session", property), "SELECT id FROM t"))
          .contains("Access Denied");
    }
  }

  @Test
  void shouldHideTheQueriesOfOthers() throws Exception {
    Map<String, String> owner = grants.open(ada, "FROM t");
    String id = grants.client().run(owner, "SELECT id FROM t").queryId();
    TestingTrinoClient client = grants.client();

    assertThat(client.send("GET", "/v1/query/" + id, owner).statusCode()).isEqualTo(200);
    for (Map<String, String> other :
        List.of(
            grants.open(ADMIN, "FROM t"),
            grants.issuer().monitor().headers(),
            Map.of("X-Trino-User", "admin"))) {
      assertThat(client.send("GET", "/v1/query/" + id, other).statusCode()).isEqualTo(403);
      assertThat(client.send("DELETE", "/v1/query/" + id, other).statusCode()).isEqualTo(403);
      assertThat(client.send("GET", "/v1/query", other).body()).doesNotContain(id);
      assertThat(client.send("GET", "/ui/api/query", other).body()).doesNotContain(id);
    }
  }

  @Test
  void shouldListNodesOnlyToTheMonitor() throws Exception {
    Map<String, String> monitor = grants.issuer().monitor().headers();
    assertThat(grants.client().send("GET", "/v1/node", monitor).statusCode()).isEqualTo(200);
    assertThat(run(monitor, "SELECT state FROM system.runtime.nodes")).isEqualTo("[[\"active\"]]");
    assertThat(run(monitor, "SELECT * FROM system.runtime.queries")).contains("Access Denied");
    assertThat(grants.client().send("GET", "/v1/node", grants.open(ADMIN, "FROM t")).statusCode())
        .isEqualTo(403);
  }

  @Test
  void shouldDenyQueriesWithoutValidCredentials() throws Exception {
    TrinoAccess foreign = grants.newGateway(ComponentToken.of("the token of another warehouse, 1"));
    Instant now = Instant.now();
    assertThat(run(with(grants.open(ada, "FROM t"), "X-Trino-User", "admin"), "SELECT 1"))
        .contains("Access Denied");
    assertThat(run(grants.open(foreign, ADMIN, "FROM t", now.plusSeconds(600)), "SELECT 1"))
        .contains("Access Denied");
    assertThat(
            run(grants.open(grants.issuer(), ADMIN, "FROM t", now.minusSeconds(600)), "SELECT 1"))
        .contains("Access Denied");
    // The user name, which Trino may display, reads no table without the catalog token.
    String user = grants.open(ADMIN, "FROM t").get("X-Trino-User");
    assertThat(
            run(
                Map.of("X-Trino-User", user, "X-Trino-Extra-Credential", "token=" + user),
                "SELECT * FROM t"))
        .startsWith("ICEBERG_CATALOG_ERROR");
  }

  @Test
  void shouldReadOnlyTheResolvedTablesAndSnapshots() throws Exception {
    // Given
    warehouse.administer("CREATE TABLE pinned PRIMARY KEY (id) AS SELECT 1 AS id");
    long first = warehouse.currentSnapshot("pinned");
    warehouse.administer(
        "INSERT INTO pinned VALUES (2)", "ALTER TABLE pinned ADD COLUMN note VARCHAR");
    Map<String, String> current = grants.open(ADMIN, "FROM pinned");
    Map<String, String> both =
        grants.open(ADMIN, "FROM pinned a, (FROM pinned AT (VERSION => " + first + ")) b");

    // When the table changes, and another table takes its name
    warehouse.administer(
        "INSERT INTO pinned VALUES (3, 'x')",
        "ALTER TABLE pinned RENAME TO moved",
        "CREATE TABLE pinned PRIMARY KEY (id) AS SELECT 9 AS id");

    // Then
    String old = "SELECT * FROM pinned FOR VERSION AS OF " + first;
    assertThat(run(current, "SELECT * FROM pinned ORDER BY id")).isEqualTo("[[1,null],[2,null]]");
    assertThat(run(current, old)).contains("snapshot ID does not exist");
    assertThat(
            run(
                current,
                "SELECT * FROM pinned FOR TIMESTAMP AS OF now() - INTERVAL '0.001' SECOND"))
        .startsWith("INVALID_ARGUMENTS");
    assertThat(run(current, "SELECT * FROM other")).startsWith("TABLE_NOT_FOUND");
    assertThat(run(both, old)).isEqualTo("[[1]]");
    assertThat(run(both, "SELECT count(*), count(note) FROM pinned")).isEqualTo("[[2,0]]");
  }

  @Test
  void shouldRefuseTablesThatTrinoWouldMisread() {
    warehouse.administer(
        "CREATE TABLE \"t$files\" (id INTEGER PRIMARY KEY)",
        "CREATE TABLE v3 (id INTEGER PRIMARY KEY) WITH (format_version = 3)");
    assertThatThrownBy(() -> grants.open(ADMIN, "FROM \"t$files\""))
        .hasMessageContaining("contains $");
    assertThatThrownBy(() -> grants.open(ADMIN, "FROM v3"))
        .hasMessageContaining("format version 3");
  }

  @Test
  void shouldTranslateExpressionsToEqualValues() throws Exception {
    new PolicyComparison(warehouse, grants).compareExpressions();
  }

  @Test
  void shouldTranslateListsWithNull() throws Exception {
    new PolicyComparison(warehouse, grants).compareListsWithNull();
  }

  @Test
  void shouldTranslateStringFunctionsForAllCharacters() throws Exception {
    new PolicyComparison(warehouse, grants).compareCharacters();
  }

  @Test
  @Order(Integer.MAX_VALUE) // leaves Trino misconfigured
  void shouldDetectACoordinatorThatRestartsWithoutMasks() throws Exception {
    // Given
    TestingTrinoClient client = grants.client();
    String before = client.run(grants.open(ada, "FROM t"), "SELECT 1").queryId();
    grants.issuer().requireEnforcement(client.http(), client.url(), before);

    // When
    Map<String, String> properties =
        new HashMap<>(
            TrinoProperties.coordinator(grants.gatewayUrl()).get(TrinoProperties.ACCESS_CONTROL));
    properties.remove("opa.policy.batch-column-masking-uri");
    grants.trino().coordinator().write(TrinoProperties.ACCESS_CONTROL, properties);
    grants.trino().coordinator().restart();
    String after = client.run(grants.open(ada, "FROM t"), "SELECT 1").queryId();

    // Then
    assertThatThrownBy(() -> grants.issuer().requireEnforcement(client.http(), client.url(), after))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(ErrorCode.INVALID_CONFIGURATION))
        .hasMessageContaining("does not enforce Weir's column masks");
  }
}
