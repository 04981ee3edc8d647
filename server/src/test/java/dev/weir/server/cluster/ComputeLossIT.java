package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.FaultReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests reads and writes while several of three compute nodes are killed at once. */
@Tag("long")
@Timeout(900)
class ComputeLossIT {
  private static final int TABLES = 6;
  private static final int ROWS = 10_000;
  private static final long QUERY_TIMEOUT_MILLIS = 15_000;

  @TempDir Path root;

  private final List<Process> nodes = new ArrayList<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();
  private TestingCluster cluster;
  private List<Client> clients;
  private volatile boolean stopped;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestingCluster(root);
    clients = IntStream.range(0, TABLES).mapToObj(number -> new Client("t" + number)).toList();
    // Without a ComputeCluster, the gateway would run the writes itself.
    cluster.store(
        WarehouseSettings.newBuilder()
            .setDefaultCluster("default")
            .addClusters(TestingCluster.definition("default"))
            .build());
    for (String id : List.of("a", "b", "c")) {
      nodes.add(cluster.process(id));
    }
    await(() -> registeredNodes().size() == 3);
  }

  @AfterEach
  void stop() throws Exception {
    kill(nodes);
    cluster.close();
  }

  @Test
  void shouldReadAndWriteEveryTableWhenTwoNodesAreKilled() throws Exception {
    FaultReport report = new FaultReport("two of three compute nodes are killed");
    try (ExecutorService load = Executors.newCachedThreadPool()) {
      try {
        // Given
        clients.forEach(client -> load.execute(client::runUntilStopped));
        awaitRounds(5);

        // When
        report.startRecovery();
        kill(nodes.subList(0, 2));
        // The first round may have begun before the kill.
        awaitRounds(2);
        report.endRecovery();
        await(() -> registeredNodes().size() == 1);
        awaitRounds(2);
      } finally {
        stopped = true;
      }
    }

    // Then
    assertEachWriteIsStoredOnce(report);
    assertThat(failures).isEmpty();
  }

  @Test
  void shouldFailClearlyWithoutNodesAndResumeOnAReplacement() throws Exception {
    // Given
    FaultReport report = new FaultReport("all three compute nodes are killed");
    clients.forEach(Client::runRound);

    // When
    kill(nodes);
    Client first = clients.getFirst();
    for (String sql : List.of(first.insert(), first.select())) {
      attempt(
          () -> cluster.run(request(sql).withoutCache().withTimeoutMillis(QUERY_TIMEOUT_MILLIS)));
    }
    report.startRecovery();
    nodes.add(cluster.process("d"));
    await(() -> registeredNodes().equals(List.of("d")));
    clients.forEach(Client::runRound);
    report.endRecovery();

    // Then
    assertEachWriteIsStoredOnce(report);
    assertThat(failures)
        .hasSize(2)
        .allSatisfy(
            failure ->
                assertThat(failure).matches("(UNAVAILABLE|DEADLINE_EXCEEDED): .*compute node.*"));
  }

  private void assertEachWriteIsStoredOnce(FaultReport report) {
    int acknowledged = clients.stream().mapToInt(client -> client.inserts).sum();
    int stored = clients.stream().mapToInt(Client::countStoredInserts).sum();
    report
        .failedRequests(failures.size(), requests.get())
        .lostWrites(acknowledged - stored, acknowledged)
        .print();
    clients.forEach(Client::read);
  }

  private void attempt(Runnable request) {
    requests.incrementAndGet();
    try {
      request.run();
    } catch (WeirException e) {
      failures.add(e.code() + ": " + e.getMessage());
    } catch (RuntimeException | AssertionError e) {
      failures.add(e.toString());
    }
  }

  /** Waits until every client has completed that many more rounds. */
  private void awaitRounds(int more) throws InterruptedException {
    int[] targets = clients.stream().mapToInt(client -> client.rounds.get() + more).toArray();
    await(
        () -> IntStream.range(0, TABLES).allMatch(i -> clients.get(i).rounds.get() >= targets[i]));
  }

  private List<String> registeredNodes() {
    ListNodesRequest request = ListNodesRequest.newBuilder().setCluster("default").build();
    return cluster.meta().listNodes(request).getNodesList().stream()
        .map(node -> node.getId())
        .toList();
  }

  private static void kill(List<Process> processes) {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }

  /** The only writer of a table. The table has no key, which would hide a repeated insert. */
  private final class Client {
    private final String table;
    private final AtomicInteger rounds = new AtomicInteger();
    private int inserts;

    Client(String table) {
      this.table = table;
      cluster.run(
          "CREATE TABLE %s AS SELECT range AS id, 0 AS batch FROM range(%d)"
              .formatted(table, ROWS));
    }

    void runUntilStopped() {
      while (!stopped) {
        runRound();
      }
    }

    void runRound() {
      attempt(this::write);
      attempt(this::read);
      rounds.incrementAndGet();
    }

    void write() {
      cluster.run(insert());
      inserts++;
    }

    void read() {
      assertThat(json(cluster.run(request(select()).withoutCache())))
          .as(table)
          .isEqualTo("[[%d,%d]]", ROWS * (inserts + 1L), ROWS * (inserts + 1L) * inserts / 2);
    }

    int countStoredInserts() {
      String rows = cluster.rows("SELECT count(DISTINCT batch) FROM " + table + " WHERE batch > 0");
      return Integer.parseInt(rows.replaceAll("\\D", ""));
    }

    String insert() {
      return "INSERT INTO %s SELECT id, %d FROM %1$s WHERE batch = 0".formatted(table, inserts + 1);
    }

    String select() {
      return "SELECT count(*), sum(batch)::BIGINT FROM " + table;
    }
  }
}
