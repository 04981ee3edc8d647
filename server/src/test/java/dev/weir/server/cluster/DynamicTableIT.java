package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ClusterGrants;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingWait;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Dynamic tables through two gateways, of which one refreshes on a compute node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DynamicTableIT {
  private final CollectorRegistry computeMetrics = new CollectorRegistry();
  private TestingRestWarehouse warehouse;
  private TestingDynamicGateway gateway;
  private TestingDynamicGateway other;

  static TestingRestWarehouse newWarehouse(Path root) throws IOException {
    return new TestingRestWarehouse(
        root, StorageConfig.folder(root.resolve("store").toString()), Map.of());
  }

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    warehouse = newWarehouse(root);
    var unused = warehouse.startCluster(computeMetrics);
    gateway = new TestingDynamicGateway(warehouse, root.resolve("remote"), true);
    other = new TestingDynamicGateway(warehouse, root.resolve("local"), false);
  }

  @AfterAll
  void stop() throws Exception {
    other.close();
    gateway.close();
    warehouse.close();
  }

  @Test
  void shouldRetainItsRowsWhileAnUpstreamTableFails() throws Exception {
    gateway.run("CREATE TABLE clicks AS SELECT '1' AS page");
    create("clicks_typed", "SELECT page::INT AS page FROM clicks");
    gateway.run(
        "CREATE DYNAMIC TABLE clicks_total TARGET_LAG = '1s' AS SELECT count(*) AS n FROM clicks_typed",
        "INSERT INTO clicks VALUES ('home')");

    try (AutoCloseable scheduler = gateway.startScheduler()) {
      awaitShown("clicks_total", "UPSTREAM_FAILED");
    }
    assertThat(other.rows("FROM clicks_total")).isEqualTo("[[1]]");

    gateway.run(
        "UPDATE clicks SET page = '2' WHERE page = 'home'",
        "ALTER DYNAMIC TABLE clicks_total REFRESH");
    assertThat(other.rows("FROM clicks_total")).isEqualTo("[[2]]");
    gateway.run("DROP DYNAMIC TABLE clicks_total", "DROP DYNAMIC TABLE clicks_typed");
  }

  private void create(String table, String query) {
    gateway.run("CREATE OR REPLACE DYNAMIC TABLE " + table + " TARGET_LAG = '1 day' AS " + query);
  }

  private void assertFails(String sql, ErrorCode code, String message) {
    assertFails(TestingQueryRunner.ADMIN, sql, code, message);
  }

  private void assertFails(Caller caller, String sql, ErrorCode code, String message) {
    assertThatThrownBy(() -> gateway.rows(caller, sql), sql)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            WeirException.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  private void awaitShown(String table, String text) {
    TestingWait.until(table + " shows " + text, () -> gateway.show(table).contains(text));
  }

  private double computeWrites() {
    return computeMetrics.getSampleValue("weir_writes_total");
  }

  @Test
  void shouldRefreshOnlyWhileTheAuthorMayUseTheCluster() throws Exception {
    gateway.run(
        "CREATE NAMESPACE reserved",
        "CREATE TABLE reserved.source (n INT)",
        "CREATE USER rita",
        "CREATE ROLE reserving",
        "GRANT ROLE reserving TO USER rita",
        "GRANT ALL ON NAMESPACE reserved TO ROLE reserving");
    gateway.rows(
        new UserDirectory(warehouse.meta()).findByName("default", "rita").orElseThrow(),
        "CREATE DYNAMIC TABLE reserved.copy TARGET_LAG = '1 day' AS FROM reserved.source");
    gateway.run("INSERT INTO reserved.source VALUES (1)");
    WarehouseSettings open = new WarehouseSettingsCache(warehouse.meta()).load();
    WarehouseSettings.Builder closed = open.toBuilder();
    closed.getClustersBuilder(0).setGrants(ClusterGrants.getDefaultInstance());

    WarehouseSettingsCache.put(warehouse.meta(), closed.build());
    try {
      assertThatThrownBy(() -> gateway.refresh("reserved.copy"))
          .hasMessageContaining("rita may not use cluster default");
    } finally {
      WarehouseSettingsCache.put(warehouse.meta(), open);
    }

    assertThat(gateway.refresh("reserved.copy")).contains("INCREMENTAL");
    gateway.run("DROP DYNAMIC TABLE reserved.copy");
  }

  @Test
  void shouldAnnounceTheRefreshOfAStaleTable() throws Exception {
    gateway.run(
        "CREATE TABLE announced (n INT)",
        "CREATE DYNAMIC TABLE announced_copy TARGET_LAG = '4 minutes' AS FROM announced",
        "INSERT INTO announced VALUES (1)");

    try (AutoCloseable scheduler = gateway.startScheduler()) {
      TestingWait.until(
          "the refresh is expected at half the target lag",
          () -> gateway.expectedWrites().stream().anyMatch(delay -> delay.toMinutes() == 1));
    }

    gateway.run("DROP DYNAMIC TABLE announced_copy");
  }

  @Test
  void shouldApplyOnlyAppendedRowsAcrossACompaction() {
    gateway.run("CREATE TABLE a (g VARCHAR, n INT)", "INSERT INTO a VALUES ('x', 1)");
    create("a_sums", "SELECT g, count(*) AS c, sum(n) AS s FROM a GROUP BY g");
    gateway.run(
        "INSERT INTO a VALUES ('x', 2), (NULL, NULL)",
        "OPTIMIZE a",
        "INSERT INTO a VALUES (NULL, 4)");

    assertThat(gateway.refresh("a_sums")).contains("INCREMENTAL");
    assertThat(gateway.rows("SELECT g, c, s::INT FROM a_sums ORDER BY g"))
        .isEqualTo("[[x,2,3],[null,2,4]]");

    gateway.run("OPTIMIZE a", "COMMENT ON COLUMN a.n IS 'unchanged rows'");
    double writes = computeWrites();
    assertThat(gateway.refresh("a_sums")).contains("NONE");
    assertThat(computeWrites()).isPositive().isEqualTo(writes);

    gateway.run("DELETE FROM a WHERE n = 1");
    assertThat(gateway.refresh("a_sums")).contains("FULL", "updated or deleted");
    assertThat(gateway.rows("SELECT c FROM a_sums ORDER BY g")).isEqualTo("[[1],[2]]");
  }

  @Test
  void shouldFollowTheLogicalTypesOfItsSource() {
    gateway.run("CREATE TABLE laps AS FROM (VALUES ('10 days', '[]'), ('9 days', '[]')) v(t, j)");
    create("laps_copy", "FROM laps");
    gateway.run("CREATE OR REPLACE TABLE laps AS SELECT t::INTERVAL AS t, j::JSON AS j FROM laps");
    assertThat(gateway.refresh("laps_copy")).contains("FULL");
    gateway.run("INSERT INTO laps VALUES ('11 days', '1')");
    assertThat(gateway.refresh("laps_copy")).contains("INCREMENTAL");
    assertThat(gateway.rows("SELECT max(t), typeof(max(j)) FROM laps_copy"))
        .isEqualTo("[[P11D,VARCHAR]]");
  }

  @Test
  void shouldFollowANewLabelOfItsSortColumn() {
    gateway.run(
        "CREATE TABLE es AS SELECT 's'::ENUM('s') AS e",
        "CREATE DYNAMIC TABLE es_copy TARGET_LAG = '1 day' ORDER BY (e) AS FROM es",
        "ALTER TABLE es ALTER e TYPE ENUM('s', 'l')",
        "INSERT INTO es VALUES ('l')");
    assertThat(gateway.refresh("es_copy")).contains("FULL");
    assertThat(gateway.rows("SELECT max(e) FROM es_copy")).isEqualTo("[[l]]");
  }

  @Test
  void shouldRecomputeWhenOnlyALogicalTypeChanges() {
    gateway.run(
        "CREATE TABLE sizes (e ENUM('s', 'l') PRIMARY KEY)",
        "INSERT INTO sizes VALUES ('s'), ('l')");
    create("largest", "SELECT max(e)::VARCHAR AS e FROM sizes");
    gateway.run("ALTER TABLE sizes ALTER e TYPE ENUM('l', 's')");

    assertThat(gateway.refresh("largest")).contains("FULL");
    assertThat(gateway.rows("FROM largest")).isEqualTo("[[s]]");
  }

  @Test
  void shouldMergeASumOfPostgresDialect() {
    gateway.run("CREATE TABLE pg (g INT, n DECIMAL(9, 2))", "INSERT INTO pg VALUES (2, 1.25)");
    create(
        "pg_sums",
        "SELECT pg_op_divide(g, 2) AS h, pg_op_sum(sum(n), min(n)) AS s FROM pg GROUP BY 1");
    gateway.run("INSERT INTO pg VALUES (3, 2.5), (4, NULL)");

    assertThat(gateway.refresh("pg_sums")).contains("INCREMENTAL");
    assertThat(gateway.rows("SELECT h, s::VARCHAR FROM pg_sums ORDER BY h"))
        .isEqualTo("[[1,3.75],[2,null]]");
  }

  @Test
  void shouldRefreshADiamondToOneVersionOfItsSource() throws Exception {
    gateway.run(
        "CREATE TABLE b (n INT)",
        "CREATE DYNAMIC TABLE b_count TARGET_LAG = '1s' AS SELECT count(*) AS c FROM b",
        "CREATE DYNAMIC TABLE b_copy TARGET_LAG = '1 day' AS FROM b",
        "CREATE VIEW b_view AS SELECT count(*) AS c FROM b_copy",
        "CREATE DYNAMIC TABLE b_all TARGET_LAG = '1s' AS SELECT x.c AS x, y.c AS y, (SELECT count(*) FROM b) AS z FROM b_count x, b_view y");

    try (AutoCloseable scheduler = gateway.startScheduler()) {
      TestingWait.until(
          "several refreshes ran during inserts",
          () -> {
            other.run("INSERT INTO b VALUES (1)");
            return Iterables.size(warehouse.table("b_all").snapshots()) > 3;
          });
      String rows = other.rows("SELECT count(*) FROM b");
      TestingWait.until(
          "the table has caught up", () -> other.rows("SELECT z FROM b_all").equals(rows));
      awaitShown("b_all", "ACTIVE,1 second,0");
      String reference = Files.readString(Path.of("../docs/reference/metrics.md"));
      assertThat(Collections.list(gateway.metrics().metricFamilySamples()))
          .filteredOn(family -> family.name.startsWith("weir_dynamic_table_"))
          .hasSize(4)
          .allMatch(family -> !family.samples.isEmpty())
          .allSatisfy(family -> assertThat(reference).contains(family.name, family.help));
    }

    for (Snapshot snapshot : warehouse.table("b_all").snapshots()) {
      assertThat(
              other.rows(
                  "SELECT x = y AND y = z FROM b_all AT (VERSION => "
                      + snapshot.snapshotId()
                      + ")"))
          .isEqualTo("[[true]]");
    }
    assertFails(
        "CREATE OR REPLACE DYNAMIC TABLE b_copy TARGET_LAG = '1s' AS FROM b_all",
        ErrorCode.CYCLIC_VIEW,
        "default.b_copy -> default.b_all -> default.b_copy");
  }

  @Test
  void shouldCheckOnlyTheTablesWhoseInputsChange() throws Exception {
    other.run(
        "CREATE TABLE j AS SELECT 1 AS n",
        "CREATE VIEW j_view AS FROM j",
        "CREATE TABLE j_clock (n INT)",
        "CREATE DYNAMIC TABLE j_ticks TARGET_LAG = '1s' AS FROM j_clock");
    List<String> idle = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      other.run("CREATE DYNAMIC TABLE j_" + i + " TARGET_LAG = '1s' AS FROM j_view");
      idle.add(warehouse.table("j_" + i).properties().get(DynamicTableDefinition.ID_PROPERTY));
    }
    other.run("DROP TABLE j_0");

    try (AutoCloseable scheduler = other.startScheduler()) {
      tick(1);
      TestingWait.until(
          "no table has a thread",
          () ->
              Thread.getAllStackTraces().keySet().stream()
                  .noneMatch(thread -> thread.getName().equals("weir-dynamic-table")));
      other.readRecords().clear();
      tick(2);
      // The fallback may check a table.
      assertThat(idle).filteredOn(other.readRecords()::contains).hasSizeLessThanOrEqualTo(2);

      gateway.run("CREATE OR REPLACE VIEW j_view AS SELECT n + 1 AS n FROM j");
      TestingWait.until("the new view is used", () -> other.rows("FROM j_1").equals("[[2]]"));
      gateway.run("UNDROP TABLE j_0");
      TestingWait.until("the table catches up", () -> other.rows("FROM j_0").equals("[[2]]"));
    }
  }

  private void tick(int n) {
    other.run("INSERT INTO j_clock VALUES (" + n + ")");
    TestingWait.until(
        "the clock is refreshed",
        () -> other.rows("SELECT max(n) FROM j_ticks").equals("[[" + n + "]]"));
  }

  @Test
  void shouldNotDoubleRowsWhenTwoGatewaysRefreshOrAResponseIsLost() {
    gateway.run("CREATE TABLE c (n INT)");
    create("c_copy", "FROM c");
    gateway.run("INSERT INTO c VALUES (1)");
    warehouse.onNextCommit(
        catalog -> {
          other.refresh("c_copy");
          return catalog.get();
        });
    assertThat(gateway.refresh("c_copy")).contains("NONE");

    gateway.run("INSERT INTO c VALUES (2)");
    warehouse.onNextCommit(
        catalog -> {
          var unused = catalog.get();
          throw new IOException("the response is lost");
        });
    gateway.refresh("c_copy");

    assertThat(gateway.rows("FROM c_copy ORDER BY n")).isEqualTo("[[1],[2]]");
  }

  @Test
  void shouldRefuseChangesToItsRowsAndColumns() {
    gateway.run("CREATE TABLE dynamic (dynamic INT)", "INSERT INTO dynamic VALUES (1)");
    create("d", "SELECT dynamic AS n, 0 AS m FROM dynamic");

    for (String sql :
        List.of(
            "INSERT INTO d VALUES (2, 0)",
            "UPDATE d SET n = 2",
            "DELETE FROM d",
            "TRUNCATE d",
            "ALTER TABLE d ADD COLUMN x INT",
            "ALTER TABLE d RENAME COLUMN n TO x",
            "ALTER TABLE d DROP COLUMN m",
            "ALTER TABLE d ALTER n SET DEFAULT 1",
            "ALTER TABLE d SET (row_retention_days = 1)",
            "CREATE OR REPLACE TABLE d AS SELECT 2 AS n, 0 AS m",
            "CREATE DYNAMIC TABLE e TARGET_LAG = '1s' PRIMARY KEY (n) AS FROM d",
            "DROP DYNAMIC TABLE dynamic",
            "ALTER DYNAMIC TABLE dynamic SUSPEND")) {
      assertFails(sql, ErrorCode.STATEMENT_NOT_SUPPORTED, "dynamic table");
    }
    Caller session = TestingQueryRunner.ADMIN.withSession(UUID.randomUUID().toString());
    Caller inTransaction =
        session.withTransaction(gateway.rows(session, "BEGIN").replaceAll("[\\[\\]]", ""));
    assertFails(
        inTransaction,
        "ALTER DYNAMIC TABLE d SUSPEND",
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "transaction");
    assertFails(inTransaction, "DELETE FROM d", ErrorCode.STATEMENT_NOT_SUPPORTED, "dynamic table");
    assertFails("ALTER DYNAMIC REFRESH '{}'", ErrorCode.STATEMENT_NOT_SUPPORTED, "internal");
    assertFails(
        "ALTER DYNAMIC TABLE d SET TARGET_LAG = '10 ms'", ErrorCode.BAD_REQUEST, "TARGET_LAG");
    assertFails(
        "CREATE DYNAMIC TABLE d TARGET_LAG = '1s' AS SELECT 1",
        ErrorCode.ALREADY_EXISTS,
        "default.d");
    assertFails(
        "CREATE DYNAMIC TABLE e TARGET_LAG = '1s' AS SELECT x FROM d",
        ErrorCode.COLUMN_NOT_FOUND,
        "x");
    assertThat(gateway.rows("FROM d")).isEqualTo("[[1,0]]");
  }

  @Test
  @Tag("long")
  void shouldRecomputeWhenAViewAColumnOrTheHistoryChanges() {
    gateway.run(
        "CREATE TABLE f (n INT, s INT)",
        "INSERT INTO f VALUES (1, 1), (2, 2)",
        "CREATE VIEW f_view AS FROM f WHERE n > 1");
    create("f_copy", "FROM f_view");

    gateway.run("CREATE OR REPLACE VIEW f_view AS FROM f");
    assertThat(gateway.refresh("f_copy")).contains("FULL", "a view, column or policy changed");

    gateway.run(
        "CREATE OR REPLACE VIEW f_view AS SELECT [n] AS \"a.b\", s::VARCHAR AS s, n::BIGINT AS n FROM f");
    assertThat(gateway.refresh("f_copy")).contains("FULL");
    assertThat(gateway.rows("FROM f_copy ORDER BY n")).isEqualTo("[[[1],1,1],[[2],2,2]]");

    gateway.run("INSERT INTO f VALUES (3, 3)", "INSERT INTO f VALUES (4, 4)");
    Table source = warehouse.table("f");
    source.expireSnapshots().expireSnapshotId(source.currentSnapshot().parentId()).commit();
    assertThat(gateway.refresh("f_copy")).contains("FULL", "expired");

    warehouse.table("f_copy").newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit();
    assertThat(gateway.refresh("f_copy")).contains("FULL", "another client");
    warehouse.table("f_copy").updateProperties().set("weir.dynamic.state", "{}").commit();
    assertThat(gateway.refresh("f_copy")).contains("FULL", "another client");
    assertThat(gateway.difference("f_copy", "FROM f_view")).isEqualTo("[]");

    create("f_now", "SELECT n FROM f WHERE now() > '2020-01-01'");
    assertThat(gateway.refresh("f_now")).contains("FULL", "depends on the time");
  }

  @Test
  @Tag("long")
  void shouldRetainRowsAndReportDependentsWhileARefreshFails() throws Exception {
    gateway.run(
        "CREATE TABLE g AS SELECT '1' AS s",
        "CREATE DYNAMIC TABLE g_cast TARGET_LAG = '1s' AS SELECT s::INT AS n FROM g",
        "CREATE DYNAMIC TABLE g_sum TARGET_LAG = '1s' AS SELECT sum(n)::INT AS n FROM g_cast");

    try (AutoCloseable scheduler = gateway.startScheduler()) {
      gateway.run("INSERT INTO g VALUES ('two')");
      awaitShown("g_cast", ",FAILED,");
      awaitShown("g_sum", "UPSTREAM_FAILED");
      assertThat(gateway.show("g_cast")).contains("two");
      assertThat(gateway.show("g_sum")).contains("default.g_cast").doesNotContain("two");
      assertThat(gateway.rows("FROM g_sum")).isEqualTo("[[1]]");

      gateway.run("ALTER DYNAMIC TABLE g_cast SUSPEND", "UPDATE g SET s = '2' WHERE s = 'two'");
      awaitShown("g_sum", "is suspended");
      assertThat(gateway.show("g_cast")).contains("SUSPENDED");

      gateway.run("ALTER DYNAMIC TABLE g_cast RESUME");
      awaitShown("g_sum", "ACTIVE,1 second,0");
      TestingWait.until("the sum is refreshed", () -> gateway.rows("FROM g_sum").equals("[[3]]"));
    }
  }

  @Test
  void shouldRefreshWithTheCurrentPrivilegesOfItsAuthor() {
    gateway.run(
        "CREATE TABLE h AS SELECT range::INT AS n FROM range(4)",
        "CREATE NAMESPACE team",
        "CREATE USER ann",
        "CREATE USER bob");
    Caller ann = user("ann");
    Caller bob = user("bob");
    grant("n < 1");
    gateway.rows(ann, "CREATE DYNAMIC TABLE team.h TARGET_LAG = '1 day' AS FROM h");

    grant("n < 2");
    assertThat(gateway.refresh("team.h")).contains("FULL", "policy");
    assertThat(gateway.rows("FROM team.h ORDER BY n")).isEqualTo("[[0],[1]]");

    // Properties that are copied from an administrator's table give no access to its definition.
    create("h_all", "FROM h");
    gateway.rows(bob, "CREATE TABLE team.forged (n INT)");
    UpdateProperties forged =
        warehouse.catalog().loadTable(TableIdentifier.of("team", "forged")).updateProperties();
    warehouse.table("h_all").properties().forEach(forged::set);
    forged.commit();
    assertFails(
        bob,
        "ALTER DYNAMIC TABLE team.forged REFRESH",
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "not a dynamic table");

    gateway.run("DROP USER ann");
    assertFails(
        "ALTER DYNAMIC TABLE team.h REFRESH", ErrorCode.PERMISSION_DENIED, "no longer exists");
    assertThat(gateway.rows(bob, "SHOW DYNAMIC TABLES"))
        .contains("FAILED", "only ann and administrators")
        .doesNotContain("h_all", "forged");
    assertThat(gateway.rows(bob, "ALTER DYNAMIC TABLE team.h SET TARGET_LAG = '2 days'"))
        .contains("still refreshed as ann");
    assertFails(
        "ALTER DYNAMIC TABLE team.h REFRESH", ErrorCode.PERMISSION_DENIED, "no longer exists");
    gateway.run("CREATE OR REPLACE DYNAMIC TABLE team.h TARGET_LAG = '1 day' AS FROM h");
    assertThat(gateway.refresh("team.h")).contains("NONE");
  }

  private Caller user(String name) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder().setTenant("default").setName(name).build();
    return Caller.of(warehouse.meta().listPrincipals(request).getPrincipals(0));
  }

  private void grant(String rowFilter) {
    Grant team =
        Grant.newBuilder()
            .setObject("team")
            .addAllPrivileges(
                List.of(
                    Privilege.SELECT,
                    Privilege.INSERT,
                    Privilege.DELETE,
                    Privilege.CREATE,
                    Privilege.ALTER))
            .build();
    Grant source =
        Grant.newBuilder()
            .setObject("default.h")
            .addPrivileges(Privilege.SELECT)
            .setRowFilter(rowFilter)
            .build();
    var unused =
        warehouse
            .meta()
            .putRole(
                Role.newBuilder()
                    .setTenant("default")
                    .setName("team")
                    .addAllMembers(List.of("ann", "bob"))
                    .addGrants(team)
                    .addGrants(source)
                    .build());
  }

  @Test
  @Tag("long")
  void shouldFollowReplaceRenameDropAndUndrop() throws Exception {
    gateway.run(
        "CREATE TABLE i AS SELECT 1 AS n",
        "CREATE DYNAMIC TABLE i_one TARGET_LAG = '1s' AS SELECT n, now() AS t FROM i");
    MetaRecords records = new MetaRecords(warehouse.meta(), "default");
    Supplier<Long> definitions =
        () ->
            records.list(DynamicTableDefinition.KIND).stream()
                .filter(entry -> entry.json().contains("\"i_"))
                .count();

    try (AutoCloseable scheduler = gateway.startScheduler()) {
      // A refresh of the old definition commits just before the replacement.
      gateway.run("ALTER DYNAMIC TABLE i_one SUSPEND");
      warehouse.onNextCommit(
          catalog -> {
            other.refresh("i_one");
            return catalog.get();
          });
      gateway.run(
          "CREATE OR REPLACE DYNAMIC TABLE i_one TARGET_LAG = '120s' CLUSTER = 'default' ORDER BY (m DESC) COMMENT 'Twice' AS SELECT n * 2 AS m FROM i");
      assertThat(gateway.rows("FROM i_one")).isEqualTo("[[2]]");
      TestingWait.until("the old definition is deleted", () -> definitions.get() == 1);
    }
    gateway.run("ALTER TABLE i_one RENAME TO i_two", "DROP DYNAMIC TABLE i_two");
    assertThat(gateway.show("i\\_%")).isEqualTo("[]");
    gateway.run("UNDROP TABLE i_two", "INSERT INTO i VALUES (2)");
    assertThat(gateway.refresh("i_two")).contains("INCREMENTAL");
    assertThat(gateway.rows("SHOW CREATE TABLE i_two"))
        .contains(
            "i_two TARGET_LAG = '2 minutes' CLUSTER = 'default' ORDER BY (m DESC)",
            "comment = 'Twice'",
            "SELECT n * 2 AS m FROM i");

    warehouse
        .catalog()
        .renameTable(
            TableIdentifier.of("default", "i_two"), TableIdentifier.of("default", "i_three"));
    try (AutoCloseable scheduler = gateway.startScheduler()) {
      awaitShown("i_three", "renamed by an Iceberg client");
    }
    gateway.run("ALTER DYNAMIC TABLE i_three RESUME");
    assertThat(gateway.refresh("i_three")).contains("NONE");

    gateway.run("DROP TABLE i_three PURGE");
    try (AutoCloseable scheduler = gateway.startScheduler()) {
      TestingWait.until("the definition is deleted", () -> definitions.get() == 0);
    }
  }
}
