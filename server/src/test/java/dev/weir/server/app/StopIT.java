package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.engine.result.BatchSink;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Exchanger;
import java.util.stream.Stream;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests stopping statements in every phase: by cancellation, by deadline, or because the client
 * stops reading. Statements that would run for minutes must end, have no effect and release all
 * resources.
 */
@Timeout(60)
class StopIT {
  private static final long HEADSTART_MILLIS = 400;
  private static final int TIMEOUT_MILLIS = 700;

  @TempDir static Path folder;
  private static TestingLocal node;

  /** A hook that the next write runs just before it commits. */
  private static volatile Runnable beforeCommit = () -> {};

  @BeforeAll
  static void start() throws IOException {
    node =
        new TestingLocal(
            folder.resolve("data"),
            store ->
                new ObservedStore(
                    store,
                    point -> {
                      if (point == HaltPoint.BEFORE_COMMIT) {
                        beforeCommit.run();
                      }
                    }));
    node.run(StoppableStatement.TABLE);
    node.run(StoppableStatement.ROWS);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @AfterEach
  void shouldHaveReleasedAllResources() throws IOException {
    assertThat(node.rows("SELECT count(*), count(DISTINCT s) FROM t"))
        .isEqualTo("[[200000,200000]]");
    assertThat(node.rows("SHOW TABLES")).doesNotContain("\"u\"");
    assertThat(metric("weir_queries_running")).isZero();
    assertThat(metric("weir_queries_queued")).isZero();
    assertThat(metric("weir_sql_connections")).isZero();
    assertThat(node.orphans()).isEmpty();
    assertThat(node.staged()).isEmpty();
    assertThat(node.spilled()).isEmpty();
    assertThat(openDataFiles()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopWhenCancelled(StoppableStatement statement) throws Exception {
    QueryHandle query = submit(TestingQueryRunner.request(statement.sql()));
    Thread.sleep(HEADSTART_MILLIS);

    query.cancel();
    QueryStatus status = query.await();

    assertThat(status.state()).as(String.valueOf(status.error())).isEqualTo(QueryState.CANCELLED);
    assertThat(status.error().code()).isEqualTo("CANCELLED");
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopAtItsDeadline(StoppableStatement statement) throws Exception {
    QueryStatus status =
        node.node().engine().gateway().submit(withTimeout(statement.sql(), TIMEOUT_MILLIS)).await();

    assertThat(status.state()).as(String.valueOf(status.error())).isEqualTo(QueryState.FAILED);
    assertThat(status.error().code()).isEqualTo("DEADLINE_EXCEEDED");
  }

  @Test
  void shouldStopStreamWhoseSinkKeepsReading() throws Exception {
    Exchanger<QueryHandle> started = new Exchanger<>();
    Thread reader =
        Thread.ofPlatform()
            .start(
                () -> {
                  try {
                    node.node().engine().gateway().stream(
                        TestingQueryRunner.request(StoppableStatement.RESULT.sql()),
                        new Discarding(),
                        handle -> exchange(started, handle));
                  } catch (dev.weir.contracts.error.WeirException cancelled) {
                    // Expected: the test cancels the query and checks the outcome through the query
                    // handle.
                    return;
                  }
                });
    QueryHandle query = started.exchange(null);
    Thread.sleep(HEADSTART_MILLIS);

    query.cancel();
    QueryStatus status = query.await();

    assertThat(status.state()).isEqualTo(QueryState.CANCELLED);
    reader.join();
  }

  @Test
  void shouldStopQueuedQuery() throws Exception {
    List<QueryHandle> running = new ArrayList<>();
    while (metric("weir_queries_queued") == 0) {
      running.add(submit(TestingQueryRunner.request(StoppableStatement.JOIN.sql())));
      Thread.sleep(50);
    }
    QueryHandle waiting = running.removeLast();

    waiting.cancel();
    QueryStatus status = waiting.await();

    assertThat(status.state()).isEqualTo(QueryState.CANCELLED);
    running.forEach(QueryHandle::cancel);
    for (QueryHandle query : running) {
      query.await();
    }
  }

  @Test
  void shouldReportActualOutcomeWhenCancelRacesWithCommit() throws Exception {
    // Given a write that is about to commit
    CountDownLatch reached = new CountDownLatch(1);
    CountDownLatch cancelled = new CountDownLatch(1);
    beforeCommit =
        () -> {
          reached.countDown();
          awaitUninterruptibly(cancelled);
        };
    QueryHandle query = submit(TestingQueryRunner.request("INSERT INTO t VALUES (-1, 'late')"));
    reached.await();

    // When
    query.cancel();
    cancelled.countDown();
    QueryStatus status = query.await();
    beforeCommit = () -> {};

    // Then
    String rows = node.rows("SELECT count(*) FROM t WHERE id = -1");
    assertThat(rows).isEqualTo(status.state() == QueryState.SUCCEEDED ? "[[1]]" : "[[0]]");
    assertThat(status.state()).isIn(QueryState.SUCCEEDED, QueryState.CANCELLED);
    node.run("DELETE FROM t WHERE id = -1");
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    boolean interrupted = false;
    while (true) {
      try {
        latch.await();
        break;
      } catch (InterruptedException cancel) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static <T> void exchange(Exchanger<T> exchanger, T value) {
    try {
      exchanger.exchange(value);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static QueryHandle submit(QueryRequest request) {
    return node.node().engine().gateway().submit(request);
  }

  private static QueryRequest withTimeout(String sql, int millis) {
    QueryRequest plain = TestingQueryRunner.request(sql);
    return new QueryRequest(
        plain.caller(),
        sql,
        List.of(),
        List.of(),
        null,
        plain.origin(),
        null,
        null,
        millis,
        0,
        false);
  }

  private static int metric(String name) {
    return node.metrics().getSampleValue(name).intValue();
  }

  /** Returns the result, spill and staging files that this process still has open. */
  private static List<String> openDataFiles() throws IOException {
    Path scratch = folder.resolve("data").resolve("scratch");
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.map(StopIT::target)
          .filter(file -> file.startsWith(scratch.toString()))
          .filter(file -> !file.endsWith("owner.lock"))
          .toList();
    }
  }

  private static String target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException closed) {
      return "";
    }
  }

  /** A sink that discards all batches. */
  private static final class Discarding implements BatchSink {
    @Override
    public void start(Schema schema) {}

    @Override
    public void batch(VectorSchemaRoot batch) {}
  }
}
