package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.engine.compute.TableAffinity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests three nodes under steady load while one is killed and a replacement joins. */
@Tag("long")
@Timeout(300)
class ClusterLoadIT {
  private static final int PER_SECOND = 50;
  private static final int TABLES = 12;
  private static final int ROWS = 20_000;

  /**
   * Limits concurrency, so that a slow machine runs fewer queries instead of overflowing the queue.
   */
  private static final int CONCURRENCY_MAX = 40;

  private static final int SECONDS_BETWEEN = 3;
  private static final double RETAINED_MIN = 0.6;

  @TempDir Path root;
  private TestingCluster cluster;
  private final List<Process> processes = new ArrayList<>();
  private final AtomicInteger requested = new AtomicInteger();
  private final Queue<String> wrong = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void start() throws Exception {
    cluster = new TestingCluster(root);
    for (int table = 0; table < TABLES; table++) {
      cluster.run(
          "CREATE TABLE t%d PRIMARY KEY (id) AS SELECT range AS id, range * %d AS n FROM range(%d)"
              .formatted(table, table, ROWS));
    }
  }

  @AfterEach
  void stop() throws Exception {
    processes.forEach(Process::destroyForcibly);
    cluster.close();
  }

  private Process node(String id) throws Exception {
    Process process = cluster.process(id);
    processes.add(process);
    await(() -> nodes().stream().anyMatch(node -> node.getId().equals(id)));
    return process;
  }

  private List<ComputeNode> nodes() {
    return cluster
        .meta()
        .listNodes(ListNodesRequest.newBuilder().setCluster("default").build())
        .getNodesList();
  }

  /** Runs a query with a unique result, and records any failure. */
  private void runQuery(int number) {
    Random random = new Random(number);
    int table = random.nextInt(TABLES);
    long rows = 1 + random.nextInt(ROWS);
    String sql = "SELECT count(*), sum(n)::BIGINT FROM t%d WHERE id < %d".formatted(table, rows);
    String right = "[[%d,%d]]".formatted(rows, table * rows * (rows - 1) / 2);
    try {
      String response = json(cluster.run(sql));
      if (!response.equals(right)) {
        wrong.add(sql + " -> " + response + ", not " + right);
      }
    } catch (RuntimeException failure) {
      wrong.add(sql + " -> " + failure);
    }
    requested.incrementAndGet();
  }

  /**
   * Returns, for each of a thousand table names, the compute node to which table affinity routes
   * its queries under low load.
   */
  private Map<String, String> owners() {
    Map<String, String> owners = new HashMap<>();
    for (ComputeNode node : nodes()) {
      BiPredicate<String, Integer> own =
          new TableAffinity(cluster.meta(), "default", node.getHost() + ":" + node.getPort()).get();
      IntStream.range(0, 1_000)
          .mapToObj(number -> "table-" + number)
          .filter(table -> own.test(table, 1))
          .forEach(table -> owners.put(table, node.getId()));
    }
    return owners;
  }

  private double unchangedShare(Map<String, String> before) {
    Map<String, String> now = owners();
    return before.keySet().stream()
            .filter(table -> before.get(table).equals(now.get(table)))
            .count()
        / (double) before.size();
  }

  @Test
  void shouldCompleteEveryQueryAndKeepMostTableAssignments() throws Exception {
    Process killed = node("a");
    node("b");
    node("c");
    Map<String, String> before = owners();
    Thread load = Thread.ofPlatform().start(this::load);

    TimeUnit.SECONDS.sleep(SECONDS_BETWEEN);
    killed.destroyForcibly().waitFor();
    TimeUnit.SECONDS.sleep(SECONDS_BETWEEN);
    node("d");
    // Once the dead node's lease has expired, table affinity assigns the dead node's tables to the
    // replacement node.
    await(() -> nodes().size() == 3 && unchangedShare(before) >= RETAINED_MIN);
    double retained = unchangedShare(before);
    load.interrupt();
    load.join();

    System.out.printf(
        "FIGURE 3 nodes, one killed, one added: %d queries, %d wrong or failed, %.0f %% of tables"
            + " kept their node%n",
        requested.get(), wrong.size(), 100 * retained);
    assertThat(wrong).isEmpty();
    assertThat(requested).hasPositiveValue();
  }

  /** Submits queries until interrupted, then waits for those in flight. */
  private void load() {
    Semaphore places = new Semaphore(CONCURRENCY_MAX);
    try (ExecutorService clients = Executors.newCachedThreadPool()) {
      for (int number = 0; !Thread.currentThread().isInterrupted(); number++) {
        int query = number;
        places.acquire();
        clients.execute(
            () -> {
              runQuery(query);
              places.release();
            });
        TimeUnit.MILLISECONDS.sleep(1_000 / PER_SECOND);
      }
    } catch (InterruptedException done) {
      // The interrupt ends the load. Closing the client executor waits for the queries in flight.
    }
  }
}
