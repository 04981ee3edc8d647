package dev.weir.server.app;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.iceberg.events.CreateSnapshotEvent;
import org.apache.iceberg.events.Listeners;

/** Main class of a process that writes until it is killed. */
public final class KilledProcess {
  static final String COMMITTED = "committed ";
  static final int BATCH_ROWS = 20_000;
  static final QueryRequest AGGREGATE =
      TestingQueryRunner.request("SELECT k, sum(v)::INTEGER FROM t GROUP BY k ORDER BY k")
          .withoutCache();

  private KilledProcess() {}

  /**
   * Runs the write.
   *
   * @param arguments the data directory, a {@link HaltPoint}, a {@link KilledWrite}, and the file
   *     that COPY loads
   */
  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]);
    HaltPoint point = HaltPoint.valueOf(arguments[1]);
    if (point == HaltPoint.WHILE_BUILDING_ROLLUP) {
      haltInRollupBuild(root);
    }
    AtomicReference<HaltPoint> halt = new AtomicReference<>(HaltPoint.NEVER);
    TestingLocal node =
        new TestingLocal(root, inner -> new ObservedStore(inner, here -> reach(here, halt.get())));
    node.run(KilledWrite.TABLE);
    if (point == HaltPoint.NEVER) {
      insertForever(node);
    }
    node.run(KilledWrite.ROWS);
    KilledWrite write = KilledWrite.valueOf(arguments[2]);
    String sql = write.sql(node.upload(Path.of(arguments[3])));
    halt.set(point);
    if (point == HaltPoint.AFTER_COMMIT) {
      Listeners.register(event -> point.halt(), CreateSnapshotEvent.class);
    }
    if (point == HaltPoint.WHILE_STAGING) {
      Thread.ofPlatform().daemon().start(() -> haltWhenStaged(root.resolve("scratch/staging")));
    }
    node.run(sql);
    System.out.println(COMMITTED + "all of it: the point was never reached");
  }

  private static void reach(HaltPoint here, HaltPoint halt) {
    // With WHILE_STAGING, halt at any later stage too. The thread that watches the staging
    // directory may lag behind, and the write must not advance before the kill arrives.
    if (here == halt || halt == HaltPoint.WHILE_STAGING) {
      halt.halt();
    }
  }

  /** Halts a build that has aggregated one of the two data files. */
  private static void haltInRollupBuild(Path root) throws IOException {
    Consumer<HaltPoint> observer =
        here -> {
          if (here == HaltPoint.WHILE_BUILDING_ROLLUP
              && !TestingLocal.rollupFiles(root).isEmpty()) {
            here.halt();
          }
        };
    TestingLocal node = new TestingLocal(root, inner -> new ObservedStore(inner, observer));
    node.run("CREATE TABLE t AS SELECT range::INTEGER % 2 AS k, 1 AS v FROM range(300000)");
    node.run("INSERT INTO t SELECT k, 10 FROM t");
    while (!node.run(AGGREGATE).status().stats().rollup().used()) {
      Thread.yield();
    }
    System.exit(1);
  }

  private static void insertForever(TestingLocal node) {
    for (int batch = 0; ; batch++) {
      node.run(
          "INSERT INTO t SELECT range, 0, md5(range::VARCHAR) FROM range(%d, %d)"
              .formatted(batch * BATCH_ROWS, (batch + 1) * BATCH_ROWS));
      System.out.println(COMMITTED + (batch + 1));
      System.out.flush();
    }
  }

  private static void haltWhenStaged(Path staging) {
    while (true) {
      try (Stream<Path> files = Files.walk(staging)) {
        if (files.anyMatch(file -> file.toString().endsWith(".parquet"))) {
          HaltPoint.WHILE_STAGING.halt();
        }
      } catch (UncheckedIOException | IOException changing) {
        Thread.onSpinWait();
      }
    }
  }
}
