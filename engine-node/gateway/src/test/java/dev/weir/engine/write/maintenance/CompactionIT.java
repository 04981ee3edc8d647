package dev.weir.engine.write.maintenance;

import static dev.weir.engine.testing.TestingNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class CompactionIT {
  private static final String RESPONSE = "SELECT count(*), sum(id), sum(n), min(s), max(s) FROM t";

  @TempDir Path root;
  private TestingNode node;

  @BeforeEach
  void start() throws Exception {
    node = open(root);
  }

  TestingNode open(Path folder) throws Exception {
    return TestingNode.withStatements(folder);
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  private String query(String sql) {
    return json(node.administer(sql));
  }

  private int files() {
    return (int) node.administer("SHOW FILES FROM t").status().stats().rowsReturned();
  }

  private void insert(int batches, int rows) {
    for (int batch = 0; batch < batches; batch++) {
      query(
          "INSERT INTO t SELECT range * %d + %d, range, 'row ' || range FROM range(%d)"
              .formatted(batches, batch, rows));
    }
  }

  @Test
  void shouldMergeFilesIntoOneSortedFileWithoutChangingResults() {
    query("CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT, s VARCHAR)");
    insert(20, 100);
    query("ALTER TABLE t ADD COLUMN late BIGINT");
    query("DELETE FROM t WHERE id < 10");
    String before = query(RESPONSE);
    int filesBefore = files();
    assertThat(filesBefore).isEqualTo(20);

    assertThat(query("OPTIMIZE TABLE t")).startsWith("[[20,1,1990,");

    assertThat(files()).isEqualTo(1);
    assertThat(query(RESPONSE)).isEqualTo(before);
    assertThat(query("SELECT n, s, late FROM t WHERE id = 51")).isEqualTo("[[2,\"row 2\",null]]");
    // A second run has nothing to do, and rows can still be changed.
    assertThat(query("OPTIMIZE TABLE t")).isEqualTo("[[0,0,0,0]]");
    query("DELETE FROM t WHERE n = 5");
    assertThat(query("SELECT count(*) FROM t")).isEqualTo("[[1970]]");
  }

  @Test
  void shouldRespectTheTargetFileSize() {
    query(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT, s VARCHAR)"
            + " WITH (target_file_size = '200KB', row_group_rows = 2048)");
    for (int batch = 0; batch < 8; batch++) {
      query(
          "INSERT INTO t SELECT range * 8 + "
              + batch
              + ", 1, md5(random()::VARCHAR) FROM range(2000)");
    }
    int before = files();
    String response = query(RESPONSE);

    query("OPTIMIZE t");

    assertThat(files()).isBetween(2, before - 1);
    assertThat(query(RESPONSE)).isEqualTo(response);
  }

  @Test
  void shouldMergeOverlappingFilesIntoDisjointRanges() {
    // The bounds of the second key are truncated, so merging cannot make them look disjoint.
    for (String key :
        List.of("md5((range * 3 + %d)::VARCHAR)::UUID", "repeat('k', 70) || (range * 3 + %d)")) {
      query(
          "CREATE OR REPLACE TABLE r PRIMARY KEY (id) WITH (target_file_size = '200KB', row_group_rows = 2048)"
              + " AS SELECT "
              + key.formatted(0)
              + " AS id, md5(random()::VARCHAR) AS s FROM range(9000)");
      for (int batch = 1; batch < 3; batch++) {
        query(
            "INSERT INTO r SELECT "
                + key.formatted(batch)
                + ", md5(random()::VARCHAR) FROM range(9000)");
      }

      query("OPTIMIZE r");

      assertThat(query("SHOW PARTITIONS r"))
          .contains(",0,\"local\"")
          .doesNotContainPattern("[1-9],\"local\"");
      assertThat(query("OPTIMIZE r")).isEqualTo("[[0,0,0,0]]");
      assertThat(query("SELECT count(DISTINCT id), count(*) FROM r")).isEqualTo("[[27000,27000]]");
    }
  }

  private DataFile file() throws IOException {
    try (CloseableIterable<FileScanTask> files =
        node.warehouse()
            .meta()
            .catalog()
            .loadTable(TestingIcebergWarehouse.id("t"))
            .newScan()
            .planFiles()) {
      return files.iterator().next().file();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldApplyDeletesWrittenByOtherEngines(int version) throws Exception {
    query(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT, s VARCHAR) WITH (format_version = "
            + version
            + ")");
    insert(1, 1_000);
    TestingDeletes deletes = new TestingDeletes(node.warehouse(), root);
    if (version == 2) {
      deletes.byPosition("t", file(), List.of(0L, 7L, 7L));
      deletes.byValue("t", List.of(1), "VALUES (100::BIGINT)");
    } else {
      deletes.byVector("t", file(), List.of(0L, 7L, 100L));
    }
    assertThat(query("SELECT count(*), sum(id) FROM t")).isEqualTo("[[997,499393]]");

    assertThat(query("OPTIMIZE TABLE t")).startsWith("[[1,1,997,");

    assertThat(query("SELECT count(*), sum(id) FROM t")).isEqualTo("[[997,499393]]");
    query("DELETE FROM t WHERE id = 5");
    query("INSERT INTO t VALUES (7, 0, 'again')");
    assertThat(query("SELECT count(*), sum(id) FROM t")).isEqualTo("[[997,499395]]");
    assertThat(query("OPTIMIZE TABLE t")).startsWith("[[2,1,997,");
  }
}
