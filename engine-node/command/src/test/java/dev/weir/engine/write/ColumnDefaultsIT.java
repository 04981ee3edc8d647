package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests column defaults in DDL and in every kind of write. */
class ColumnDefaultsIT {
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

  @Test
  void shouldApplyDefaultsToInsertsUpsertsAndLoads() throws Exception {
    db.run(
        """
        CREATE TABLE t (id INT, n INT DEFAULT -2 * (1 + 2) NOT NULL, s VARCHAR NOT NULL DEFAULT 'a, ''b'')' COMMENT 'c',
          none INT DEFAULT NULL NULL, l INT[] DEFAULT [1, 2], f BOOLEAN DEFAULT CASE WHEN 1 IS NOT NULL THEN true ELSE NULL END,
          CONSTRAINT pk PRIMARY KEY (id))""");
    db.run("ALTER TABLE t RENAME COLUMN n TO m");
    Path file = Files.writeString(db.imports().resolve("ids.csv"), "id\n4\n");

    db.run("INSERT INTO t (id) VALUES (1)");
    db.run("INSERT INTO t (id) VALUES (1), (2) ON CONFLICT DO NOTHING");
    db.run("INSERT OR REPLACE INTO t (id) VALUES (3)");
    db.run("COPY t FROM '" + file + "'");

    assertThat(db.rows("SELECT count(*), m, s, none IS NULL, l::VARCHAR, f FROM t GROUP BY ALL"))
        .containsExactly("4,-6,a, 'b'),true,[1, 2],true");
    assertThat(db.run("DESCRIBE t").rows().get(1))
        .containsExactly("m", "INTEGER", false, false, null, "-2 * (1 + 2)");
    assertThat(
            db.rows(
                "SELECT column_default FROM information_schema.columns WHERE column_name = 's'"))
        .containsExactly("'a, ''b'')'");
    String statement = (String) db.run("SHOW CREATE TABLE t").rows().getFirst().get(1);
    db.run(statement.replace("default.t", "u"));
    assertThat(db.run("DESCRIBE u").rows()).isEqualTo(db.run("DESCRIBE t").rows());
  }

  @Test
  void shouldEvaluateAVolatileDefaultForEachRow() throws Exception {
    db.run(
        "CREATE TABLE t (id UUID DEFAULT uuid() PRIMARY KEY, n INT, seen TIMESTAMPTZ DEFAULT current_timestamp)");
    Path file = Files.writeString(db.imports().resolve("n.csv"), "n\n1\n2\n");

    db.run("INSERT INTO t (n) SELECT * FROM range(100)");
    db.run("COPY t FROM '" + file + "'");
    db.run("ALTER TABLE t ADD COLUMN other UUID DEFAULT uuid()");

    assertThat(db.rows("SELECT count(DISTINCT id), count(seen), count(DISTINCT other) FROM t"))
        .containsExactly("102,102,102");
  }

  @Test
  void shouldChangeDefaultsOnlyForLaterRows() throws Exception {
    db.run("CREATE TABLE t (id INT, a INT DEFAULT 1, b INT DEFAULT 2)");
    db.run("INSERT INTO t (id) VALUES (1)");
    db.run("ALTER TABLE t ALTER a SET DEFAULT 10");
    db.run("ALTER TABLE t ALTER COLUMN b DROP DEFAULT");
    db.run("INSERT INTO t (id) VALUES (2)");
    assertThat(db.rows("SELECT id, a, coalesce(b, 0) FROM t ORDER BY id"))
        .containsExactly("1,1,2", "2,10,0");

    db.run("CREATE OR REPLACE TABLE t (c INT DEFAULT 3, a INT, id INT)");
    db.run("INSERT INTO t (id) VALUES (3)");
    assertThat(db.rows("SELECT c, a IS NULL FROM t")).containsExactly("3,true");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldStoreTheDefaultOfANewColumnInExistingRows(int format) throws Exception {
    db.run(
        "CREATE TABLE t PRIMARY KEY (id) PARTITION BY (bucket(3, id)) WITH (format_version = "
            + format
            + ") AS SELECT range AS id FROM range(300)");
    db.run("DELETE FROM t WHERE id IN (5, 6)");
    long before = db.table("t").currentSnapshot().snapshotId();

    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ADD COLUMN x INT NOT NULL"))
        .has(ErrorCode.NULL_NOT_ALLOWED)
        .hints("DEFAULT");
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ADD COLUMN x INT NOT NULL DEFAULT NULL"))
        .has(ErrorCode.NULL_NOT_ALLOWED);
    db.run("ALTER TABLE t ADD COLUMN state VARCHAR NOT NULL DEFAULT 'new'");
    db.run("ALTER TABLE t ADD COLUMN p STRUCT(x INT) DEFAULT {'x': 4}");
    db.run("ALTER TABLE t ALTER state DROP DEFAULT");

    assertThat(db.rows("SELECT count(*), sum(id), state, p.x FROM t GROUP BY ALL"))
        .containsExactly("298,44839,new,4");
    assertThat(db.table("t").currentSnapshot().summary()).containsEntry("total-delete-files", "0");
    assertThat(db.table("t").schema().findField("state").isRequired()).isTrue();
    assertThat(db.rows("SELECT * FROM t AT (VERSION => " + before + ") WHERE id = 7"))
        .containsExactly("7");
  }

  @Test
  void shouldRejectDefaultsThatAreNotSelfContainedValues() throws Exception {
    db.run("CREATE TABLE t (id INT, n INT)");
    Map<String, ErrorCode> invalid =
        Map.of(
            "id + 1", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "(SELECT 1)", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "count(*)", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "unnest([1, 2])", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "row_number() OVER ()", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "len(current_user)", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "?", ErrorCode.STATEMENT_NOT_SUPPORTED,
            "len(current_setting('threads'))", ErrorCode.FUNCTION_NOT_ALLOWED,
            "'many'", ErrorCode.VALUE_ERROR,
            "1 +", ErrorCode.SYNTAX_ERROR);

    invalid.forEach(
        (expression, code) ->
            WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ALTER n SET DEFAULT " + expression))
                .has(code)
                .hasText("default of the column n"));

    assertThat(db.table("t").properties()).doesNotContainKey("weir.default.2");
  }

  @Test
  void shouldValidateADefaultThatAnotherClientStored() throws Exception {
    db.run("CREATE TABLE t (id INT, s VARCHAR)");
    Path file = Files.writeString(db.imports().resolve("ids.csv"), "id\n4\n");
    for (String stored :
        List.of("(SELECT content FROM read_text('" + file + "'))", "'a') || ('b'", "filename")) {
      db.table("t").updateProperties().set("weir.default.2", stored).commit();

      WeirExceptionAssert.by(() -> db.run("COPY t FROM '" + file + "'"))
          .hasText("default of the column s");
      WeirExceptionAssert.by(() -> db.run("INSERT INTO t (id) VALUES (1)"))
          .hasText("default of the column s");
    }
    db.run("INSERT INTO t VALUES (1, 'given')");
    assertThat(db.rows("FROM t")).containsExactly("1,given");
  }
}
