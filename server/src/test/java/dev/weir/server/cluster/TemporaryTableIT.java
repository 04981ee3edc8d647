package dev.weir.server.cluster;

import static dev.weir.contracts.error.ErrorCode.BAD_REQUEST;
import static dev.weir.contracts.error.ErrorCode.PERMISSION_DENIED;
import static dev.weir.contracts.error.ErrorCode.STATEMENT_NOT_SUPPORTED;
import static dev.weir.contracts.error.ErrorCode.TABLE_NOT_FOUND;
import static dev.weir.server.cluster.TestingCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the visibility and lifetime of temporary tables in sessions that span two gateways. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class TemporaryTableIT {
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

  @Test
  void shouldShadowOnlyUnqualifiedNamesOfItsOwnSession() throws InterruptedException {
    create("shade");
    other.run("CREATE VIEW through AS FROM shade");
    TestingSqlSession session = warehouse.admin();
    assertThat(session.rows("SELECT sum(n)::INT FROM shade")).isEqualTo("[[30]]");

    session.run(
        "CREATE TEMP TABLE Shade PRIMARY KEY (k) AS SELECT k, n + 1 AS n FROM shade",
        "INSERT INTO shade VALUES (3, 0)",
        "UPDATE shade SET n = n * 2 WHERE k = 1",
        "INSERT OR REPLACE INTO shade VALUES (3, 5)",
        "MERGE INTO shade USING (SELECT 2 AS k) s ON shade.k = s.k WHEN MATCHED THEN DELETE",
        "DELETE FROM shade WHERE k IN (SELECT k FROM shade WHERE n > 100)",
        "CREATE TEMPORARY TABLE IF NOT EXISTS shade (other INT)");

    assertThat(session.rows("SELECT sum(n)::INT FROM shade")).isEqualTo("[[27]]");
    assertThat(
            session.rows(
                "SELECT shade.n, p.n, v.n, t.n FROM shade JOIN default.shade p USING (k) JOIN through v USING (k) JOIN PG_TEMP.shade t USING (k)"))
        .isEqualTo("[[22,10,10,22]]");
    assertThat(session.rows("SHOW TABLES LIKE 'shade'"))
        .isEqualTo("[[default,shade,TABLE],[pg_temp,Shade,TABLE]]");
    assertThat(
            session.rows(
                "SELECT count(*) FROM information_schema.tables WHERE table_schema = 'pg_temp'"))
        .isEqualTo("[[1]]");
    assertThat(other.rows("SELECT sum(n)::INT FROM shade")).isEqualTo("[[30]]");
    other.fails("FROM pg_temp.shade", TABLE_NOT_FOUND);
    assertThat(warehouse.rest().catalog().tableExists(TableIdentifier.of("pg_temp", "Shade")))
        .isFalse();
    assertThat(
            new String(warehouse.rest().metaNode().backUp().state(), StandardCharsets.ISO_8859_1))
        .doesNotContain("pg_temp");
    assertThat(warehouse.uses().toString()).doesNotContain("=pg_temp", "[pg_temp");

    warehouse.vacuum();
    session.run("CREATE OR REPLACE TEMP TABLE shade AS SELECT max(n) AS top FROM shade");
    assertThat(session.rows("FROM shade")).isEqualTo("[[22]]");
    session.run("DROP TABLE IF EXISTS shade");
    assertThat(warehouse.rest().finished().getLast().auditObject())
        .isEqualTo("Table pg_temp.shade");
    assertThat(session.rows("SELECT sum(n)::INT FROM shade")).isEqualTo("[[30]]");
    await(() -> warehouse.files("pg_temp/Shade-").isEmpty());
  }

  @Test
  void shouldNeedNoPrivilegeAndGiveNone() throws InterruptedException {
    create("secret");
    other.run("CREATE USER cy", "CREATE ROLE anyone");
    Caller cy = warehouse.user("cy");
    TestingSqlSession session = warehouse.open(cy);

    session.run(
        "CREATE TEMP TABLE scratch (a INT)",
        "INSERT INTO scratch VALUES (7)",
        "ALTER TABLE scratch RENAME TO pad",
        "ALTER TABLE pad ADD COLUMN b INT");

    assertThat(session.rows("FROM pad")).isEqualTo("[[7,null]]");
    assertThat(
            new OutputGuard(warehouse.rest().meta())
                .forViewer(cy)
                .allows(session.submit("FROM pad").status().access()))
        .isTrue();
    session.fails("CREATE TEMP TABLE leak AS FROM secret", TABLE_NOT_FOUND);
    session.fails("ALTER TABLE pad RENAME TO default.pad", PERMISSION_DENIED);
    session.fails("CREATE NAMESPACE pg_temp", STATEMENT_NOT_SUPPORTED);
    warehouse
        .open(TestingQueryRunner.ADMIN.withSession(session.caller().scope().session()))
        .fails("FROM pad", TABLE_NOT_FOUND);

    session.run("DISCARD TEMP").fails("FROM pad", TABLE_NOT_FOUND);
    await(() -> warehouse.files("pg_temp/scratch-").isEmpty());
  }

  @Test
  void shouldRefuseUsesThatOutliveTheSession() {
    create("lasting");
    TestingSqlSession session =
        warehouse.admin().run("CREATE TEMP TABLE brief (a INT)", "CREATE ROLE readers");

    for (String refused :
        List.of(
            "CREATE VIEW v AS FROM brief",
            "CREATE TEMP TABLE default.t (a INT)",
            "ALTER TABLE brief RENAME TO default.brief",
            "ALTER TABLE lasting RENAME TO pg_temp.lasting",
            "GRANT SELECT ON brief TO ROLE readers")) {
      session.fails(refused, STATEMENT_NOT_SUPPORTED);
    }
    assertThatThrownBy(() -> warehouse.rows("CREATE TEMP TABLE t AS SELECT 1 AS a"))
        .hasMessageContaining("needs a session");
  }

  @Test
  void shouldTakePartInTransactions() {
    TestingSqlSession session = warehouse.admin().run("CREATE TEMP TABLE before AS SELECT 1 AS a");

    session.run(
        "BEGIN", "DROP TABLE before", "CREATE TEMP TABLE inside AS SELECT 2 AS a", "ROLLBACK");
    session.fails("FROM inside", TABLE_NOT_FOUND);
    session.run(
        "BEGIN",
        "INSERT INTO before VALUES (3)",
        "CREATE TEMP TABLE inside AS SELECT 4 AS a",
        "CREATE TABLE result AS FROM inside",
        "COMMIT");

    assertThat(session.rows("FROM before UNION ALL FROM inside ORDER BY a"))
        .isEqualTo("[[1],[3],[4]]");
    assertThat(other.rows("FROM result")).isEqualTo("[[4]]");
    other.fails("FROM inside", TABLE_NOT_FOUND);
  }

  @Test
  void shouldRebuildTheTableThatItShadows() {
    other.run("CREATE TABLE tiers AS SELECT * FROM (VALUES (1), (2)) v(id)");
    TestingSqlSession session = warehouse.admin();

    session.run(
        "BEGIN",
        "CREATE TEMP TABLE tiers AS SELECT id, id * 10 AS price FROM tiers",
        "UPDATE tiers SET price = price + 1 WHERE id = 2",
        "CREATE TABLE tiers_next AS SELECT * FROM tiers",
        "ALTER TABLE default.tiers RENAME TO tiers_backup",
        "ALTER TABLE tiers_next RENAME TO tiers",
        "DROP TABLE tiers_backup",
        "COMMIT");

    assertThat(other.rows("FROM tiers ORDER BY id")).isEqualTo("[[1,10],[2,21]]");
  }

  @Test
  void shouldExpireWithoutExposingTheShadowedTable() throws InterruptedException {
    create("precious");
    TestingSqlSession session =
        warehouse.admin().run("CREATE TEMP TABLE precious AS SELECT 0 AS k");
    for (int i = 0; i < 2; i++) {
      warehouse.advance(Duration.ofHours(3));
      assertThat(session.rows("FROM precious")).isEqualTo("[[0]]");
    }

    warehouse.advance(Duration.ofHours(6));

    assertThat(session.fails("DELETE FROM precious", TABLE_NOT_FOUND)).contains("idle timeout");
    session.fails("FROM precious", TABLE_NOT_FOUND);
    session.fails("DROP TABLE IF EXISTS precious", TABLE_NOT_FOUND);
    await(() -> warehouse.files("pg_temp/precious-").isEmpty());
    assertThat(session.run("CREATE TEMP TABLE precious AS SELECT 9 AS k").rows("FROM precious"))
        .isEqualTo("[[9]]");
    assertThat(session.run("DISCARD TEMP").rows("SELECT count(*) FROM precious"))
        .isEqualTo("[[2]]");
  }

  @Test
  void shouldExpirePreparedStatementsLikeTables() {
    TestingSqlSession session = warehouse.admin().run("PREPARE p AS SELECT 1");
    for (int i = 0; i < 2; i++) {
      warehouse.advance(Duration.ofHours(3));
      assertThat(session.rows("EXECUTE p")).isEqualTo("[[1]]");
    }

    warehouse.advance(Duration.ofHours(6));

    session.fails("EXECUTE p", ErrorCode.RESOURCE_NOT_FOUND);
  }

  @Test
  void shouldLimitTheTablesOfASession() {
    TestingSqlSession session = warehouse.admin();
    for (int i = 0; i < 100; i++) {
      session.run("CREATE TEMP TABLE t" + i + " (a INT)");
    }
    assertThat(session.fails("CREATE TEMP TABLE more (a INT)", BAD_REQUEST))
        .contains("100 temporary tables");
  }

  @Test
  void shouldLimitTheTablesOfATransaction() {
    TestingSqlSession session = warehouse.admin();
    session.run("CREATE TEMP TABLE unused (a INT)", "BEGIN");
    for (int i = 0; i < 500; i++) {
      session.run("CREATE TABLE many" + i + " (a INT)");
    }
    assertThat(session.fails("CREATE TABLE more (a INT)", BAD_REQUEST)).contains("at most 500");
    session.run("COMMIT");
    assertThat(
            other.rows(
                "SELECT count(*) FROM information_schema.tables WHERE table_name LIKE 'many%'"))
        .isEqualTo("[[500]]");
  }
}
