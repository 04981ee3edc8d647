package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests column changes and RESTORE through the Iceberg REST catalog, as gateway pods use it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class RestCatalogDdlIT {
  private TestingWarehouse warehouse;

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    warehouse = new TestingWarehouse(root);
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldChangeAndRestoreATable(boolean inTransaction) {
    TestingSqlSession session = warehouse.admin();
    session.run(
        "CREATE OR REPLACE TABLE t (k INT, n INT DEFAULT 5)",
        "INSERT INTO t (k) VALUES (1), (2)",
        "CREATE OR REPLACE VIEW v AS SELECT k FROM t");
    if (inTransaction) {
      session.run("BEGIN");
    }
    session.run(
        "ALTER TABLE t ALTER k TYPE BIGINT",
        "ALTER TABLE t ALTER n SET NOT NULL",
        "ALTER TABLE t ALTER n SET DEFAULT 6",
        "ALTER TABLE t ADD COLUMN s VARCHAR NOT NULL DEFAULT 'x'",
        "COMMENT ON COLUMN v.k IS 'key'",
        "COMMENT ON VIEW v IS 'keys'",
        "INSERT INTO t (k) VALUES (5000000000)",
        "CREATE OR REPLACE TABLE u LIKE t");
    List<String> snapshots = List.of(session.rows("SHOW SNAPSHOTS FROM t").split("\\],\\["));
    session.run(
        "DELETE FROM t WHERE k = 1",
        "RESTORE TABLE t TO VERSION " + snapshots.getLast().split(",", -1)[0]);
    if (inTransaction) {
      session.run("COMMIT");
    }

    TestingSqlSession other = warehouse.admin();
    assertThat(other.rows("FROM t ORDER BY k")).isEqualTo("[[1,5,x],[2,5,x],[5000000000,6,x]]");
    assertThat(other.run("INSERT INTO u (k) VALUES (0)").rows("FROM u")).isEqualTo("[[0,6,x]]");
    assertThat(other.rows("DESCRIBE v")).contains("key");
  }

  @Test
  void shouldNeverCommitBothNotNullAndANull() throws Exception {
    TestingSqlSession admin = warehouse.admin();
    for (int round = 0; round < 6; round++) {
      String table = "race" + round;
      admin.run("CREATE TABLE " + table + " AS SELECT 1 AS n");
      CompletableFuture<Boolean> insert =
          CompletableFuture.supplyAsync(() -> succeeds("INSERT INTO " + table + " VALUES (NULL)"));
      boolean altered = succeeds("ALTER TABLE " + table + " ALTER n SET NOT NULL");

      assertThat(insert.get()).isNotEqualTo(altered);
      assertThat(admin.rows("SELECT count(*) FROM " + table))
          .isEqualTo(altered ? "[[1]]" : "[[2]]");
    }
    TestingSqlSession open =
        warehouse
            .admin()
            .run("CREATE TABLE late AS SELECT 1 AS n", "BEGIN", "INSERT INTO late VALUES (NULL)");
    admin.run("ALTER TABLE late ALTER n SET NOT NULL");
    open.fails("COMMIT", ErrorCode.COMMIT_CONFLICT);
  }

  private boolean succeeds(String sql) {
    try {
      warehouse.admin().run(sql);
      return true;
    } catch (WeirException failure) {
      assertThat(failure.code()).isIn(ErrorCode.NULL_NOT_ALLOWED, ErrorCode.COMMIT_CONFLICT);
      return false;
    }
  }
}
