package dev.weir.engine.acceleration.hot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.files.FileTrees;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A node with a hot tier that reads the tables of a reference node, which has none. */
final class TestingHotNode implements AutoCloseable {
  static final long BYTES_MAX = 1L << 30;

  private static final int READS_MAX = 10_000;

  private final TestingNode reference;
  private final TestingNode node;

  TestingHotNode(Path root, TestingNode reference, long bytesMax) {
    this.reference = reference;
    this.node =
        new TestingNode(
            root,
            reference.warehouse(),
            config ->
                config.withCaches(config.caches().withHotBytesMax(bytesMax).withRollupBytesMax(0)));
  }

  static TestingNode startReference(Path root) throws IOException {
    return TestingNode.withStatements(
        root,
        new TestingIcebergWarehouse(root),
        config -> config.withCaches(config.caches().withHotBytesMax(0).withRollupBytesMax(0)));
  }

  /** Copies the hot tier of a running node, which yields the files that a kill would leave. */
  static Path copyFiles(Path fromRoot, Path toRoot) throws IOException {
    Path from = FileTrees.list(fromRoot.resolve("engine/files/hot")).getFirst();
    Path to = Files.createDirectories(toRoot.resolve(fromRoot.relativize(from)));
    for (Path file : FileTrees.list(from)) {
      Files.copy(file, to.resolve(file.getFileName()));
    }
    return to;
  }

  String result(String sql) {
    return TestingNode.json(node.run(TestingEngine.uncached(sql)));
  }

  /** Checks a query's rows against the reference, and returns whether it read no data file. */
  boolean checkIsHot(String sql) {
    var query = node.run(TestingEngine.uncached(sql));
    // Statements bypass the hot tier if reopening its files takes long, as on a loaded machine.
    for (int read = 0; metric("hits_total") + metric("misses_total") == 0; read++) {
      assertThat(read).as("reads during startup").isLessThan(READS_MAX);
      query = node.run(TestingEngine.uncached(sql));
    }
    assertThat(TestingNode.json(query))
        .as(sql)
        .isEqualTo(TestingNode.json(reference.run(TestingEngine.uncached(sql))));
    return query.status().stats().filesRead() == 0;
  }

  /** Loads the columns of a query on one table. EXPLAIN counts as a read. */
  void heat(String sql) {
    for (int read = 0; !result("EXPLAIN " + sql).contains(", hot"); read++) {
      assertThat(read).as("reads of " + sql).isLessThan(READS_MAX);
    }
  }

  long metric(String name) {
    return node.metrics().getSampleValue("weir_hot_" + name).longValue();
  }

  long fullWrites() {
    return metric("fills_total") - metric("refreshes_total");
  }

  /** Leaves the warehouse open. */
  @Override
  public void close() {
    node.node().close();
  }
}
