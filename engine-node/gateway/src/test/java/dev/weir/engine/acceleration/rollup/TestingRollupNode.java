package dev.weir.engine.acceleration.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node with rollups, which compares each result with that of a query that no rollup can serve.
 */
final class TestingRollupNode implements AutoCloseable {
  private final TestingNode node;
  private final Path directory;

  TestingRollupNode(
      Path root, TestingIcebergWarehouse warehouse, UnaryOperator<EngineConfig.Caches> sizes) {
    directory = directoryOf(root);
    node =
        TestingNode.withStatements(
            root,
            warehouse,
            config -> config.withCaches(sizes.apply(config.caches().withHotBytesMax(0))));
  }

  static Path directoryOf(Path root) {
    return EngineConfig.defaults(root.resolve("engine"), 2, 512L << 20).rollupFolder();
  }

  TestingNode node() {
    return node;
  }

  void execute(String... statements) {
    for (String sql : statements) {
      assertThat(node.administer(sql).status().error()).as(sql).isNull();
    }
  }

  /** Runs a query that reads {@code FROM t}, and checks its rows. */
  RollupUse verify(String sql) {
    QueryHandle actual = node.run(TestingEngine.uncached(sql));
    long hits = metric("hits_total");
    QueryHandle expected =
        node.run(TestingEngine.uncached(sql.replace("FROM t", "FROM (FROM t LIMIT 1000000000) t")));
    assertThat(TestingNode.json(actual)).as(sql).isEqualTo(TestingNode.json(expected));
    assertThat(metric("hits_total")).isEqualTo(hits);
    return actual.status().stats().rollup();
  }

  void verifyServed(String... queries) {
    for (String sql : queries) {
      RollupUse use = verify(sql);
      assertThat(use.used()).as("%s: %s", sql, use.detail()).isTrue();
    }
  }

  /** Runs a query often enough to pay for its rollup, and waits for the build. */
  void build(String sql) {
    for (int i = 0; i < BuildBackoff.BUILD_SCANS; i++) {
      assertThat(verify(sql).used()).isFalse();
    }
    awaitIdle();
  }

  void awaitIdle() {
    while (metric("pending") > 0) {
      assertThat(Thread.interrupted()).as("the test timed out").isFalse();
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
  }

  long metric(String name) {
    return node.metrics().getSampleValue("weir_rollup_" + name).longValue();
  }

  List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  @Override
  public void close() throws IOException {
    node.close();
  }
}
