package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.rows.ChannelStatus;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.rows.RowReceipt;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.database.audit.AuditRepository;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.remote.GatewayPods;
import dev.weir.web.remote.RemoteRowStreams;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightClient.ClientStreamListener;
import org.apache.arrow.flight.FlightDescriptor;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.PutResult;
import org.apache.arrow.flight.SyncPutListener;
import org.apache.arrow.flight.auth2.BearerCredentialWriter;
import org.apache.arrow.flight.grpc.CredentialCallOption;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the streaming API of a gateway through a web server's client and through Flight. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RowStreamsIT {
  private static final ComponentToken SECRET =
      ComponentToken.of("0123456789abcdef0123456789abcdef");
  private static final Caller ADMIN = TestingQueryRunner.ADMIN;

  private TestingLocal local;
  private GatewayRpcServer server;
  private GatewayPods pods;
  private RowStreams rows;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    local = new TestingLocal(temp.resolve("data"));
    StandaloneNode node = local.node();
    server =
        GatewayRpcServer.open(
            new MetaConfig.Listen("127.0.0.1", 0),
            SECRET,
            node.gateway(),
            node.uploads(),
            node.rows());
    pods = pods(server);
    rows = new RemoteRowStreams(pods, Duration.ofMinutes(1));
    createTable("unused");
    local.run("CREATE TABLE keyless (id BIGINT)");
    local.run("CREATE VIEW a_view AS FROM unused");
    local.run("CREATE DYNAMIC TABLE derived TARGET_LAG = '1 hour' AS FROM keyless");
  }

  @AfterAll
  void stop() {
    pods.close();
    server.close();
    local.close();
  }

  @Test
  void shouldApplyEachOffsetOnceAndReportRejectedRows() throws IOException {
    createTable("once");
    String batch =
        """
        {"id": 1, "region": "EU"}
        {"id": "two"}
        {"id": 3, "region": "EU"}
        """;

    assertFails(
        ErrorCode.TYPE_MISMATCH,
        "row 2: column id",
        () -> send(ADMIN, "once", "channel=c&offset=0", batch));
    assertThat(rows.findChannel(ADMIN, "once", "c").offset()).isNull();
    RowReceipt first = send(ADMIN, "default.once", "channel=c&offset=0&onError=report", batch);
    send(ADMIN, "ONCE", "channel=c&offset=5&operation=delete", "{\"id\": 1}");
    local.run("ALTER TABLE once ADD COLUMN note VARCHAR");
    send(ADMIN, "once", "", "{\"id\": 4, \"note\": \"new\"}");
    RowReceipt repeated = send(ADMIN, "once", "channel=c&offset=0&onError=report", batch);
    RowReceipt barrier = send(ADMIN, "once", "wait=visible", "");

    assertThat(first.accepted()).isEqualTo(2);
    assertThat(first.rejections())
        .containsExactly(
            new RowReceipt.RejectedRow(2, "TYPE_MISMATCH: column id: 'two' is not a valid BIGINT"));
    assertThat(repeated).isEqualTo(new RowReceipt(0, 0, List.of(), true, false, null));
    assertThat(barrier).isEqualTo(new RowReceipt(0, 0, List.of(), false, true, null));
    assertThat(local.rows("FROM once ORDER BY id"))
        .isEqualTo("[[3,\"EU\",null],[4,\"none\",\"new\"]]");
    assertThat(rows.findChannel(ADMIN, "once", "c")).isEqualTo(new ChannelStatus("c", 5L, true));
    assertThat(rows.findChannel(ADMIN, "once", "d").offset()).isNull();
    assertFails(
        ErrorCode.OFFSET_OUT_OF_ORDER, "3", () -> send(ADMIN, "once", "channel=c&offset=3", ""));
    assertThat(local.node().metadata().history().list(ADMIN, 1_000))
        .extracting(QueryStatus::sql)
        .filteredOn(sql -> sql.contains("Streamed to default.once"))
        .containsExactly("-- Streamed to default.once: batches=1 accepted=2 rejected=1");
  }

  @ParameterizedTest
  @CsvSource({
    "unused,  chanel=c,                BAD_REQUEST,             unknown parameter chanel",
    "unused,  offset=1,                BAD_REQUEST,             require each other",
    "unused,  channel=c&offset=-1,     BAD_REQUEST,             offset cannot be -1",
    "unused,  channel=c&offset=9223372036854775808, BAD_REQUEST, offset cannot be",
    "unused,  onError=skip,            BAD_REQUEST,             onError cannot be skip",
    "unused,  wait=true,               BAD_REQUEST,             wait cannot be true",
    "unused,  timeoutMillis=5,         BAD_REQUEST,             requires wait",
    "unused,  operation=merge,         BAD_REQUEST,             operation cannot be merge",
    "default., '',                     BAD_REQUEST,             not a table name",
    "missing, '',                      TABLE_NOT_FOUND,         default.missing",
    "keyless, '',                      PRIMARY_KEY_MISSING,     no primary key",
    "derived, '',                      STATEMENT_NOT_SUPPORTED, dynamic table",
    "a_view,  '',                      STATEMENT_NOT_SUPPORTED, is a view"
  })
  void shouldRefuseAnInvalidRequest(String table, String query, ErrorCode code, String message) {
    assertFails(code, message, () -> send(ADMIN, table, query, "{\"id\": 1}"));
  }

  @Test
  void shouldRefuseAnOversizedOrUntypedBody() {
    assertFails(
        ErrorCode.BODY_TOO_LARGE,
        "32 MiB",
        () -> send(ADMIN, "unused", "", "\n".repeat((32 << 20) + 1)));
    assertFails(
        ErrorCode.BAD_REQUEST,
        "text/csv",
        () ->
            rows.send(
                new RowBatch(ADMIN, "unused", "text/csv", Map.of()),
                new ByteArrayInputStream(new byte[] {'1'})));
  }

  @Test
  void shouldAcceptRowsOnlyIfTheSenderMayUseTheCluster() throws Exception {
    createTable("reserved");
    Caller user = authenticate(createUser("sender"));
    local.run("GRANT INSERT, UPDATE ON reserved TO ROLE sender");
    WarehouseSettings open = new WarehouseSettingsCache(local.node().meta()).load();
    WarehouseSettings.Builder restricted =
        open.toBuilder().clearClusters().setDefaultCluster("other");
    for (String role : List.of("other", "sender")) {
      restricted
          .addClustersBuilder()
          .setName(role)
          .setQueueMax(100)
          .setConcurrentQueriesMax(8)
          .getGrantsBuilder()
          .putRoles(role, "");
    }

    WarehouseSettingsCache.put(local.node().meta(), restricted.build());
    try {
      assertFails(
          ErrorCode.PERMISSION_DENIED,
          "may not use cluster other",
          () -> send(user, "reserved", "", "{\"id\": 1}"));
      local.run("ALTER TABLE reserved SET (stream_cluster = 'sender')");
      send(user, "reserved", "wait=visible", "{\"id\": 2}");

      assertThat(local.rows("SELECT id FROM reserved")).isEqualTo("[[2]]");
      local.run("DROP TABLE reserved");
    } finally {
      WarehouseSettingsCache.put(local.node().meta(), open);
    }
  }

  @Test
  void shouldUpdateColumnsWithOnlyTheUpdatePrivilege() throws IOException {
    local.run(
        "CREATE TABLE patched PRIMARY KEY (id) AS SELECT 1 AS id, 'a' AS a, 'b' AS b, 'c' AS c");
    Caller user = authenticate(createUser("patcher"));
    String updates = "{\"id\": 1, \"a\": \"new\", \"b\": null}\n{\"id\": 2, \"a\": \"new\"}";
    local.run("GRANT DELETE ON patched TO ROLE patcher");
    assertFails(
        ErrorCode.PERMISSION_DENIED,
        "UPDATE",
        () -> send(user, "patched", "operation=update", updates));
    local.run("GRANT UPDATE ON patched TO ROLE patcher");
    local.run("REVOKE DELETE ON patched FROM ROLE patcher");
    assertFails(ErrorCode.PERMISSION_DENIED, "INSERT", () -> send(user, "patched", "", updates));

    RowReceipt receipt =
        send(user, "patched", "operation=update&wait=visible&onError=report", updates);

    assertThat(receipt.rejections())
        .singleElement()
        .asString()
        .contains("row=2", "no row to update");
    assertThat(local.rows("FROM patched")).isEqualTo("[[1,\"new\",null,\"c\"]]");
    local.run("ALTER TABLE patched SET (commit_interval = '1s')");
    assertFails(
        ErrorCode.PARTIALLY_APPLIED,
        "row 2: VALUE_ERROR: there is no row to update",
        () -> send(user, "patched", "operation=update", updates));
  }

  @Test
  void shouldRequireThePrivilegeOfEachOperation() throws IOException {
    createTable("guarded");
    Caller user = authenticate(createUser("writer"));
    String upsert = "{\"id\": 1}\n";
    String delete = "{\"id\": 1, \"_op\": \"delete\"}\n";

    assertFails(ErrorCode.TABLE_NOT_FOUND, "guarded", () -> send(user, "guarded", "", upsert));
    local.run("GRANT INSERT ON guarded TO ROLE writer");
    assertFails(ErrorCode.PERMISSION_DENIED, "UPDATE", () -> send(user, "guarded", "", upsert));
    local.run("GRANT UPDATE ON guarded TO ROLE writer");
    assertThat(send(user, "guarded", "", upsert).accepted()).isEqualTo(1);
    assertFails(
        ErrorCode.PERMISSION_DENIED, "DELETE", () -> send(user, "guarded", "", upsert + delete));
    local.run("GRANT DELETE ON guarded TO ROLE writer");
    local.run("REVOKE INSERT ON guarded FROM ROLE writer");
    assertThat(send(user, "guarded", "", delete).accepted()).isEqualTo(1);
    assertFails(ErrorCode.PERMISSION_DENIED, "INSERT", () -> send(user, "guarded", "", upsert));
    grantAll("writer", "guarded", Grant.newBuilder().putColumnMasks("region", "'?'"));
    assertFails(ErrorCode.PERMISSION_DENIED, "mask", () -> send(user, "guarded", "", upsert));

    assertThat(
            local
                .node()
                .metadata()
                .audit()
                .list("default", new AuditRepository.Page("writer", null, 100)))
        .map(AuditRepository.StoredEntry::entry)
        .extracting(entry -> entry.action() + " " + entry.outcome())
        .containsExactlyInAnyOrder("stream OK", "stream PERMISSION_DENIED");
  }

  @Test
  void shouldNotResurrectARowAfterATransactionThatInsertsAndTruncates() throws IOException {
    local.run(
        "CREATE TABLE emptied (id INT PRIMARY KEY, v INT) WITH (version_column = 'v', commit_interval = '1 second')");
    String delete = "operation=delete&wait=visible";
    send(ADMIN, "emptied", delete, "{\"id\": 1, \"v\": 9}");
    Caller session = ADMIN.withSession(UUID.randomUUID().toString());
    String begun = TestingQueryRunner.json(local.run(TestingQueryRunner.request(session, "BEGIN")));
    Caller writer = session.withTransaction(begun.replaceAll("[\\[\\]\"]", ""));
    for (int id = 0; id < 4; id++) {
      local.run(TestingQueryRunner.request(writer, "INSERT INTO emptied VALUES (" + id + ", 0)"));
    }
    local.run(TestingQueryRunner.request(writer, "TRUNCATE emptied"));
    local.run(TestingQueryRunner.request(writer, "COMMIT"));

    send(ADMIN, "emptied", delete, "{\"id\": 2, \"v\": 9}");
    send(ADMIN, "emptied", "wait=visible", "{\"id\": 1, \"v\": 1}\n{\"id\": 2, \"v\": 1}");

    assertThat(local.rows("SELECT id FROM emptied")).isEqualTo("[[1]]");
  }

  @Test
  void shouldEnforceTheSizesOfColumns() throws IOException {
    local.run(
        "CREATE TABLE sized (k pg_catalog.bpchar(2) PRIMARY KEY, v pg_catalog.varchar(3), t pg_catalog.timestamp(0), n pg_catalog.int2)");
    String batch =
        """
        {"k": "a", "v": "old"}
        {"k": "b", "v": "long"}
        {"k": "a ", "v": "new  ", "t": "2024-01-01T10:00:01.0"}
        {"k": "c", "n": 40000}
        {"k": "d", "t": "2024-01-01T10:00:00.6"}
        """;

    assertThat(send(ADMIN, "sized", "wait=visible&onError=report", batch).rejections())
        .containsExactly(
            new RowReceipt.RejectedRow(
                2, "TYPE_MISMATCH: column v: 'long' is too long for pg_catalog.varchar(3)"),
            new RowReceipt.RejectedRow(
                4, "TYPE_MISMATCH: column n: 40000 is out of range for smallint"),
            new RowReceipt.RejectedRow(
                5,
                "VALUE_ERROR: column t: the seconds have more digits than pg_catalog.timestamp(0)"));
    assertThat(local.rows("SELECT k, v, t::VARCHAR FROM sized"))
        .isEqualTo("[[\"a\",\"new\",\"2024-01-01 10:00:01\"]]");
  }

  @Test
  void shouldRefuseASenderWhoseFilterOrdersAnEnumAsAString() throws IOException {
    local.run("CREATE TABLE graded (id INT PRIMARY KEY, lvl ENUM('low', 'high'))");
    Caller user = authenticate(createUser("grader"));
    grantAll("grader", "graded", Grant.newBuilder().setRowFilter("lvl <= 'low'"));

    assertFails(
        ErrorCode.PERMISSION_DENIED,
        "string order",
        () -> send(user, "graded", "", "{\"id\": 1, \"lvl\": \"high\"}"));
  }

  @Test
  void shouldEnforceARowFilterAndSeparateTheChannelsOfUsers() throws IOException {
    createTable("filtered");
    Caller user = authenticate(createUser("european"));
    grantAll("european", "filtered", Grant.newBuilder().setRowFilter("region = 'EU'"));
    // A role that only reads does not widen the changes.
    local.run("CREATE ROLE onlookers");
    local.run("GRANT SELECT ON filtered TO ROLE onlookers");
    local.run("GRANT ROLE onlookers TO USER european");
    send(user, "filtered", "channel=c&offset=9", "");
    send(
        ADMIN,
        "filtered",
        "channel=c&offset=9",
        "{\"id\": 1, \"region\": \"US\"}\n{\"id\": 2, \"region\": \"US\"}");

    RowReceipt receipt =
        send(
            user,
            "filtered",
            "wait=visible&onError=report",
            """
            {"id": 1, "region": "EU"}
            {"id": 2, "_op": "delete"}
            {"id": 3, "region": "US"}
            {"id": 4, "region": "EU"}
            {"id": null}
            """);

    assertThat(receipt.accepted()).isEqualTo(1);
    assertThat(receipt.rejected()).isEqualTo(4);
    assertThat(receipt.rejections())
        .extracting(
            each -> each.row() + " " + each.reason().substring(0, each.reason().indexOf(':')))
        .containsExactly(
            "1 PERMISSION_DENIED",
            "2 PERMISSION_DENIED",
            "3 PERMISSION_DENIED",
            "5 PRIMARY_KEY_NULL");
    assertThat(local.rows("FROM filtered ORDER BY id"))
        .isEqualTo("[[1,\"US\"],[2,\"US\"],[4,\"EU\"]]");
    assertFails(
        ErrorCode.PARTIALLY_APPLIED, "row filter", () -> send(user, "filtered", "", "{\"id\": 6}"));
  }

  @Test
  void shouldAcknowledgeEachFlightBatchUntilTheUserIsDropped() throws Exception {
    createTable("flown");
    String token = createUser("pilot");
    local.run("GRANT ALL ON flown TO ROLE pilot");

    try (Put put = new Put(local, token, "default.flown")) {
      assertThat(put.send("{\"channel\": \"c\", \"offset\": 1}", 1, 2, 3))
          .contains("\"accepted\":3");
      assertThat(put.send("{\"channel\": \"c\", \"offset\": 1}", 9)).contains("\"duplicate\":true");
      assertThat(put.send("{\"operation\": \"delete\", \"wait\": \"visible\"}", 2))
          .contains("\"visible\":true");
      assertThat(local.rows("SELECT id FROM flown ORDER BY id")).isEqualTo("[[1],[3]]");

      local.run("DROP USER pilot");
      assertThatThrownBy(() -> put.send("", 4)).hasMessageContaining("UNAUTHENTICATED");
    }
    try (Put put = new Put(local, local.node().adminToken(), "flown")) {
      assertThatThrownBy(() -> put.send("[1]", 4)).hasMessageContaining("not a JSON object");
    }
  }

  @Test
  void shouldRefuseAFlightBatchWithAnInvalidRowUnlessItAsksForAReport() throws Exception {
    local.run("CREATE TABLE narrow (id INTEGER PRIMARY KEY) WITH (commit_interval = '1s')");

    try (Put put = new Put(local, local.node().adminToken(), "narrow")) {
      assertThatThrownBy(() -> put.send("", 1, 1L << 40))
          .hasMessageContainingAll("row 2", "onError=report");
    }
    try (Put put = new Put(local, local.node().adminToken(), "narrow")) {
      assertThat(put.send("{\"onError\": \"report\", \"wait\": \"visible\"}", 2, 1L << 40))
          .contains("\"rejected\":1");
    }

    assertThat(local.rows("FROM narrow")).isEqualTo("[[2]]");
  }

  @Test
  @Tag("long") // starts a second node
  void shouldEndAnIdleFlightCallWhenTheGatewayStops(@TempDir Path temp) throws Exception {
    TestingLocal stopping = new TestingLocal(temp);
    stopping.run("CREATE TABLE t (id BIGINT PRIMARY KEY)");
    try (Put put = new Put(stopping, stopping.node().adminToken(), "t")) {
      try (stopping) {
        assertThat(put.send("", 1)).contains("\"accepted\":1");
      }

      assertThatThrownBy(put.receipts::read).hasMessageContaining("the gateway is shutting down");
    }
    try (TestingLocal restarted = new TestingLocal(temp)) {
      TestingAccess.await("the acknowledged row", () -> restarted.rows("FROM t").equals("[[1]]"));
    }
  }

  private static GatewayPods pods(GatewayRpcServer gateway) {
    return new GatewayPods(
        () -> List.of("127.0.0.1:" + gateway.port()),
        List::of,
        address -> Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build(),
        SECRET);
  }

  private void createTable(String name) {
    local.run(
        "CREATE TABLE "
            + name
            + " (id BIGINT PRIMARY KEY, region VARCHAR DEFAULT 'none') WITH (commit_interval = '1s')");
  }

  /** Creates a user with a role of the same name, and returns a token. */
  private String createUser(String name) {
    List.of("CREATE USER #", "CREATE ROLE #", "GRANT ROLE # TO USER #")
        .forEach(sql -> local.run(sql.replace("#", name)));
    return TestingApi.newToken(name, local.node().meta()).getToken();
  }

  private Caller authenticate(String token) {
    return local.node().authenticator().authenticate(token);
  }

  private void grantAll(String role, String table, Grant.Builder policy) {
    policy
        .setObject("default." + table)
        .addAllPrivileges(
            List.of(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE));
    var unused =
        local
            .node()
            .meta()
            .putRole(
                Role.newBuilder()
                    .setTenant("default")
                    .setName(role)
                    .addMembers(role)
                    .addGrants(policy)
                    .build());
  }

  private RowReceipt send(Caller caller, String table, String query, String lines)
      throws IOException {
    Map<String, List<String>> parameters =
        Arrays.stream(query.split("&", -1))
            .filter(pair -> !pair.isEmpty())
            .map(pair -> pair.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> List.of(pair[1])));
    return rows.send(
        new RowBatch(caller, table, RowBatch.NDJSON, parameters),
        new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));
  }

  private static void assertFails(ErrorCode code, String message, ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            WeirException.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  /** A DoPut call that sends batches of IDs. */
  private static final class Put implements AutoCloseable {
    private final BufferAllocator allocator = new RootAllocator();
    private final BigIntVector ids = new BigIntVector("id", allocator);
    private final VectorSchemaRoot root = VectorSchemaRoot.of(ids);
    private final SyncPutListener receipts = new SyncPutListener();
    private final FlightClient client;
    private final ClientStreamListener stream;

    Put(TestingLocal server, String token, String table) throws URISyntaxException {
      client =
          FlightClient.builder(allocator, new Location(server.node().flightUrls().getFirst()))
              .build();
      stream =
          client.startPut(
              FlightDescriptor.path("rows", table),
              root,
              receipts,
              new CredentialCallOption(new BearerCredentialWriter(token)));
    }

    String send(String parameters, long... values) throws InterruptedException, ExecutionException {
      ids.allocateNew(values.length);
      for (int i = 0; i < values.length; i++) {
        ids.set(i, values[i]);
      }
      root.setRowCount(values.length);
      ArrowBuf metadata = allocator.buffer(parameters.length());
      metadata.writeBytes(parameters.getBytes(StandardCharsets.UTF_8));
      stream.putNext(metadata);
      try (PutResult receipt = receipts.read()) {
        return StandardCharsets.UTF_8
            .decode(receipt.getApplicationMetadata().nioBuffer())
            .toString();
      }
    }

    @Override
    public void close() throws InterruptedException {
      stream.completed();
      receipts.close();
      client.close();
      root.close();
      allocator.close();
    }
  }
}
