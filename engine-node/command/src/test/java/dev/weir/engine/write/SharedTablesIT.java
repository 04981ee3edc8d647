package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.testing.TestingDeletes;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Weir's writes to tables in which other engines have deleted rows with delete files. */
@Timeout(120)
class SharedTablesIT {
  @TempDir Path folder;
  private TestingStatements db;
  private TestingDeletes deletes;

  @BeforeEach
  void open() throws Exception {
    db = new TestingStatements(folder);
    deletes = new TestingDeletes(db.engine().warehouse(), folder);
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  private void create(int version, int rows) throws Exception {
    db.run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, v VARCHAR) WITH (format_version = "
            + version
            + ")");
    db.run("INSERT INTO t SELECT range, 'v' || range FROM range(" + rows + ")");
  }

  private List<DataFile> files() throws IOException {
    List<DataFile> files = new ArrayList<>();
    try (CloseableIterable<FileScanTask> planned = db.table("t").newScan().planFiles()) {
      planned.forEach(file -> files.add(file.file()));
    }
    return files;
  }

  /**
   * Deletes rows 0, 1 and 2 of the first file, using the delete format of the given table version.
   */
  private void deleteThree(int version) throws IOException {
    if (version == 2) {
      deletes.byPosition("t", files().getFirst(), List.of(0L, 1L));
      deletes.byValue("t", List.of(1), "VALUES (2::BIGINT)");
    } else {
      deletes.byVector("t", files().getFirst(), List.of(0L, 1L, 2L));
    }
  }

  private String deleteFiles() {
    return db.table("t").currentSnapshot().summary().get("total-delete-files");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldNotResurrectDeletedRows(int version) throws Exception {
    create(version, 10);
    deleteThree(version);
    assertThat(deleteFiles()).isNotEqualTo("0");

    assertThat(db.run("UPDATE t SET v = 'new' WHERE id < 4").affectedRows()).isEqualTo(1);
    assertThat(db.rows("SELECT * FROM t WHERE id < 5 ORDER BY id"))
        .containsExactly("3,new", "4,v4");

    deletes.byValue("t", List.of(2), "VALUES ('v5')");
    assertThat(db.run("DELETE FROM t WHERE id IN (5, 6)").affectedRows()).isEqualTo(1);
    assertThat(db.rows("SELECT count(*), min(id), sum(id) FROM t")).containsExactly("5,3,31");
    db.run("OPTIMIZE TABLE t");
    assertThat(db.rows("SELECT count(*), min(id), sum(id) FROM t")).containsExactly("5,3,31");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldCompareKeysWithLiveRowsOnly(int version) throws Exception {
    create(version, 10);
    deleteThree(version);

    WeirExceptionAssert.by(() -> db.run("INSERT INTO t VALUES (3, 'taken')"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);
    db.run("INSERT INTO t VALUES (0, 'again')");
    db.run("INSERT INTO t VALUES (1, 'again') ON CONFLICT (id) DO UPDATE SET v = 'old'");
    db.run("UPDATE t SET id = 2 WHERE id = 9");

    assertThat(db.rows("SELECT * FROM t WHERE id < 4 ORDER BY id"))
        .containsExactly("0,again", "1,again", "2,v9", "3,v3");
    assertThat(db.run("TRUNCATE t").affectedRows()).isEqualTo(9);
    assertThat(deleteFiles()).isEqualTo("0");
  }

  @Test
  void shouldKeepDeletesThatOtherFilesNeed() throws Exception {
    create(2, 10);
    db.run("INSERT INTO t SELECT range, 'v' || range FROM range(100, 110)");
    deletes.byValue("t", List.of(1), "VALUES (1::BIGINT), (101)");

    db.run("DELETE FROM t WHERE id IN (2, 3)");

    assertThat(db.rows("SELECT count(*), sum(id) FROM t")).containsExactly("16,983");
    assertThat(deleteFiles()).isEqualTo("1");
    db.run("DELETE FROM t WHERE id IN (102, 103)");
    assertThat(deleteFiles()).isEqualTo("0");
    assertThat(db.rows("SELECT count(*), sum(id) FROM t")).containsExactly("14,778");
  }

  @Test
  void shouldPreserveRowLineage() throws Exception {
    create(3, 4);
    db.run("INSERT INTO t SELECT range, 'v' || range FROM range(10, 14)");
    assertThat(rowLineage())
        .containsExactly(
            "0:0,1", "1:1,1", "2:2,1", "3:3,1", "10:4,2", "11:5,2", "12:6,2", "13:7,2");

    db.run("UPDATE t SET v = 'new' WHERE id IN (1, 11)");
    db.run("DELETE FROM t WHERE id IN (0, 10)");

    List<String> changed = List.of("1:1,3", "2:2,1", "3:3,1", "11:5,3", "12:6,2", "13:7,2");
    assertThat(rowLineage()).isEqualTo(changed);
    db.run("OPTIMIZE t");
    assertThat(files()).hasSize(1);
    assertThat(rowLineage()).isEqualTo(changed);
  }

  /** Trino and most other engines create tables without a primary key. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldChangeRowsOfATableWithoutAKey(int version) throws Exception {
    db.run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, v VARCHAR, f DOUBLE, tags VARCHAR[]) WITH"
            + " (format_version = "
            + version
            + ")");
    Table table = db.table("t");
    table.replaceSortOrder().commit();
    table.updateSchema().setIdentifierFields(Set.of()).commit();
    db.run(
        "INSERT INTO t VALUES (1, 'twin', 'NaN'::DOUBLE, ['a']), (1, 'twin', 'NaN'::DOUBLE, ['a']),"
            + " (1, 'other', NULL, NULL), (2, NULL, 0.5, ['b', NULL]), (3, 'c', NULL, [])");

    assertThat(db.run("UPDATE t SET v = v || '!', f = 1 WHERE f > 1").affectedRows()).isEqualTo(2);
    assertThat(db.run("UPDATE t SET id = id + 1 WHERE v IS NULL").affectedRows()).isEqualTo(1);
    assertThat(db.run("DELETE FROM t WHERE tags = []").affectedRows()).isEqualTo(1);

    assertThat(db.rows("SELECT id, v, f, CAST(tags AS VARCHAR) FROM t ORDER BY id, v"))
        .containsExactly(
            "1,other,null,null", "1,twin!,1.0,[a]", "1,twin!,1.0,[a]", "3,null,0.5,[b, NULL]");
    assertThat(db.run("DELETE FROM t WHERE id = 1").affectedRows()).isEqualTo(3);
    assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("1");
  }

  /** Returns each row's key, row ID and last updated sequence number, as Iceberg defines them. */
  private List<String> rowLineage() throws Exception {
    Map<Long, String> rows = new TreeMap<>();
    try (var duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      for (DataFile file : files()) {
        String path = file.location().substring("file://".length());
        try (ResultSet row =
            statement.executeQuery(
                "SELECT id, file_row_number, * FROM read_parquet('" + path + "')")) {
          boolean retained = row.getMetaData().getColumnCount() > 4;
          while (row.next()) {
            Object id = retained ? row.getObject("_row_id") : null;
            Object last = retained ? row.getObject("_last_updated_sequence_number") : null;
            rows.put(
                row.getLong(1),
                (id == null ? file.firstRowId() + row.getLong(2) : id)
                    + ","
                    + (last == null ? file.dataSequenceNumber() : last));
          }
        }
      }
    }
    return rows.entrySet().stream().map(row -> row.getKey() + ":" + row.getValue()).toList();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "3, 3"})
  void shouldMatchAModelWithMixedWriters(int version, int seed) throws Exception {
    Random random = new Random(seed);
    create(version, 20);
    Map<Long, String> model = new TreeMap<>();
    for (long id = 0; id < 20; id++) {
      model.put(id, "v" + id);
    }
    for (int step = 0; step < 25; step++) {
      String done = step(version, random, step, model);
      assertThat(db.rows("SELECT id || ':' || v FROM t ORDER BY id"))
          .as("seed %d, step %d: %s", seed, step, done)
          .isEqualTo(model.entrySet().stream().map(e -> e.getKey() + ":" + e.getValue()).toList());
    }
  }

  private String step(int version, Random random, int step, Map<Long, String> model)
      throws Exception {
    long from = random.nextInt(30);
    long to = from + random.nextInt(6);
    String some = " WHERE id BETWEEN " + from + " AND " + to;
    String text = "s" + step;
    String values = "SELECT range, '" + text + "' FROM range(" + from + ", " + (to + 1) + ")";
    List<Long> ids = new ArrayList<>();
    for (long id = from; id <= to; id++) {
      ids.add(id);
    }
    String sql;
    switch (random.nextInt(8)) {
      case 0 -> {
        sql = "DELETE FROM t" + some;
        db.run(sql);
        ids.forEach(model::remove);
      }
      case 1 -> {
        sql = "UPDATE t SET v = '" + text + "'" + some;
        db.run(sql);
        ids.forEach(id -> model.computeIfPresent(id, (key, old) -> text));
      }
      case 2 -> {
        sql = "INSERT OR REPLACE INTO t " + values;
        db.run(sql);
        ids.forEach(id -> model.put(id, text));
      }
      case 3 -> {
        sql = "INSERT INTO t " + values;
        String insert = sql;
        if (ids.stream().anyMatch(model::containsKey)) {
          WeirExceptionAssert.by(() -> db.run(insert)).has(ErrorCode.PRIMARY_KEY_DUPLICATE);
        } else {
          db.run(insert);
          ids.forEach(id -> model.put(id, text));
        }
      }
      case 4 -> {
        sql = "OPTIMIZE t";
        db.run(sql);
      }
      case 5, 6 -> {
        sql = "deletes by position";
        if (!files().isEmpty()) {
          DataFile file = files().get(random.nextInt(files().size()));
          deleteByPosition(version, file, random.nextInt((int) file.recordCount()), model);
        }
      }
      default -> {
        sql = "deletes by value " + ids;
        deletes.byValue(
            "t",
            List.of(1),
            ids.stream()
                .map(id -> "(" + id + "::BIGINT)")
                .collect(Collectors.joining(", ", "VALUES ", "")));
        ids.forEach(model::remove);
      }
    }
    return sql;
  }

  private void deleteByPosition(int version, DataFile file, long row, Map<Long, String> model)
      throws Exception {
    List<String> live = db.rows("SELECT id FROM t");
    if (version == 3) {
      deletes.byVector("t", file, List.of(row));
    } else {
      deletes.byPosition("t", file, List.of(row));
    }
    // The deleted row, if any, is the one now missing from the table.
    List<String> left = db.rows("SELECT id FROM t");
    List<String> gone = live.stream().filter(id -> !left.contains(id)).toList();
    assertThat(gone).hasSizeLessThan(2);
    assertThat(live).hasSize(left.size() + gone.size());
    gone.forEach(id -> model.remove(Long.valueOf(id)));
  }
}
