package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.iceberg.SnapshotTags;
import dev.weir.worker.maintenance.ReportSnapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests tags and branches in SQL, beside Iceberg's own client. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class TagsIT {
  private TestingWarehouse warehouse;
  private TestingSqlSession admin;

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    warehouse = new TestingWarehouse(root);
    admin = warehouse.admin();
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  @Test
  void shouldReadMoveRestoreAndDropATag() {
    admin.run(
        "CREATE TABLE books AS SELECT 1 AS n",
        "ALTER TABLE books CREATE TAG q1 RETAIN 3 DAYS",
        "UPDATE books SET n = 2",
        "ALTER TABLE books CREATE TAG Q1",
        "CREATE OR REPLACE TABLE books AS SELECT 3 AS n",
        "ALTER TABLE books CREATE TAG IF NOT EXISTS q1");
    String all =
        "FROM books a AT (VERSION => 'q1'), books b AT (VERSION => 'Q1'), books c AT (VERSION => 'main')";
    assertThat(admin.rows(all)).isEqualTo("[[1,2,3]]");
    Instant expiry = SnapshotTags.expiry(load("books"), "q1").orElseThrow();
    assertThat(expiry).isAfter(Instant.now().plus(Duration.ofDays(2)));
    assertThat(admin.rows("SHOW TAGS FROM books"))
        .contains("[q1," + load("books").snapshot("q1").snapshotId(), expiry.toString())
        .doesNotContain("main");

    admin.run(
        "ALTER TABLE books CREATE TAG \"it's old\" AS OF VERSION 'q1'",
        "ALTER TABLE books CREATE OR REPLACE TAG q1",
        "RESTORE TABLE books TO VERSION 'it''s old'");
    assertThat(admin.rows(all)).isEqualTo("[[3,2,1]]");
    assertThat(SnapshotTags.expiry(load("books"), "q1")).isEmpty();

    admin.run("ALTER TABLE books DROP TAG q1", "ALTER TABLE books DROP TAG IF EXISTS q1");
    assertThat(admin.fails(all, ErrorCode.VALUE_ERROR)).contains("no tag or branch q1");
  }

  @Test
  void shouldTagTheCurrentColumns() {
    admin.run(
        "CREATE TABLE staff AS SELECT 1 AS n, 'secret' AS ssn",
        "ALTER TABLE staff DROP COLUMN ssn",
        "ALTER TABLE staff CREATE TAG clean",
        "DELETE FROM staff",
        "RESTORE TABLE staff TO VERSION 'clean'");

    assertThat(admin.rows("FROM staff")).isEqualTo("[[1]]");
  }

  @Test
  void shouldGiveAReportTheCurrentColumns() {
    admin.run(
        "CREATE TABLE sales AS SELECT 1 AS n, 'secret' AS email",
        "ALTER TABLE sales DROP COLUMN email",
        "ALTER TABLE sales RENAME n TO total");
    Instant asOf = Instant.now();
    TestingSqlSession report = warehouse.open(TestingQueryRunner.ADMIN.asUnattended());

    assertThat(admin.rowsAsOf(asOf, "SELECT *, total FROM sales")).isEqualTo("[[1,1]]");
    admin.run("COMMENT ON TABLE sales IS 'later'");
    assertThat(report.rowsAsOf(asOf, "SELECT *, total FROM sales")).isEqualTo("[[1,1]]");
    admin.run("INSERT INTO sales VALUES (2)");
    assertThat(report.rowsAsOf(asOf, "FROM sales")).isEqualTo("[[1]]");
  }

  @Test
  void shouldFollowABranchThatAnotherEngineMoves() {
    admin.run("CREATE TABLE drafts AS SELECT 1 AS n");
    load("drafts").manageSnapshots().createBranch("audit").commit();
    admin.run(
        "INSERT INTO drafts VALUES (2)",
        "CREATE VIEW audited AS FROM drafts AT (VERSION => 'audit')");
    assertThat(admin.rows("FROM audited")).isEqualTo("[[1]]");

    load("drafts")
        .newDelete()
        .deleteFromRowFilter(Expressions.alwaysTrue())
        .toBranch("audit")
        .commit();

    assertThat(admin.rows("FROM audited")).isEqualTo("[]");
    assertThat(admin.rows("SELECT count(*) FROM drafts")).isEqualTo("[[2]]");
    assertThat(admin.rows("SHOW BRANCHES FROM drafts")).contains("[audit,", "[main,");
    admin.fails("ALTER TABLE drafts DROP TAG audit", ErrorCode.VALUE_ERROR);
    admin.fails("FROM audited AT (VERSION => 'audit')", ErrorCode.STATEMENT_NOT_SUPPORTED);
  }

  @Test
  void shouldRefuseInvalidTagsAndChangeNothing() {
    admin.run("CREATE TABLE posts (n INT, tag INT)");
    admin.fails("ALTER TABLE posts CREATE TAG empty", ErrorCode.VALUE_ERROR);
    admin.run(
        "ALTER TABLE posts DROP tag",
        "INSERT INTO posts VALUES (1)",
        "ALTER TABLE posts CREATE TAG a",
        "CREATE USER reader",
        "CREATE ROLE readers",
        "GRANT SELECT ON posts TO ROLE readers",
        "GRANT ROLE readers TO USER reader");

    for (String name :
        List.of("main", "\"2026\"", "\"weir-report-1\"", "b".repeat(201), "b AS OF VERSION 1")) {
      admin.fails("ALTER TABLE posts CREATE TAG " + name, ErrorCode.VALUE_ERROR);
    }
    admin.fails("ALTER TABLE posts CREATE TAG a", ErrorCode.ALREADY_EXISTS);
    admin.fails("ALTER TABLE posts CREATE TAG b RETAIN 0 DAYS", ErrorCode.SYNTAX_ERROR);
    warehouse
        .open(warehouse.user("reader"))
        .fails("ALTER TABLE posts DROP TAG a", ErrorCode.PERMISSION_DENIED);
    TestingSqlSession session = warehouse.admin().run("BEGIN", "INSERT INTO posts VALUES (2)");
    session.fails("ALTER TABLE IF EXISTS posts DROP TAG a", ErrorCode.STATEMENT_NOT_SUPPORTED);
    session.run("ROLLBACK");

    assertThat(load("posts").refs()).containsOnlyKeys("main", "a");
  }

  @Test
  void shouldTagBesideWritersAndOpenTransactions() {
    admin.run("CREATE TABLE busy AS SELECT 0 AS n");
    TestingSqlSession open = warehouse.admin().run("BEGIN", "INSERT INTO busy VALUES (1)");

    IntStream.range(0, 8)
        .mapToObj(
            i ->
                CompletableFuture.runAsync(
                    () ->
                        warehouse
                            .admin()
                            .run(
                                "INSERT INTO busy VALUES (1)",
                                "ALTER TABLE busy CREATE TAG t" + i,
                                "ALTER TABLE busy CREATE OR REPLACE TAG newest"),
                    Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
    open.run("COMMIT");

    assertThat(admin.rows("SELECT sum(n)::INT FROM busy")).isEqualTo("[[9]]");
    assertThat(load("busy").refs()).hasSize(10);
  }

  @Test
  void shouldReadTheTimeOfAReportAfterItsNeighborsHaveExpired() {
    admin.run("CREATE TABLE meters WITH (snapshot_retention_days = 2) AS SELECT 1 AS n");
    Instant asOf = Instant.ofEpochMilli(System.currentTimeMillis());
    List<String> read = List.of("default.meters");
    admin.run("UPDATE meters SET n = 2", "UPDATE meters SET n = 3");
    ReportSnapshots snapshots = new ReportSnapshots(warehouse.rest()::catalog);

    assertThat(snapshots.retain(read, asOf)).contains(asOf.plus(Duration.ofDays(2)));
    load("meters").expireSnapshots().expireOlderThan(System.currentTimeMillis()).commit();
    warehouse.vacuum();

    assertThat(load("meters").history()).hasSize(1);
    assertThat(admin.rows("FROM meters AT (TIMESTAMP => '" + asOf + "')")).isEqualTo("[[1]]");
    assertThat(snapshots.retain(read, asOf.minusSeconds(60))).isEmpty();
    Instant later = asOf.plus(Duration.ofDays(3));
    assertThat(snapshots.retain(read, later)).isPresent();
    assertThat(load("meters").refs())
        .containsOnlyKeys("main", SnapshotTags.ofReport(later.toEpochMilli()));
  }

  private Table load(String name) {
    return warehouse.rest().catalog().loadTable(TableIdentifier.of("default", name));
  }
}
