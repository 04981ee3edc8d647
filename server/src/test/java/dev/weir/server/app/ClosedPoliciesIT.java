package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.SECRET;
import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that row filters and masks outlast changes of columns, rebuilds, renames and time travel.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ClosedPoliciesIT {
  private static final String MASK = "`columnMasks`: {`person`: `'*'`}";
  private static final String FILTER = "`rowFilter`: `pay < 100`";
  private static final String SANDBOX =
      "{`object`: `#_play`, `privileges`: [`SELECT`, `CREATE`, `ALTER`, `DROP`]}";
  private static final String TABLES = "/iceberg/v1/namespaces/default/tables";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess access;

  private void setUp(String name, String... grants) {
    access =
        new TestingAccess(
            "fit" + name, new TestingApi(base, node.adminToken()), meta, coordination.jobs());
    access.sql("REVOKE SELECT ON # FROM ROLE #", "CREATE NAMESPACE #_play");
    putRole("#", grants);
  }

  private static String select(String policy) {
    return "{`object`: `default.#`, `privileges`: [`SELECT`], " + policy + "}";
  }

  private String json(String text) {
    return access.named(text).replace('`', '"');
  }

  private void putRole(String name, String... grants) {
    ok(
        access.tryPut(
            access.admin,
            "/api/v1/roles/" + name,
            json("{`members`: [`#`], `grants`: [" + String.join(",", grants) + "]}")));
  }

  private String read(String sql) {
    return access.user.rows(access.named(sql)).toString().replace("\"", "");
  }

  private void assertDenied(String sql, String reason) {
    assertThat(access.user.fail(access.named(sql)).toString())
        .contains("PERMISSION_DENIED", reason);
  }

  private String status() {
    return ok(access.admin.get(access.named("/api/v1/roles/#"))).path("closedTables").toString();
  }

  private void assertCloses(String sql, String table, String reason) {
    assertThat(access.admin.succeed(access.named(sql)).path("warnings").toString())
        .contains(reason);
    assertThat(status()).contains(reason);
    assertDenied("FROM " + table, reason);
  }

  private String snapshot() {
    return ok(access.admin.get(access.named(TABLES + "/#")))
        .at("/metadata/current-snapshot-id")
        .asText();
  }

  @Test
  void shouldMaskEveryColumnThatHadTheNameEvenAfterSchemasExpire() {
    setUp("moved", select(MASK));
    assertCloses("ALTER TABLE # RENAME COLUMN person TO former", "#", "is now named former");

    access.sql("ALTER TABLE # ADD COLUMN person VARCHAR");
    ok(
        access.admin.post(
            access.named(TABLES + "/#"),
            json(
                "{`requirements`: [], `updates`: [{`action`: `remove-schemas`, `schema-ids`: [0, 1]}]}")));

    assertThat(read("FROM #")).isEqualTo("[[1,*,4711,*]]");
    assertThat(status()).isEmpty();
    assertThat(ok(access.user.get(access.named("/api/v1/catalog/default/#"))).toString())
        .doesNotContain(SECRET);

    access.sql("DROP TABLE #", "UNDROP TABLE #");
    assertThat(status()).isEmpty();
    access.sql("CREATE TABLE #_tmp AS FROM #", "DROP TABLE #");
    assertCloses("ALTER TABLE #_tmp RENAME TO #", "#", "in an earlier table");
  }

  @Test
  void shouldStayClosedAfterAColumnIsReplacedUntilThePolicyChanges() {
    setUp("retyped", select("`columnMasks`: {`pay`: `0`}"));
    access.sql(
        "ALTER TABLE # ADD COLUMN wide BIGINT",
        "UPDATE # SET wide = pay",
        "ALTER TABLE # DROP COLUMN pay");
    String old = "FROM # AT (VERSION => " + snapshot() + ")";
    assertCloses("ALTER TABLE # RENAME COLUMN wide TO pay", "#", "pay was dropped");
    putRole("#", select("`columnMasks`: {`pay`: `0`}"), SANDBOX);
    assertDenied(old, "pay was dropped");

    putRole("#", select("`columnMasks`: {`pay`: `-1`}"));

    assertThat(read("SELECT pay FROM # AT (TIMESTAMP => '2100-01-01')")).isEqualTo("[[-1]]");
    access.sql("DELETE FROM #");
    assertThat(read(old)).isEqualTo("[[1,Zebulon,-1]]");
  }

  @Test
  void shouldNotLetAStaleRoleUnmaskTheColumnOfAnotherRole() {
    setUp("rebuilt", select(MASK));
    assertCloses(
        "CREATE OR REPLACE TABLE # AS SELECT id, person AS name FROM #", "#", "person was dropped");

    putRole("#-second", select(MASK.replace("person", "name")));

    assertThat(read("FROM #")).isEqualTo("[[1,*]]");
    assertThat(access.user.get(access.named(TABLES + "/#")).statusCode()).isEqualTo(403);
  }

  @Test
  void shouldCloseWhileTheColumnOfAFilterIsSwapped() {
    setUp("swapped", select(FILTER));
    assertThat(read("FROM #")).isEqualTo("[]");
    assertCloses("ALTER TABLE # RENAME COLUMN pay TO wage", "#", "dropped or renamed");
    assertCloses("ALTER TABLE # RENAME COLUMN id TO pay", "#", "passed to another column");

    access.sql("ALTER TABLE # RENAME COLUMN pay TO id", "ALTER TABLE # RENAME COLUMN wage TO pay");

    assertThat(read("FROM #")).isEqualTo("[]");
  }

  @Test
  void shouldCheckATableThatTakesOverAName() {
    setUp("built", select(FILTER), select(MASK).replace("default.#", "#_play"));
    access.sql(
        "CREATE TABLE #_play.t AS FROM #",
        "CREATE TABLE #_play.plain AS SELECT 5 AS n",
        "DROP TABLE #_play.t",
        "CREATE TABLE #_tmp AS SELECT 9 AS pay",
        "ALTER TABLE # RENAME TO #_backup",
        "ALTER TABLE #_tmp RENAME TO #",
        "DROP TABLE #_backup");
    assertThat(read("FROM #, #_play.plain")).isEqualTo("[[9,5]]");
    assertThat(status()).isEmpty();

    access.sql("CREATE TABLE #_tmp AS SELECT 9 AS wage", "ALTER TABLE # RENAME TO #_backup");

    assertCloses("ALTER TABLE #_tmp RENAME TO #", "#", "the column pay");
    assertCloses(
        "CREATE TABLE #_play.t AS SELECT 'x' AS name", "#_play.t", "person does not exist");
    String masks =
        "{`object`: `#_play`, `privileges`: [`SELECT`], `columnMasks`: {`person`: `'*'`, `%s`: `'?'`}}";
    putRole("#", masks.formatted("n"));
    assertDenied("FROM #_play.t", "person does not exist");
    putRole("#", masks.formatted("name"));
    assertThat(read("FROM #_play.t")).isEqualTo("[[?]]");
    access.sql("ALTER TABLE #_play.t RENAME COLUMN name TO person");
    assertThat(read("FROM #_play.t")).isEqualTo("[[null]]");
  }

  @Test
  void shouldRetainAPolicyThroughRenamesAndUndrop() {
    setUp("followed", select(MASK), SANDBOX);

    access.sql(
        "ALTER TABLE # RENAME TO #_between",
        "ALTER TABLE #_between RENAME TO #_play.t",
        "UPDATE #_play.t SET pay = 2",
        "DROP TABLE #_play.t",
        "UNDROP TABLE #_play.t");

    assertThat(read("FROM #_play.t")).isEqualTo("[[1,*,2]]");
    assertThat(access.user.get(access.named("/iceberg/v1/namespaces/#_play/tables/t")).statusCode())
        .isEqualTo(403);
    putRole("#", SANDBOX);
    assertThat(read("FROM #_play.t")).contains(SECRET);
  }

  @Test
  void shouldRefuseARenameThatGainsAccess() {
    setUp("gained", select(MASK).replace("`SELECT`", "`SELECT`, `ALTER`"), SANDBOX);
    access.sql("CREATE VIEW #_v AS SELECT 1 AS n", "GRANT SELECT, ALTER ON #_v TO ROLE #");
    String rename =
        "{`source`: {`namespace`: [`default`], `name`: `?`}, `destination`: {`namespace`: [`#_play`], `name`: `t`}}";

    assertDenied("ALTER TABLE IF EXISTS # RENAME TO #_play.t", "applies to you");
    assertDenied("ALTER VIEW #_v RENAME TO #_play.t", "gain the DROP");
    assertThat(
            access
                .user
                .post("/iceberg/v1/tables/rename", json(rename.replace("?", "#")))
                .statusCode())
        .isEqualTo(403);
    assertThat(
            access
                .user
                .post("/iceberg/v1/views/rename", json(rename.replace("?", "#_v")))
                .statusCode())
        .isEqualTo(403);
    putRole("#", "{`object`: `default.#`, `privileges`: [`ALTER`]}", SANDBOX);
    assertDenied("ALTER TABLE # RENAME TO #_play.t", "gain the SELECT");
  }

  @Test
  void shouldRebuildByRenamingOnlyWithoutGainingAPrivilege() {
    String insert = "{`object`: `#_play.t`, `privileges`: [`INSERT`]}";
    setUp("sibling", SANDBOX, insert);
    access.sql("CREATE TABLE #_play.t AS SELECT 1 AS n", "CREATE TABLE #_play.u AS SELECT 2 AS n");
    access.user.succeed(access.named("ALTER TABLE #_play.t RENAME TO backup"));
    assertDenied("ALTER TABLE #_play.u RENAME TO t", "gain the INSERT");

    putRole("#", SANDBOX.replace("`SELECT`", "`SELECT`, `INSERT`"), insert);
    access.user.succeed(access.named("ALTER TABLE #_play.u RENAME TO t"));
    access.user.succeed(access.named("DROP TABLE #_play.backup"));

    assertThat(read("FROM #_play.t")).isEqualTo("[[2]]");
  }

  @Test
  void shouldCloseWhenTheStructFieldsOfAPolicyAreSwapped() {
    setUp("nested");
    access.sql(
        "DROP TABLE #", "CREATE TABLE # AS SELECT {'src': 1, 'dst': 2, 'via': 3} AS trip, 0 AS n");
    String old = "SELECT n FROM # AT (VERSION => " + snapshot() + ")";
    putRole("#", select("`rowFilter`: `trip['src'] = 2`"));
    renameFields("src", "dst", "stop");
    assertThat(read("SELECT n FROM #")).isEqualTo("[]");

    renameFields("dst", "src", "stop");
    assertDenied("FROM #", "of trip, which was renamed");

    putRole("#", select("`columnMasks`: {`n`: `trip.dst`}"));
    assertThat(read("SELECT n FROM #")).isEqualTo("[[1]]");
    assertDenied(old, "dst, which was added or renamed later");
    renameFields("src", "dst", "stop");
    assertDenied("FROM #", "of trip, which was renamed");
  }

  /** Renames the fields of the first column as an Iceberg client, and expires the first schema. */
  private void renameFields(String... names) {
    String path = access.named(TABLES + "/#");
    JsonNode schema = ok(access.admin.get(path)).at("/metadata/schemas/0");
    for (int i = 0; i < names.length; i++) {
      ((ObjectNode) schema.at("/fields/0/type/fields/" + i)).put("name", names[i]);
    }
    // The schema ID -1 is valid only for a schema that differs from all earlier ones.
    ((ObjectNode) schema.at("/fields/0")).put("doc", UUID.randomUUID().toString());
    ok(
        access.admin.post(
            path,
            json(
                "{`requirements`: [], `updates`: [{`action`: `add-schema`, `schema`: "
                    + schema
                    + "}, {`action`: `set-current-schema`, `schema-id`: -1}, {`action`: `remove-schemas`, `schema-ids`: [0]}]}")));
  }

  @Test
  void shouldCloseATableWhoseDroppedColumnIsRestored() {
    setUp("restored", select(MASK));
    String first = snapshot();
    access.sql("CREATE OR REPLACE TABLE # PRIMARY KEY (id) AS SELECT id, pay FROM #");
    putRole("#", select(MASK.replace("person", "pay")));

    assertCloses("RESTORE TABLE # TO VERSION " + first, "#", "person was restored");
  }

  @Test
  void shouldStayClosedWhenTheMaskedColumnIsRestoredBesideItsCopy() {
    setUp("copied", select(MASK));
    String first = snapshot();
    access.sql("ALTER TABLE # DROP COLUMN person");
    assertCloses("RESTORE TABLE # TO VERSION " + first, "#", "person was dropped and restored");
    putRole("#", select("`columnMasks`: {`person`: `NULL /* checked */`}"));
    assertThat(status()).doesNotContain("restored");
    access.sql(
        "CREATE OR REPLACE TABLE # PRIMARY KEY (id) AS SELECT id, person AS name, pay FROM #");

    assertCloses("RESTORE TABLE # TO VERSION " + first, "#", "person was dropped and restored");
  }

  @Test
  void shouldWarnOfAClosedDynamicTable() {
    setUp("dynamic", select(MASK).replace("#", "#_d"));

    assertCloses(
        "CREATE DYNAMIC TABLE #_d TARGET_LAG = '1 day' AS SELECT person AS name FROM #",
        "#_d",
        "person does not exist");
    access.sql("DROP DYNAMIC TABLE #_d");
  }

  @Test
  void shouldCloseAViewThatLosesItsMaskedColumn() {
    setUp("viewed", select(MASK).replace("#", "#_v"));
    access.sql("CREATE VIEW #_v AS SELECT 'x' AS person");
    assertThat(read("FROM #_v")).isEqualTo("[[*]]");

    assertCloses("CREATE OR REPLACE VIEW #_v AS SELECT 'x' AS name", "#_v", "person was dropped");
  }

  @Test
  void shouldShowHistoryToAGuestOnlyIfTheTokenAllowsIt() {
    setUp("guest", "{`object`: `default.#`, `privileges`: [`SELECT`]}");
    String charts =
        "`charts`: [{`name`: `now`, `type`: `Table`, `sql`: `FROM #`}, {`name`: `old`, `type`: `Table`, `sql`: `FROM # AT (VERSION => "
            + snapshot()
            + ")`}]";
    String path = access.put(access.admin, "Dashboard", "#", json(charts));
    String asOf = json("{`asOf`: `" + Instant.now() + "`}");
    access.sql("ALTER TABLE # DROP COLUMN person", "DELETE FROM #");
    String url =
        ok(access.admin.post(
                path + "/guests",
                json("{`role`: `#`, `sites`: [`https://a.example`], `allowHistory`: true}")))
            .path("url")
            .asText();
    TestingApi allowed = new TestingApi(base, url.substring(url.lastIndexOf('/') + 1));
    TestingApi guest = access.guest(access.admin, path);

    assertThat(ok(allowed.post(path + "/charts/now/data", asOf)).path("rows"))
        .hasToString("[[1,4711]]");
    assertThat(ok(allowed.post(path + "/charts/old/data", "{}")).path("rows"))
        .hasToString("[[1,4711]]");
    assertThat(ok(guest.post(path + "/charts/now/data", "{}")).path("rows")).isEmpty();
    assertThat(guest.post(path + "/charts/old/data", "{}").statusCode()).isEqualTo(403);
    for (String route :
        List.of("/charts/now/data", "/charts/now/csv", "/charts/now/excel", "/pdf")) {
      assertThat(guest.post(path + route, asOf).statusCode()).as(route).isEqualTo(403);
    }
  }

  @Test
  void shouldNotRevealTheBoundsOfHiddenRows() {
    setUp("bounds", select("`rowFilter`: `id % 2 = 0`"));

    for (String explain : List.of("EXPLAIN", "EXPLAIN ANALYZE", "EXPLAIN PIPELINE")) {
      assertThat(read(explain + " FROM # WHERE pay > 4710"))
          .isEqualTo(read(explain + " FROM # WHERE pay > 4711"));
    }
    JsonNode stats = access.user.succeed(access.named("FROM # WHERE pay > 4710")).path("stats");
    assertThat(stats.path("filesRead").asLong() + stats.path("bytesRead").asLong()).isZero();
  }

  @Test
  void shouldNotCreateATableInTheDirectoryOfAnother() {
    setUp("placed", "{`object`: `default`, `privileges`: [`CREATE`]}");
    access.sql("CREATE TABLE \"#-eu\" (id INT)", "ALTER TABLE # RENAME TO #_moved");
    String similar = location("#-eu");
    String renamed = location("#_moved");

    assertThat(List.of(createAt(similar), createAt(renamed), createAt(renamed + "/data")))
        .containsOnly(403);
    access.sql("DROP TABLE #_moved");
    assertThat(createAt(renamed)).isEqualTo(403);
    assertThat(createAt(renamed + "0")).isEqualTo(200);
  }

  private String location(String table) {
    return ok(access.admin.get(access.named(TABLES + "/" + table)))
        .at("/metadata/location")
        .asText();
  }

  private int createAt(String location) {
    String schema =
        "{`type`: `struct`, `fields`: [{`id`: 1, `name`: `n`, `type`: `int`, `required`: false}]}";
    return access
        .user
        .post(
            TABLES, json("{`name`: `#`, `location`: `" + location + "`, `schema`: " + schema + "}"))
        .statusCode();
  }
}
