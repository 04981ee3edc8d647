package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.cli.WeirCli;
import dev.weir.client.testing.TestingApi;
import dev.weir.datadir.ProcessRecord;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code ./weir load}, including loading the files that {@code ./weir sql} exports. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class LoadCommandIT {
  private static final int ROWS = 60;

  private static final String COLUMNS =
      " (id INTEGER, b BOOLEAN, l BIGINT, f FLOAT, d DOUBLE, n DECIMAL(20, 4), s VARCHAR, day DATE,"
          + " t TIME, at TIMESTAMP, z TIMESTAMPTZ, u UUID, bytes BLOB, list VARCHAR[],"
          + " pair STRUCT(x BIGINT, y VARCHAR), m MAP(VARCHAR, DOUBLE), parts BLOB[],"
          + " PRIMARY KEY (id))";

  /** Sample values for each column, which also contains NULLs. */
  private static final List<List<String>> VALUES =
      List.of(
          List.of("true", "false"),
          List.of("0", "-9223372036854775808", "9223372036854775807", "42"),
          List.of("0.1", "'nan'::FLOAT", "-3.4028235e38", "1e-45", "16777216"),
          List.of(
              "12345678.9",
              "'nan'::DOUBLE",
              "'-infinity'::DOUBLE",
              "1.7976931348623157e308",
              "5e-324",
              "1e20"),
          List.of("0.0001", "-9999999999999999.9999", "12.5"),
          List.of(
              "''",
              "' '",
              "'a,b'",
              "'say \"hi\"'",
              "'two\nlines'",
              "'NULL'",
              "'''quoted'''",
              "'# no remark'",
              "'---'",
              "'007'",
              "'1.5'",
              "'ü 表 😀'",
              "'tab\there'",
              "'Total'"),
          List.of("'2024-02-29'", "'0001-01-01'", "'9999-12-31'"),
          List.of("'00:00:00'", "'23:59:59.999999'"),
          List.of("'2024-02-29 23:59:59.999999'", "'1969-12-31 00:00:00'"),
          List.of("'2024-06-01 12:00:00+00'", "'1900-01-01 00:00:00.5+00'"),
          List.of("'5f3c1e0a-0000-4000-8000-00000000000a'"),
          List.of("''::BLOB", "'\\x00\\xFF,\"'::BLOB", "'word'::BLOB"),
          List.of("[]", "['a', NULL, 'b,\"c\"']", "['']"),
          List.of("{'x': 1, 'y': 'it''s'}", "{'x': NULL, 'y': ''}"),
          List.of("MAP {}", "MAP {'k': 1.5, 'it''s \"k\"': NULL}"),
          List.of("['\\x00\\x01'::BLOB, NULL]", "[]"));

  @TempDir Path temp;

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
    new ProcessRecord(ProcessHandle.current().pid(), base.getPort(), 0, 0, null, null)
        .write(node.folder());
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "json"})
  void shouldRoundTripExportedFile(String format) throws Exception {
    // Given rows of all types, different for each format
    admin.succeed("CREATE TABLE sent_" + format + COLUMNS);
    admin.succeed("CREATE TABLE back_" + format + COLUMNS);
    admin.succeed("INSERT INTO sent_" + format + " VALUES " + rows(new Random(format.hashCode())));

    // When
    Run exported = run("sql", "--format", format, "SELECT * FROM sent_" + format + " ORDER BY id");
    Path file = Files.writeString(temp.resolve("rows." + format), exported.out());
    Run loaded = run("load", "back_" + format, file.toString());

    // Then
    assertThat(loaded.code()).as(loaded.err()).isZero();
    String all = "SELECT * FROM %s_" + format + " ORDER BY id";
    assertThat(admin.rows(all.formatted("back"))).isEqualTo(admin.rows(all.formatted("sent")));
  }

  @Test
  void shouldLoadTheInstantsOfAnExportedWorkbookInAnyTimeZone() throws Exception {
    String query =
        "SELECT 1 AS id, TIMESTAMPTZ '2026-05-31 20:00:00+00' AS seen, '-infinity'::DATE AS since";
    String book = temp.resolve("sightings.xlsx").toString();
    admin.succeed("CREATE TABLE sightings (id INTEGER, seen TIMESTAMPTZ, since DATE)");

    assertThat(run("sql", "--export", book, query).code()).isZero();
    Run loaded = run("load", "sightings", book, "--time-zone", "Asia/Tokyo");

    assertThat(loaded.code()).as(loaded.err()).isZero();
    assertThat(admin.rows("SELECT seen, since::VARCHAR FROM sightings"))
        .isEqualTo(admin.rows("SELECT seen, since::VARCHAR FROM (" + query + ")"));
  }

  @Test
  void shouldReplaceATableBySeveralFilesAndAppendJsonLines() throws Exception {
    String first = Files.writeString(temp.resolve("1.csv"), "id,kg\n1,10\n2,20\n").toString();
    String second = Files.writeString(temp.resolve("2.csv"), "kg,id\n2.5,3\n").toString();
    Path lines = Files.writeString(temp.resolve("3.jsonl"), "{\"kg\":null,\"id\":4}\n");

    Run loaded =
        run(
            "load",
            "weeks",
            first,
            second,
            "--primary-key=id",
            "--if-exists=replace",
            "--load-id=w");
    run("load", "weeks", lines.toString());

    assertThat(loaded.out()).as(loaded.err()).contains("2 files: 3 rows");
    assertThat(admin.rows("SELECT count(*), sum(kg) FROM weeks")).hasToString("[[4,32.5]]");
  }

  @Test
  void shouldRollBackTheTransactionThatAScriptLeavesOpen() throws Exception {
    admin.succeed("CREATE TABLE unfinished AS SELECT 1 AS id");

    Run script = run("sql", "BEGIN; DELETE FROM unfinished");

    assertThat(script.code()).isOne();
    assertThat(script.err()).contains("The open transaction was rolled back.");
    assertThat(admin.rows("FROM unfinished")).hasSize(1);
  }

  private static String rows(Random random) {
    List<String> rows = new ArrayList<>();
    for (int id = 1; id <= ROWS; id++) {
      List<String> row = new ArrayList<>(List.of(Integer.toString(id)));
      for (List<String> values : VALUES) {
        int choice = random.nextInt(values.size() + 1);
        row.add(choice == values.size() ? "NULL" : values.get(choice));
      }
      rows.add("(" + String.join(", ", row) + ")");
    }
    return String.join(", ", rows);
  }

  @Test
  void shouldReportRejectedRows() throws Exception {
    StringBuilder text = new StringBuilder("id,amount\n");
    for (int id = 1; id <= 3_000; id++) {
      text.append(id).append(id == 2_500 ? ",n/a\n" : ",1.5\n");
    }
    Path file = Files.writeString(temp.resolve("amounts.csv"), text);

    Run refused = run("load", "amounts", file.toString(), "--generate-key", "id");
    Run loaded =
        run("load", "amounts", file.toString(), "--primary-key", "id", "--on-error", "report");

    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains("--generate-key").doesNotContain("GENERATE_KEY");
    assertThat(loaded.out())
        .contains(
            "amounts.csv: 2,999 rows", "1 row was rejected", "line 2501, column amount: 'n/a'");
    assertThat(admin.rows("SELECT sum(amount) FROM amounts"))
        .isEqualTo(TestingApi.json("[[4498.5]]"));
  }

  @Test
  void shouldAcceptEveryOption() throws Exception {
    Path file = temp.resolve("prices.txt");
    Files.write(
        file,
        "title\n~a remark\nid|price|since|name\n1|1.234,5|02.03.2024|`São|Luís`\n2|-|03.03.2024|x\n"
            .getBytes(StandardCharsets.ISO_8859_1));

    Run loaded =
        run(
            "load",
            "prices",
            file.toString(),
            "--primary-key",
            "id",
            "--format",
            "csv",
            "--delimiter",
            "|",
            "--quote",
            "`",
            "--encoding",
            "latin-1",
            "--skip",
            "1",
            "--comment",
            "~",
            "--header",
            "true",
            "--null",
            "-",
            "--decimal",
            "comma",
            "--date-format",
            "dmy");

    assertThat(loaded.code()).as(loaded.err()).isZero();
    assertThat(admin.rows("SELECT * FROM prices ORDER BY id"))
        .isEqualTo(
            TestingApi.json(
                "[[1,1234.5,\"2024-03-02\",\"São|Luís\"],[2,null,\"2024-03-03\",\"x\"]]"));
  }

  @Test
  void shouldLoadADirectoryOrAGlob() throws Exception {
    Path east = Files.createDirectories(temp.resolve("region=east"));
    Path west = Files.createDirectories(temp.resolve("region=west"));
    Files.writeString(east.resolve("a.csv"), "id,n\n1,1\n");
    Files.writeString(west.resolve("a.csv"), "id,n\n2,2\n");
    Files.writeString(temp.resolve(".DS_Store"), "x");

    Run loaded = run("load", "regions", temp.toString(), "--primary-key", "id");
    Files.writeString(west.resolve("b.csv"), "id,n\n3,x\n");
    Run refused = run("load", "regions", temp + "/*/b.csv");

    assertThat(loaded.out()).contains("2 files: 2 rows", ".DS_Store");
    assertThat(refused.err()).contains("region=west/b.csv: line 2, column n");
    assertThat(admin.rows("SELECT region FROM regions ORDER BY id"))
        .hasToString("[[\"east\"],[\"west\"]]");
  }

  private record Run(int code, String out, String err) {}

  private Run run(String... args) throws IOException {
    List<String> all = new ArrayList<>(List.of(args));
    all.add("--data");
    all.add(node.folder().root().toString());
    PrintStream out = System.out;
    PrintStream err = System.err;
    try (ByteArrayOutputStream written = new ByteArrayOutputStream();
        ByteArrayOutputStream failed = new ByteArrayOutputStream()) {
      System.setOut(new PrintStream(written, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(failed, true, StandardCharsets.UTF_8));
      int code = WeirCli.execute(all.toArray(String[]::new));
      return new Run(
          code, written.toString(StandardCharsets.UTF_8), failed.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }
}
