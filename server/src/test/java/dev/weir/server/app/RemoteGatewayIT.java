package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.compute.GatewayLoad;
import dev.weir.web.remote.GatewayPods;
import dev.weir.web.remote.RemoteGateway;
import dev.weir.web.remote.RemoteUploads;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a gateway in another process behaves like the in-process gateway. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemoteGatewayIT {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final String LONG = "SELECT count(*) FROM range(100000000000) a";

  /** Long enough for a reachable gateway to respond even on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
  private TestingLocal local;
  private GatewayRpcServer server;
  private GatewayPods pods;
  private QueryGateway near;
  private QueryGateway remote;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    local = new TestingLocal(temp.resolve("data"));
    near = local.node().gateway();
    server = startServer(local);
    pods = pods(SECRET);
    remote = new RemoteGateway(pods, TIMEOUT);
    local.run("CREATE TABLE people (id BIGINT, name VARCHAR, PRIMARY KEY (id))");
    local.run("INSERT INTO people VALUES (1, 'Ada'), (2, 'Grace'), (3, NULL)");
  }

  @AfterAll
  void stop() {
    thread.close();
    pods.close();
    server.close();
    local.close();
  }

  private static GatewayRpcServer startServer(TestingLocal of) {
    return GatewayRpcServer.open(
        new MetaConfig.Listen("127.0.0.1", 0),
        ComponentToken.of(SECRET),
        of.node().gateway(),
        of.node().uploads(),
        null);
  }

  private GatewayPods pods(String token) {
    return new GatewayPods(
        () -> addresses(List.of(server.port())),
        List::of,
        RemoteGatewayIT::channel,
        ComponentToken.of(token));
  }

  private static List<String> addresses(List<Integer> ports) {
    return ports.stream().map(port -> "127.0.0.1:" + port).toList();
  }

  private static ManagedChannel channel(String address) {
    return Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
  }

  @Test
  void shouldRefuseWritesOfAnAdministratorsView() {
    Caller view = TestingQueryRunner.ADMIN.viewedBy("boss");
    Origin console = Origin.of(Origin.Kind.CONSOLE);

    assertThat(remote.run(QueryRequest.of(view, "SHOW TABLES", console)).status().principal())
        .isEqualTo("boss");
    assertThatThrownBy(() -> remote.run(QueryRequest.of(view, "DELETE FROM people", console)))
        .hasMessageContaining("Nothing can be changed");
  }

  @Test
  void shouldReturnIdenticalBytes() throws IOException {
    for (String sql :
        List.of(
            "SELECT * FROM people ORDER BY id",
            "SELECT 9007199254740993, 1.5::DECIMAL(10, 2), 'NaN'::DOUBLE, DATE '2026-01-31', [1, 2]",
            "SELECT i, repeat('x', 100) FROM range(20000) t(i)",
            "EXPLAIN SELECT name FROM people",
            "SHOW TABLES")) {
      QueryHandle here = near.run(TestingQueryRunner.request(sql));
      QueryHandle there = remote.run(TestingQueryRunner.request(sql));

      assertThat(there.status().columns()).isEqualTo(here.status().columns());
      assertThat(rows(there)).as(sql).isEqualTo(rows(here));
      assertThat(arrow(there)).as(sql).isEqualTo(arrow(here));
      assertThat(rows(remote.runForJson(TestingQueryRunner.request(sql))))
          .as(sql)
          .isEqualTo(rows(here));
    }
  }

  @Test
  void shouldCollectTheReportOfEachGatewayAndNoteOneThatIsGone() throws InterruptedException {
    QueryHandle running = near.submit(TestingQueryRunner.request(LONG));
    GatewayRpcServer gone = startServer(local);
    List<String> ready = addresses(List.of(server.port(), gone.port()));
    gone.close();
    try (GatewayPods both =
        new GatewayPods(
            () -> ready, List::of, RemoteGatewayIT::channel, ComponentToken.of(SECRET))) {
      GatewayLoad load =
          new GatewayLoad(new RemoteGateway(both, TIMEOUT).inspect(TestingQueryRunner.ADMIN));

      assertThat(load.queries()).extracting(query -> query.status().id()).contains(running.id());
      assertThat(load.warnings()).singleElement().asString().contains("does not respond");
    } finally {
      running.cancel();
      running.await();
    }
  }

  @Test
  void shouldSendSmallResultsWithTheStatus() throws IOException {
    // Given results whose JSON is small, and large although their Arrow data is small
    QueryRequest wide = TestingQueryRunner.request("SELECT false, false FROM range(50000)");
    QueryHandle small;
    QueryHandle large;
    try (GatewayPods closing = pods(SECRET)) {
      QueryGateway gateway = new RemoteGateway(closing, TIMEOUT);
      small = gateway.runForJson(TestingQueryRunner.request("SELECT id FROM people ORDER BY id"));
      large = gateway.runForJson(wide);
      assertThat(rows(large)).isEqualTo(rows(near.run(wide)));
    }

    // When the connection is closed, then only the small result is readable
    assertThat(rows(small)).startsWith("[[1],[2],[3]");
    assertThatThrownBy(() -> rows(large)).isInstanceOf(WeirException.class);
  }

  private static String rows(QueryHandle query) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    query.writeJsonRows(0, 100_000, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  private static byte[] arrow(QueryHandle query) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    query.writeArrow(out);
    return out.toByteArray();
  }

  @Test
  void shouldTransmitAllRequestFields() throws IOException {
    List<Object> values =
        Arrays.asList(
            "text",
            7L,
            1.5,
            new BigDecimal("2.50"),
            true,
            null,
            LocalDate.of(2026, 1, 31),
            LocalDateTime.of(2026, 1, 31, 12, 30, 15, 123_000_000),
            Instant.parse("2026-01-31T12:00:00.25Z"),
            new byte[] {1, 2, 3});
    String sql =
        "SELECT name, " + String.join(", ", Collections.nCopies(values.size(), "?")) + " FROM p";
    QueryRequest request =
        new QueryRequest(
            TestingQueryRunner.ADMIN,
            sql.replace("FROM p", "FROM people"),
            values,
            List.of(
                new TableFilter("people", "id", TableFilter.Operator.IN, List.of(2L, 5L)),
                new TableFilter("people", "name", TableFilter.Operator.IS_NOT_NULL, List.of())),
            "default",
            new Origin(Origin.Kind.DASHBOARD, "default/sales", "chart-1"),
            "default",
            Instant.now(),
            60_000,
            10,
            false);

    QueryHandle there = remote.run(request);

    assertThat(rows(there))
        .isEqualTo(rows(near.run(request)))
        .contains("Grace")
        .doesNotContain("Ada");
    QueryStatus status = there.status();
    assertThat(status.origin()).isEqualTo(request.origin());
    assertThat(status.principal()).isEqualTo("admin");
    assertThat(remote.find(there.id(), TestingQueryRunner.ADMIN).orElseThrow().status())
        .isEqualTo(status);
    assertThat(remote.history(TestingQueryRunner.ADMIN, 1_000)).contains(status);
  }

  @Test
  void shouldReportSameErrorsAsLocalGateway() {
    String sql = "SELECT *\nFROM peopel";

    WeirException here =
        catchThrowableOfType(WeirException.class, () -> near.run(TestingQueryRunner.request(sql)));
    WeirException there =
        catchThrowableOfType(
            WeirException.class, () -> remote.run(TestingQueryRunner.request(sql)));

    assertThat(there.code()).isEqualTo(here.code()).isEqualTo(ErrorCode.TABLE_NOT_FOUND);
    assertThat(there).hasMessage(here.getMessage());
    assertThat(there.hint()).isEqualTo(here.hint());
    assertThat(there.position()).isEqualTo(here.position()).isNotNull();
    assertThat(
            catchThrowableOfType(
                    WeirException.class, () -> remote.describe(TestingQueryRunner.request(sql)))
                .position())
        .isEqualTo(here.position());
  }

  @Test
  void shouldDescribeStatement() {
    QueryRequest request = TestingQueryRunner.request("SELECT name FROM people WHERE id = ?");
    assertThat(remote.describe(request)).isEqualTo(near.describe(request));
  }

  @Test
  void shouldDescribeStatementAfterARemoval() {
    Removal rename = new Removal(List.of("default.people"), Map.of("name", "label"));
    QueryRequest star = TestingQueryRunner.request("FROM people");

    assertThat(remote.describeAfter(rename, star).columns())
        .map(ResultColumn::name)
        .contains("label")
        .doesNotContain("name");
    assertThat(
            catchThrowableOfType(
                    WeirException.class,
                    () -> remote.describeAfter(Removal.ofRelations(rename.relations()), star))
                .code())
        .isEqualTo(ErrorCode.TABLE_NOT_FOUND);
  }

  @Test
  void shouldReportProgressAndCancel() throws Exception {
    QueryHandle query = remote.submit(TestingQueryRunner.request(LONG));
    List<QueryStatus> seen = Collections.synchronizedList(new ArrayList<>());
    CountDownLatch runs = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    try (QueryHandle.Subscription following =
        query.follow(
            status -> {
              seen.add(status);
              if (status.state() == QueryState.RUNNING) {
                runs.countDown();
              } else if (status.state().isFinal()) {
                ended.countDown();
              }
            })) {
      assertThat(runs.await(60, TimeUnit.SECONDS)).isTrue();

      query.cancel();

      assertThat(ended.await(60, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(query.await().state()).isEqualTo(QueryState.CANCELLED);
    assertThat(seen.getLast().state()).isEqualTo(QueryState.CANCELLED);
    assertThatThrownBy(() -> rows(query))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CANCELLED));
  }

  @Test
  void shouldCancelAnAwaitedQueryWhenItsClientDisconnects() {
    String sql = LONG + " WHERE hash(a.range) = 1";
    CompletableFuture<Boolean> disconnected = new CompletableFuture<>();
    Future<QueryHandle> request =
        thread.submit(
            () ->
                ClientDisconnect.during(
                    disconnected, () -> remote.runForJson(TestingQueryRunner.request(sql))));
    awaitState(sql, QueryState.RUNNING);

    disconnected.complete(true);

    assertThatThrownBy(request::get).hasMessageContaining("the client disconnected");
    awaitState(sql, QueryState.CANCELLED);
  }

  private void awaitState(String sql, QueryState state) {
    TestingAccess.await(
        state.name(),
        () ->
            near.history(TestingQueryRunner.ADMIN, 20).stream()
                .anyMatch(query -> query.sql().equals(sql) && query.state() == state));
  }

  @Test
  void shouldHideQueriesFromOtherUsers() {
    QueryHandle query = remote.run(TestingQueryRunner.request("SELECT 1"));
    Caller other = TestingCallers.user("default", "eve", "Eve");

    assertThat(remote.find(query.id(), other)).isEmpty();
    assertThat(remote.find("nothing", TestingQueryRunner.ADMIN)).isEmpty();
  }

  @Test
  void shouldLoadFiles() throws Exception {
    local.run("CREATE TABLE sent (id BIGINT, PRIMARY KEY (id))");
    StringBuilder csv = new StringBuilder("id\n");
    for (int i = 0; i < 200_000; i++) {
      csv.append(i).append('\n');
    }
    RemoteUploads uploads = new RemoteUploads(pods, TIMEOUT);

    QueryStatus taken =
        uploads.load(
            upload("default.sent"),
            new ByteArrayInputStream(csv.toString().getBytes(StandardCharsets.UTF_8)));

    QueryHandle copy = remote.find(taken.id(), TestingQueryRunner.ADMIN).orElseThrow();
    assertThat(copy.await().state()).isEqualTo(QueryState.SUCCEEDED);
    assertThat(local.rows("SELECT count(*), max(id) FROM sent")).isEqualTo("[[200000,199999]]");
  }

  private static FileUpload upload(String table) {
    return new FileUpload(TestingQueryRunner.ADMIN, table, "csv", "sent.csv", -1, Map.of());
  }

  @Test
  void shouldRejectUploadEarly() {
    RemoteUploads uploads = new RemoteUploads(pods, TIMEOUT);
    // Use an endless stream to prove that an upload is rejected without reading the whole file.
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return 'x';
          }
        };

    assertThatThrownBy(() -> uploads.load(upload("nonsense"), endless))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST));
  }

  @Test
  void shouldDiscardAbortedUpload() {
    RemoteUploads uploads = new RemoteUploads(pods, TIMEOUT);
    InputStream broken =
        new InputStream() {
          private int left = 1_000_000;

          @Override
          public int read() throws IOException {
            if (left-- <= 0) {
              throw new IOException("the connection was lost");
            }
            return 'x';
          }
        };
    int before = remote.history(TestingQueryRunner.ADMIN, 1_000).size();

    assertThatThrownBy(() -> uploads.load(upload("default.people"), broken))
        .isInstanceOf(IOException.class)
        .hasMessage("the connection was lost");

    assertThat(remote.history(TestingQueryRunner.ADMIN, 1_000)).hasSize(before);
  }

  @Test
  void shouldSurviveReaderDisconnect() throws Exception {
    QueryHandle query =
        remote.run(
            TestingQueryRunner.request("SELECT i, repeat('y', 500) FROM range(100000) t(i)"));
    OutputStream narrow =
        new OutputStream() {
          private int left = 1_000_000;

          @Override
          public void write(int b) throws IOException {
            if (left-- <= 0) {
              throw new IOException("enough");
            }
          }
        };

    assertThatThrownBy(() -> query.writeArrow(narrow)).hasMessage("enough");

    assertThat(arrow(query)).hasSizeGreaterThan(50_000_000);
  }

  @Test
  void shouldRequireInternalToken() {
    try (GatewayPods wrongToken = pods("another token of more than 32 characters")) {
      RemoteGateway stranger = new RemoteGateway(wrongToken, TIMEOUT);
      assertThatThrownBy(() -> stranger.run(TestingQueryRunner.request("SELECT 1")))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAUTHENTICATED));
    }
  }

  @Test
  void shouldRouteNewQueriesElsewhereAndServeExistingOnesWhileDraining(@TempDir Path temp)
      throws Exception {
    List<Integer> ready = new CopyOnWriteArrayList<>();
    try (TestingLocal other = new TestingLocal(temp.resolve("data"));
        GatewayRpcServer first = startServer(local);
        GatewayRpcServer second = startServer(other);
        GatewayPods both =
            new GatewayPods(
                () -> addresses(ready),
                () -> addresses(List.of(first.port(), second.port())),
                RemoteGatewayIT::channel,
                ComponentToken.of(SECRET))) {
      ready.addAll(List.of(first.port(), second.port()));
      RemoteGateway gateways = new RemoteGateway(both, TIMEOUT);
      QueryHandle before = gateways.run(TestingQueryRunner.request("SELECT 42"));
      boolean ofFirst = near.find(before.id(), TestingQueryRunner.ADMIN).isPresent();
      GatewayRpcServer leaving = ofFirst ? first : second;
      QueryGateway left = (ofFirst ? local : other).node().gateway();
      AtomicInteger running = new AtomicInteger(1);

      CountDownLatch begun = new CountDownLatch(1);
      Future<Boolean> drained =
          thread.submit(
              () ->
                  leaving.drain(
                      () -> {
                        begun.countDown();
                        return running.get();
                      },
                      Duration.ofSeconds(2),
                      Duration.ofMinutes(1)));
      assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
      for (int i = 0; i < 5; i++) {
        QueryHandle next = gateways.run(TestingQueryRunner.request("SELECT 43"));
        assertThat(left.find(next.id(), TestingQueryRunner.ADMIN)).isEmpty();
      }
      for (TestingLocal one : List.of(local, other)) {
        one.run("CREATE TABLE handed (id BIGINT, PRIMARY KEY (id))");
      }
      QueryStatus loaded =
          new RemoteUploads(both, TIMEOUT)
              .load(
                  upload("default.handed"),
                  new ByteArrayInputStream("id\n1\n".getBytes(StandardCharsets.UTF_8)));
      assertThat(left.find(loaded.id(), TestingQueryRunner.ADMIN)).isEmpty();
      assertThat(gateways.find(loaded.id(), TestingQueryRunner.ADMIN).orElseThrow().await().state())
          .isEqualTo(QueryState.SUCCEEDED);
      ready.remove((Object) leaving.port());
      TimeUnit.MILLISECONDS.sleep(1_100); // the addresses are refreshed once per second

      assertThat(rows(before)).isEqualTo("[[42]]");
      assertThat(rows(gateways.find(before.id(), TestingQueryRunner.ADMIN).orElseThrow()))
          .isEqualTo("[[42]]");
      assertThat(gateways.history(TestingQueryRunner.ADMIN, 10)).isNotEmpty();
      assertThat(drained.isDone()).isFalse();
      running.set(0);
      assertThat(drained.get(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  void shouldRestartTheQuietPeriodWhenAnAwaitedQueryEnds() throws Exception {
    Duration quiet = Duration.ofMillis(300);
    try (GatewayRpcServer leaving = startServer(local);
        GatewayPods only =
            new GatewayPods(
                () -> addresses(List.of(leaving.port())),
                List::of,
                RemoteGatewayIT::channel,
                ComponentToken.of(SECRET))) {
      QueryHandle query = new RemoteGateway(only, TIMEOUT).submit(TestingQueryRunner.request(LONG));
      CountDownLatch following = new CountDownLatch(1);
      try (QueryHandle.Subscription updates = query.follow(status -> following.countDown())) {
        assertThat(following.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(leaving.drain(() -> 0, quiet, quiet.multipliedBy(2))).isFalse();

        long ended = System.nanoTime();
        near.find(query.id(), TestingQueryRunner.ADMIN).orElseThrow().cancel();

        assertThat(leaving.drain(() -> 0, quiet, TIMEOUT)).isTrue();
        assertThat(System.nanoTime() - ended).isGreaterThanOrEqualTo(quiet.toNanos());
      }
    }
  }

  @Test
  void shouldTimeOutLongDrain() {
    try (GatewayRpcServer busy = startServer(local)) {
      assertThat(busy.drain(() -> 1, Duration.ZERO, Duration.ofMillis(100))).isFalse();
    }
  }

  @Test
  void shouldFailOverWhenGatewayIsUnreachable() throws Exception {
    int closedPort;
    try (GatewayRpcServer closed = startServer(local)) {
      closedPort = closed.port();
    }
    AtomicInteger lookups = new AtomicInteger();
    try (GatewayPods late =
        new GatewayPods(
            // The reachable gateway is only discovered on the second lookup.
            () ->
                addresses(
                    lookups.incrementAndGet() < 2 ? List.of(closedPort) : List.of(server.port())),
            List::of,
            RemoteGatewayIT::channel,
            ComponentToken.of(SECRET))) {
      QueryHandle query =
          new RemoteGateway(late, TIMEOUT).run(TestingQueryRunner.request("SELECT 1"));

      assertThat(rows(query)).isEqualTo("[[1]]");
    }
  }

  @Test
  void shouldReportThatNoGatewayIsAvailable() {
    try (GatewayPods none =
        new GatewayPods(
            List::of,
            List::of,
            address -> {
              throw new IllegalStateException(address);
            },
            ComponentToken.of(SECRET))) {
      assertThatThrownBy(
              () ->
                  new RemoteGateway(none, Duration.ofMillis(500))
                      .run(TestingQueryRunner.request("SELECT 1")))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
    }
  }
}
