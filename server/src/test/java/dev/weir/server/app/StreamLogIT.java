package dev.weir.server.app;

import static dev.weir.server.app.TestingLog.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.stream.StreamServices;
import dev.weir.engine.stream.log.LogLimits;
import dev.weir.engine.stream.log.StreamLog.Receipt;
import dev.weir.engine.stream.log.StreamLog.Rejections;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.Catalog;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests table logs with several gateways' stream services around one engine. */
@Timeout(300)
class StreamLogIT {
  private static TestingLocal local;
  private static Catalog catalog;
  private static ChangeApplier applier;

  private final Lifecycle gateways = new Lifecycle();
  private CollectorRegistry metrics;

  @BeforeAll
  static void start(@TempDir Path root) throws IOException {
    local = new TestingLocal(root);
    catalog = local.node().metaNode().catalog("default");
    applier = local.node().streams().applier();
    local.node().streams().tasks().close();
  }

  @AfterEach
  void stopGateways() {
    gateways.close();
  }

  @AfterAll
  static void stop() {
    local.close();
  }

  @Test
  void shouldApplyEachBatchOnceWhicheverGatewayReceivesIt() throws Exception {
    // Given a gateway that only appends
    TestingLog log = create("orders");
    Receipt first = log.append("c", 1, "{'id':1,'v':'a'}", "{'id':'x'}", "{'id':2,'v':'a'}");
    Receipt second = log.append("c", 3, "{'id':2,'v':'b'}");
    assertThat(log.append("c", 1, "{'id':2,'v':'repeated'}").duplicate()).isTrue();
    assertFails(ErrorCode.OFFSET_OUT_OF_ORDER, () -> log.append("c", 2, "{'id':2,'v':'late'}"));
    assertThat(objects(log)).hasSize(2);
    assertThat(local.rows("SHOW BACKLOG FROM orders")).matches("\\[\\[4,\\d+,2,[0-9.]+,1,null]]");
    assertThat(local.rows("SHOW CHANNELS FROM orders")).startsWith("[[\"admin\",\"c\",3,false,");
    assertFails(
        ErrorCode.DEADLINE_EXCEEDED,
        () -> log.log().awaitVisible(log.target(), first, Duration.ZERO));

    // When another gateway applies
    gateway(applier).start();

    // Then
    assertThat(log.awaitVisible(first).orElseThrow().first())
        .map(Rejections.Row::row)
        .containsExactly(2);
    assertThat(log.awaitVisible(second)).contains(new Rejections(0, List.of()));
    assertThat(local.rows("FROM orders ORDER BY id")).isEqualTo("[[1,\"a\"],[2,\"b\"]]");
    assertThat(local.rows("SHOW BACKLOG FROM orders")).isEqualTo("[[0,0,0,0.0,3,null]]");
    assertThat(local.rows("SHOW CHANNELS FROM orders")).startsWith("[[\"admin\",\"c\",3,true,");
    await(() -> objects(log).isEmpty());
  }

  @Test
  void shouldNotApplyARecordAgainAfterAnApplierStoppedBeforeItsTrim() throws Exception {
    // Given an applier that stops between its commit and its trim, and a later delete
    TestingLog log = create("events");
    Receipt receipt = log.append("{'id':1}");
    CountDownLatch committed = new CountDownLatch(1);
    StreamServices first =
        gateway(
            changes -> {
              AppliedChanges applied = applier.apply(changes);
              committed.countDown();
              new CountDownLatch(1).await();
              return applied;
            });
    first.start();
    committed.await();
    local.run("DELETE FROM events");

    // When its gateway stops and another takes over
    first.close();
    gateway(applier).start();

    // Then
    assertThat(log.awaitVisible(receipt)).as("the rejections are unknown").isEmpty();
    assertThat(local.rows("FROM events")).isEqualTo("[]");
  }

  @Test
  void shouldStopAtAMissingObjectUntilItsRecordIsDiscarded() throws Exception {
    // Given
    TestingLog log = create("damaged");
    log.append("{'id':1}");
    List<Path> intact = objects(log);
    Receipt lost = log.append("{'id':2}");
    Files.delete(objects(log).stream().filter(file -> !intact.contains(file)).findAny().get());
    Receipt last = log.append("{'id':3}");
    assertFails(ErrorCode.BAD_REQUEST, () -> local.rows("DISCARD RECORD 1 FROM damaged"));

    // When
    gateway(applier).start();

    // Then the earlier record is applied, and the status names the damaged one
    await(() -> local.rows("SHOW BACKLOG FROM damaged").contains("CORRUPT_DATA_FILE"));
    assertThat(local.rows("SHOW BACKLOG FROM damaged")).contains("DISCARD RECORD 2 FROM");
    assertThat(local.rows("SELECT id FROM damaged")).isEqualTo("[[1]]");
    await(() -> Double.valueOf(1).equals(gauge("weir_log_failing", "default.damaged")));
    assertFails(ErrorCode.UNAVAILABLE, () -> local.rows("DELETE FROM damaged"));
    assertThat(gauge("weir_log_backlog_rows", "default.damaged")).isEqualTo(2);

    assertFails(ErrorCode.BAD_REQUEST, () -> local.rows("DISCARD RECORD 3 FROM damaged"));
    assertThat(local.rows("DISCARD RECORD 2 FROM damaged")).isEqualTo("[[1]]");
    assertThat(log.awaitVisible(lost).orElseThrow().count()).isEqualTo(1);
    log.awaitVisible(last);
    assertThat(local.rows("SELECT id FROM damaged ORDER BY id")).isEqualTo("[[1],[3]]");
  }

  @Test
  void shouldRetainTheBacklogOfATableThatIsAlteredRenamedAndUndropped() throws Exception {
    // Given a backlog that is older than an orphan
    TestingLog log = create("moving");
    Receipt receipt = log.append("{'id':1,'v':'a'}");
    Path pending = objects(log).getFirst();
    Path orphan = Files.createFile(pending.resolveSibling("0-orphan.arrows"));
    Path recent = Files.createFile(pending.resolveSibling("0-recent.arrows"));
    FileTime old = FileTime.from(Instant.now().minus(Duration.ofDays(30)));
    Files.setLastModifiedTime(pending, old);
    Files.setLastModifiedTime(orphan, old);

    // When
    local.run("VACUUM TABLE moving");
    // The backlog cannot be applied while its object is away.
    Path away = Files.move(pending, pending.resolveSibling("away"));
    local.run("ALTER TABLE moving RENAME COLUMN v TO w");
    local.run("ALTER TABLE moving RENAME TO moved");
    local.run("DROP TABLE moved");
    Files.move(away, pending);
    local.run("CREATE TABLE moving (id BIGINT PRIMARY KEY, v VARCHAR)");
    assertFails(ErrorCode.TABLE_NOT_FOUND, () -> log.append("{'id':2}"));
    assertFails(ErrorCode.TABLE_NOT_FOUND, () -> log.awaitVisible(receipt));
    assertThat(objects(log)).containsExactlyInAnyOrder(pending, recent);
    local.run("UNDROP TABLE moved");
    gateway(applier).start();

    // Then
    log.awaitVisible(receipt);
    assertThat(local.rows("SELECT id, w FROM moved")).isEqualTo("[[1,\"a\"]]");
    assertThat(local.rows("FROM moving")).isEqualTo("[]");
  }

  @Test
  void shouldRefuseBatchesWhileTheBacklogIsFull() throws Exception {
    create("crowded");
    StreamServices gateway = gateway(applier, LogLimits.DEFAULT.withBacklogBytesMax(1));
    TestingLog log = TestingLog.of(gateway, catalog, "crowded");
    Receipt accepted = log.append("c", 1, "{'id':1}");

    assertFails(ErrorCode.BACKLOG_FULL, () -> log.append("c", 2, "{'id':2}"));

    assertThat(objects(log)).hasSize(1);
    gateway.start();
    log.awaitVisible(accepted);
    log.awaitVisible(log.append("c", 2, "{'id':2}"));
    assertThat(local.rows("SELECT count(*) FROM crowded")).isEqualTo("[[2]]");
  }

  @Test
  void shouldShowAWriterOnlyItsOwnChannelsAndLetItDiscardNothing() throws Exception {
    TestingLog log = create("guarded");
    gateway(applier).start();
    log.awaitVisible(log.append("c", 1, "{'id':1}"));
    local.run("CREATE USER ada");
    local.run("CREATE ROLE writers");
    local.run("GRANT ROLE writers TO USER ada");
    local.run("GRANT SELECT ON TABLE guarded TO ROLE writers");
    assertFails(ErrorCode.PERMISSION_DENIED, () -> runAsAda("SHOW BACKLOG FROM guarded"));

    local.run("GRANT INSERT ON TABLE guarded TO ROLE writers");

    assertThat(runAsAda("SHOW BACKLOG FROM guarded")).isEqualTo("[[0,0,0,0.0,2,null]]");
    assertThat(runAsAda("SHOW CHANNELS FROM guarded")).isEqualTo("[]");
    assertFails(ErrorCode.PERMISSION_DENIED, () -> runAsAda("DISCARD RECORD 1 FROM guarded"));
  }

  private static String runAsAda(String sql) {
    Caller ada = TestingCallers.user("default", "ada", "Ada", "writers");
    QueryRequest request = QueryRequest.of(ada, sql, Origin.of(Origin.Kind.CONSOLE));
    return TestingQueryRunner.json(local.node().engine().gateway().run(request));
  }

  @Test
  void shouldDocumentEveryMetric() throws IOException {
    gateway(applier);
    List<String> documented =
        Files.readAllLines(Path.of("../docs/reference/metrics.md")).stream()
            .filter(line -> line.startsWith("| `weir_log_"))
            .toList();

    assertThat(Collections.list(metrics.metricFamilySamples()))
        .hasSameSizeAs(documented)
        .allSatisfy(
            family ->
                assertThat(documented)
                    .anyMatch(line -> line.contains(family.name) && line.contains(family.help)));
  }

  @Test
  @Tag("long")
  void shouldApplyToARestoredOrReplacedTableOnlyTheRowsThatItNeverHad() throws Exception {
    TestingLog log = create("reset");
    local.run("INSERT INTO reset VALUES (0, NULL)");
    long snapshot = catalog.loadTable(log.target().name()).currentSnapshot().snapshotId();
    gateway(applier).start();
    log.awaitVisible(log.append("{'id':1}"));

    local.run("RESTORE TABLE reset TO VERSION " + snapshot);
    log.awaitVisible(log.append("{'id':2}"));
    assertThat(local.rows("SELECT id FROM reset ORDER BY id")).isEqualTo("[[0],[2]]");

    local.run("CREATE OR REPLACE TABLE reset (id BIGINT PRIMARY KEY, v VARCHAR)");
    log.awaitVisible(log.append("{'id':3}"));
    assertThat(local.rows("SELECT id FROM reset")).isEqualTo("[[3]]");

    // An Iceberg client cannot make the applier skip records.
    catalog
        .loadTable(log.target().name())
        .updateProperties()
        .set("weir.stream.log-sequence", "99")
        .commit();
    log.awaitVisible(log.append("{'id':4}"));
    assertThat(local.rows("SELECT id FROM reset ORDER BY id")).isEqualTo("[[3],[4]]");
  }

  @Test
  @Tag("long")
  void shouldAddEveryRowOnceWithTwoAppliersAndRacingSenders() throws Exception {
    // Given a table without a key, which shows a doubled row, and two gateways with the same lease
    local.run("CREATE TABLE racing (id BIGINT) WITH (commit_interval = '1 second')");
    AtomicInteger attempts = new AtomicInteger();
    ChangeApplier unreliable =
        changes -> {
          AppliedChanges applied = applier.apply(changes);
          if (attempts.incrementAndGet() % 3 == 0) {
            throw new WeirException(ErrorCode.COMMIT_STATE_UNKNOWN, "the response was lost");
          }
          return applied;
        };
    List<StreamServices> both =
        Stream.generate(() -> gateway(unreliable, LogLimits.DEFAULT, true)).limit(2).toList();
    both.forEach(StreamServices::start);

    // When each batch of four channels is sent through both gateways
    AtomicBoolean failed = new AtomicBoolean();
    List<Thread> senders =
        Stream.iterate(0, i -> i + 1)
            .limit(8)
            .map(
                i ->
                    Thread.ofVirtual()
                        .uncaughtExceptionHandler((thread, e) -> failed.set(true))
                        .start(() -> send(both.get(i % 2), i / 2)))
            .toList();
    for (Thread sender : senders) {
      sender.join();
    }

    // Then
    assertThat(failed).isFalse();
    assertThat(local.rows("SELECT count(*), count(DISTINCT id) FROM racing"))
        .isEqualTo("[[800,800]]");
  }

  private static void send(StreamServices gateway, int channel) {
    TestingLog log = TestingLog.of(gateway, catalog, "racing");
    try {
      for (int offset = 1; offset <= 200; offset++) {
        Receipt receipt =
            log.append("c" + channel, offset, "{'id':" + (1_000 * channel + offset) + "}");
        if (offset % 20 == 0) {
          log.awaitVisible(receipt);
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Creates a table, and returns its log on a gateway that applies nothing. */
  private TestingLog create(String table) {
    local.run(
        "CREATE TABLE %s (id BIGINT PRIMARY KEY, v VARCHAR) WITH (commit_interval = '1 second')"
            .formatted(table));
    return TestingLog.of(gateway(applier), catalog, table);
  }

  private StreamServices gateway(ChangeApplier changes) {
    return gateway(changes, LogLimits.DEFAULT);
  }

  private StreamServices gateway(ChangeApplier changes, LogLimits limits) {
    return gateway(changes, limits, false);
  }

  private StreamServices gateway(ChangeApplier changes, LogLimits limits, boolean sharedHolder) {
    metrics = new CollectorRegistry();
    return gateways.add(
        new StreamServices(
            new StreamServices.Dependencies(
                local.node().meta(),
                local.node().store(),
                caller -> catalog,
                changes,
                TestingQueryRunner.ADMIN,
                sharedHolder,
                metrics),
            limits));
  }

  /** Returns a gauge of the most recently created gateway. */
  private Double gauge(String name, String table) {
    return metrics.getSampleValue(name, new String[] {"table"}, new String[] {table});
  }

  private static List<Path> objects(TestingLog log) {
    Path directory = Path.of(URI.create(log.target().location())).resolve("stream");
    try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
      return files.filter(file -> file.toString().endsWith(".arrows")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertFails(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
