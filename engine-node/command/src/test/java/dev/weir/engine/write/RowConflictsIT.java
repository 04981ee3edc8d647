package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writes that overlap with other commits, in fixed interleavings and under contention. */
class RowConflictsIT {
  @TempDir static Path folder;
  private static TestingStatements db;

  @BeforeAll
  static void open() throws IOException {
    db = new TestingStatements(folder);
  }

  @AfterAll
  static void close() throws IOException {
    db.close();
  }

  /** Creates rows 0 to 99 with n = 0, in two files. */
  private static void create(String key, int version) throws InterruptedException {
    db.run("DROP TABLE IF EXISTS t");
    db.run(
        "CREATE TABLE t (id INTEGER %s, n INTEGER) WITH (format_version = %d)"
            .formatted(key, version));
    db.run("INSERT INTO t SELECT range, 0 FROM range(50)");
    db.run("INSERT INTO t SELECT range, 0 FROM range(50, 100)");
  }

  private static void runAll(String statements) {
    try {
      for (String sql : statements.split(";", -1)) {
        db.run(sql);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Commits other statements after a statement has read the table. Returns how often it ran. */
  private static int runOvertaken(String sql, String others) throws InterruptedException {
    AtomicInteger runs = new AtomicInteger();
    db.run(
        sql,
        new CommandRunner.Progress() {
          @Override
          public void report(long rows, long bytes, double percent) {}

          @Override
          public void reportLineage(Derivation target, List<Derivation> views) {
            if (runs.incrementAndGet() == 1) {
              runAll(others);
            }
          }
        });
    return runs.get();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE t SET n = n + 1 WHERE id = 1 | UPDATE t SET n = n + 10 WHERE id = 2 | 1 | 100,11
          UPDATE t SET n = n + 1 WHERE id = 1 | UPDATE t SET n = n + 10 WHERE id = 1 | 2 | 100,11
          UPDATE t SET n = n + 1 WHERE id = 1 | DELETE FROM t WHERE id = 1 | 2 | 99,0
          UPDATE t SET n = n + 1 WHERE id = 1 | OPTIMIZE TABLE t | 1 | 100,1
          UPDATE t SET n = n + 1 WHERE id = 1 | DELETE FROM t WHERE id > 9 | 1 | 10,1
          UPDATE t SET n = n + 1 WHERE id < 30 | DELETE FROM t WHERE id = 40 | 1 | 99,30
          UPDATE t SET n = n + 1 WHERE id = 1 | UPDATE t SET n = 10 WHERE id = 1; OPTIMIZE TABLE t | 2 | 100,11
          UPDATE t SET n = n + 1 WHERE id = 1 | TRUNCATE t | 2 | 0,null
          UPDATE t SET n = n + 1 WHERE id = 1 | ALTER TABLE t ADD COLUMN x INTEGER | 2 | 100,1
          DELETE FROM t WHERE id = 1 | INSERT INTO t VALUES (200, 5) | 1 | 100,5
          INSERT INTO t VALUES (200, 5) | ALTER TABLE t ADD COLUMN x INTEGER; OPTIMIZE TABLE t | 1 | 101,5
          """)
  void shouldRunAgainOnlyAfterAChangeToTheSameRow(
      String sql, String others, int runs, String totals) throws Exception {
    for (Map.Entry<String, Integer> kind : List.of(Map.entry("PRIMARY KEY", 2), Map.entry("", 3))) {
      create(kind.getKey(), kind.getValue());

      assertThat(runOvertaken(sql, others)).as("%s", kind).isEqualTo(runs);

      assertThat(db.rows("SELECT count(*), sum(n) FROM t")).as("%s", kind).containsExactly(totals);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INSERT OR REPLACE INTO t VALUES (1, 1), (200, 1) | INSERT OR REPLACE INTO t VALUES (1, 10), (200, 10) | 1 | 101,2
          INSERT OR REPLACE INTO t (id) VALUES (1) | UPDATE t SET n = 10 WHERE id = 1 | 2 | 100,10
          INSERT OR REPLACE INTO t (id) VALUES (200) | INSERT INTO t VALUES (200, 10) | 2 | 101,10
          INSERT OR REPLACE INTO t VALUES (1, 1) | OPTIMIZE TABLE t | 1 | 100,1
          INSERT INTO t VALUES (200, 1) ON CONFLICT DO UPDATE SET n = n + 1 | INSERT INTO t VALUES (200, 10) | 2 | 101,11
          INSERT INTO t VALUES (200, 1), (1, 1) ON CONFLICT DO UPDATE SET n = n + 1 | INSERT INTO t VALUES (150, 10) | 1 | 102,12
          INSERT INTO t VALUES (200, 1) ON CONFLICT DO NOTHING | INSERT INTO t VALUES (200, 10) | 2 | 101,10
          """)
  void shouldKeepKeysUniqueInUpserts(String sql, String others, int runs, String totals)
      throws Exception {
    create("PRIMARY KEY", 2);

    assertThat(runOvertaken(sql, others)).isEqualTo(runs);

    assertThat(db.rows("SELECT count(*), sum(n) FROM t")).containsExactly(totals);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INSERT INTO t SELECT 200, 1 WHERE NOT EXISTS (FROM t WHERE id = 200) | 101,10
          INSERT INTO t SELECT 300, n FROM highest | 102,20
          MERGE INTO t USING (SELECT 200 AS k) ON id = k WHEN NOT MATCHED THEN INSERT VALUES (k, 1) | 101,10
          UPDATE t SET n = (FROM highest) WHERE id = 1 | 101,20
          DELETE FROM t WHERE id = (SELECT max(id) FROM t) | 100,0
          CREATE OR REPLACE TABLE T PRIMARY KEY (id) AS SELECT id, n * 2 AS n FROM t | 101,20
          """)
  void shouldRunAgainAfterAnyChangeToATargetThatItReads(String sql, String totals)
      throws Exception {
    create("", 3);
    db.run("CREATE OR REPLACE VIEW highest AS SELECT max(n) AS n FROM t");

    assertThat(runOvertaken(sql, "INSERT INTO t VALUES (200, 10)")).isEqualTo(2);
    assertThat(db.rows("SELECT count(*), sum(n) FROM t")).containsExactly(totals);
    assertThat(runOvertaken(sql, "OPTIMIZE TABLE t")).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          t.id = s.k | 1
          k = id AND (n >= 0 OR n IS NULL) | 1
          t.id + 100 = s.k | 2
          t.id != s.k AND t.n = 10 | 2
          NOT t.id = s.k AND t.n = 10 | 2
          t.id = s.other | 2
          """)
  void shouldRepeatAMergeUnlessItJoinsOnTheInsertedKey(String condition, int runs)
      throws Exception {
    create("PRIMARY KEY", 2);
    String merge =
        "MERGE INTO t USING (SELECT 300 AS k, 200 AS other) s, (SELECT 1 AS k) x ON "
            + condition
            + " WHEN NOT MATCHED THEN INSERT VALUES (k, 1)";

    assertThat(runOvertaken(merge, "INSERT INTO t VALUES (200, 10)")).isEqualTo(runs);
    assertThat(db.rows("SELECT id FROM t WHERE id = 300")).hasSize(2 - runs);
  }

  @Test
  void shouldNameAListOfMergeSourcesByItsFirstAlias() throws Exception {
    create("PRIMARY KEY", 2);
    String merge =
        "MERGE INTO t USING (SELECT 200 AS %s), (SELECT 300 AS k) s ON t.id = s.k"
            + " WHEN NOT MATCHED THEN INSERT VALUES (s.k, 1)";

    assertThatThrownBy(() -> db.run(merge.formatted("K")))
        .hasMessageContaining("cannot repeat a column name");
    db.run(merge.formatted("other"));

    assertThat(db.rows("SELECT id FROM t WHERE id >= 200")).isEqualTo(db.rows("SELECT 300"));
  }

  @Test
  void shouldNotInsertIntoAColumnThatWasReplaced() throws Exception {
    create("", 2);

    WeirExceptionAssert.by(
            () ->
                runOvertaken(
                    "INSERT INTO t VALUES (200, 1)",
                    "CREATE OR REPLACE TABLE t AS SELECT id, n AS m FROM t"))
        .has(ErrorCode.COMMIT_CONFLICT);
  }

  @Test
  void shouldReportAStatusIfTheTableToCreateExists() throws Exception {
    create("", 2);

    var result = db.run("CREATE TABLE IF NOT EXISTS t AS SELECT 1 AS id");

    assertThat(result.columns().getFirst().name()).isEqualTo("status");
    assertThat(result.rows()).containsExactly(List.of("table default.t already exists"));
  }

  @Test
  void shouldFollowTheIsolationLevelOfTheTable() throws Exception {
    create("PRIMARY KEY", 2);
    db.run("ALTER TABLE t SET ('write.update.isolation-level' = 'serializable')");

    assertThat(runOvertaken("UPDATE t SET n = 1", "INSERT INTO t VALUES (200, 10)")).isEqualTo(2);
    assertThat(
            runOvertaken(
                "MERGE INTO t USING (SELECT 300 AS k) ON id = k WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k, 1)",
                "DELETE FROM t WHERE id = 0"))
        .isEqualTo(1);
    assertThat(db.rows("SELECT count(*), sum(n) FROM t")).containsExactly("101,101");
    for (String option :
        List.of("'write.merge.isolation-level' = 'none'", "'write.isolation-level' = 'snapshot'")) {
      WeirExceptionAssert.by(() -> db.run("ALTER TABLE t SET (" + option + ")"))
          .has(ErrorCode.BAD_REQUEST);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"INSERT INTO t VALUES (200, 1)", "UPDATE t SET id = 200 WHERE id = 1"})
  void shouldRefuseAKeyThatAnotherWriterAddedFirst(String sql) throws Exception {
    create("PRIMARY KEY", 2);

    WeirExceptionAssert.by(() -> runOvertaken(sql, "INSERT INTO t VALUES (200, 10)"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);

    assertThat(db.rows("SELECT count(*), sum(n) FROM t")).containsExactly("101,10");
  }

  @ParameterizedTest
  @CsvSource({"PRIMARY KEY, 2, 5, 2", "PRIMARY KEY, 3, 5, 2", "'', 2, 2, 1"})
  void shouldCarryConcurrentChangesThroughACompaction(
      String key, int version, long replaced, long written) throws Exception {
    create(key, version);
    ObjectStore store = db.engine().warehouse().store();
    AtomicBoolean first = new AtomicBoolean(true);
    ObjectStore overtaken =
        (ObjectStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("moveFile") && first.getAndSet(false)) {
                    // A position delete in the first file, and a rewrite of the second.
                    runAll("UPDATE t SET n = 7 WHERE id = 1; DELETE FROM t WHERE id >= 80");
                  }
                  return method.invoke(store, arguments);
                });

    try (TestingStatements other = db.otherProcess(overtaken)) {
      // With a key, the result overlaps the two concurrent files, and a second merge follows.
      assertThat(other.run("OPTIMIZE TABLE t").rows().getFirst()).startsWith(replaced, written);
    }

    assertThat(db.rows("SELECT count(*), count(DISTINCT id), sum(n) FROM t"))
        .containsExactly("80,80,7");
  }

  @Test
  void shouldLoseNoUpdateOfEightWritersInTwoProcessesBesideCompaction() throws Exception {
    create("PRIMARY KEY", 2);
    try (TestingStatements other = db.otherProcess(db.engine().warehouse().store());
        ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> writers = new ArrayList<>();
      for (int writer = 0; writer < 8; writer++) {
        TestingStatements process = writer % 2 == 0 ? db : other;
        int own = 1 + writer * 12;
        writers.add(
            threads.submit(
                () -> {
                  for (int i = 0; i < 2; i++) {
                    process.run("UPDATE t SET n = n + 1 WHERE id = " + own);
                  }
                  return process.run("UPDATE t SET n = n + 1 WHERE id = 0");
                }));
      }
      long compacted = 0;
      while (!writers.stream().allMatch(Future::isDone)) {
        compacted += ((Number) db.run("OPTIMIZE TABLE t").rows().getFirst().getFirst()).longValue();
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
      assertThat(compacted).isPositive();
    }

    assertThat(db.rows("SELECT n, count(*) FROM t GROUP BY n ORDER BY n"))
        .containsExactly("0,91", "2,8", "8,1");
  }
}
