package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.storage.iceberg.StreamOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changing the options and comments of an existing table. */
class AlterTableIT {
  private static final Caller CLERK = TestingCallers.user("default", "bob", "Bob");

  @TempDir Path folder;
  private TestingStatements db;

  @BeforeEach
  void open() throws Exception {
    db = new TestingStatements(folder);
    db.run("CREATE TABLE t (id BIGINT PRIMARY KEY, name VARCHAR COMMENT 'old')");
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  @Test
  void shouldSetTheOptionsThatCreateTableAccepts() throws Exception {
    db.run(
        "ALTER TABLE T SET (target_file_size = '20KB', ROW_GROUP_ROWS = 2_048, comment = 'what',"
            + " 'history.expire.min-snapshots-to-keep' = '3')");

    Map<String, String> properties = db.table("t").properties();
    assertThat(properties)
        .containsEntry("write.target-file-size-bytes", "20000")
        .containsEntry("weir.row-group-rows", "2048")
        .containsEntry("comment", "what")
        .containsEntry("history.expire.min-snapshots-to-keep", "3")
        .containsEntry("write.parquet.compression-codec", "zstd");
    assertThat(db.run("SHOW CREATE TABLE t").rows().toString())
        .contains("target_file_size = '20000'", "row_group_rows = '2048'");

    // And later writes use the new options
    db.run("INSERT INTO t SELECT range, md5(range::VARCHAR) FROM range(20000)");
    assertThat(db.table("t").currentSnapshot().summary().get("added-data-files"))
        .satisfies(files -> assertThat(Integer.parseInt(files)).isGreaterThan(1));
  }

  @Test
  void shouldRefuseARetentionThatIsNotAnInteger() {
    WeirExceptionAssert.by(
            () -> db.run("ALTER TABLE t SET ('history.expire.max-snapshot-age-ms' = '90d')"))
        .hasText("cannot be 90d")
        .hints("without a unit");
    WeirExceptionAssert.by(
            () ->
                db.run("ALTER TABLE t SET ('history.expire.min-snapshots-to-keep' = '3000000000')"))
        .hasText("cannot be 3000000000");
    WeirExceptionAssert.by(
            () -> db.run("ALTER TABLE t SET ('history.expire.max-snapshot-age-ms' = '-1')"))
        .hasText("cannot be -1");
  }

  @Test
  void shouldSetShowAndResetTheStreamingOptions() throws Exception {
    assertThat(db.run("SHOW CREATE TABLE t").rows().toString()).contains("replication = '3'");
    db.run("ALTER TABLE t ADD COLUMN seen TIMESTAMPTZ");
    db.run(
        "ALTER TABLE t SET (version_column = 'SEEN', commit_interval = '60s', replication = 2,"
            + " tombstone_retention = '36 hours', stream_cluster = 'etl')");
    db.run("ALTER TABLE t RENAME COLUMN seen TO changed");
    db.run("CREATE TABLE u (LIKE t)");

    assertThat(db.run("SHOW CREATE TABLE u").rows().toString())
        .contains(
            "version_column = 'changed'",
            "commit_interval = '1 minute'",
            "tombstone_retention = '36 hours'",
            "stream_cluster = 'etl'",
            "replication = '2'");
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t DROP COLUMN changed")).has(ErrorCode.IN_USE);
    for (String wrong :
        List.of(
            "version_column = 'id'",
            "version_column = 'name'",
            "version_column = 'missing'",
            "commit_interval = '999ms'",
            "commit_interval = 5",
            "tombstone_retention = '999999999 days'",
            "stream_cluster = 'a b'",
            "replication = 0")) {
      WeirExceptionAssert.by(() -> db.run("ALTER TABLE t SET (" + wrong + ")"))
          .has(ErrorCode.BAD_REQUEST);
    }
    WeirExceptionAssert.by(() -> db.run("CREATE TABLE v (a INT) WITH (version_column = 'a')"))
        .has(ErrorCode.BAD_REQUEST);

    db.run("ALTER TABLE t SET (version_column = '', commit_interval = '')");
    db.run("ALTER TABLE t DROP COLUMN changed");
    db.run("CREATE OR REPLACE TABLE u (id INT PRIMARY KEY)");
    assertThat(StreamOptions.commitInterval(db.table("t").properties())).hasSeconds(5);
    assertThat(db.table("u").properties()).doesNotContainKey(StreamOptions.VERSION_COLUMN);
  }

  @Test
  void shouldRejectUnknownAndImmutableOptions() {
    for (Map.Entry<String, String> wrong :
        Map.of(
                "target_file_siz = 1", "Did you mean target_file_size",
                "target_file_size = '1B'", "1KB",
                "format_version = 3", "Copy the table",
                "'weir.loaded.x' = 'q'", "Options: ",
                "'location' = '/tmp'", "Options: ")
            .entrySet()) {
      WeirExceptionAssert.by(() -> db.run("ALTER TABLE t SET (" + wrong.getKey() + ")"))
          .has(ErrorCode.BAD_REQUEST)
          .hints(wrong.getValue());
    }
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t SET ()")).has(ErrorCode.SYNTAX_ERROR);
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t SET (row_group_rows)"))
        .has(ErrorCode.SYNTAX_ERROR);
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE missing SET (comment = 'x')"))
        .has(ErrorCode.TABLE_NOT_FOUND);
    assertThat(db.table("t").properties()).doesNotContainKey("comment");
  }

  @Test
  void shouldSetAndRemoveAColumnComment() throws Exception {
    db.run("ALTER TABLE t ALTER COLUMN NAME COMMENT 'its ''name'''");
    assertThat(db.table("t").schema().findField("name").doc()).isEqualTo("its 'name'");

    db.run("ALTER TABLE t ALTER name COMMENT ''");
    assertThat(db.table("t").schema().findField("name").doc()).isNull();

    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ALTER COLUMN nam COMMENT 'x'"))
        .has(ErrorCode.COLUMN_NOT_FOUND)
        .hints("name");
    WeirExceptionAssert.by(() -> db.run("ALTER TABLE t ALTER COLUMN name STORAGE PLAIN"))
        .has(ErrorCode.SYNTAX_ERROR);
  }

  @Test
  void shouldRequireTheAlterPrivilege() {
    for (String change : new String[] {"SET (comment = 'x')", "ALTER COLUMN name COMMENT 'x'"}) {
      WeirExceptionAssert.by(() -> db.runAs(CLERK, "ALTER TABLE t " + change))
          .has(ErrorCode.PERMISSION_DENIED);
    }
    assertThat(db.table("t").properties()).doesNotContainKey("comment");
  }
}
