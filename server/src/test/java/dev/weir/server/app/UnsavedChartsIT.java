package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the previews, drill-downs and downloads of charts that belong to no dashboard. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class UnsavedChartsIT {
  private static final String TOP_SHOP =
      "`query`: {`table`: `#_sales`, `dimensions`: [{`field`: `shop`, `top`: {`count`: 1}}], `measures`: [{`aggregate`: `Sum`, `field`: `amount`}]}";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess access;
  private TestingApi admin;

  private void setUp(String name) {
    admin = new TestingApi(base, node.adminToken());
    access = new TestingAccess(name, admin, meta, coordination.jobs());
    access.sql(
        "CREATE TABLE #_sales AS FROM (VALUES ('=Aix', 10, TIMESTAMPTZ '2024-01-31 23:30:00+00'), ('Bonn', 2, TIMESTAMPTZ '2024-01-10 12:00:00+00'), ('Cork', 1, TIMESTAMPTZ '2024-04-10 12:00:00+00')) t(shop, amount, sold)");
  }

  private HttpResponse<String> post(TestingApi api, String action, String body) {
    return api.post("/api/v1/structured-queries/" + action, access.named(body).replace('`', '"'));
  }

  private JsonNode drilledRows(String chart, String step) {
    JsonNode query =
        ok(post(
                admin,
                "drill",
                "{`chart`: {" + chart + "}, `rows`: true, `steps`: [" + step + "]}"))
            .path("query");
    return ok(post(admin, "data", "{`query`: " + query + "}")).path("rows");
  }

  private static String errorCode(HttpResponse<String> response) {
    return TestingApi.error(response).path("code").asText();
  }

  @Test
  void shouldDrillAndDownloadWithTheCallersPrivileges() {
    setUp("unsaved");
    String other = "{`mark`: {`other`: [`shop`]}}";

    assertThat(drilledRows(TOP_SHOP, other))
        .extracting(row -> row.path(0).asText())
        .containsExactlyInAnyOrder("Bonn", "Cork");
    assertThat(post(admin, "csv", "{" + TOP_SHOP + "}").body().lines().skip(1))
        .containsExactly("'=Aix,10,v", "Other,3,o");
    assertThat(
            post(admin, "excel?title=Shops", "{" + TOP_SHOP + "}")
                .headers()
                .firstValue("Content-Disposition"))
        .hasValueSatisfying(
            header -> assertThat(header).containsIgnoringCase("shops").contains(".xlsx"));

    TestingApi stranger = access.signIn();
    assertThat(errorCode(post(stranger, "csv", "{" + TOP_SHOP + "}"))).isEqualTo("TABLE_NOT_FOUND");
    assertThat(
            errorCode(
                post(stranger, "drill", "{`chart`: {" + TOP_SHOP + "}, `steps`: [" + other + "]}")))
        .isEqualTo("TABLE_NOT_FOUND");
    assertThat(errorCode(post(admin, "drill", "{}"))).isEqualTo("BAD_REQUEST");
  }

  @Test
  void shouldPreviewInTheRequestedCalendar() {
    setUp("previewed");
    String months =
        "`query`: {`table`: `#_sales`, `dimensions`: [{`field`: `sold`, `grain`: `Month`}], `measures`: [{`aggregate`: `Sum`, `field`: `amount`}]}";
    String tokyo = ", `calendar`: {`timeZone`: `Asia/Tokyo`}";

    JsonNode drawn =
        ok(
            post(
                admin,
                "data",
                "{" + months + tokyo + ", `markIncomplete`: true, `chartType`: `Line`}"));
    assertThat(drawn.path("rows"))
        .extracting(row -> row.path(1).asInt())
        .containsExactly(2, 10, 0, 1);
    assertThat(drawn.at("/columns/2/name").asText()).isEqualTo("_incomplete");
    JsonNode plain = ok(post(admin, "data", "{" + months + "}"));
    assertThat(plain.path("rows")).extracting(row -> row.path(1).asInt()).containsExactly(12, 1);
    assertThat(plain.path("columns")).isEqualTo(drawn.path("columns"));
    assertThat(post(admin, "data", "{" + months + ", `markIncomplete`: false}").body())
        .contains("always marked", "Delete the field");
    assertThat(
            ok(post(
                    admin,
                    "data",
                    "{`sourceSql`: `SELECT month(sold) FROM #_sales WHERE amount = 10`"
                        + tokyo
                        + "}"))
                .path("rows"))
        .hasToString("[[2]]");
    assertThat(
            errorCode(
                post(admin, "data", "{" + months + ", `calendar`: {`timeZone`: `Mars/Olympus`}}")))
        .isEqualTo("BAD_REQUEST");
    assertThat(post(admin, "data", "{" + months + ", `calendar`: {`weekStart`: `Funday`}}").body())
        .contains("Valid values are Monday, Tuesday");
  }

  @Test
  void shouldShowTheWarningsOfAQuery() throws IOException, InterruptedException {
    setUp("warned");
    String sql = "{`sourceSql`: `SELECT TIMETZ '12:00:00+02' AS noon`}";

    assertThat(ok(post(admin, "data", sql)).at("/notices/0").asText()).contains("UTC offset");
  }

  @Test
  void shouldExplainComparisonsInResultsAndFiles() throws IOException, InterruptedException {
    setUp("compared");
    String query =
        "{`table`: `#_sales`, `dimensions`: [{`field`: `sold`, `grain`: `Month`}], `measures`: [{`aggregate`: `Count`, `calculation`: `Change`, `periods`: 3}]}";
    String charts = "`charts`: [{`name`: `c`, `type`: `Table`, `structuredQuery`: " + query + "}]";
    String chart =
        access.put(admin, "Dashboard", "#-sales", charts.replace('`', '"')) + "/charts/c/";
    String weeks = "{\"grain\": \"Week\"}";
    String changed = "Compared with the previous week instead of 3 months earlier.";

    assertThat(ok(post(admin, "data", "{`query`: " + query + "}")).findValuesAsText("name"))
        .contains("_incomplete", "_begins");
    assertThat(admin.post(chart + "csv", "{}").body()).contains("data_begins", "2024-01-10");
    String withoutPeriod =
        "{`query`: {`table`: `#_sales`, `measures`: [{`aggregate`: `Count`, `calculation`: `Change`}]}}";
    assertThat(ok(post(admin, "data", withoutPeriod)).path("notices"))
        .singleElement()
        .asString()
        .contains("needs a date range");
    assertThat(ok(admin.post(chart + "data", weeks)).path("notices"))
        .extracting(JsonNode::asText)
        .containsExactly(changed);
    assertThat(admin.post(chart + "csv", weeks).body()).contains("comparison_note", changed);
    assertThat(admin.post(chart + "csv", "{\"grain\": \"Quarter\"}").body())
        .contains("incomplete_through")
        .doesNotContain("comparison_note");
    assertThat(firstNote(chart, weeks)).isEqualTo("c: " + changed);
  }

  @Test
  void shouldMarkIncompletePeriodsInFiles() throws IOException, InterruptedException {
    setUp("periodfiles");
    String query =
        "{`table`: `#_sales`, `dimensions`: [{`field`: `sold`, `grain`: `Year`}], `measures`: [{`aggregate`: `Count`}], `filters`: [{`field`: `sold`, `operator`: `DateRange`, `max`: `2024-03-15`}]}";
    String charts = "`charts`: [{`name`: `c`, `type`: `Table`, `structuredQuery`: " + query + "}]";
    String chart =
        access.put(admin, "Dashboard", "#-sales", charts.replace('`', '"')) + "/charts/c/";
    String lastDay = ok(admin.post(chart + "data", "{}")).at("/rows/0/2").asText();

    assertThat(lastDay).isEqualTo("2024-03-15");
    assertThat(admin.post(chart + "csv", "{}").body())
        .contains(",incomplete_through\r\n", "," + lastDay)
        .isEqualTo(post(admin, "csv", "{`query`: " + query + "}").body());
    assertThat(noticeOf(admin.post(chart + "csv", "{}"))).isNull();
    String withNotice =
        "{`query`: {`table`: `#_sales`, `measures`: [{`aggregate`: `Count`, `calculation`: `Change`}]}}";
    assertThat(noticeOf(post(admin, "csv?title=%C3%A9%0D%0A%25", withNotice)))
        .startsWith("%C3%A9%0D%0A%25: ")
        .contains("needs a date range");
    assertThat(noticeOf(post(admin, "csv?title=" + "%E2%82%AC".repeat(200), withNotice)))
        .startsWith("Some notices do not fit");
  }

  private static String noticeOf(HttpResponse<String> download) {
    return download.headers().firstValue("X-Weir-Notice").orElse(null);
  }

  private String firstNote(String chart, String body) throws IOException, InterruptedException {
    HttpRequest excel =
        admin
            .request(chart + "excel")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build();
    try (HttpClient client = HttpClient.newHttpClient();
        ReadableWorkbook book =
            new ReadableWorkbook(client.send(excel, BodyHandlers.ofInputStream()).body())) {
      return book.findSheet("Notes").orElseThrow().read().getFirst().getCellText(0);
    }
  }

  @Test
  void shouldDrillIntoSqlAndRefuseSqlThatWrites() {
    setUp("handwritten");

    JsonNode analysis =
        ok(
            post(
                admin,
                "from-sql",
                "{`sql`: `SELECT shop, sum(amount) AS total FROM #_sales WHERE amount > 1 GROUP BY 1`}"));
    assertThat(
            drilledRows(
                "`query`: " + analysis.path("query"), "{`mark`: {`values`: {`shop`: `Bonn`}}}"))
        .hasSize(1);
    assertThat(
            ok(post(
                    admin,
                    "from-sql",
                    "{`sql`: `SELECT shop FROM #_sales a JOIN #_sales b USING (shop)`}"))
                .hasNonNull("query"))
        .isFalse();

    assertThat(errorCode(post(admin, "data", "{`sourceSql`: `DELETE FROM #_sales`}")))
        .isEqualTo("STATEMENT_NOT_SUPPORTED");
    assertThat(
            post(admin, "csv", "{`sourceSql`: `FROM #_sales; DELETE FROM #_sales`}").statusCode())
        .isBetween(400, 499);
    assertThat(admin.rows(access.named("SELECT count(*) FROM #_sales"))).hasToString("[[3]]");
  }
}
