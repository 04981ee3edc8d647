package dev.weir.engine.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.WeirExceptionAssert;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests loads of directories, globs and bucket prefixes. */
class LoadDirectoryIT {
  private static final Caller CLERK = TestingCallers.user("default", "bob", "Bob");

  @TempDir Path folder;
  private TestingStatements db;

  @BeforeEach
  void open() throws IOException {
    db = connect(folder);
  }

  /** Creates the database. Subclasses use another store. */
  TestingStatements connect(Path root) throws IOException {
    return new TestingStatements(root);
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  @Test
  void shouldLoadAPrefixInKeyOrderAsOneCommit() throws Exception {
    put("in/b.csv", "name\nsecond\n");
    put("in/a/z.csv", "name\nfirst\n");
    put("in/_SUCCESS", "");
    put("in/.b.csv.crc", "crc");
    put("in/_temporary/0/c.csv", "name\nunfinished\n");
    put("in/empty.csv", "");
    put("inbox/other.csv", "name\nother\n");

    List<String> warnings =
        db.warningsOf("COPY t FROM 'bucket:in', 'bucket:in/b.csv' (GENERATE_KEY id, HEADER true)");

    assertThat(db.rows("SELECT * FROM t ORDER BY id")).containsExactly("1,first", "2,second");
    assertThat(db.table("t").snapshots()).hasSize(1);
    assertThat(warnings)
        .containsExactly(
            "Skipped as hidden, marker or empty: in/.b.csv.crc, in/_SUCCESS, in/_temporary/, in/empty.csv.",
            "Selected more than once, but loaded once: bucket:in/b.csv.");
  }

  @Test
  void shouldLoadNothingIfOneMatchIsInvalidOrNoneExists() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER)");
    put("bad/1.csv", "id,n\n1,1\n");
    put("bad/2.csv", "id,n\n2,2\n3,three\n");
    put("bad/README.md", "Read me\n");

    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:bad/*.csv'"))
        .hasText("bucket:bad/2.csv: line 3, column n: 'three'");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:bad/[2-9].csv'"))
        .hasText("bucket:bad/2.csv: line 3");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:bad/'"))
        .hasText("different types, such as bad/1.csv and bad/README.md");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:bad/1.csv', 'bucket:bad/*.json'"))
        .has(ErrorCode.BAD_INPUT_FILE)
        .hasText("No data file matches bucket:bad/*.json");

    assertThat(db.rows("SELECT * FROM t")).isEmpty();
  }

  @Test
  void shouldReportDifferentFormatsAndColumns() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER)");
    put("mixed/1.csv", "id,n\n1,1\n");
    put("mixed/2.json", "{\"id\": 2}\n");
    put("mixed/3.csv", "id\n3\n");

    assertThat(db.warningsOf("COPY t FROM 'bucket:mixed/*.{csv,json}'"))
        .containsExactly(
            "bucket:mixed/2.json: the format is JSON, but that of bucket:mixed/1.csv is CSV.",
            "bucket:mixed/2.json: there is no column n, so it is NULL or its default in the rows of this file (also in 1 more file).");
  }

  @Test
  void shouldNotSelectTheFilesOfTablesOrForOtherUsers() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    put("warehouse/other/secrets/data/1.csv", "id\n1\n");
    put("open/1.csv", "id\n2\n");

    for (String pattern : List.of("warehouse/", "warehouse/other", "**/*.csv", "w*/*/secrets")) {
      WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:" + pattern + "'"))
          .has(ErrorCode.PERMISSION_DENIED)
          .hasText("where Weir stores its own files");
    }
    for (String source : List.of("bucket:open/", "bucket:missing/*", db.imports() + "/*")) {
      WeirExceptionAssert.by(() -> db.runAs(CLERK, "COPY t FROM '" + source + "'"))
          .has(ErrorCode.PERMISSION_DENIED)
          .hasText("only administrators");
    }
  }

  @Test
  void shouldNotLeaveTheImportDirectory() throws Exception {
    Path outside = Files.writeString(folder.resolve("outside.csv"), "id\n1\n");
    Files.writeString(db.imports().resolve("inside.csv"), "id\n2\n");
    Files.createSymbolicLink(db.imports().resolve("link.csv"), outside);

    for (String pattern : List.of("", "/*.csv", "/../*.csv")) {
      WeirExceptionAssert.by(
              () -> db.run("COPY t FROM '" + db.imports() + pattern + "' (PRIMARY_KEY id)"))
          .has(ErrorCode.PERMISSION_DENIED);
    }
  }

  @Test
  void shouldLoadThePartitionsThatDuckDbWrites() throws Exception {
    String rows =
        "SELECT * FROM (VALUES (1, 2024, DATE '2024-03-01', 'a/b c+d'), (2, -5, DATE '2025-01-31', '007'), (3, NULL, NULL, '100%')) v(id, yr, d, code)";
    duckDb("COPY (%s) TO '%s' (FORMAT parquet, PARTITION_BY (yr, d, code))".formatted(rows, out()));

    List<String> warnings = db.warningsOf("COPY t FROM '" + out() + "' (PRIMARY_KEY id)");

    assertThat(db.rows("SELECT * FROM t ORDER BY id")).isEqualTo(db.rows(rows + " ORDER BY id"));
    assertThat(db.rows("SELECT DISTINCT typeof(yr), typeof(d), typeof(code) FROM t"))
        .containsExactly("BIGINT,DATE,VARCHAR");
    assertThat(warnings).hasSize(3).allMatch(warning -> warning.contains("was added"));
  }

  @Test
  void shouldCheckPartitionValuesAgainstAnExistingTable() throws Exception {
    db.run("CREATE TABLE t (month INTEGER, id INTEGER, n INTEGER, PRIMARY KEY (month, id))");
    put("parts/Month=01/a.csv", "1,10\n");
    put("parts/Month=02/a.csv", "1,20\n");
    put("sites/site=x/month=5/a.csv", "id,n\n1,1\n");
    put("fraction/month=2.5/a.csv", "id,n\n1,1\n");
    put("text/month=May/a.csv", "id,n\n1,1\n");
    put("both/month=3/a.csv", "month,id,n\n4,1,40\n");

    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:sites/'"))
        .has(ErrorCode.COLUMN_NOT_FOUND)
        .hints("ALTER TABLE default.t ADD COLUMN site VARCHAR");
    assertThat(db.warningsOf("COPY t FROM 'bucket:parts/' (HEADER false)")).isEmpty();
    assertThat(db.warningsOf("COPY t FROM 'bucket:both/'").toString())
        .contains("month is read from the file");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:fraction/'"))
        .hasText("'2.5' cannot be stored in INTEGER");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:text/'"))
        .hasText("text/month=May/a.csv: line 2, column month: 'May'");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:text/' (HIVE_PARTITIONING false)"))
        .hasText("no column month");

    assertThat(db.rows("SELECT * FROM t ORDER BY month"))
        .containsExactly("1,1,10", "2,1,20", "4,1,40");
  }

  @Test
  void shouldAddNoPartitionColumnForASingleNamedFile() throws Exception {
    put("single/year=2024/a.csv", "id,n\n1,10\n");

    db.run("COPY t FROM 'bucket:single/year=2024/a.csv' (PRIMARY_KEY 'id')");

    assertThat(db.rows("SELECT * FROM t")).containsExactly("1,10");
  }

  @Test
  void shouldReadAFileWhoseNameLooksLikeAGlob() throws Exception {
    duckDb("COPY (SELECT 1 AS id) TO '" + db.imports().resolve("a1.parquet") + "'");
    duckDb("COPY (SELECT 2 AS id) TO '" + db.imports().resolve("a[1].parquet") + "'");

    db.run("COPY t FROM '" + db.imports().resolve("a[1].parquet") + "' (PRIMARY_KEY id)");

    assertThat(db.rows("SELECT * FROM t")).containsExactly("2");
  }

  @Test
  @Tag("long")
  void shouldLoadAThousandFilesAndRejectMore() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      put("many/day=" + i + "/part.csv", "id,n\n" + i + "," + i + ".5\n");
      put("many/day=" + i + "/.part.csv.crc", "crc");
    }

    db.run("COPY t FROM 'bucket:many/' (PRIMARY_KEY id)");
    put("many/more.csv", "id,n\n-1,1\n");

    assertThat(db.rows("SELECT count(*) FROM t WHERE day = id")).containsExactly("1000");
    WeirExceptionAssert.by(() -> db.run("COPY t FROM 'bucket:many/'")).hasText("at most 1000");
  }

  private Path out() {
    return db.imports().resolve("out");
  }

  private void put(String key, String text) throws IOException {
    var unused =
        db.engine()
            .warehouse()
            .store()
            .put(key, text.getBytes(StandardCharsets.UTF_8), PutCondition.NONE);
  }

  private static void duckDb(String sql) throws SQLException {
    try (var duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute(sql);
    }
  }
}
