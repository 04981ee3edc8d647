package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.write.file.DeleteFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files a small change writes. */
class MergeOnReadIT {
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

  private long summary(String name) {
    return Long.parseLong(db.table("t").currentSnapshot().summary().getOrDefault(name, "0"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET v = 'new' WHERE id = 77777",
        "INSERT OR REPLACE INTO t VALUES (77777, 'new')",
        "INSERT INTO t VALUES (77777, 'new') ON CONFLICT DO UPDATE SET v = excluded.v"
      })
  void shouldWriteOnlyTheChangedRow(String sql) throws Exception {
    db.run(
        "CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id, md5(range::VARCHAR) AS v FROM range(130000)");

    db.run(sql);

    assertThat(summary("added-files-size")).isLessThan(5_000);
    assertThat(summary("added-position-deletes")).isEqualTo(1);
    assertThat(summary("deleted-data-files")).isZero();
    assertThat(db.rows("SELECT count(*), max(id) FILTER (v = 'new') FROM t"))
        .containsExactly("130000,77777");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldBoundTheDeleteFilesOfADataFile(int version) throws Exception {
    db.run(
        "CREATE TABLE t PRIMARY KEY (id) PARTITION BY (p) WITH (format_version = %d) AS SELECT range AS id, range %% 2 AS p FROM range(1000)"
            .formatted(version));

    for (int i = 0; i < 10; i++) {
      db.run("DELETE FROM t WHERE id = " + i * 2);
      assertThat(summary("total-delete-files"))
          .isBetween(1L, version == 3 ? 1L : DeleteFileWriter.DELETE_FILES_MAX);
    }

    assertThat(summary("total-position-deletes")).isEqualTo(10);
    assertThat(db.rows("SELECT count(*), min(id) FILTER (p = 0) FROM t")).containsExactly("990,20");
    assertThat(db.leftovers()).isEmpty();
  }

  @Test
  void shouldWriteNoDeleteFilesInCopyOnWriteMode() throws Exception {
    db.run(
        "CREATE TABLE t WITH ('write.delete.mode' = 'copy-on-write') AS SELECT range AS id FROM range(1000)");

    db.run("DELETE FROM t WHERE id = 5");

    assertThat(summary("total-delete-files")).isZero();
    assertThat(summary("total-records")).isEqualTo(999);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldTreatIdenticalRowsAsSeparateRows(int version) throws Exception {
    db.run(
        "CREATE TABLE t WITH (format_version = %d) AS SELECT NULL::VARCHAR AS id, [1] AS file_row_number FROM range(400)"
            .formatted(version));

    long deleted = db.run("DELETE FROM t WHERE random() < 0.1").affectedRows();
    long updated = db.run("UPDATE t SET id = uuid()").affectedRows();

    assertThat(updated).isEqualTo(400 - deleted).isBetween(1L, 399L);
    assertThat(db.rows("SELECT count(*), count(DISTINCT id) FROM t"))
        .containsExactly(updated + "," + updated);
  }
}
