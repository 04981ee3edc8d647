package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;

/** Changes that arrive from the streaming API, Kafka and PostgreSQL during an upgrade. */
final class UpgradeStreams implements AutoCloseable {
  static final String SOURCES = "upgraded-sources";
  private static final String API = "from_api";
  private static final String KAFKA = "from_kafka";
  private static final String REPLICA = "copy.accounts";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final StreamSourceServers servers;
  private final String token;
  private final Producer<String, String> producer;
  private final Connection postgres;
  private final Map<String, ChangeLoad> loads;
  private final NavigableMap<Long, List<ChangeLoad.Change>> posted = new ConcurrentSkipListMap<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /** Starts the sources, creates the tables and starts sending. */
  UpgradeStreams(OperatedCluster operated, URI web, String token) throws Exception {
    this.client = operated.client();
    this.servers = new StreamSourceServers(operated, SOURCES);
    this.token = token;
    for (String table : List.of(API, KAFKA)) {
      UpgradeLoad.sql(web, token, "CREATE TABLE " + table + ChangeLoad.COLUMNS);
    }
    Eventually.holds(() -> Jdbc.longs(servers.jdbcUrl(), "SELECT 1"));
    postgres = DriverManager.getConnection(servers.jdbcUrl());
    execute("CREATE TABLE accounts" + ChangeLoad.COLUMNS);
    producer = servers.producer();
    loads =
        Map.of(
            API, new ChangeLoad((offset, batch) -> post(web, offset, batch)),
            KAFKA, new ChangeLoad((offset, batch) -> ChangeLoad.produce(producer, batch)),
            REPLICA, new ChangeLoad((offset, batch) -> execute(sql(batch))));
  }

  /** Applies the Streams, their Connection and a dynamic table. */
  void applyIn(String namespace) {
    Installation.secret(
        client,
        namespace,
        "bank",
        Map.of("username", StreamSourceServers.USER, "password", servers.password()));
    Installation.apply(
        client, "upgraded-streams.yaml", namespace, Map.of("SOURCE_NAMESPACE", SOURCES));
  }

  /** Records a failure, which {@link ChangeLoad} would hide by sending the batch again. */
  private void post(URI web, long offset, List<ChangeLoad.Change> batch) throws Exception {
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
      ChangeLoad.post(admin, offset, batch);
      posted.put(offset, batch);
    } catch (IOException | AssertionError failure) {
      failures.add("batch " + offset + " at " + Instant.now() + ": " + failure);
      throw failure;
    }
  }

  private static String sql(List<ChangeLoad.Change> batch) {
    String upsert =
        "INSERT INTO accounts VALUES (%d, %d) ON CONFLICT (id) DO UPDATE SET amount = %<d";
    return batch.stream()
        .map(
            change ->
                change.amount() == null
                    ? "DELETE FROM accounts WHERE id = " + change.id()
                    : upsert.formatted(change.id(), change.amount()))
        .collect(Collectors.joining(";"));
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = postgres.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Waits until every table has received more rows. */
  void awaitGrowth(URI web) throws Exception {
    for (String table : loads.keySet()) {
      AtomicLong before = new AtomicLong();
      Eventually.holds(POLL_INTERVAL, () -> before.set(count(web, table)));
      Eventually.holds(
          POLL_INTERVAL, () -> assertThat(count(web, table)).as(table).isGreaterThan(before.get()));
    }
  }

  private long count(URI web, String table) throws Exception {
    return UpgradeLoad.sql(web, token, "SELECT count(*) FROM " + table).at("/0/0").asLong();
  }

  /** Returns the offset of the last batch that the streaming API has acknowledged. */
  long acknowledgedOffset() {
    return posted.lastKey();
  }

  /** Describes the failed requests to the streaming API. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  /**
   * Asserts, after closing, that the Streams' tables equal their sources, and that the API's table
   * has exactly the batches up to its channel's offset, which is at least {@code offsetMin}.
   */
  void assertNothingIsLost(URI web, long offsetMin) throws Exception {
    long offset;
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
      offset =
          admin
              .call("GET", "/api/v1/tables/default.from_api/channels/load", null)
              .path("offset")
              .asLong();
    }
    assertThat(offset).isGreaterThanOrEqualTo(offsetMin);
    Map<Long, String> rows = new HashMap<>();
    posted.headMap(offset, true).values().stream()
        .flatMap(List::stream)
        .forEach(
            change ->
                rows.compute(
                    change.id(),
                    (id, before) -> change.amount() == null ? null : id + "|" + change.amount()));
    awaitRows(web, API, List.copyOf(rows.values()));
    awaitRows(web, KAFKA, loads.get(KAFKA).rows());
    awaitRows(web, REPLICA, loads.get(REPLICA).rows());
    Eventually.holds(
        POLL_INTERVAL,
        () ->
            assertThat(UpgradeLoad.sql(web, token, "SELECT n FROM totals"))
                .hasToString("[[" + rows.size() + "]]"));
  }

  /** Compares digests, because the rows can exceed a page of the REST API. */
  private void awaitRows(URI web, String table, List<String> rows) throws Exception {
    byte[] text =
        rows.stream().sorted().collect(Collectors.joining(",")).getBytes(StandardCharsets.UTF_8);
    String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
    String query =
        "SELECT count(*), sha256(string_agg(r, ',' ORDER BY r))"
            + " FROM (SELECT id || '|' || amount AS r FROM "
            + table
            + ")";
    Eventually.holds(
        POLL_INTERVAL,
        () ->
            assertThat(UpgradeLoad.sql(web, token, query))
                .as(table)
                .hasToString("[[%d,\"%s\"]]", rows.size(), digest));
    System.out.println("FIGURE " + table + ": " + rows.size() + " equal rows");
  }

  /** Stops sending. The sources keep running. */
  @Override
  public void close() throws SQLException {
    ChangeLoad api = loads.get(API);
    ChangeLoad kafka = loads.get(KAFKA);
    try (producer;
        postgres;
        api;
        kafka) {
      loads.get(REPLICA).close();
    }
  }
}
