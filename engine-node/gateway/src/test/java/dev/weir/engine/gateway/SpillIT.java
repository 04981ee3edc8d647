package dev.weir.engine.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import dev.weir.storage.TestingDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that queries that exceed the node's memory spill to disk, up to the spill limit. */
@Timeout(120)
class SpillIT {
  private static final long MIB = 1L << 20;
  private static final long MEMORY = 64 * MIB;

  /**
   * Sorts about 150 MB and returns the number of rows and the number of rows that are out of order.
   */
  private static final String SORT =
      "SELECT count(*), count(*) FILTER (h < before) FROM ("
          + "SELECT h, s, lag(h) OVER () AS before FROM ("
          + "SELECT hash(range) AS h, md5(range::VARCHAR) AS s FROM range(3000000) ORDER BY h))"
          + " WHERE s <> ''";

  @TempDir Path folder;

  private TestingNode node(Path spill, long spillBytesMax) throws IOException {
    return new TestingNode(
        folder,
        config ->
            new EngineConfig(
                config.cluster(),
                config.stagingFolder(),
                spill,
                config.resultFolder(),
                config.cacheFolder(),
                config.secretsFolder(),
                new EngineConfig.SqlEngine(2, MEMORY, spillBytesMax),
                config.admission(),
                config.statement(),
                config.result(),
                config.caches()));
  }

  @Test
  void shouldReturnCorrectResultWhenSpilling() throws Exception {
    String sql =
        "SELECT count(*) FROM (SELECT md5(range::VARCHAR) AS m FROM range(1500000))"
            + " JOIN (SELECT md5((range * 2)::VARCHAR) AS m FROM range(1500000)) USING (m)";
    Path spill = folder.resolve("spill");
    try (TestingNode node = node(spill, 4_000 * MIB)) {
      QueryHandle query = node.gateway().submit(TestingEngine.request(sql));
      long spilled = 0;
      while (!query.status().state().isFinal()) {
        spilled = Math.max(spilled, bytesIn(spill));
        Thread.sleep(5);
      }

      assertThat(query.status().state())
          .as(String.valueOf(query.status().error()))
          .isEqualTo(QueryState.SUCCEEDED);
      assertThat(TestingNode.json(query)).isEqualTo("[[750000]]");
      assertThat(spilled).as("bytes spilled").isPositive();
      assertThat(bytesIn(spill)).as("bytes left behind").isZero();
    }
  }

  @Test
  void shouldRejectQueryBeyondSpillLimitAndRecover() throws Exception {
    try (TestingNode node = node(folder.resolve("spill"), 8 * MIB)) {
      assertThat(assertFails(node, ErrorCode.OUT_OF_MEMORY))
          .hasMessageContainingAll("spec.limits.spill", "25% of its spec.cache.size");

      assertThat(TestingNode.json(node.run("SELECT 1"))).isEqualTo("[[1]]");
      assertThat(bytesIn(folder.resolve("spill"))).isZero();
    }
  }

  @Test
  void shouldFailOnFullSpillDiskAndRecoverWhenSpaceIsFreed() throws Exception {
    try (TestingDisk disk = TestingDisk.mount(folder.resolve("disk"), 16 * MIB);
        TestingNode node = node(disk.folder().resolve("spill"), 4_000 * MIB)) {
      for (int again = 0; again < 3; again++) {
        assertFails(node, ErrorCode.DISK_FULL);
        assertThat(TestingNode.json(node.run("SELECT " + again))).isEqualTo("[[" + again + "]]");
      }

      disk.leaveFree(1_000 * MIB);
      assertThat(TestingNode.json(node.run(SORT))).isEqualTo("[[3000000,0]]");
      assertThat(bytesIn(disk.folder().resolve("spill"))).isZero();
    }
  }

  private static WeirException assertFails(TestingNode node, ErrorCode code) {
    WeirException failure = catchThrowableOfType(WeirException.class, () -> node.run(SORT));
    assertThat(failure).isNotNull();
    assertThat(failure.code()).as(failure.toString()).isEqualTo(code);
    assertThat(failure.hint()).isNotBlank();
    return failure;
  }

  private static long bytesIn(Path spill) throws IOException {
    try (Stream<Path> files = Files.walk(spill)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    } catch (UncheckedIOException changing) {
      return 1;
    }
  }
}
