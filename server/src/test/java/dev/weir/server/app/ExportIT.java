package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.List;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests result exports by reading the files with third-party libraries. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ExportIT {
  private static final String ROWS =
      "SELECT 9007199254740993 AS big, '=1+1' AS t, 1.50 AS d, DATE '2026-03-01' AS day,"
          + " TIMESTAMPTZ '2026-03-01 12:00:00+02' AS at, [1, 2] AS l, NULL AS n, 'é🙂,\"' AS t";

  @TestHTTPResource("/")
  URI base;

  @TempDir Path folder;
  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
  }

  private HttpResponse<String> submit(String sql, String format) {
    return admin.post(
        "/api/v1/exports",
        TestingApi.JSON
            .createObjectNode()
            .put("sql", sql)
            .put("format", format)
            .put("name", "Jahr/é")
            .toString());
  }

  private JsonNode export(String sql, String format) throws InterruptedException {
    return awaitExport(submit(sql, format));
  }

  private JsonNode awaitExport(HttpResponse<String> response) throws InterruptedException {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    JsonNode job = TestingApi.json(response);
    while (List.of("QUEUED", "RUNNING").contains(job.path("state").asText())) {
      Thread.sleep(50);
      job = TestingApi.json(admin.get("/api/v1/jobs/" + job.path("id").asText()));
    }
    assertThat(job.path("state").asText()).as(job.toString()).isEqualTo("SUCCEEDED");
    return job;
  }

  private byte[] fetch(JsonNode job) {
    HttpResponse<byte[]> response =
        TestingApi.send(
            admin.request("/api/v1/exports/" + job.path("id").asText() + "/file"),
            BodyHandlers.ofByteArray());
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).hasSize(job.at("/file/bytes").asInt());
    assertThat(response.headers().firstValue("Content-Disposition").orElseThrow())
        .startsWith("attachment; filename*=UTF-8''Jahr_%C3%A9.");
    return response.body();
  }

  @Test
  void shouldEscapeFormulasInCsv() throws InterruptedException {
    String text = new String(fetch(export(ROWS, "CSV")), StandardCharsets.UTF_8);

    assertThat(text.lines().toList().get(1))
        .isEqualTo(
            "9007199254740993,'=1+1,1.50,2026-03-01,2026-03-01 10:00:00+00,\"[1, 2]\",,"
                + "\"é🙂,\"\"\"");
  }

  @Test
  void shouldListTheWarningsOfTheQuery() throws InterruptedException {
    JsonNode job = export("SELECT pg_op_multiply(0.1234567891, 0.1234567891)", "CSV");

    assertThat(job.at("/file/warnings/0").asText()).contains("product was rounded");
  }

  @Test
  void shouldNotRoundParameters() throws InterruptedException {
    String request =
        """
        {"sql": "SELECT ? AS a, signbit(?) AS b, ? = 1e300 AS c, ? = 1e-300 AS d, ? AS e, ?::INT AS f, ? AS g",
         "parameters": [12345678901234567.891, -0.0, 1e300, 1e-300, 7, null, "x"],
         "format": "CSV", "name": "Jahr/é"}""";

    byte[] file = fetch(awaitExport(admin.post("/api/v1/exports", request)));

    assertThat(new String(file, StandardCharsets.UTF_8).lines())
        .endsWith("12345678901234567.891,true,true,true,7,,x");
  }

  @Test
  void shouldWriteAWorkbook() throws InterruptedException, IOException {
    try (ReadableWorkbook book =
        new ReadableWorkbook(new ByteArrayInputStream(fetch(export(ROWS, "XLSX"))))) {
      List<Row> rows = book.getFirstSheet().read();

      assertThat(rows.get(0).getCellText(0)).isEqualTo("big");
      Row row = rows.get(1);
      assertThat(row.getCellText(0)).isEqualTo("9007199254740993");
      assertThat(row.getCell(1).getFormula()).isNull();
      assertThat(row.getCellText(1)).isEqualTo("=1+1");
      assertThat(row.getCellAsNumber(2).orElseThrow()).isEqualByComparingTo("1.5");
      assertThat(row.getCellAsDate(3).orElseThrow()).isEqualTo("2026-03-01T00:00:00");
      assertThat(row.getCellAsDate(4).orElseThrow()).isEqualTo("2026-03-01T10:00:00");
      assertThat(row.getCellText(5)).isEqualTo("[1, 2]");
      assertThat(row.getCellText(7)).isEqualTo("é🙂,\"");
    }
  }

  @Test
  void shouldExportManyRowsInOrder() throws Exception {
    JsonNode job = export("SELECT number AS n FROM numbers(300000) ORDER BY n DESC", "PARQUET");
    Path file = Files.write(folder.resolve("result.parquet"), fetch(job));

    try (Connection reader = DriverManager.getConnection("jdbc:duckdb:");
        ResultSet rows =
            reader
                .createStatement()
                .executeQuery(
                    "SELECT count(*), bool_and(n = 299999 - file_row_number) FROM read_parquet('"
                        + file
                        + "', file_row_number = true)")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getLong(1)).isEqualTo(300_000);
      assertThat(rows.getBoolean(2)).isTrue();
    }
    assertThat(job.at("/file/rows").asLong()).isEqualTo(300_000);
  }

  @Test
  void shouldRejectStatementsWithoutRowsAndOtherUsersFiles() throws InterruptedException {
    assertThat(TestingApi.error(submit("CREATE TABLE x (id BIGINT)", "CSV")).path("code").asText())
        .isEqualTo("STATEMENT_NOT_SUPPORTED");
    assertThat(TestingApi.error(submit("SELEC 1", "CSV")).path("code").asText())
        .isEqualTo("SYNTAX_ERROR");
    assertThat(submit("SELECT 1", "ODT").statusCode()).isEqualTo(400);
    String path = "/api/v1/exports/" + export("SELECT 1", "CSV").path("id").asText() + "/file";

    assertThat(admin.asNewUser("onlooker", meta).get(path).statusCode()).isEqualTo(404);
    assertThat(admin.get("/api/v1/exports/job-none/file").statusCode()).isEqualTo(404);
  }
}
