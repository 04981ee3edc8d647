package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.query.QueryRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the standby of a compute node in a process of its own, whose memory Linux reports. */
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class ClusterStandbyIT {
  private static final String QUERY =
      "SELECT count(DISTINCT h), count(DISTINCT text) FROM wide WHERE id >= ";

  @Test
  void shouldReleaseMemoryAndServeTheNextQueryFromTheDiskCache(@TempDir Path root)
      throws Exception {
    try (TestingCluster cluster = new TestingCluster(root)) {
      // The heap never shrinks below its initial size, which in a pod is 1/64 of the memory limit.
      // Rollups are disabled, because a background build would change the cache counters.
      Process process =
          cluster.process(
              "a",
              Map.of(
                  PodEnvironment.STANDBY_AFTER,
                  "3s",
                  "JAVA_TOOL_OPTIONS",
                  "-Xms32m",
                  "WEIR_ROLLUP_BYTES",
                  "0"));
      try {
        // Given
        cluster.run(
            "CREATE TABLE wide AS SELECT range AS id, hash(range) AS h, md5(range::VARCHAR) AS text"
                + " FROM range(500000)");
        assertThat(json(cluster.run(QUERY + 0))).isEqualTo("[[500000,500000]]");
        long busy = anonymousKibibytes(process);

        // When
        await(() -> node(cluster).getStandby() && node(cluster).getCache().getFileBytes() > 0);

        // Then
        long released = anonymousKibibytes(process);
        System.out.printf(
            "FIGURE node memory after a query: %d KiB, in standby: %d KiB%n", busy, released);
        assertThat(released).isLessThan(busy);
        ComputeNode before = node(cluster);
        assertThat(before.getAccepting()).isTrue();

        // And once the gateway knows of the standby, it declines the query of a thumbnail
        // (an accepted query ends the standby, so each attempt waits for the next)
        QueryRequest thumbnail = request("FROM range(1)").withoutCache().withOnlyIfRunning(true);
        do {
          await(() -> node(cluster).getStandby());
        } while (cluster.sql().submit(thumbnail).await().error() == null);
        assertThat(cluster.gateway().clusters()).extracting("state").containsExactly("Standby");

        // When
        assertThat(json(cluster.run(QUERY + 1))).isEqualTo("[[499999,499999]]");

        // Then
        await(() -> node(cluster).getCache().getFileHits() > before.getCache().getFileHits());
        assertThat(node(cluster).getCache().getFileMisses())
            .isEqualTo(before.getCache().getFileMisses());
      } finally {
        process.destroyForcibly().waitFor();
      }
    }
  }

  private static ComputeNode node(TestingCluster cluster) {
    return cluster
        .meta()
        .listNodes(
            ListNodesRequest.newBuilder()
                .setCluster("default")
                .setVersion(VersionCheck.VERSION)
                .build())
        .getNodes(0);
  }

  /** Returns the resident memory that no file backs, which Linux cannot reclaim. */
  private static long anonymousKibibytes(Process process) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
        .filter(line -> line.startsWith("RssAnon:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }
}
