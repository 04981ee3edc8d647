package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.analyzer.command.CommandResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests INSERT … ON CONFLICT. */
class UpsertIT {
  @TempDir static Path folder;
  private static TestingStatements db;

  @BeforeAll
  static void start() throws Exception {
    db = new TestingStatements(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    db.close();
  }

  @Test
  void shouldUpdateExistingRowsAndInsertNewOnes() throws Exception {
    db.run(
        "CREATE TABLE hits (page VARCHAR, day DATE, n BIGINT, note VARCHAR, PRIMARY KEY (page,"
            + " day))");
    db.run("INSERT INTO hits VALUES ('a', '2026-01-01', 10, 'old'), ('b', '2026-01-01', 5, NULL)");
    long before = snapshots("hits");

    CommandResult result =
        db.run(
            "INSERT INTO hits (day, page, n) VALUES ('2026-01-01', 'a', ?), ('2026-01-02', 'a', 7)"
                + " ON CONFLICT (page, day) DO UPDATE SET n = n + excluded.n, note = hits.note ||"
                + " '!'",
            3L);

    assertThat(result.affectedRows()).isEqualTo(2);
    assertThat(snapshots("hits")).isEqualTo(before + 1);
    assertThat(db.rows("SELECT * FROM hits ORDER BY ALL"))
        .containsExactly("a,2026-01-01,13,old!", "a,2026-01-02,7,null", "b,2026-01-01,5,null");
  }

  @Test
  void shouldUpdateOnlyRowsThatMatchTheCondition() throws Exception {
    db.run("CREATE TABLE best (id INTEGER PRIMARY KEY, score DOUBLE)");
    db.run("INSERT INTO best VALUES (1, 5.5), (2, 9)");

    db.run(
        "INSERT INTO best AS b SELECT x, 7 FROM range(1, 4) r(x)"
            + " ON CONFLICT DO UPDATE SET score = excluded.score WHERE b.score < excluded.score;");

    assertThat(db.rows("SELECT * FROM best ORDER BY id"))
        .containsExactly("1,7.0", "2,9.0", "3,7.0");
  }

  @Test
  void shouldLeaveExistingRowsUnchanged() throws Exception {
    db.run("CREATE TABLE kept (id BIGINT PRIMARY KEY, s VARCHAR)");
    assertThat(db.run("INSERT INTO kept VALUES (1, 'a') ON CONFLICT DO NOTHING").affectedRows())
        .isEqualTo(1);

    CommandResult result =
        db.run("INSERT INTO kept VALUES (1, 'x'), (2, 'b'), (2, 'c') ON CONFLICT (id) DO NOTHING");

    assertThat(result.affectedRows()).isEqualTo(1);
    assertThat(db.run("INSERT OR IGNORE INTO kept VALUES (1, 'y')").affectedRows()).isZero();
    assertThat(db.rows("SELECT * FROM kept ORDER BY id")).containsExactly("1,a", "2,b");
  }

  @Test
  void shouldNotLoseConcurrentUpdates() throws Exception {
    db.run("CREATE TABLE counter (id INTEGER PRIMARY KEY, n BIGINT)");
    String sql = "INSERT INTO counter VALUES (1, 1) ON CONFLICT DO UPDATE SET n = n + 1";
    Callable<Long> add = () -> db.run(sql).affectedRows();

    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (Future<Long> done :
          threads.invokeAll(IntStream.range(0, 6).mapToObj(i -> add).toList())) {
        assertThat(done.get()).isEqualTo(1);
      }
    }

    assertThat(db.rows("SELECT n FROM counter")).containsExactly("6");
  }

  @Test
  void shouldRejectUnsupportedConflictClauses() throws Exception {
    db.run("CREATE TABLE strict (id INTEGER PRIMARY KEY, s VARCHAR)");
    String insert = "INSERT INTO strict VALUES (1, 'a') ON CONFLICT ";
    for (String end :
        List.of("(s) DO NOTHING", "DO UPDATE SET id = 2", "ON CONSTRAINT x DO NOTHING")) {
      WeirExceptionAssert.by(() -> db.run(insert + end)).has(ErrorCode.STATEMENT_NOT_SUPPORTED);
    }
    WeirExceptionAssert.by(() -> db.run(insert + "DO UPDATE SET nope = 1"))
        .has(ErrorCode.COLUMN_NOT_FOUND);
    WeirExceptionAssert.by(() -> db.run("INSERT INTO strict VALUES (1) ON CONFLICT DO NOTHING"))
        .has(ErrorCode.TYPE_MISMATCH);
    WeirExceptionAssert.by(
            () ->
                db.run(
                    "INSERT INTO strict VALUES (1, 'a'), (1, 'b')"
                        + " ON CONFLICT DO UPDATE SET s = excluded.s"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);
    assertThat(db.rows("SELECT * FROM strict")).isEmpty();
  }

  private static long snapshots(String table) {
    return db.table(table).history().size();
  }
}
