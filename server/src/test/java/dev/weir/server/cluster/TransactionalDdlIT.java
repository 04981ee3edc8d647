package dev.weir.server.cluster;

import static dev.weir.contracts.error.ErrorCode.ALREADY_EXISTS;
import static dev.weir.contracts.error.ErrorCode.COMMIT_CONFLICT;
import static dev.weir.contracts.error.ErrorCode.NAMESPACE_NOT_EMPTY;
import static dev.weir.contracts.error.ErrorCode.NAMESPACE_NOT_FOUND;
import static dev.weir.contracts.error.ErrorCode.PERMISSION_DENIED;
import static dev.weir.contracts.error.ErrorCode.RESOURCE_NOT_FOUND;
import static dev.weir.contracts.error.ErrorCode.STATEMENT_NOT_SUPPORTED;
import static dev.weir.contracts.error.ErrorCode.TABLE_NOT_FOUND;
import static dev.weir.server.cluster.TestingCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests DDL in transactions, with the grants, lineage and audit entries that follow it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class TransactionalDdlIT {
  private TestingWarehouse warehouse;
  private TestingSqlSession other;

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    warehouse = new TestingWarehouse(root);
    other = warehouse.admin();
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  private void create(String table) {
    other.run(
        "CREATE TABLE " + table + " PRIMARY KEY (k) AS FROM (VALUES (1, 10), (2, 20)) v(k, n)");
  }

  private TestingSqlSession begin(String... statements) {
    return warehouse.admin().run("BEGIN").run(statements);
  }

  @Test
  void shouldSwapATableAndAViewAtomically() {
    create("model");
    other.run("CREATE VIEW report AS SELECT 'old' AS v");
    TestingSqlSession session =
        begin(
            "CREATE TABLE model_tmp AS SELECT k * 100 AS big FROM model",
            "ALTER TABLE model RENAME TO model_backup",
            "ALTER TABLE model_tmp RENAME TO model",
            "DROP TABLE model_backup",
            "CREATE VIEW report_tmp AS SELECT max(big) FROM model",
            "DROP VIEW report",
            "ALTER VIEW report_tmp RENAME TO report",
            "CREATE NAMESPACE fresh",
            "CREATE TABLE fresh.t (a INT)",
            "ALTER TABLE fresh.t ADD COLUMN b INT",
            "INSERT INTO fresh.t VALUES (1, 2)");

    assertThat(session.rows("SHOW TABLES LIKE 'model%'")).isEqualTo("[[default,model,TABLE]]");
    assertThat(session.rows("DESCRIBE model")).startsWith("[[big,");
    assertThat(
            session.rows(
                "SELECT column_name FROM information_schema.columns WHERE table_schema = 'fresh' ORDER BY 1"))
        .isEqualTo("[[a],[b]]");
    assertThat(session.rows("FROM report")).isEqualTo("[[200]]");
    assertThat(other.rows("FROM report, model WHERE k = 1")).isEqualTo("[[old,1,10]]");
    assertThat(other.rows("SHOW NAMESPACES")).doesNotContain("fresh");
    session.run("COMMIT");

    assertThat(other.rows("FROM report, fresh.t")).isEqualTo("[[200,1,2]]");
    assertThat(other.rows("SHOW TABLES LIKE 'model%'")).isEqualTo("[[default,model,TABLE]]");
    other.run("INSERT INTO model VALUES (300)");
    assertThat(other.rows("FROM report")).isEqualTo("[[300]]");
  }

  @Test
  void shouldUndoDdlAndDeleteTheFilesOfNewTables() throws InterruptedException {
    create("stays");
    create("replaced");
    other.run("CREATE VIEW seen AS SELECT 1");

    begin(
        "CREATE TABLE never AS FROM stays",
        "DROP TABLE stays",
        "CREATE OR REPLACE TABLE replaced AS SELECT 'x' AS s",
        "CREATE OR REPLACE VIEW seen AS SELECT 2",
        "ROLLBACK");

    other.fails("FROM never", TABLE_NOT_FOUND);
    await(() -> warehouse.files("default/never-").isEmpty());
    assertThat(other.rows("FROM stays JOIN replaced USING (k), seen WHERE k = 2"))
        .isEqualTo("[[2,20,20,1]]");

    begin(
        "CREATE OR REPLACE TABLE replaced AS SELECT 'x' AS s",
        "CREATE OR REPLACE VIEW seen AS SELECT 2",
        "COMMIT");
    assertThat(other.rows("FROM replaced, seen")).isEqualTo("[[x,2]]");
  }

  @Test
  void shouldNotServeTheCachedResultOfARolledBackSchema() {
    create("cached");
    TestingSqlSession session = begin("ALTER TABLE cached DROP COLUMN n");
    // Each query runs twice, so that both gateways cache it.
    session.run("FROM cached ORDER BY k", "FROM cached ORDER BY k", "ROLLBACK");

    other.run("ALTER TABLE cached ADD COLUMN c INT");

    assertThat(other.rows("FROM cached ORDER BY k")).isEqualTo("[[1,10,null],[2,20,null]]");
  }

  @Test
  void shouldConflictWithConcurrentDdlButNotWithCompaction() {
    List<List<String>> races =
        List.of(
            List.of("INSERT INTO race VALUES (3, 30)", "ALTER TABLE race ADD COLUMN c INT"),
            List.of("CREATE OR REPLACE TABLE race AS FROM race", "DELETE FROM race WHERE k = 2"),
            List.of("DROP TABLE race", "INSERT INTO race (k) VALUES (5)"),
            List.of("CREATE TABLE rival (a INT)", "CREATE TABLE rival (b INT)"),
            List.of("INSERT INTO rival VALUES (1)", "DROP TABLE rival"));
    create("race");
    for (List<String> race : races) {
      TestingSqlSession session = begin(race.getFirst());
      other.run(race.getLast());

      session.fails("COMMIT", COMMIT_CONFLICT);
    }
    assertThat(other.rows("FROM race ORDER BY k")).isEqualTo("[[1,10,null],[5,null,null]]");

    TestingSqlSession rename = begin("ALTER TABLE race RENAME TO won");
    other.run("INSERT INTO race (k) VALUES (6)");
    rename.run("COMMIT");
    assertThat(other.rows("SELECT k FROM won ORDER BY k")).isEqualTo("[[1],[5],[6]]");

    TestingSqlSession drop = begin("DROP TABLE won");
    assertThat(other.rows("OPTIMIZE TABLE won")).doesNotStartWith("[[0,");
    drop.run("COMMIT");
    other.fails("FROM won", TABLE_NOT_FOUND);
    begin().fails("UNDROP TABLE won", STATEMENT_NOT_SUPPORTED);
    assertThat(other.run("UNDROP TABLE won").rows("SELECT count(*) FROM won")).isEqualTo("[[3]]");
  }

  @Test
  void shouldMoveGrantsWithRenamesAndApplyRevocationsAtOnce() {
    create("open");
    create("closed");
    other.run(
        "CREATE USER ann",
        "CREATE ROLE movers",
        "GRANT ROLE movers TO USER ann",
        "GRANT SELECT ON open TO ROLE movers",
        "GRANT CREATE, ALTER ON NAMESPACE default TO ROLE movers",
        "UPDATE closed SET n = -1");
    Caller ann = warehouse.user("ann");
    TestingSqlSession session = warehouse.open(ann);

    session.run(
        "BEGIN",
        "ALTER TABLE open RENAME TO x",
        "ALTER TABLE closed RENAME TO open",
        "ALTER TABLE x RENAME TO closed");

    session.fails("FROM open", PERMISSION_DENIED);
    QueryStatus read = session.submit("FROM closed").status();
    assertThat(new OutputGuard(warehouse.rest().meta()).forViewer(ann).allows(read.access()))
        .isTrue();
    session.run("COMMIT");
    session.fails("FROM open", PERMISSION_DENIED);
    assertThat(session.run("BEGIN").rows("SELECT max(n) FROM closed")).isEqualTo("[[20]]");
    other.run("REVOKE SELECT ON closed FROM ROLE movers");
    session.fails("FROM closed", PERMISSION_DENIED);
  }

  @Test
  void shouldDetectARepeatedLoadAfterTheFirstMetadataFileWasDeleted() throws Exception {
    other.run("CREATE TABLE deliveries (n INT)");
    warehouse.rest().store().put("in/day.csv", "n\n1\n".getBytes(UTF_8), PutCondition.NONE);
    String load = "COPY deliveries FROM 'bucket:in/day.csv' (LOAD_ID 'day')";
    String insert = "INSERT INTO deliveries VALUES (0)";
    TestingSqlSession session = begin(load).run(nCopies(10, insert).toArray(String[]::new));
    other.run(load).run(nCopies(10, insert).toArray(String[]::new));
    awaitDeletion("deliveries", 0);

    session.fails("COMMIT", COMMIT_CONFLICT);

    assertThat(other.rows("SELECT count(*) FROM deliveries WHERE n = 1")).isEqualTo("[[1]]");
  }

  @Test
  void shouldMergeOnlyItsOwnLoadIdsAfterTheFirstMetadataFileWasDeleted() throws Exception {
    warehouse.rest().store().put("in/week.csv", "n\n1\n".getBytes(UTF_8), PutCondition.NONE);
    String load = "COPY pallets FROM 'bucket:in/week.csv' (LOAD_ID '%s')";
    String[] inserts = nCopies(10, "INSERT INTO pallets VALUES (0)").toArray(String[]::new);
    other.run("CREATE TABLE pallets (n INT)", load.formatted("truncated"));
    TestingSqlSession session = begin(load.formatted("own")).run(inserts);
    other.run("TRUNCATE pallets").run(inserts);
    awaitDeletion("pallets", 1);

    session.run("COMMIT");

    String loaded = "SELECT count(*) FROM pallets WHERE n = 1";
    assertThat(other.run(load.formatted("own")).rows(loaded)).isEqualTo("[[1]]");
    assertThat(other.run(load.formatted("truncated")).rows(loaded)).isEqualTo("[[2]]");
  }

  @Test
  void shouldDetectAConcurrentTypeChangeAfterTheFirstMetadataFileWasDeleted() throws Exception {
    other.run("CREATE TABLE shirts (size ENUM('s'))");
    String extend = "ALTER TABLE shirts ALTER size TYPE ENUM('s', '%s')";
    String insert = "INSERT INTO shirts VALUES ('%s')";
    TestingSqlSession session =
        begin(extend.formatted("m")).run(nCopies(10, insert.formatted("m")).toArray(String[]::new));
    other.run(extend.formatted("l")).run(nCopies(10, insert.formatted("l")).toArray(String[]::new));
    other.run("VACUUM TABLE shirts RETAIN 0 HOURS FORCE");
    awaitDeletion("shirts", 0);

    session.fails("COMMIT", COMMIT_CONFLICT);

    assertThat(other.rows("SELECT DISTINCT size FROM shirts")).isEqualTo("[[l]]");
  }

  @Test
  void shouldMergeATypeChangeWithAnInsertAndAnInsertWithAReload() throws IOException {
    warehouse.rest().store().put("in/hats.csv", "size\ns\n".getBytes(UTF_8), PutCondition.NONE);
    String load = "COPY hats FROM 'bucket:in/hats.csv' (LOAD_ID 'hats')";
    other.run("CREATE TABLE hats (size ENUM('s'))");
    TestingSqlSession session = begin("ALTER TABLE hats ALTER size TYPE ENUM('s', 'm')");
    other.run(load);
    session.run("COMMIT", "BEGIN", "INSERT INTO hats VALUES ('m')");
    other.run("TRUNCATE hats", load);
    session.run("COMMIT");

    assertThat(other.rows("FROM hats ORDER BY size")).isEqualTo("[[s],[m]]");
  }

  @Test
  void shouldReadWithThePinnedTypesAfterTheMetadataFileWasDeleted() throws Exception {
    other.run("CREATE TABLE coats (size ENUM('s', 'l'))", "INSERT INTO coats VALUES ('s'), ('l')");
    TestingSqlSession session = begin("FROM coats");
    other.run("INSERT INTO coats VALUES ('s')", "CREATE OR REPLACE TABLE coats (size VARCHAR)");
    evict("coats", 1);

    assertThat(session.rows("SELECT max(size), count(*) FROM coats")).isEqualTo("[[l,2]]");
    other.run("VACUUM TABLE coats RETAIN 0 HOURS FORCE");
    evict("coats", 2);
    assertThat(session.rows("SELECT min(size), count(*) FROM coats")).isEqualTo("[[s,2]]");
    session.run("ROLLBACK");
  }

  @Test
  void shouldNotInheritALaterLoadIdAfterTheMetadataFileWasDeleted() throws Exception {
    String load = createWithFile("crates");
    TestingSqlSession session = begin("FROM crates");
    other.run(load);
    evict("crates", 0);
    session.run(nCopies(10, "INSERT INTO crates VALUES (0)").toArray(String[]::new));
    other.run("TRUNCATE crates", "INSERT INTO crates VALUES (0)");
    session.run("COMMIT");

    assertThat(other.run(load).rows("SELECT sum(n) FROM crates")).isEqualTo("[[1]]");
  }

  @Test
  void shouldRenumberATypeChangeThatCommitsAfterAnotherWrite() {
    other.run("CREATE TABLE socks (size ENUM('s'))");
    String insert = "INSERT INTO socks VALUES ('s')";
    TestingSqlSession session =
        begin(insert, insert, insert)
            .run("ALTER TABLE socks ALTER size TYPE ENUM('s', 'm')")
            .run("INSERT INTO socks VALUES ('m')");
    other.run(insert);
    session.run("COMMIT");
    long committed = currentSnapshot("socks");
    other.run(insert);

    assertThat(other.rows("SELECT max(size) FROM socks AT (VERSION => " + committed + ")"))
        .isEqualTo("[[m]]");
  }

  @Test
  void shouldRenumberATruncatedLoadThatCommitsAfterAnotherWrite() throws IOException {
    String load = createWithFile("barrels");
    other.run(load);
    TestingSqlSession session = begin("TRUNCATE barrels");
    other.run("INSERT INTO barrels VALUES (0)");
    long loaded = currentSnapshot("barrels");
    session.run("COMMIT");
    other.run("RESTORE TABLE barrels TO VERSION " + loaded);

    assertThat(other.run(load).rows("SELECT sum(n) FROM barrels")).isEqualTo("[[1]]");
  }

  @Test
  void shouldGiveATruncationWithoutRowsItsOwnSnapshot() throws IOException {
    String load = createWithFile("kegs");
    String insert = "INSERT INTO kegs VALUES (0)";
    other.run(load, "DELETE FROM kegs WHERE n = 1");
    TestingSqlSession session = begin("TRUNCATE kegs");
    other.run(insert);
    session.run("COMMIT");
    long truncated = currentSnapshot("kegs");
    other.run(insert, "RESTORE TABLE kegs TO VERSION " + truncated);

    assertThat(other.run(load).rows("SELECT sum(n) FROM kegs")).isEqualTo("[[1]]");
  }

  @Test
  void shouldNotTruncateTheIdOfAConcurrentLoad() throws IOException {
    String load = createWithFile("sacks");
    TestingSqlSession session = begin(load, "TRUNCATE sacks");
    other.run(load);

    session.fails("COMMIT", COMMIT_CONFLICT);

    assertThat(other.run(load).rows("SELECT sum(n) FROM sacks")).isEqualTo("[[1]]");
  }

  /** Creates a table, and returns the statement that loads the value 1 into it. */
  private String createWithFile(String table) throws IOException {
    String key = "in/" + table + ".csv";
    warehouse.rest().store().put(key, "n\n1\n".getBytes(UTF_8), PutCondition.NONE);
    other.run("CREATE TABLE " + table + " (n INT)");
    return "COPY %s FROM 'bucket:%s' (LOAD_ID 'one')".formatted(table, key);
  }

  private long currentSnapshot(String table) {
    return warehouse.rest().table(table).currentSnapshot().snapshotId();
  }

  /** Writes and reads a table until neither the store nor a cache has one of its versions. */
  private void evict(String table, int version) throws Exception {
    for (int i = 0; i < 10; i++) {
      other.run("INSERT INTO " + table + " VALUES ('0')", "FROM " + table);
    }
    awaitDeletion(table, version);
  }

  private void awaitDeletion(String table, int version) throws Exception {
    await(
        () ->
            warehouse.files("default/" + table + "-").stream()
                .noneMatch(file -> file.contains("/metadata/0000" + version + "-")));
  }

  @Test
  void shouldWarnOfNamespacesThatDifferOnlyInCase() {
    assertThat(other.submit("CREATE SCHEMA depot").status().warnings()).isEmpty();
    assertThat(other.submit("CREATE SCHEMA Depot").status().warnings())
        .singleElement()
        .asString()
        .contains("only in case");
  }

  @Test
  void shouldRevokeOnAnAmbiguousNamespaceOnlyAGrantWithThatExactName() {
    other.run("CREATE SCHEMA Wages", "CREATE SCHEMA WAGES", "CREATE ROLE tellers");
    String revoke = "REVOKE SELECT ON SCHEMA wages FROM tellers";
    other.run("GRANT SELECT ON SCHEMA wages TO tellers");

    assertThat(other.submit(revoke).status().warnings())
        .singleElement()
        .asString()
        .contains("remain");
    other.fails(revoke, NAMESPACE_NOT_FOUND);
    other.run("CREATE SCHEMA wages", revoke);
  }

  @Test
  void shouldRevokeOnANamespaceThatIsWrittenInAnotherCase() {
    other.run(
        "CREATE SCHEMA payroll",
        "CREATE USER dov",
        "CREATE ROLE clerks",
        "GRANT ROLE clerks TO USER dov");
    create("payroll.pay");
    TestingSqlSession dov = warehouse.open(warehouse.user("dov"));
    String grant = "GRANT SELECT ON SCHEMA payroll TO clerks";
    String revoke = "REVOKE SELECT ON SCHEMA Payroll FROM clerks";

    assertThat(other.submit("GRANT SELECT ON SCHEMA Payroll TO clerks").status().warnings())
        .singleElement()
        .asString()
        .contains("does not apply to the namespace payroll");
    other.run(grant, revoke);
    dov.fails("FROM payroll.pay", TABLE_NOT_FOUND);

    other.run(grant);
    TestingSqlSession session = begin(revoke);
    assertThat(dov.rows("SELECT count(*) FROM payroll.pay")).isEqualTo("[[2]]");
    session.run("COMMIT");
    dov.fails("FROM payroll.pay", TABLE_NOT_FOUND);
  }

  @Test
  void shouldNotShedARowFilterOrMaskByRenaming() {
    create("guarded");
    other.run(
        "CREATE USER bea",
        "CREATE NAMESPACE sandbox",
        "COMMENT ON NAMESPACE sandbox IS 'x'",
        "COMMENT ON NAMESPACE sandbox IS ''");
    warehouse
        .rest()
        .meta()
        .putRole(
            Role.newBuilder()
                .setTenant("default")
                .setName("limited")
                .addMembers("bea")
                .addGrants(
                    Grant.newBuilder()
                        .setObject("default.guarded")
                        .addAllPrivileges(List.of(Privilege.SELECT, Privilege.ALTER))
                        .setRowFilter("k = 1")
                        .putColumnMasks("n", "0"))
                .addGrants(
                    Grant.newBuilder()
                        .setObject("sandbox")
                        .addAllPrivileges(List.of(Privilege.SELECT, Privilege.CREATE)))
                .build());
    TestingSqlSession session = warehouse.open(warehouse.user("bea")).run("BEGIN");

    assertThat(session.rows("FROM guarded")).isEqualTo("[[1,0]]");
    session.fails("ALTER TABLE IF EXISTS guarded RENAME COLUMN n TO m", PERMISSION_DENIED);
    session.fails("ALTER TABLE guarded DROP COLUMN n", PERMISSION_DENIED);
    session.fails("ALTER TABLE guarded ADD m INT, DROP n", PERMISSION_DENIED);
    session.fails("ALTER TABLE guarded RENAME TO sandbox.mine", PERMISSION_DENIED);
    session.run("ROLLBACK");
    begin("ALTER TABLE guarded RENAME TO sandbox.mine", "COMMIT");

    assertThat(session.rows("FROM sandbox.mine")).isEqualTo("[[1,0]]");
  }

  @Test
  void shouldRecordLineageOnlyOnCommitAndAuditTheOutcome() {
    create("origin");
    TestingSqlSession undone = begin("CREATE TABLE ghost AS FROM origin");
    String id = undone.caller().scope().transaction();
    TestingSqlSession kept = begin("CREATE TABLE derived AS FROM origin");
    assertThat(written()).extracting(Derivation::target).doesNotContain("default.derived");

    undone.run("ROLLBACK");
    kept.run("COMMIT");

    assertThat(written()).extracting(Derivation::target).doesNotContain("default.ghost");
    assertThat(written())
        .filteredOn(write -> write.target().equals("default.derived"))
        .singleElement()
        .satisfies(write -> assertThat(write.sources()).containsExactly("default.origin"))
        .satisfies(write -> assertThat(write.columns()).containsOnlyKeys("k", "n"));
    assertThat(warehouse.rest().finished())
        .filteredOn(query -> query.auditObject() != null && query.auditObject().contains(id))
        .extracting(query -> query.status().statementKind() + ": " + query.auditObject())
        .containsExactly(
            "CREATE TABLE AS: Table default.ghost (pending in transaction " + id + ")",
            "ROLLBACK: Transaction " + id);
  }

  @Test
  void shouldTraceLineageThroughTheTemporaryTablesOfATransaction() {
    create("feed");
    create("history");
    begin(
        "CREATE TEMP TABLE batch AS SELECT k + 10 AS id, n FROM feed",
        "ALTER TABLE batch RENAME TO delta",
        "INSERT INTO delta SELECT k + 20, n FROM history",
        "INSERT INTO history SELECT id, 0 FROM delta",
        "COMMIT");

    assertThat(written())
        .contains(
            new Derivation(
                "default.history",
                false,
                null,
                List.of("default.feed"),
                Map.of("k", List.of(new SourceColumn("default.feed", "k")))));
  }

  @Test
  void shouldGrantAndRevokeOnCommitOnly() {
    create("mart");
    other.run(
        "CREATE USER cem",
        "CREATE ROLE sales",
        "CREATE ROLE audit",
        "GRANT ROLE audit TO USER cem");
    TestingSqlSession cem = warehouse.open(warehouse.user("cem"));
    other.fails("GRANT SELECT ON mart TO audit, nobody", RESOURCE_NOT_FOUND);
    begin("GRANT SELECT ON mart TO sales, audit", "ROLLBACK");
    cem.fails("FROM mart", TABLE_NOT_FOUND);
    cem.run("BEGIN").fails("GRANT SELECT ON mart TO audit", PERMISSION_DENIED);
    cem.run("ROLLBACK");
    other.run("GRANT SELECT ON mart TO sales, audit");

    TestingSqlSession swap =
        begin(
            "CREATE VIEW mart_tmp AS SELECT 7",
            "ALTER TABLE mart RENAME TO mart_backup",
            "ALTER TABLE mart_tmp RENAME TO mart",
            "REVOKE SELECT ON mart_backup FROM audit",
            "GRANT SELECT ON weir.default.mart TO sales, audit");
    swap.fails("DROP VIEW mart", STATEMENT_NOT_SUPPORTED);
    swap.fails("ALTER VIEW mart RENAME TO elsewhere", STATEMENT_NOT_SUPPORTED);
    assertThat(cem.rows("SELECT count(*) FROM mart")).isEqualTo("[[2]]");
    swap.run("COMMIT");
    assertThat(cem.rows("FROM mart")).isEqualTo("[[7]]");
    cem.fails("FROM mart_backup", TABLE_NOT_FOUND);

    TestingSqlSession late = begin("GRANT SELECT ON mart_backup TO audit");
    other.run("DROP TABLE mart_backup");
    create("mart_backup");
    late.fails("COMMIT", COMMIT_CONFLICT);
    TestingSqlSession reused = begin("GRANT SELECT ON mart_backup TO audit");
    other.run("DROP ROLE audit", "CREATE ROLE audit", "GRANT ROLE audit TO USER cem");
    reused.run("COMMIT");
    cem.fails("FROM mart_backup", TABLE_NOT_FOUND);
  }

  @Test
  void shouldDropANamespaceOnCommitOnly() {
    other.run("CREATE SCHEMA review", "CREATE SCHEMA review.deep", "CREATE ROLE reviewers");
    other.run("CREATE TABLE review.t (a INT)", "GRANT SELECT ON SCHEMA review TO reviewers");
    TestingSqlSession undone = begin("DROP SCHEMA IF EXISTS missing CASCADE");
    undone.fails("DROP SCHEMA review", NAMESPACE_NOT_EMPTY);
    undone.run("DROP SCHEMA review CASCADE");
    undone.fails("CREATE TABLE review.u (a INT)", NAMESPACE_NOT_FOUND);
    assertThat(undone.rows("SHOW SCHEMAS")).doesNotContain("review");
    undone.run("ROLLBACK");

    TestingSqlSession overtaken = begin("DROP SCHEMA review CASCADE");
    other.run("CREATE TABLE review.deep.late (a INT)");
    overtaken.fails("COMMIT", COMMIT_CONFLICT);
    assertThat(other.rows("FROM review.t, review.deep.late")).isEqualTo("[]");

    begin("DROP SCHEMA review CASCADE", "CREATE SCHEMA review", "CREATE VIEW review.t AS SELECT 1")
        .run("CREATE SCHEMA review.brief", "DROP SCHEMA review.brief", "COMMIT");
    assertThat(other.rows("FROM review.t")).isEqualTo("[[1]]");
    assertThat(other.rows("SHOW SCHEMAS")).doesNotContain("deep", "brief");
    assertThat(other.rows("SHOW GRANTS")).doesNotContain("reviewers");
    begin("DROP SCHEMA review CASCADE", "COMMIT");
    assertThat(other.rows("SHOW SCHEMAS")).doesNotContain("review");
  }

  @Test
  void shouldApplyAllColumnChangesOfAStatementOrNone() {
    create("evolving");
    TestingSqlSession session = begin();
    session.fails("ALTER TABLE evolving ADD a INT, DROP k", STATEMENT_NOT_SUPPORTED);
    session.fails("ALTER TABLE evolving DROP n, ADD a INT, ADD A INT", ALREADY_EXISTS);
    assertThat(session.rows("FROM evolving WHERE k = 1")).isEqualTo("[[1,10]]");
    session.run("ALTER TABLE evolving ADD COLUMN a INT, DROP COLUMN n, ADD n TEXT", "COMMIT");
    other.run("ALTER TABLE evolving ADD IF NOT EXISTS a INT, DROP IF EXISTS b, DROP a");

    assertThat(other.rows("SELECT *, typeof(n) FROM evolving WHERE k = 1"))
        .isEqualTo("[[1,null,VARCHAR]]");
  }

  private List<Derivation> written() {
    return warehouse.uses().stream().flatMap(use -> use.made().stream()).toList();
  }
}
