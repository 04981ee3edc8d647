package dev.weir.engine.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.WeirExceptionAssert;
import dev.weir.storage.PutCondition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoadIT {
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
  void shouldLoadCsvByHeaderInAnyOrder() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, name VARCHAR, day DATE, x DOUBLE)");
    Path file = file("a.csv", "NAME,id,day\n\"a, \"\"b\"\"\",2,2026-01-31\nç,1,\n");

    CommandResult result = db.run(copy(file, "FORMAT csv"));

    assertThat(result.affectedRows()).isEqualTo(2);
    assertThat(db.rows("SELECT * FROM t ORDER BY id"))
        .containsExactly("1,ç,null,null", "2,a, \"b\",2026-01-31,null");
  }

  @Test
  void shouldLoadAnAllTextCsvWithHeader() throws Exception {
    db.run("CREATE TABLE t (code VARCHAR PRIMARY KEY, name VARCHAR)");

    db.run(copy(file("a.csv", "code,name\nATL,Atlanta\nBOS,Boston\n"), ""));
    db.run(copy(file("b.csv", "JFK;New York\nLAX;Los Angeles\n"), "HEADER false, DELIMITER ';'"));

    assertThat(db.rows("SELECT code FROM t ORDER BY 1"))
        .containsExactly("ATL", "BOS", "JFK", "LAX");
  }

  @Test
  void shouldDetectTheHeaderByTheTableColumnNames() throws Exception {
    db.run("CREATE TABLE t (land VARCHAR PRIMARY KEY, \"2021\" BIGINT, \"2022\" BIGINT)");

    db.run(copy(file("years.csv", "land,2022,2021\nChile,8,7\n"), ""));
    WeirExceptionAssert.by(() -> db.run(copy(file("c.csv", "land,2021,2022\nPeru,3.7,1\n"), "")))
        .hasText("line 2, column 2021: '3.7' is not a valid BIGINT")
        .hints("ON_ERROR 'report'");
    assertThat(db.rows("SELECT * FROM t ORDER BY 1")).containsExactly("Chile,7,8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"00ff12ab", "YQ~YQ==", "\\x00ff", "\\x0A~YWJj", "b'\\x00\\xff'"})
  void shouldRefuseBinaryValuesInAnotherEncoding(String values) throws Exception {
    db.run("CREATE TABLE t (bytes BLOB)");
    Path other = file("b.csv", "bytes\n" + values.replace('~', '\n'));

    WeirExceptionAssert.by(() -> db.run(copy(other, ""))).hasText("load a VARCHAR column");

    db.run(copy(file("c.csv", "bytes\n\\x0A\na\\x00b\n"), ""));
    assertThat(db.rows("SELECT hex(bytes) FROM t ORDER BY 1")).containsExactly("0A", "610062");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    csv     | DECIMAL(9,2) | 1.0625                        | DECIMAL(18,4)
    csv     | DECIMAL(4,2) | 123.25                        | DECIMAL(18,2)
    csv     | BIGINT       | 4.75                          | DECIMAL(38,2)
    csv     | BIGINT       | 00501                         | VARCHAR
    csv     | FLOAT        | 1234567.89                    | DOUBLE
    csv     | DOUBLE       | 0.12345678901234567891        | DECIMAL(38,20)
    csv     | DATE         | 2030-01-02 03:04:05           | TIMESTAMP
    csv     | TIME         | 03:04:05+02                   | VARCHAR
    csv     | TIMESTAMP    | 2030-01-02 03:04:05.000000006 | VARCHAR
    parquet | DECIMAL(9,2) | 1.0625                        | DECIMAL(18,4)
    parquet | TIMESTAMP    | 2030-01-02 03:04:05.000000006 | VARCHAR
    """)
  void shouldRefuseAValueUntilItsColumnIsChanged(
      String format, String type, String value, String exact) throws Exception {
    db.run("CREATE TABLE t (id BIGINT PRIMARY KEY, v " + type + ")");
    db.run("INSERT INTO t (id) VALUES (0)");
    String literal = type.equals("TIMESTAMP") ? "TIMESTAMP_NS '" + value + "'" : value;
    Path file =
        format.equals("csv")
            ? file("v.csv", "id,v\n1," + value + "\n")
            : parquet("v.parquet", "SELECT 1 AS id, " + literal + " AS v");
    String statement = "ALTER TABLE default.t ALTER COLUMN v TYPE " + exact;

    WeirExceptionAssert.by(() -> db.run(copy(file, ""))).hasText(value).hints(statement);
    db.run(statement);
    db.run(copy(file, ""));

    assertThat(db.rows("SELECT v::VARCHAR FROM t WHERE id = 1")).containsExactly(value);
  }

  @Test
  void shouldRejectARaggedCsvEntirely() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER, b INTEGER)");
    Path ragged = file("r.csv", "id,a,b\n1,2,3\n4,5\n7,8,9\n");
    Path wrong = file("w.csv", "id,a,b\n1,2,3\n4,x,6\n");

    WeirExceptionAssert.by(() -> db.run(copy(ragged, "")))
        .has(ErrorCode.BAD_INPUT_FILE)
        .hasText("line 3");
    WeirExceptionAssert.by(() -> db.run(copy(wrong, "")))
        .has(ErrorCode.BAD_INPUT_FILE)
        .hasText("line 3, column a")
        .hasText("x");

    assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("0");
    assertThat(db.leftovers()).isEmpty();
  }

  @Test
  void shouldReportRejectedLines() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER)");
    Path file = file("r.csv", "id,a\n1,2\n3\n4,x\n5,6\n7,8,9\n");

    CommandResult result = db.run(copy(file, "ON_ERROR 'report'"));

    assertThat(result.affectedRows()).isEqualTo(2);
    List<Object> row = result.rows().getFirst();
    assertThat(row.get(1)).isEqualTo(3L);
    String report =
        new String(
            db.engine().warehouse().store().open((String) row.get(2), 0).readAllBytes(),
            StandardCharsets.UTF_8);
    assertThat(report.lines()).hasSize(4).anyMatch(line -> line.startsWith("4,\"a\","));
    assertThat(db.rows("SELECT id FROM t ORDER BY id")).containsExactly("1", "5");
  }

  @Test
  void shouldLoadJson() throws Exception {
    db.run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, tags VARCHAR[], place STRUCT(x DOUBLE, y DOUBLE))");
    Path lines =
        file("a.ndjson", "{\"id\":1,\"tags\":[\"a\"]}\n{\"place\":{\"x\":1,\"y\":2},\"id\":2}\n");
    Path array = file("b.json", "[{\"id\": 3}, {\"id\": 4, \"tags\": null}]");

    db.run(copy(lines, ""));
    db.run(copy(array, ""));

    assertThat(db.rows("SELECT id, tags, place FROM t ORDER BY id"))
        .containsExactly("1,[a],null", "2,null,{'x': 1.0, 'y': 2.0}", "3,null,null", "4,null,null");
    WeirExceptionAssert.by(() -> db.run(copy(file("c.json", "[{\"id\": 5}, {\"id\":"), "")))
        .has(ErrorCode.BAD_INPUT_FILE);
    WeirExceptionAssert.by(() -> db.run(copy(file("d.json", "{\"id\": 5, \"tag\": 1}"), "")))
        .has(ErrorCode.COLUMN_NOT_FOUND)
        .hints("tags");
  }

  @Test
  void shouldContinueGeneratedKeysAcrossLoads() throws Exception {
    Path file = parquet("f.parquet", "SELECT 'x' || range AS name FROM range(500)");

    db.run(copy(file, "GENERATE_KEY id"));
    db.run(copy(file, "GENERATE_KEY id"));

    assertThat(db.rows("SELECT count(*), min(id), max(id), count(DISTINCT id) FROM t"))
        .containsExactly("1000,1,1000,1000");
    assertThat(db.rows("SELECT name FROM t WHERE id = 501")).containsExactly("x0");
    assertThat(db.table("t").schema().identifierFieldNames()).containsExactly("id");
  }

  @Test
  void shouldReplaceOnConflict() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)");
    db.run("INSERT INTO t VALUES (1, 1), (2, 2)");
    Path file = parquet("u.parquet", "SELECT * FROM (VALUES (2, 20), (3, 30)) AS t(id, v)");

    WeirExceptionAssert.by(() -> db.run(copy(file, "")))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE)
        .hasText("id = 2");
    db.run(copy(file, "ON_CONFLICT replace"));

    assertThat(db.rows("SELECT * FROM t ORDER BY id")).containsExactly("1,1", "2,20", "3,30");
  }

  @Test
  void shouldRejectCorruptParquet() throws Exception {
    db.run("CREATE TABLE t (id BIGINT PRIMARY KEY, s VARCHAR)");
    Path whole =
        parquet("w.parquet", "SELECT range AS id, hash(range)::VARCHAR AS s FROM range(50000)");
    byte[] bytes = Files.readAllBytes(whole);
    Path cut = db.imports().resolve("cut.parquet");
    Files.write(cut, Arrays.copyOf(bytes, bytes.length / 2));
    Path flipped = db.imports().resolve("flipped.parquet");
    byte[] damaged = bytes.clone();
    Arrays.fill(damaged, 1_000, 40_000, (byte) 0x5a);
    Files.write(flipped, damaged);
    Path text = file("text.parquet", "this is no parquet");

    for (Path file : List.of(cut, flipped, text)) {
      WeirExceptionAssert.by(() -> db.run(copy(file, ""))).has(ErrorCode.BAD_INPUT_FILE);
    }
    assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("0");
    assertThat(db.leftovers()).isEmpty();
  }

  @Test
  void shouldReadOnlyImportDirectoriesAndOnlyForAdministrators() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    Path inside = file("in.csv", "id\n1\n");
    Path outside = Files.writeString(folder.resolve("out.csv"), "id\n2\n");
    Path link = Files.createSymbolicLink(db.imports().resolve("link.csv"), outside);

    for (String path :
        List.of(
            outside.toString(),
            link.toString(),
            inside + "/../../out.csv",
            "/etc/passwd",
            "nope")) {
      WeirExceptionAssert.by(() -> db.run("COPY t FROM '" + path + "' (FORMAT csv)"))
          .has(ErrorCode.PERMISSION_DENIED)
          .hints("weir load");
    }
    WeirExceptionAssert.by(() -> db.runAs(CLERK, copy(inside, "")))
        .has(ErrorCode.PERMISSION_DENIED);
    assertThat(db.rows("SELECT * FROM t")).isEmpty();
  }

  @Test
  void shouldLoadAnUploadOnlyForItsUploader() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    byte[] body = "id\n1\n2\n".getBytes(StandardCharsets.UTF_8);
    Upload upload =
        db.uploads()
            .receive(TestingStatements.ADMIN, "x.csv", body.length, new ByteArrayInputStream(body));

    WeirExceptionAssert.by(() -> db.runAs(CLERK, "COPY t FROM '" + upload.reference() + "'"))
        .has(ErrorCode.BAD_INPUT_FILE);
    db.run("COPY t FROM '" + upload.reference() + "'");

    assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("2");
  }

  @ParameterizedTest
  @CsvSource({"csv,gzip", "csv,zstd", "csv,none", "json,gzip", "json,zstd", "json,none"})
  void shouldDetectCompressionRegardlessOfTheFileName(String format, String compression)
      throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, name VARCHAR)");
    Path file = folder.resolve("packed");
    try (var duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute(
          """
          COPY (SELECT range AS id, 'n' || range AS name FROM range(1000))
          TO '%s' (FORMAT %s, COMPRESSION %s)\
          """
              .formatted(file, format, compression));
    }
    byte[] body = Files.readAllBytes(file);
    Upload upload =
        db.uploads()
            .receive(
                TestingStatements.ADMIN,
                "people." + format,
                body.length,
                new ByteArrayInputStream(body));

    db.run("COPY t FROM '" + upload.reference() + "'");

    assertThat(db.rows("SELECT count(*), max(name) FROM t")).containsExactly("1000,n999");
  }

  @Test
  void shouldLoadAnObjectFromTheStore() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, name VARCHAR)");
    byte[] rows = "1;Ada\n2;Grace\n".getBytes(StandardCharsets.UTF_8);
    var unused =
        db.engine().warehouse().store().put("incoming/people.csv", rows, PutCondition.NONE);
    String sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(rows));

    CommandResult result =
        db.run(
            "COPY t (id, name) FROM 'bucket:incoming/people.csv'"
                + " (HEADER false, DELIMITER ';', SHA256 '%s')".formatted(sum));

    assertThat(result.affectedRows()).isEqualTo(2);
    assertThat(db.rows("SELECT * FROM t ORDER BY id")).containsExactly("1,Ada", "2,Grace");
    assertThat(folder.resolve("uploads")).isEmptyDirectory();
  }

  @Test
  void shouldRejectAnObjectWithTheWrongChecksum() throws Exception {
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    var unused =
        db.engine()
            .warehouse()
            .store()
            .put(
                "incoming/numbers.csv",
                "id\n1\n".getBytes(StandardCharsets.UTF_8),
                PutCondition.NONE);
    String from = "COPY t FROM 'bucket:incoming/";

    WeirExceptionAssert.by(() -> db.runAs(CLERK, from + "numbers.csv'"))
        .has(ErrorCode.PERMISSION_DENIED)
        .hints("./weir load");
    for (String key : List.of("letters.csv", "../x.csv", "a//b.csv")) {
      WeirExceptionAssert.by(() -> db.run(from + key + "'"))
          .has(ErrorCode.BAD_INPUT_FILE)
          .hasText("no object");
    }
    WeirExceptionAssert.by(() -> db.run(from + "numbers.csv' (SHA256 '0a')"))
        .has(ErrorCode.BAD_INPUT_FILE)
        .hasText("its SHA-256 is");

    assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("0");
    assertThat(folder.resolve("uploads")).isEmptyDirectory();
  }

  private String copy(Path file, String options) {
    return "COPY t FROM '" + file + "'" + (options.isEmpty() ? "" : " (" + options + ")");
  }

  @Test
  void shouldRejectALoadThatExceedsTheMemoryLimit() throws Exception {
    ClusterDefinition little =
        ClusterDefinition.newBuilder().setMemoryBytes(32L << 20).setSpillBytes(1L << 20).build();
    try (TestingStatements small = new TestingStatements(folder.resolve("small"))) {
      Path file =
          parquet(
              small,
              "big.parquet",
              "SELECT hash(range) AS id, md5(range::VARCHAR) AS s FROM range(1000000)");

      WeirExceptionAssert.by(
              () -> small.runWithin(little, "COPY t FROM '" + file + "' (PRIMARY_KEY 'id')"))
          .has(ErrorCode.OUT_OF_MEMORY)
          .hints("memory");

      assertThat(small.leftovers()).isEmpty();
      small.run("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    }
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(db.imports().resolve(name), text);
  }

  private Path parquet(String name, String query) throws SQLException {
    return parquet(db, name, query);
  }

  private static Path parquet(TestingStatements to, String name, String query) throws SQLException {
    Path file = to.imports().resolve(name);
    try (var duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute("COPY (" + query + ") TO '" + file + "' (FORMAT parquet)");
    }
    return file;
  }
}
