package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.storage.iceberg.RowExpiration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests changing the type and nullability of a column, and RESTORE TABLE. */
class AlterColumnIT {
  private static final Caller CLERK = TestingCallers.user("default", "bob", "Bob");

  @TempDir Path folder;
  private TestingStatements db;

  @BeforeEach
  void open() throws IOException {
    db = new TestingStatements(folder);
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  private long snapshot() {
    return db.table("t").currentSnapshot().snapshotId();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "PARTITION BY (bucket(2, id), truncate(100000, d))", "PARTITION BY (k)"})
  void shouldReadOldAndNewFilesAfterWidening(String partitioning) throws Exception {
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, k INT, f FLOAT, d DECIMAL(6,2), s STRUCT(a INT, l FLOAT[])) "
            + partitioning);
    db.run(
        "INSERT INTO t SELECT range, range % 2, 0.5, range - 50.25, {'a': range, 'l': [1.5]} FROM range(100)");
    db.run("DELETE FROM t WHERE id = 99");
    long before = snapshot();

    db.run("ALTER TABLE t ALTER COLUMN id TYPE BIGINT");
    db.run("ALTER TABLE t ALTER COLUMN k TYPE BIGINT");
    db.run("ALTER TABLE t ALTER f SET DATA TYPE DOUBLE");
    db.run("ALTER TABLE t ALTER d TYPE DECIMAL(30,2)");
    db.run("ALTER TABLE t ALTER s TYPE STRUCT(a BIGINT, l DOUBLE[])");
    WeirExceptionAssert.by(() -> db.run("INSERT INTO t (id) VALUES (7)"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);
    db.run(
        "INSERT INTO t VALUES (5000000000, 1, 1e300, 123456789012345678901.25, {'a': 6000000000, 'l': [1e300]})");
    db.run("UPDATE t SET id = 7000000000 WHERE id = 3");
    db.run("INSERT OR REPLACE INTO t VALUES (4, 0, 0.25, 0, {'a': 4, 'l': []})");

    for (int pass = 0; pass < 3; pass++) {
      db.engine().hot().setEnabled(pass == 1);
      assertThat(db.rows("SELECT count(*), sum(id), sum(s.a), count(*) FILTER (f = 0.5) FROM t"))
          .containsExactly("100,12000004848,6000004851,98");
      assertThat(db.rows("SELECT id FROM t WHERE id > 4000000000 ORDER BY id"))
          .containsExactly("5000000000", "7000000000");
      assertThat(db.rows("SELECT id FROM t WHERE d = -50.25 AND k = 0")).containsExactly("0");
      assertThat(db.rows("SELECT d FROM t WHERE f > 1e100"))
          .containsExactly("123456789012345678901.25");
      if (pass == 1) {
        db.run("OPTIMIZE TABLE t");
      }
    }
    assertThat(db.rows("SELECT typeof(id), d FROM t AT (VERSION => " + before + ") WHERE id = 3"))
        .containsExactly("INTEGER,-47.25");
    db.run("RESTORE TABLE t TO VERSION " + before);
    assertThat(db.rows("SELECT typeof(id), d FROM t WHERE id = 3"))
        .containsExactly("BIGINT,-47.25");
  }

  @Test
  void shouldRejectLimitedAndNestedTypesWithoutUsing() throws Exception {
    db.run(
        "CREATE TABLE t (i INT, b BIGINT, d DECIMAL(6,2), v VARCHAR, m MAP(INT, INT), s STRUCT(a INT))");
    for (String change :
        List.of(
            "i TYPE SMALLINT",
            "v TYPE VARCHAR(3)",
            "m TYPE MAP(BIGINT, INT)",
            "s TYPE STRUCT(b BIGINT)",
            "s TYPE INT",
            "i TYPE INT[]")) {
      WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ALTER " + change))
          .has(ErrorCode.TYPE_MISMATCH)
          .hints("add a column");
    }
    db.run("ALTER TABLE t ALTER v TYPE TEXT");
    assertThat(db.table("t").schemas()).hasSize(1);
  }

  @Test
  void shouldVerifyAllRowsBeforeSettingNotNull() throws Exception {
    db.run(
        "CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id, nullif(range, 77) AS n FROM range(100)");
    db.run("ALTER TABLE t ADD COLUMN later INT");
    restrictClerk(Policy.newBuilder().addRowFilters("id < 10"));

    WeirExceptionAssert.by(() -> db.runAs(CLERK, "ALTER TABLE t ALTER n SET NOT NULL"))
        .has(ErrorCode.NULL_NOT_ALLOWED);
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ALTER later SET NOT NULL"))
        .has(ErrorCode.NULL_NOT_ALLOWED);
    db.run("DELETE FROM t WHERE n IS NULL");
    db.run("ALTER TABLE t ALTER n SET NOT NULL");
    WeirExceptionAssert.by(() -> db.run("INSERT INTO t (id) VALUES (200)"))
        .has(ErrorCode.NULL_NOT_ALLOWED);
    db.run("UPDATE t SET later = 1 WHERE id < 50");
    assertThat(db.rows("SELECT count(n), count(*) FROM t")).containsExactly("99,99");

    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ALTER id DROP NOT NULL"))
        .hasText("primary key");
    db.run("ALTER TABLE t ALTER n DROP NOT NULL");
    db.run("INSERT INTO t (id) VALUES (200)");
    assertThat(db.rows("SELECT id FROM t WHERE n IS NULL")).containsExactly("200");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER n SET NOT NULL",
        "ADD COLUMN x INT DEFAULT 1",
        "ADD COLUMN x INT NOT NULL",
        "ALTER n TYPE VARCHAR"
      })
  void shouldRejectRowsThatWerePreparedBeforeTheChange(String change) throws Exception {
    db.run("CREATE TABLE t (id INT, n INT)");
    db.run("INSERT INTO t VALUES (1, NULL)");
    DataFile prepared =
        StoredFiles.all(db.table("t"), db.table("t").currentSnapshot()).getFirst().file();
    db.run("TRUNCATE t");
    Table writer =
        VerifiedCommits.load(
            caller -> db.engine().warehouse().meta().catalog(),
            TableIdentifier.of("default", "t"),
            TestingStatements.context(TestingStatements.ADMIN, ""));

    db.run("ALTER TABLE t " + change);

    WeirExceptionAssert.by(() -> writer.newAppend().appendFile(prepared).commit())
        .has(ErrorCode.COMMIT_CONFLICT)
        .hasText("while the statement was running");
    assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("0");
  }

  @Test
  void shouldRestoreInEverySpellingAndKeepTheHistory() throws Exception {
    db.run("CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id FROM range(100)");
    db.run("DELETE FROM t WHERE id = 1");
    long first = snapshot();
    db.run("DELETE FROM t WHERE id > 9");
    long second = snapshot();
    String time =
        Instant.ofEpochMilli(db.table("t").currentSnapshot().timestampMillis() - 1).toString();

    for (String target :
        List.of(
            "TO TIMESTAMP AS OF '@'",
            "TO '@'",
            "AT (TIMESTAMP => TIMESTAMP '@')",
            "TO #",
            "TO VERSION #",
            "TO SNAPSHOT #",
            "VERSION AS OF #",
            "TO AS OF VERSION '#'",
            "AT (VERSION => #)")) {
      db.run("RESTORE TABLE t " + target.replace("#", "" + first).replace("@", time));
      assertThat(db.rows("SELECT count(*) FROM t")).as(target).containsExactly("99");
      db.run("RESTORE t TO VERSION " + second);
      assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("9");
    }

    db.run("RESTORE TABLE t TO VERSION " + first);
    WeirExceptionAssert.by(() -> db.run("INSERT INTO t VALUES (50)"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);
    db.run("INSERT INTO t VALUES (1)");
    db.run("DELETE FROM t WHERE id = 2");
    assertThat(db.rows("SELECT count(*), sum(id) FROM t")).containsExactly("99,4948");
    assertThat(db.rows("SELECT count(*) FROM t AT (VERSION => " + second + ")"))
        .containsExactly("9");
    WeirExceptionAssert.by(() -> db.run("RESTORE TABLE t TO VERSION 5"))
        .has(ErrorCode.VALUE_ERROR)
        .hints("earliest");
    WeirExceptionAssert.by(() -> db.run("RESTORE TABLE t TO TIMESTAMP 'noon'"))
        .has(ErrorCode.VALUE_ERROR);
  }

  @Test
  void shouldNotRestoreRowsThatViolateThePresentDefinition() throws Exception {
    db.run("CREATE TABLE t AS FROM (VALUES (1, NULL, 'x'), (1, 2, 'y')) v(id, n, old)");
    String restore = "RESTORE TABLE t TO VERSION " + snapshot();
    db.run("UPDATE t SET n = 0 WHERE n IS NULL");
    db.run("ALTER TABLE t ALTER n SET NOT NULL");
    WeirExceptionAssert.by(() -> db.run(restore))
        .has(ErrorCode.NULL_NOT_ALLOWED)
        .hints("DROP NOT NULL");

    db.run("ALTER TABLE t ALTER n DROP NOT NULL");
    db.run("ALTER TABLE t DROP COLUMN old");
    db.run("ALTER TABLE t ADD COLUMN state INT DEFAULT 1");
    assertThat(db.warningsOf(restore))
        .satisfiesExactly(
            added -> assertThat(added).contains("NULL", "state"),
            dropped -> assertThat(dropped).contains("dropped", "old"));

    db.run("CREATE OR REPLACE TABLE t (id INT PRIMARY KEY)");
    WeirExceptionAssert.by(() -> db.run(restore))
        .has(ErrorCode.TYPE_MISMATCH)
        .hasText("primary key");
    db.run("CREATE OR REPLACE TABLE t (id DATE)");
    WeirExceptionAssert.by(() -> db.run(restore))
        .has(ErrorCode.TYPE_MISMATCH)
        .hasText("id was INTEGER");
  }

  @Test
  void shouldRestoreColumnsThatWereDroppedOrReplaced() throws Exception {
    db.run("CREATE TABLE t AS SELECT 1 AS id, 'x' AS a, 5 AS b");
    long first = snapshot();
    db.run("ALTER TABLE t DROP COLUMN a, DROP COLUMN b, ADD COLUMN b VARCHAR");
    db.run("UPDATE t SET b = 'new'");
    long second = snapshot();

    db.run("RESTORE TABLE t TO VERSION " + first);
    assertThat(db.rows("FROM t")).containsExactly("1,x,5");
    db.run("RESTORE TABLE t TO VERSION " + second);
    assertThat(db.rows("SELECT id, b FROM t")).containsExactly("1,new");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"INT[] | []", "STRUCT(a INT) | {a: NULL}", "MAP(INT, INT) | MAP {1: NULL}"})
  void shouldEnforceNotNullOnNestedColumns(String type, String value) throws Exception {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, v %s NOT NULL, w %s)".formatted(type, type));
    db.run("INSERT INTO t (id, v) VALUES (1, " + value + ")");

    for (String sql :
        List.of(
            "INSERT INTO t (id) VALUES (2)",
            "INSERT OR REPLACE INTO t (id) VALUES (1), (2)",
            "INSERT INTO t FROM t ON CONFLICT DO UPDATE SET v = NULL",
            "UPDATE t SET v = w",
            "MERGE INTO t USING (SELECT 1 AS k) ON id = k WHEN MATCHED THEN UPDATE SET v = NULL",
            "ALTER TABLE t ALTER w SET NOT NULL",
            "ALTER TABLE t ADD COLUMN x " + type + " NOT NULL DEFAULT NULL")) {
      WeirExceptionAssert.by(() -> db.run(sql)).has(ErrorCode.NULL_NOT_ALLOWED);
    }
    db.run("UPDATE t SET w = v");
    db.run("ALTER TABLE t ALTER w SET NOT NULL");
  }

  @Test
  void shouldEnforceRequiredFieldsThatAnotherEngineDeclared() throws Exception {
    db.run("CREATE TABLE t (l STRUCT(a INT)[])");
    db.table("t").updateSchema().allowIncompatibleChanges().requireColumn("l.element.a").commit();

    db.run("INSERT INTO t VALUES (NULL), ([NULL, {a: 1}])");
    WeirExceptionAssert.by(() -> db.run("INSERT INTO t VALUES ([{a: NULL}])"))
        .has(ErrorCode.NULL_NOT_ALLOWED);
  }

  @Test
  void shouldNotRestoreForARestrictedCaller() throws Exception {
    db.run("CREATE TABLE t AS SELECT 1 AS id");
    String restore = "RESTORE TABLE t TO VERSION " + snapshot();

    restrictClerk(Policy.newBuilder().addRowFilters("id > 1"));
    WeirExceptionAssert.by(() -> db.runAs(CLERK, restore))
        .has(ErrorCode.PERMISSION_DENIED)
        .hasText("row filter");
    restrictClerk(Policy.newBuilder().putColumnMasks("id", "0"));
    WeirExceptionAssert.by(() -> db.runAs(CLERK, restore))
        .has(ErrorCode.PERMISSION_DENIED)
        .hasText("mask");
    db.engine()
        .warehouse()
        .meta()
        .grant("bob", "default.t", Policy.newBuilder().addPrivileges(Privilege.SELECT).build());
    WeirExceptionAssert.by(() -> db.runAs(CLERK, restore))
        .has(ErrorCode.PERMISSION_DENIED)
        .hasText("INSERT");
  }

  @Test
  void shouldKeepTheRowRetentionAttachedToItsColumn() throws Exception {
    db.run(
        "CREATE TABLE t (id INT, day DATE) WITH (row_retention_column = 'day', row_retention_days = 3)");
    db.run("ALTER TABLE t RENAME day TO seen");

    assertThat(db.table("t").properties()).containsEntry(RowExpiration.COLUMN, "seen");
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t DROP COLUMN seen")).has(ErrorCode.IN_USE);
  }

  private void restrictClerk(Policy.Builder policy) {
    policy.addAllPrivileges(
        List.of(
            Privilege.SELECT,
            Privilege.INSERT,
            Privilege.UPDATE,
            Privilege.DELETE,
            Privilege.ALTER));
    db.engine().warehouse().meta().grant("bob", "default.t", policy.build());
  }
}
