package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.write.dml.ParameterRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests parameters in MERGE, in joined UPDATE and DELETE, and in statements with WITH. */
class DmlParametersIT {
  @TempDir Path folder;
  private TestingStatements db;

  @BeforeEach
  void open() throws Exception {
    db = new TestingStatements(folder);
    db.run("CREATE TABLE t (id BIGINT PRIMARY KEY, day DATE, n INTEGER)");
    db.run("INSERT INTO t VALUES (1, NULL, 10), (2, NULL, 20)");
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  @Test
  void shouldBindParametersInTheOrderOfTheStatement() throws Exception {
    db.run(
        "WITH w AS (SELECT ? AS id UNION ALL SELECT ?) MERGE INTO t USING (SELECT id, ? AS n FROM w) s"
            + " ON t.id = s.id + ? WHEN NOT MATCHED THEN INSERT BY NAME"
            + " WHEN MATCHED AND t.n = ? THEN UPDATE SET n = ? + s.n",
        1L,
        3L,
        30L,
        0L,
        10L,
        5L);
    db.run("UPDATE t SET n = ? + k FROM (SELECT ? AS k) q WHERE id = ?", 100L, 7L, 2L);
    db.run("WITH w AS (SELECT ? AS n) INSERT INTO t BY NAME SELECT n, ? AS id FROM w", 40L, 4L);
    db.run("DELETE FROM t USING (SELECT $2 AS k) q WHERE id = k - $1", 1L, 4L);

    assertThat(db.rows("SELECT id, n FROM t ORDER BY id")).containsExactly("1,35", "2,107", "4,40");
  }

  @Test
  void shouldNameEveryFormOfMergeSource() throws Exception {
    db.run("CREATE TABLE s AS SELECT 1 AS id, 5 AS a");
    List<String> sources =
        List.of(
            "s",
            "default.s TABLESAMPLE 100 PERCENT (bernoulli)",
            "s USING SAMPLE 5 ROWS",
            "s: (SELECT 1 AS id)",
            "s AS x UNPIVOT (v FOR k IN (a)) AS s",
            "(PIVOT s ON a USING count(*) GROUP BY id) s",
            "(s AS x JOIN s AS y USING (id)) s",
            "((s JOIN range(1) ON true))");

    for (String source : sources) {
      db.run(
          "MERGE INTO t USING "
              + source
              + " ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = n + 1");
    }

    assertThat(db.rows("SELECT n - 10 FROM t WHERE id = 1"))
        .containsExactly(String.valueOf(sources.size()));
  }

  @Test
  void shouldInferParameterTypes() {
    Map.of(
            "MERGE INTO t USING (VALUES (?, ?, ?)) s(k, d, m) ON id = k"
                + " WHEN MATCHED THEN UPDATE SET day = s.d WHEN NOT MATCHED THEN INSERT",
            "[BIGINT, DATE, INTEGER]",
            "MERGE INTO t USING (SELECT ? AS id) s USING (id) WHEN MATCHED AND day < ?"
                + " THEN UPDATE SET n = ? WHEN NOT MATCHED THEN INSERT VALUES (id, ?, 1)",
            "[BIGINT, DATE, INTEGER, DATE]",
            "INSERT INTO t VALUES (?, DEFAULT, ?)",
            "[BIGINT, INTEGER]",
            "INSERT INTO t (SELECT DISTINCT $3, $2 d, 1) UNION ALL VALUES (1, NULL, $1)",
            "[INTEGER, DATE, BIGINT]",
            "MERGE INTO t USING VALUES (?, ?) s(id, day) USING (id) WHEN MATCHED THEN DELETE",
            "[BIGINT, DATE]",
            "INSERT INTO t BY NAME SELECT ? AS day, ? AS id",
            "[DATE, BIGINT]",
            "WITH w AS (FROM t WHERE n = ?) UPDATE t SET day = ? FROM w WHERE t.id = w.id",
            "[INTEGER, DATE]",
            "DELETE FROM t USING t AS u WHERE t.id = u.n AND u.day = ?",
            "[DATE]")
        .forEach((sql, types) -> assertThat(db.parameterTypes(sql)).as(sql).hasToString(types));
  }

  @Test
  void shouldRunBatchesRowByRowIfTheyMayReadTheirOwnWrites() {
    assertThat(
            List.of(
                "MERGE INTO t USING (SELECT ? AS id) USING (id) WHEN MATCHED THEN DELETE",
                "UPDATE t SET n = ? FROM t AS u WHERE u.id = t.id",
                "DELETE FROM t USING t AS u WHERE u.id = ?",
                "WITH w AS (SELECT ?) DELETE FROM t WHERE id = ?",
                "DELETE FROM t WHERE id = ? AND EXISTS (TABLE t OFFSET 1)",
                "INSERT INTO t BY NAME SELECT ? AS id"))
        .noneMatch(sql -> ParameterRows.supports(CommandParser.parse(sql).orElseThrow()));
  }
}
