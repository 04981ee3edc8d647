package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.engine.ComputeNode;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which compute nodes own a table under a preloading cache strategy. */
@Timeout(300)
class ReplicationIT {
  @TempDir Path root;
  private TestingCluster cluster;
  private final Map<String, ComputeNode> nodes = new HashMap<>();
  private final Map<String, CollectorRegistry> metrics = new HashMap<>();
  private final AtomicInteger queries = new AtomicInteger();

  @BeforeEach
  void start() throws Exception {
    cluster = new TestingCluster(root);
    cluster.run("CREATE TABLE everywhere (id BIGINT) WITH (replication = 100)");
    cluster.run("CREATE TABLE t (id BIGINT PRIMARY KEY) WITH (replication = 2)");
  }

  @AfterEach
  void stop() throws Exception {
    nodes.values().forEach(ComputeNode::close);
    cluster.close();
  }

  private void join(String id) {
    metrics.put(id, new CollectorRegistry());
    nodes.put(id, cluster.compute(id, FileCacheStrategy.LOAD_ALL, metrics.get(id)));
  }

  private List<String> owners(String table) {
    String row = json(cluster.run("SHOW PARTITIONS " + table));
    return List.of(row.replaceAll(".*\"([a-z, ]*)\",(true|false)]]", "$1").split(", "));
  }

  private Set<String> nodesWithFiles() {
    return nodes.keySet().stream()
        .filter(id -> metrics.get(id).getSampleValue("weir_file_cache_bytes") > 10_000)
        .collect(Collectors.toSet());
  }

  /** Joins the table with a smaller one, and avoids the result cache. */
  private void query() {
    String sql = "SELECT count(*) FROM t, everywhere e WHERE t.id <> -" + queries.incrementAndGet();
    assertThat(json(cluster.run(sql))).isEqualTo("[[6000]]");
  }

  @Test
  void shouldCacheATableOnItsOwnersAndMoveItWithoutFailedQueries() throws Exception {
    // Given
    List.of("a", "b", "c").forEach(this::join);
    cluster.run("INSERT INTO everywhere VALUES (1)");
    await(() -> owners("everywhere").size() == 3);
    cluster.run("INSERT INTO t SELECT hash(range) // 2 FROM range(6000)");
    List<String> owners = owners("t");

    // When more queries run than one node would get
    IntStream.range(0, 4)
        .mapToObj(
            client ->
                CompletableFuture.runAsync(
                    () -> IntStream.range(0, 3).forEach(n -> query()), Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);

    // Then
    await(() -> nodesWithFiles().containsAll(owners));
    assertThat(nodesWithFiles()).hasSize(2);

    // When an owner leaves
    CompletableFuture<Void> leaving =
        CompletableFuture.runAsync(nodes.remove(owners.getFirst())::close);
    while (!leaving.isDone() || owners("t").contains(owners.getFirst())) {
      query();
    }

    // Then the third node prefetches the table
    assertThat(owners("t")).hasSize(2).startsWith(owners.getLast());
    await(() -> nodesWithFiles().size() == 2);
  }
}
