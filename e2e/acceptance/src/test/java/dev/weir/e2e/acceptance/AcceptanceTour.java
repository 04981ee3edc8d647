package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The short steps that run both on the archive and on pods. They create the table of orders. */
abstract class AcceptanceTour extends AcceptanceSuite {
  static final int ORDERS = 300;
  private static final List<String> CITIES = List.of("Lisbon", "Oslo", "Zürich");
  private static final String BY_CITY =
      "SELECT city, sum(amount) FROM orders GROUP BY 1 ORDER BY 1";

  /** The amounts per city: order {@code i} has the amount {@code i} and city {@code i % 3}. */
  private static final String BY_CITY_ROWS =
      "[[\"Lisbon\",15150],[\"Oslo\",14950],[\"Zürich\",15050]]";

  private static final String ICEBERG_TABLE = "/iceberg/v1/namespaces/default/tables/orders";

  private String analystToken;

  @Test
  @Order(10)
  void shouldLoadAFileIntoATable() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("orders.csv"),
            IntStream.rangeClosed(1, ORDERS)
                .mapToObj(i -> i + "," + CITIES.get(i % 3) + "," + i + "\n")
                .collect(Collectors.joining("", "id,city,amount\n", "")));
    target.apply(resource("table.yaml"));

    assertThat(cli("load", "orders", file.toString())).contains("300 rows");

    try (AcceptanceRestClient catalog = AcceptanceRestClient.at(target.catalog(), adminToken)) {
      assertThat(
              catalog
                  .call("GET", ICEBERG_TABLE, null)
                  .at("/metadata/snapshots/0/summary/total-records")
                  .asText())
          .isEqualTo("300");
    }
    target.apply(resource("content.yaml"));
  }

  @Test
  @Order(20)
  void shouldReturnTheSameResultOnEveryProtocol() throws Exception {
    assertThat(admin.sql(BY_CITY)).hasToString(BY_CITY_ROWS);
    assertThat(cli("sql", "--format", "csv", BY_CITY).lines().skip(1))
        .containsExactly("Lisbon,15150", "Oslo,14950", "Zürich,15050");
    assertThat(flightSql("", "SELECT sum(amount)::BIGINT FROM orders")).containsExactly(45_150L);
    assertThat(flightSql("&dialect=postgresql", "SELECT 7 / 2")).containsExactly(3L);
  }

  @Test
  @Order(25)
  void shouldLoadAndCancelThroughPgjdbc() throws Exception {
    PostgresDriver.verify(this);
  }

  @Test
  @Order(30)
  void shouldServeTheChartsOfADashboard() throws Exception {
    assertThat(
            admin.call("POST", "/api/v1/dashboards/sales/charts/by-city/data", "{}").path("rows"))
        .hasToString(BY_CITY_ROWS);
    assertThat(new String(admin.download("/api/v1/dashboards"), StandardCharsets.UTF_8))
        .contains("Quarterly sales");
  }

  @Test
  @Order(40)
  void shouldRenderAThumbnail() throws Exception {
    String path = "/api/v1/dashboards/sales/thumbnail";
    // The first request starts the rendering and returns 204.
    Eventually.holds(() -> assertThat(admin.download(path)).isNotEmpty());
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(admin.download(path)));

    int[] pixels =
        image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    assertThat(
            Arrays.stream(pixels)
                .mapToObj(Color::new)
                .filter(color -> color.getBlue() > color.getRed() + 100))
        .as("pixels of the blue bars")
        .hasSizeGreaterThan(500);
  }

  @Test
  @Order(50)
  void shouldRenderAPdfInTheWebServerAndInAJob() throws Exception {
    try (PDDocument pdf = Loader.loadPDF(admin.download("/api/v1/reports/weekly/file"))) {
      assertThat(new PDFTextStripper().getText(pdf))
          .contains("Weekly sales", "Revenue by city", "45,150", "Lisbon", "Zürich");
    }

    JsonNode job = awaitJob(admin.call("POST", "/api/v1/reports/weekly/run", "{}"));

    assertThat(job.path("state").asText()).as("%s", job).isEqualTo("SUCCEEDED");
    assertThat(admin.call("GET", "/api/v1/reports/weekly", null).at("/runs/0/sent").asInt())
        .isEqualTo(1);
  }

  @Test
  @Order(60)
  void shouldExportEveryRow() throws Exception {
    Path file = folder.resolve("export.parquet");

    cli("sql", "--export", file.toString(), "SELECT * FROM orders");

    assertThat(Jdbc.duckDb("SELECT unnest([count(*), sum(amount)::BIGINT]) FROM '" + file + "'"))
        .containsExactly(300L, 45_150L);
  }

  @Test
  @Order(65)
  void shouldRunAWriteInTheBackground() throws Exception {
    String printed =
        cli(
            "sql",
            "--async",
            "USE CLUSTER 'default'; CREATE TABLE copied PRIMARY KEY (id) AS FROM orders");

    JsonNode job =
        awaitJob(
            JSON.createObjectNode()
                .put(
                    "id",
                    printed
                        .lines()
                        .filter(line -> line.startsWith("job-"))
                        .findFirst()
                        .orElseThrow()));

    assertThat(job.path("state").asText()).as("%s", job).isEqualTo("SUCCEEDED");
    assertThat(job.path("message").asText()).isEmpty();
    assertThat(admin.sql("SELECT sum(amount) FROM copied")).hasToString("[[45150]]");
  }

  @Test
  @Order(70)
  void shouldFindTablesAndDashboards() throws Exception {
    Eventually.holds(
        () -> {
          assertThat(admin.call("GET", "/api/v1/search?q=quarterly", null).findValuesAsText("slug"))
              .contains("sales");
          assertThat(admin.call("GET", "/api/v1/search?q=orders", null).findValuesAsText("slug"))
              .contains("default.orders");
        });
  }

  @Test
  @Order(80)
  void shouldEnforceAndAuditAGrant() throws Exception {
    admin.sql("CREATE USER ada");
    admin.sql("CREATE ROLE analysts");
    admin.sql("GRANT SELECT ON orders TO ROLE analysts");
    admin.sql("GRANT ROLE analysts TO USER ada");
    analystToken =
        admin.call("POST", "/api/v1/tokens", "{\"user\": \"ada\"}").path("token").asText();

    try (AcceptanceRestClient ada = AcceptanceRestClient.at(target.web(), analystToken);
        AcceptanceRestClient catalog = AcceptanceRestClient.at(target.catalog(), analystToken)) {
      assertThat(ada.sql("SELECT max(amount) FROM orders")).hasToString("[[300]]");
      assertThatThrownBy(() -> ada.sql("DELETE FROM orders"))
          .hasMessageContaining("PERMISSION_DENIED");
      HttpResponse<byte[]> refused = catalog.send("DELETE", ICEBERG_TABLE, null);
      assertThat(refused.statusCode()).isEqualTo(403);
      assertThat(JSON.readTree(refused.body()).at("/error/type").asText())
          .isEqualTo("ForbiddenException");
    }

    Eventually.holds(this::assertAuditLog);
  }

  private void assertAuditLog() throws Exception {
    assertThat(admin.call("GET", "/api/v1/audit?limit=1000", null).path("entries"))
        .map(
            entry ->
                Stream.of("user", "action", "object", "outcome")
                    .map(field -> entry.path(field).asText())
                    .collect(Collectors.joining(" ")))
        .containsOnlyOnce(
            "admin create table Table default.orders OK",
            "admin copy Table default.orders OK",
            "admin create user CREATE USER ada OK",
            "admin grant GRANT SELECT ON orders TO ROLE analysts OK",
            "ada request DELETE " + ICEBERG_TABLE + " PERMISSION_DENIED")
        .anyMatch(line -> line.matches("ada query .*DELETE.* PERMISSION_DENIED"))
        // The gateway's own commits and the reconciler's polls are not audited.
        .noneMatch(line -> line.startsWith("admin write table Table default.orders "))
        .noneMatch(line -> line.startsWith("admin view "));
  }

  @Test
  @Order(90)
  void shouldApplyTheLimitsOfTheChosenComputeCluster() throws Exception {
    target.apply(resource("limited.yaml"));

    assertThat(flightSql("&cluster=limited", "SELECT min(amount) FROM orders")).containsExactly(1L);
    assertThatThrownBy(() -> cli("sql", "--cluster", "limited", "SELECT id FROM orders"))
        .hasMessageContaining("spec.limits.resultRowsMax");
    assertThatThrownBy(() -> flightSql("&cluster=nope", "SELECT 1"))
        .hasStackTraceContaining("nope");
    assertThat(flightSql("", "SELECT id FROM orders")).hasSize(ORDERS);
  }

  @Test
  @Order(101)
  void shouldReportThatTheObjectStorePassedItsProbe() throws Exception {
    Eventually.holds(
        () -> {
          JsonNode probed =
              target.get("warehouse", AcceptanceTarget.WAREHOUSE).at("/status/storeCapabilities");
          assertThat(probed.findValuesAsText("name"))
              .containsExactly("conditionalWrites", "multipartUploads");
          assertThat(probed.findValuesAsText("supported")).as("%s", probed).containsOnly("true");
        });
  }

  @Test
  @Order(130)
  void shouldCommitAScriptAsOneTransaction() throws Exception {
    cli(
        "sql",
        """
        CREATE TEMP TABLE opening AS SELECT * FROM (VALUES (1, 100), (2, 0)) v(id, balance);
        BEGIN;
        CREATE TABLE accounts (id BIGINT PRIMARY KEY, balance BIGINT);
        INSERT INTO accounts SELECT * FROM opening;
        UPDATE accounts SET balance = balance + 10 WHERE id = 2;
        COMMIT;
        """);

    assertThat(admin.sql("SELECT balance FROM accounts ORDER BY id")).hasToString("[[100],[10]]");
  }

  @Test
  @Order(132)
  void shouldStreamRows() throws Exception {
    StreamedRows.check(this);
  }

  @Test
  @Order(200)
  void shouldRetainHistoryGrantsAndUsageAcrossARestart() throws Exception {
    String sql = "SELECT count(DISTINCT md5(city || amount::VARCHAR)) FROM orders";
    String id = admin.submit(sql);
    assertThat(admin.rows(id)).hasToString("[[300]]");

    target.restart();

    Eventually.holds(
        () ->
            assertThat(
                    admin.call("GET", "/api/v1/queries?limit=1000", null).findValuesAsText("sql"))
                .contains(sql, BY_CITY));
    assertThat(admin.state(id)).isEqualTo("SUCCEEDED");
    Eventually.holds(this::assertAuditLog);
    try (AcceptanceRestClient ada = AcceptanceRestClient.at(target.web(), analystToken)) {
      Eventually.holds(
          () ->
              assertThat(ada.call("GET", "/api/v1/queries", null).findValuesAsText("sql"))
                  .containsExactly("DELETE FROM orders", "SELECT max(amount) FROM orders"));
      assertThat(ada.sql("SHOW GRANTS").toString()).contains("analysts", "SELECT");
    }
  }

  @Test
  @Order(210)
  void shouldShowUsageByUserOriginClusterAndDay() throws Exception {
    Path file = folder.resolve("usage.csv");

    String usage = " FROM '" + file + "' WHERE day >= today() - 2 AND ";
    // Ada ran a SELECT, a denied DELETE and a SHOW GRANTS.
    Eventually.holds(
        () -> {
          target.cli().and("sql", "--format", "csv", "SHOW USAGE").writeTo(file, "show the usage");
          assertThat(
                  Jdbc.duckDb(
                      "SELECT unnest([sum(queries), sum(failed_queries)])::BIGINT"
                          + usage
                          + "\"user\" = 'ada'"))
              .containsExactly(3L, 1L);
        });
    assertThat(
            Jdbc.duckDb(
                "SELECT sum(queries)::BIGINT" + usage + "cluster = 'limited' AND origin = 'CLI'"))
        .containsExactly(1L);
    assertThat(
            Jdbc.duckDb(
                "SELECT unnest([sum(cpu_seconds) * 1e6, sum(bytes_scanned)])::BIGINT"
                    + usage
                    + "origin = 'DASHBOARD'"))
        .hasSize(2)
        .allMatch(total -> total > 0);
  }

  private List<Long> flightSql(String properties, String sql) throws SQLException {
    return Jdbc.longs(flightUrl() + properties, sql);
  }

  private String flightUrl() {
    return "jdbc:arrow-flight-sql://127.0.0.1:"
        + target.flightPort()
        + "?useEncryption=false&autocommit=true&token="
        + adminToken;
  }
}
