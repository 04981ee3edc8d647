package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests statements beside streamed rows. No background applier runs, so every row stays pending.
 */
@Timeout(120)
class WriteOrderIT {
  private static final String RETYPE =
      "ALTER TABLE t ADD COLUMN w VARCHAR; UPDATE t SET w = v; ALTER TABLE t DROP COLUMN v; ALTER TABLE t RENAME COLUMN w TO v";
  private static final String BUILD = "CREATE TABLE u PRIMARY KEY (id) AS FROM through; ";
  private static final String REBUILD = BUILD + "DROP TABLE t; ALTER TABLE u RENAME TO t";

  private static TestingLocal local;

  private Caller caller = TestingQueryRunner.ADMIN.withSession("test");

  @BeforeAll
  static void start(@TempDir Path root) throws IOException {
    local = new TestingLocal(root);
    local.node().streams().tasks().close();
  }

  @AfterAll
  static void stop() {
    local.close();
  }

  @BeforeEach
  void create() {
    run(
        "DROP TABLE IF EXISTS t; DROP TABLE IF EXISTS u; CREATE TABLE t PRIMARY KEY (id) AS SELECT 1 AS id, 1 AS v");
    run("CREATE VIEW IF NOT EXISTS through AS FROM t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DELETE FROM T WHERE id = 1 | [[2,7]]",
        "TRUNCATE t | []",
        "INSERT OR REPLACE INTO t VALUES (1, 6) | [[1,6],[2,7]]",
        "CREATE OR REPLACE TABLE t AS FROM t | [[1,5],[2,7]]",
        "BEGIN; FROM through; UPDATE t SET v = v + 1; COMMIT | [[1,6],[2,8]]",
        "BEGIN; " + RETYPE + "; COMMIT | [[1,5],[2,7]]",
        "BEGIN; " + REBUILD + "; COMMIT | [[1,5],[2,7]]",
        "CREATE TABLE u (id INT, v INT); MERGE INTO u USING t USING (id) WHEN NOT MATCHED THEN INSERT; DROP TABLE t; ALTER TABLE u RENAME TO t | [[1,5],[2,7]]"
      })
  void shouldFollowAcknowledgedRows(String statements, String expected) throws Exception {
    send("{'id':1,'v':5}", "{'id':2,'v':7}");

    run(statements);

    assertThat(run("SHOW BACKLOG FROM t")).startsWith("[[0,");
    assertThat(rows()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CHECK (v < 7) | [[1,1],[2,1],[5,null]] | CHECK_VIOLATION",
        "UNIQUE (v) | [[1,1],[3,7],[5,null]] | UNIQUE_VIOLATION"
      })
  void shouldRejectRowsThatWereAcceptedBeforeAConstraint(
      String constraint, String expected, String reason) throws Exception {
    TestingLog sender =
        TestingLog.of(local.node().streams(), local.node().metaNode().catalog("default"), "t");
    run("ALTER TABLE t ADD " + constraint);
    sender.append(
        "{'id':1,'v':1}",
        "{'id':2,'v':1}",
        "{'id':3,'v':7}",
        "{'id':4,'v':7}",
        "{'id':5}",
        "{'_op':'update','id':1}");

    run("DELETE FROM t WHERE id = 0");

    assertThat(rows()).isEqualTo(expected);
    assertThat(run("SHOW REJECTED ROWS FROM t")).contains(reason);
    assertThat(table().properties()).containsEntry("weir.stream.rejected-rows", "2");
  }

  @Test
  void shouldApplyValidBatchesBesideOneThatViolatesANewConstraint() throws Exception {
    TestingLog sender =
        TestingLog.of(local.node().streams(), local.node().metaNode().catalog("default"), "t");
    run("ALTER TABLE t ADD UNIQUE (v)");
    sender.append("{'id':1,'v':2}", "{'id':2,'v':1}");
    sender.append("{'id':3,'v':2}");

    run("DELETE FROM t WHERE id = 0");

    assertThat(rows()).isEqualTo("[[1,2],[2,1]]");
    assertThat(table().properties()).containsEntry("weir.stream.rejected-rows", "1");
  }

  @Test
  void shouldLeaveTheBacklogsOfOtherTables() throws Exception {
    send("{'id':2}");

    run(
        "FROM t; CREATE TABLE u AS SELECT 1 AS t; INSERT INTO u FROM u; UPDATE u SET t = DEFAULT WHERE t > 0; DELETE FROM u");

    assertThat(run("SHOW BACKLOG FROM t")).startsWith("[[1,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RETYPE,
        REBUILD,
        BUILD + "ALTER TABLE t RENAME TO old; ALTER TABLE u RENAME TO t",
        "CREATE OR REPLACE TABLE t AS FROM t",
        "INSERT INTO t SELECT 9, count(*) FROM through",
        "ALTER TABLE t ALTER v SET NOT NULL",
        "UPDATE t SET id = v WHERE v > 1; ALTER TABLE t DROP COLUMN v",
        "DELETE FROM t WHERE v > 1; ALTER TABLE t DROP COLUMN v",
        BUILD + "ALTER TABLE t DROP COLUMN v",
        "CREATE TABLE u (v INT); INSERT INTO u SELECT v FROM t WHERE v > 1; ALTER TABLE t DROP COLUMN v",
        "MERGE INTO t USING (SELECT 7 AS id) s ON t.v = s.id WHEN NOT MATCHED THEN INSERT VALUES (9, s.id)",
        "ALTER TABLE t ADD COLUMN w INT; UPDATE t SET w = v WHERE v > 1; ALTER TABLE t DROP COLUMN v"
      })
  void shouldConflictWithRowsThatTheTransactionMissed(String statements) throws Exception {
    run("BEGIN; " + statements);
    send("{'id':2,'v':7}", "{'id':3}");

    assertConflict();
    assertThat(rows()).isEqualTo("[[1,1],[2,7],[3,null]]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UPDATE t SET v = 2 WHERE v < 0 | [[1,1],[2,7]]",
        "CREATE TABLE u (n INT); UPDATE u SET n = 1; ALTER TABLE t DROP COLUMN v | [[1],[2]]",
        "COMMENT ON COLUMN t.v IS 'c'; UPDATE t SET v = 2 | [[1,2],[2,7]]",
        "ALTER TABLE t ADD COLUMN w INT; INSERT INTO t VALUES (3, 3, 3) | [[1,1,null],[2,7,null],[3,3,3]]",
        "ALTER TABLE t ALTER v TYPE BIGINT; ALTER TABLE t ALTER v SET NOT NULL; ALTER TABLE t RENAME v TO w | [[1,1],[2,7]]",
        "ALTER TABLE t ADD COLUMN w INT NOT NULL DEFAULT 4; ALTER TABLE t ADD COLUMN x INT NOT NULL DEFAULT 5; ALTER TABLE t DROP COLUMN v | [[1,4,5],[2,4,5]]"
      })
  void shouldCommitDdlBesideStreamedRows(String statements, String expected) throws Exception {
    run("BEGIN; COMMENT ON TABLE t IS 'mine'; " + statements);
    // Enough commits for the catalog to delete the transaction's first version.
    for (int i = 1; i <= 8; i++) {
      local.run("ALTER TABLE t SET ('read.round' = '" + i + "')");
    }
    send("{'id':2,'v':7}");

    run("COMMIT");

    assertThat(rows()).isEqualTo(expected);
    assertThat(table().properties())
        .containsEntry("comment", "mine")
        .containsEntry("read.round", "8")
        .containsEntry("weir.stream.log-sequence", "1")
        .doesNotContainKey("weir.staged-alterations");
  }

  @Test
  void shouldNotDropAColumnWhoseCopyInAnotherTableLacksRows() throws Exception {
    run("CREATE TABLE u AS FROM t; BEGIN; INSERT INTO u FROM t; ALTER TABLE t DROP COLUMN v");
    send("{'id':2,'v':7}");

    assertConflict();
    assertThat(rows()).isEqualTo("[[1,1],[2,7]]");
  }

  @Test
  void shouldApplyABacklogOnlyForTheFirstQueryOfATransaction() throws Exception {
    run("BEGIN; FROM t");
    send("{'id':2}");

    assertThat(run("FROM t; COMMIT; SHOW BACKLOG FROM t")).startsWith("[[1,");
  }

  @Test
  void shouldChangeATypeBesideACompaction() {
    run("INSERT INTO t VALUES (2, 7); BEGIN; " + RETYPE);
    local.run("OPTIMIZE TABLE t");

    run("COMMIT");

    assertThat(rows()).isEqualTo("[[1,1],[2,7]]");
  }

  @Test
  void shouldDropButNotSwapATableWhoseBacklogFails() throws Exception {
    run("ALTER TABLE t SET (stream_cluster = 'missing'); BEGIN; " + REBUILD);
    send("{'id':2,'v':7}");

    assertConflict();
    assertThatThrownBy(() -> run("TRUNCATE t")).hasMessageContaining("cannot be applied");
    assertThat(run("CREATE TABLE u AS FROM t")).isEqualTo("[[1]]");
    run(
        "BEGIN; DROP TABLE t; COMMIT; UNDROP TABLE t; ALTER TABLE t SET (stream_cluster = ''); DELETE FROM t WHERE id = 1");
    assertThat(rows()).isEqualTo("[[2,7]]");
  }

  @Test
  void shouldRecordALoadOnlyWhileTheTableHasItsRows(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("day.csv"), "id,v\n2,7\n");
    Callable<String> load = () -> run("COPY t FROM '" + local.upload(file) + "' (LOAD_ID 'day')");
    String before = "RESTORE TABLE t TO VERSION " + table().currentSnapshot().snapshotId();
    load.call();
    String after = "RESTORE TABLE t TO VERSION " + table().currentSnapshot().snapshotId();

    for (String removal :
        List.of(
            before,
            "TRUNCATE t",
            "BEGIN; TRUNCATE t; COMMIT",
            "CREATE OR REPLACE TABLE t (id INT, v INT)",
            before.replace(
                    "RESTORE TABLE t TO VERSION",
                    "CREATE OR REPLACE TABLE t AS FROM t AT (VERSION =>")
                + ")")) {
      run(removal);
      assertThat(load.call()).as(removal).isEqualTo("[[1]]");
    }
    for (String retention :
        List.of("TRUNCATE t; " + after, "CREATE OR REPLACE TABLE t AS FROM t")) {
      run(retention);
      assertThat(load.call()).as(retention).isEqualTo("[[0]]");
    }
  }

  private void assertConflict() {
    assertThatThrownBy(() -> run("COMMIT"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(ErrorCode.COMMIT_CONFLICT));
  }

  private static Table table() {
    return local.node().metaNode().catalog("default").loadTable(TableIdentifier.of("default", "t"));
  }

  private static void send(String... rows) throws InterruptedException {
    TestingLog.of(local.node().streams(), local.node().metaNode().catalog("default"), "t")
        .append(rows);
  }

  private String rows() {
    return run("FROM t ORDER BY id");
  }

  /** Runs statements in the test's session, and returns the last result without quotes. */
  private String run(String statements) {
    String result = "";
    for (String sql : statements.split("; ", -1)) {
      QueryRequest request = QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CONSOLE));
      if (sql.equals("COMMIT")) {
        caller = caller.withTransaction(null);
      }
      result =
          TestingQueryRunner.json(local.node().engine().gateway().run(request)).replace("\"", "");
      if (sql.equals("BEGIN")) {
        caller = caller.withTransaction(result.substring(2, result.length() - 2));
      }
    }
    return result;
  }
}
