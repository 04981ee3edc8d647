package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.build.HostCommand;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingLogicalPostgres;
import dev.weir.e2e.standalone.simulation.Mailbox;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The operations of the soak test. Each checks its result, and different operations may run
 * concurrently.
 *
 * <p>A streamed table has a fixed number of blocks of rows, and each batch overwrites the oldest
 * block with its number. The newest number therefore determines the whole table, so a reader
 * detects a lost or partial batch without stopping the writer.
 */
final class SoakWorkload {
  static final String NAMESPACE = "soak";

  /** The streamed tables, each of which has a chart of the same name. */
  static final List<String> TABLES = List.of("pushed", "replicated");

  private static final int BLOCKS = 100;
  private static final int BLOCK_ROWS = 200;
  private static final int REGIONS = 4;
  private static final String REPORT_TAG = "weir-report-";
  private static final Duration TAG_RETENTION = Duration.ofMinutes(2);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final TestingApi api;
  private final TestingLogicalPostgres postgres;
  private final Mailbox mailbox;
  private final HostCommand dbt;
  private final Map<String, Integer> newestViewed = new HashMap<>();
  private int newestSent = BLOCKS - 1;

  SoakWorkload(RunningWeir weir, TestingLogicalPostgres postgres, Mailbox mailbox, Path dbtProject)
      throws IOException, SQLException {
    this.api = weir.api();
    this.postgres = postgres;
    this.mailbox = mailbox;
    this.dbt = DbtExample.copy(dbtProject, weir, "shop", weir.token());

    String rows =
        "SELECT id, id %% %d AS region, floor(id / %d)::int AS batch FROM generate_series(0, %d) t(id)"
            .formatted(REGIONS, BLOCK_ROWS, BLOCKS * BLOCK_ROWS - 1);
    api.succeed("CREATE SCHEMA soak");
    api.succeed("CREATE TABLE soak.pushed PRIMARY KEY (id) AS " + rows);
    postgres.run(
        "CREATE TABLE replicated AS " + rows + "; ALTER TABLE replicated ADD PRIMARY KEY (id)");
    TestingLogicalPostgres.writeSecret(weir.data().resolve("secrets/source"));
    api.succeed("CREATE CONNECTION source AS '" + postgres.connectionJson("source") + "'");
    send(
        "PUT",
        "streams/soak",
        "application/json",
        """
        {"postgres": {"connection": "source", "namespace": "soak", "tables": ["public.replicated"]}}""");
    await("the table is copied", () -> api.rows("SHOW STREAMS").toString().contains("Running"));
    weir.succeed("apply", "-f", "e2e/standalone/src/test/resources/soak.yaml");
  }

  /** Writes the next batch to the streaming API and to the replica's source. */
  void streamBatch() throws SQLException {
    int batch = ++newestSent;
    int first = batch % BLOCKS * BLOCK_ROWS;
    String rows =
        IntStream.range(first, first + BLOCK_ROWS)
            .mapToObj(
                id -> "{\"id\":%d,\"region\":%d,\"batch\":%d}".formatted(id, id % REGIONS, batch))
            .collect(Collectors.joining("\n"));
    JsonNode result = send("POST", "tables/soak.pushed/rows", "application/x-ndjson", rows);
    assertThat(result.path("accepted").asInt()).as("%s", result).isEqualTo(BLOCK_ROWS);
    postgres.run(
        "UPDATE replicated SET batch = %d WHERE batch = %d".formatted(batch, batch - BLOCKS));
  }

  void viewDashboard() {
    for (JsonNode chart : json(api.get("/api/v1/dashboards/soak")).at("/resource/spec/charts")) {
      String name = chart.path("name").asText();
      JsonNode rows =
          json(api.post("/api/v1/dashboards/soak/charts/" + name + "/data", "{}")).path("rows");
      int newest = rows.at("/0/1").asInt();
      assertThat(rows).as(name).hasToString("[[" + String.join("],[", chartRows(newest)) + "]]");
      assertThat(newest).as(name).isGreaterThanOrEqualTo(newestViewed.getOrDefault(name, 0));
      newestViewed.put(name, newest);
    }
  }

  void sendReports() {
    assertThat(runReport("pdf")).contains("%PDF-", "%%EOF");
    List<String> rows =
        runReport("csv").lines().filter(line -> line.matches("\\d(,\\d+){3}")).toList();
    assertThat(rows).hasSize(REGIONS);
    assertThat(rows).isEqualTo(chartRows(Integer.parseInt(rows.getFirst().split(",", -1)[1])));
  }

  /** Builds the example, which includes its data tests. */
  void buildDbtProject() {
    assertThat(dbt.and("build").run("build")).contains("PASS=15 WARN=0 ERROR=0 SKIP=0");
  }

  /**
   * Drops the reports' tags early, and purges the tables that dbt has dropped. Weir retains both
   * for seven days, so a shorter run would otherwise reach no steady state.
   */
  void shortenRetention() {
    Instant expiry = Instant.now().minus(TAG_RETENTION);
    for (String table : TABLES) {
      for (JsonNode row : api.rows("SHOW TAGS FROM soak." + table)) {
        String tag = row.get(0).asText();
        if (tag.startsWith(REPORT_TAG) && timeOf(tag).isBefore(expiry)) {
          api.succeed("ALTER TABLE soak.%s DROP TAG \"%s\"".formatted(table, tag));
        }
      }
    }
    Set<String> dropped = new HashSet<>();
    api.rows("SHOW DROPPED TABLES")
        .forEach(row -> dropped.add(row.get(0).asText() + "." + row.get(1).asText()));
    dropped.forEach(table -> api.succeed("PURGE TABLE " + table));
  }

  private static Instant timeOf(String reportTag) {
    return Instant.ofEpochMilli(Long.parseLong(reportTag.substring(REPORT_TAG.length())));
  }

  /** Waits until every chart shows the last batch. No other operation may be running. */
  void awaitLastBatch() {
    await(
        "the dashboard shows batch " + newestSent,
        () -> {
          viewDashboard();
          return TABLES.stream().allMatch(table -> newestViewed.get(table) == newestSent);
        });
  }

  /** Returns the mail that the report sent. */
  private String runReport(String name) {
    String address = name + "@example.com";
    int earlier = mailbox.mailsTo(address).size();
    String id = json(api.post("/api/v1/reports/" + name + "/run", "{}")).path("id").asText();
    String job = "/api/v1/jobs/" + id;
    await(
        "report " + name + " ends",
        () -> json(api.get(job)).path("state").asText().matches("SUCCEEDED|FAILED"));
    List<String> mails = mailbox.mailsTo(address);
    assertThat(mails.size()).as("mails after %s", api.get(job).body()).isGreaterThan(earlier);
    return mails.getLast();
  }

  /** Returns a chart's rows as CSV lines. */
  private static List<String> chartRows(int newest) {
    long rowsPerBlock = BLOCK_ROWS / REGIONS;
    long total = rowsPerBlock * IntStream.rangeClosed(newest - BLOCKS + 1, newest).sum();
    return IntStream.range(0, REGIONS)
        .mapToObj(region -> "%d,%d,%d,%d".formatted(region, newest, rowsPerBlock * BLOCKS, total))
        .toList();
  }

  /** Polls slowly, so that waiting adds little to the paced load. */
  private static void await(String description, BooleanSupplier condition) {
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (!condition.getAsBoolean()) {
      assertThat(Instant.now()).as("the wait until %s", description).isBefore(deadline);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private JsonNode send(String method, String path, String contentType, String body) {
    return json(
        TestingApi.send(
            api.request("/api/v1/" + path)
                .header("Content-Type", contentType)
                .method(method, BodyPublishers.ofString(body))));
  }

  private static JsonNode json(HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isLessThan(300);
    return TestingApi.json(response);
  }
}
