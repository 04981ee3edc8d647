package dev.weir.server.cluster;

import static dev.weir.contracts.error.ErrorCode.BAD_REQUEST;
import static dev.weir.contracts.error.ErrorCode.COMMIT_CONFLICT;
import static dev.weir.contracts.error.ErrorCode.PRIMARY_KEY_DUPLICATE;
import static dev.weir.contracts.error.ErrorCode.STATEMENT_NOT_SUPPORTED;
import static dev.weir.contracts.error.ErrorCode.TRANSACTION_NOT_FOUND;
import static dev.weir.server.cluster.TestingCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the isolation, conflicts and lifetime of transactions that span two gateways. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class TransactionIT {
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
  void shouldShowItsWritesOnlyToItselfUntilOneCommitPublishesAll() throws InterruptedException {
    create("debit");
    create("credit");
    other.run("CREATE VIEW total AS SELECT sum(n)::INT FROM credit");
    assertThat(other.rows("FROM total")).isEqualTo("[[30]]");
    TestingSqlSession session =
        begin(
            "UPDATE debit SET n = n - 4 WHERE k = 1",
            "INSERT INTO credit VALUES (3, 4)",
            "DELETE FROM debit WHERE k = 2");

    assertThat(session.rows("FROM debit")).isEqualTo("[[1,6]]");
    assertThat(session.rows("FROM total")).isEqualTo("[[34]]");
    assertThat(other.rows("FROM debit ORDER BY k")).isEqualTo("[[1,10],[2,20]]");
    assertThat(other.rows("FROM total")).isEqualTo("[[30]]");
    Instant before = Instant.now();

    session.run("COMMIT");

    assertThat(other.rows("FROM debit, total")).isEqualTo("[[1,6,34]]");
    assertThat(other.rows("SELECT count(*) FROM debit AT (TIMESTAMP => '" + before + "')"))
        .isEqualTo("[[2]]");
    Table debit = warehouse.rest().table("debit");
    assertThat(debit.history()).hasSize(2);
    assertThat(debit.history().getLast().timestampMillis())
        .isEqualTo(warehouse.rest().table("credit").history().getLast().timestampMillis());
    await(
        () ->
            warehouse.files("default/").stream()
                .noneMatch(key -> key.matches(".*/(debit|credit)-.*/staged-.*")));
  }

  @Test
  void shouldCombineConsecutiveInsertsAndRetainTheEarlierHistory() {
    create("runs");
    Instant before = Instant.now();
    begin(
        "INSERT INTO runs VALUES (3, 30), (7, 70)",
        "INSERT INTO runs VALUES (4, 40)",
        "DELETE FROM runs WHERE k IN (1, 3, 4)",
        "UPDATE runs SET n = 0 WHERE k = 7",
        "INSERT INTO runs VALUES (3, 31)",
        "INSERT INTO runs VALUES (6, 60)",
        "COMMIT");

    assertThat(other.rows("FROM runs ORDER BY k")).isEqualTo("[[2,20],[3,31],[6,60],[7,0]]");
    assertThat(other.rows("SELECT count(*) FROM runs AT (TIMESTAMP => '" + before + "')"))
        .isEqualTo("[[2]]");
    Table runs = warehouse.rest().table("runs");
    assertThat(runs.snapshots())
        .extracting(each -> each.sequenceNumber())
        .containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(runs.currentSnapshot().operation()).isEqualTo("append");
    assertThat(runs.currentSnapshot().summary()).containsEntry("added-records", "2");
  }

  @Test
  void shouldCombineTheInsertsIntoANewOrReplacedTable() {
    for (int version : List.of(2, 3)) {
      String table = "combined" + version;
      String insert = "INSERT INTO " + table + " VALUES ";
      begin(
          "CREATE TABLE %s (k INT) PARTITIONED BY (k) WITH (format_version = %d)"
              .formatted(table, version),
          insert + "(1)",
          insert + "(2)",
          "COMMIT");
      assertThat(warehouse.rest().table(table).snapshots()).hasSize(1);
      begin(
          insert + "(3)",
          insert + "(4)",
          "TRUNCATE " + table,
          insert + "(5)",
          insert + "(6)",
          "COMMIT");
      assertThat(other.rows("FROM " + table + " ORDER BY k")).isEqualTo("[[5],[6]]");
      begin(
          "CREATE OR REPLACE TABLE " + table + " AS SELECT 7 AS k",
          insert + "(8)",
          insert + "(9)",
          "COMMIT");
      assertThat(other.rows("FROM " + table + " ORDER BY k")).isEqualTo("[[7],[8],[9]]");
    }
  }

  @Test
  void shouldCombineInsertsWithoutChangingTheRowsOfTheTransaction() {
    String inserts = "INSERT INTO mixed FROM range(%d, %d); INSERT INTO mixed VALUES (-%1$d)";
    other.run("CREATE VIEW mixed AS SELECT 1 AS k");
    begin("DROP VIEW mixed", "CREATE TABLE mixed AS SELECT 0::BIGINT AS k", "COMMIT");
    int next = 1;
    for (String change :
        List.of(
            "DELETE FROM mixed WHERE k % 100 = 1; DELETE FROM mixed WHERE k % 100 = 2",
            "UPDATE mixed SET k = 0 WHERE k % 100 = 3; DELETE FROM mixed WHERE k <= 1000",
            "INSERT INTO mixed FROM range(0); DELETE FROM mixed WHERE k = 1500; TRUNCATE mixed",
            "ALTER TABLE mixed ADD CHECK (k < 99999); DELETE FROM mixed WHERE k % 100 = 4",
            "CREATE OR REPLACE TABLE mixed AS FROM mixed WHERE k % 2 = 0",
            "CREATE OR REPLACE TABLE mixed (k BIGINT)")) {
      TestingSqlSession session =
          begin(inserts.formatted(next, next + 1000).split(";"))
              .run(change.split(";"))
              .run(inserts.formatted(next + 1000, next + 2000).split(";"));
      next += 2000;
      String query = "SELECT count(*), sum(k) FROM mixed";
      String staged = session.rows(query);

      session.run("COMMIT");

      assertThat(other.rows(query)).as(change).isEqualTo(staged);
    }
  }

  @Test
  void shouldRunThePreparedStatementsOfASessionOnAnyGateway() {
    create("planned");
    TestingSqlSession session =
        begin(
            "PREPARE Put AS INSERT INTO planned VALUES (?, ?) RETURNING n",
            "EXECUTE put(9, 9)",
            "ROLLBACK");
    assertThat(session.rows("EXECUTE put('3', 5 * 6)")).isEqualTo("[[30]]");
    session.run("PREPARE q AS SELECT n FROM planned WHERE k = ANY($keys) ORDER BY k LIMIT $top");
    assertThat(session.rows("EXECUTE q(top := 2, keys := [3, 9, 2])")).isEqualTo("[[20],[30]]");
    session.run(
        "PREPARE q AS SELECT $1 = $1, DATE '2024-01-01' + $2, $3::VARCHAR, $4 IS NULL, $5[2]");
    assertThat(session.rows("EXECUTE q(random(), 1, 1.50, NULL, ['', 'a, ''b'])"))
        .isEqualTo("[[true,2024-01-02,1.50,true,a, 'b]]");
    session.run("PREPARE typed (int, text) AS SELECT n + $1 FROM planned WHERE k = 1");
    assertThat(session.rows("EXECUTE typed('2', 'unused')")).isEqualTo("[[12]]");

    session.fails("EXECUTE typed(1)", ErrorCode.BAD_REQUEST);
    session.fails("EXECUTE typed(k, '')", ErrorCode.COLUMN_NOT_FOUND);
    session.fails("EXECUTE typed(unnest([1, 2]), '')", ErrorCode.VALUE_ERROR);
    session.fails("PREPARE bad AS DROP TABLE planned", ErrorCode.SYNTAX_ERROR);
    session.fails("PREPARE bad AS EXECUTE bad", ErrorCode.SYNTAX_ERROR);
    session.fails("PREPARE bad AS FROM missing", ErrorCode.TABLE_NOT_FOUND);
    session.fails(
        "PREPARE bad AS SELECT '" + "x".repeat(300_000) + "' AS s", ErrorCode.BAD_REQUEST);
    other.fails("EXECUTE put(4, 4)", ErrorCode.RESOURCE_NOT_FOUND);
    session.run("DEALLOCATE q").fails("DEALLOCATE q", ErrorCode.RESOURCE_NOT_FOUND);
    session.run("DEALLOCATE ALL").fails("EXECUTE put(4, 4)", ErrorCode.RESOURCE_NOT_FOUND);
    assertThatThrownBy(() -> warehouse.rows("PREPARE p AS SELECT 1"))
        .hasMessageContaining("needs a session");
  }

  @Test
  void shouldStayUsableAfterAFailedStatementAndUndoEverythingOnRollback() {
    create("undone");
    TestingSqlSession session = begin("INSERT INTO undone VALUES (3, 30)");

    session.fails("INSERT INTO undone VALUES (4, 40), (3, 31)", PRIMARY_KEY_DUPLICATE);
    for (String refused :
        List.of(
            "BEGIN",
            "VACUUM WAREHOUSE",
            "OPTIMIZE TABLE undone",
            "CREATE ROLE r",
            "DISCARD TEMP",
            "DROP NAMESPACE pg_temp")) {
      session.fails(refused, STATEMENT_NOT_SUPPORTED);
    }
    assertThat(session.rows("SELECT k FROM undone ORDER BY k")).isEqualTo("[[1],[2],[3]]");
    session.run("TRUNCATE undone", "ROLLBACK");

    assertThat(session.rows("SELECT k FROM undone ORDER BY k")).isEqualTo("[[1],[2]]");
    assertThat(session.submit("ROLLBACK").status().warnings())
        .singleElement()
        .asString()
        .contains("No transaction");
    assertThatThrownBy(() -> warehouse.rows("BEGIN")).hasMessageContaining("needs a session");
  }

  @Test
  void shouldRepeatItsReadsAndMergeWithWritersOfOtherRows() {
    create("merged");
    TestingSqlSession session = begin("FROM merged");
    // Enough commits for the catalog to delete the metadata file that the transaction has pinned.
    for (int i = 0; i < 8; i++) {
      other.run("ALTER TABLE merged SET (comment = 'v" + i + "')");
    }
    other.run(
        "UPDATE merged SET n = 21 WHERE k = 2",
        "INSERT INTO merged VALUES (4, 40)",
        "OPTIMIZE TABLE merged");

    assertThat(session.rows("FROM merged ORDER BY k")).isEqualTo("[[1,10],[2,20]]");
    session.run(
        "UPDATE merged SET n = 11 WHERE k = 1", "INSERT INTO merged VALUES (3, 30)", "COMMIT");

    assertThat(other.rows("FROM merged ORDER BY k")).isEqualTo("[[1,11],[2,21],[3,30],[4,40]]");
    assertThat(warehouse.rest().table("merged").properties()).containsEntry("comment", "v7");
  }

  @Test
  void shouldCommitNothingIfOneTableHasAConflictingRow() {
    create("calm");
    create("contested");
    TestingSqlSession update =
        begin("DELETE FROM calm", "UPDATE contested SET n = n + 1 WHERE k = 1");
    TestingSqlSession insert = begin("INSERT INTO contested VALUES (3, 1)");
    Caller ended = update.caller();
    other.run("UPDATE contested SET n = n + 5 WHERE k = 1", "INSERT INTO contested VALUES (3, 2)");

    update.fails("COMMIT", COMMIT_CONFLICT);
    insert.fails("COMMIT", PRIMARY_KEY_DUPLICATE);

    assertThat(other.rows("FROM contested ORDER BY k")).isEqualTo("[[1,15],[2,20],[3,2]]");
    assertThat(other.rows("SELECT count(*) FROM calm")).isEqualTo("[[2]]");
    warehouse.open(ended).fails("SELECT 1", TRANSACTION_NOT_FOUND);
  }

  @Test
  void shouldReportTheOutcomeOfARepeatedCommit() {
    create("twice");
    TestingSqlSession session = begin("UPDATE twice SET n = n + 1");
    Caller unaware = session.caller();
    session.run("COMMIT");

    warehouse.open(unaware).run("COMMIT");

    assertThat(warehouse.open(unaware).fails("ROLLBACK", TRANSACTION_NOT_FOUND))
        .contains("already been committed");
    assertThat(other.rows("SELECT n FROM twice ORDER BY k")).isEqualTo("[[11],[21]]");
  }

  @Test
  void shouldExpireOnlyWhenIdleAndNeverAutocommit() throws InterruptedException {
    create("idle");
    TestingSqlSession session =
        begin("DELETE FROM idle WHERE k = 1", "CREATE TABLE idle_copy AS FROM idle");
    for (int i = 0; i < 3; i++) {
      warehouse.advance(Duration.ofMinutes(9));
      session.run("SELECT 1");
    }
    Caller expired = session.caller();

    warehouse.advance(Duration.ofMinutes(13));

    session.fails("DELETE FROM idle", TRANSACTION_NOT_FOUND);
    session.fails("COMMIT", TRANSACTION_NOT_FOUND);
    warehouse.open(expired).run("ROLLBACK");
    warehouse.open(expired.withTransaction("")).fails("DELETE FROM idle", TRANSACTION_NOT_FOUND);
    assertThat(other.rows("SELECT count(*) FROM idle")).isEqualTo("[[2]]");
    await(() -> warehouse.files("default/idle_copy-").isEmpty());
  }

  @Test
  void shouldNotExpireWhileAStatementRuns() throws Exception {
    warehouse
        .rest()
        .meta()
        .putWarehouseSettings(
            WarehouseSettings.newBuilder().setTransactionIdleTimeoutMillis(8_000).build());
    try {
      TestingSqlSession session = begin();
      QueryRequest query = TestingQueryRunner.request(session.caller(), "FROM range(10)");
      try (TestingStalledStream stream = new TestingStalledStream(warehouse.sql(), query)) {
        // The gateway renews a transaction by the real clock, which the test cannot advance.
        Thread.sleep(Duration.ofSeconds(11));
        assertThat(stream.readAll()).isEqualTo(10);
      }

      assertThat(session.rows("COMMIT")).isEqualTo("[[transaction committed]]");
      session.run("BEGIN");
      warehouse.advance(Duration.ofSeconds(11));
      session.fails("COMMIT", TRANSACTION_NOT_FOUND);
    } finally {
      warehouse.rest().meta().putWarehouseSettings(WarehouseSettings.getDefaultInstance());
    }
  }

  @Test
  void shouldBelongToOneUserAndLimitTheirNumber() {
    other.run("CREATE USER mallory ADMIN");
    Caller mallory = warehouse.user("mallory");
    TestingSqlSession session = begin();
    TestingSqlSession stranger =
        warehouse.open(
            mallory
                .withSession(session.caller().scope().session())
                .withTransaction(session.caller().scope().transaction()));

    stranger.fails("SELECT 1", TRANSACTION_NOT_FOUND);
    stranger.run("ROLLBACK");
    session.run("COMMIT");

    for (int i = 0; i < 200; i++) {
      warehouse.open(mallory).run("BEGIN");
    }
    assertThat(warehouse.open(mallory).fails("BEGIN", BAD_REQUEST))
        .contains("200 open transactions");
  }

  @Test
  void shouldKeepItsFilesThroughVacuumAndLoseThemAfterRollback() throws InterruptedException {
    create("swept");
    TestingSqlSession kept =
        begin("INSERT INTO swept VALUES (3, 30)", "CREATE TABLE swept_new AS FROM swept");
    begin("INSERT INTO swept VALUES (4, 40)", "ROLLBACK");
    for (int i = 0; i < 8; i++) {
      other.run("ALTER TABLE swept SET (comment = 'v" + i + "')");
    }
    await(() -> count("default/swept-", ".*/staged-.*") == 1);
    assertThat(count("default/swept-", ".*parquet")).isEqualTo(3);

    warehouse.vacuum();

    assertThat(count("default/swept-", ".*parquet")).isEqualTo(2);
    kept.run("COMMIT");
    assertThat(other.rows("SELECT sum(a.n + b.n)::INT FROM swept a JOIN swept_new b USING (k)"))
        .isEqualTo("[[120]]");
  }

  private long count(String folder, String pattern) {
    return warehouse.files(folder).stream().filter(key -> key.matches(pattern)).count();
  }

  @Test
  void shouldCommitEightWritersOfDifferentRowsAndKeepFewMetadataFiles() throws Exception {
    other.run(
        "CREATE TABLE busy_a PRIMARY KEY (k) AS SELECT range AS k, 0 AS n FROM range(8)",
        "CREATE TABLE busy_b PRIMARY KEY (k) AS FROM busy_a");
    List<Callable<TestingSqlSession>> writers =
        IntStream.range(0, 8)
            .<Callable<TestingSqlSession>>mapToObj(
                k ->
                    () -> {
                      TestingSqlSession session = warehouse.admin();
                      for (int i = 0; i < 2; i++) {
                        session.run(
                            "BEGIN",
                            "UPDATE busy_a SET n = n + 1 WHERE k = " + k,
                            "SELECT 1",
                            "UPDATE busy_b SET n = n - 1 WHERE k = " + k,
                            "COMMIT");
                      }
                      return session;
                    })
            .toList();

    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      for (Future<TestingSqlSession> writer : threads.invokeAll(writers)) {
        writer.get();
      }
    }

    assertThat(
            other.rows(
                "SELECT a.n, b.n, count(*) FROM busy_a a JOIN busy_b b USING (k) GROUP BY ALL"))
        .isEqualTo("[[2,-2,8]]");
    await(() -> count("default/busy_a-", ".*metadata.json") <= 7);
  }

  @Test
  void shouldStageFewMetadataFilesForManyStatements() {
    create("chatty");
    TestingSqlSession session = begin();

    for (int k = 3; k <= 40; k++) {
      session.run("INSERT INTO chatty VALUES (" + k + ", 0)");
    }

    assertThat(count("default/chatty-", ".*/staged-.*")).isLessThanOrEqualTo(6);
    other.run("DELETE FROM chatty WHERE k = 1");
    session.run("COMMIT");
    assertThat(other.rows("SELECT count(*) FROM chatty")).isEqualTo("[[39]]");
  }
}
