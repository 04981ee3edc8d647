package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.TlsIdentity;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.runtime.Eventually;
import dev.weir.operator.tls.CertificateAuthority;
import dev.weir.operator.tls.CertificateRequest;
import dev.weir.operator.tls.Pem;
import dev.weir.operator.tls.TlsCredential;
import dev.weir.operator.tls.TrustBundle;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the generated files and scripts with real Trino processes and a real MinIO. A server that
 * allows everything replaces the gateways, and Trino stores its own catalog in the bucket.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrinoProcessesIT {
  private static final String COORDINATOR = WarehouseNames.TRINO_COORDINATOR;
  private static final String WORKER = WarehouseNames.TRINO_WORKER;
  private static final String HOST = "big-trino.default.svc";
  private static final String GATEWAY = "local-gateway.default.svc";
  private static final String STORE_KEY = "the-store's \"key\"";
  private static final int ROWS = 6000;
  private static final int JOINED_ROWS = 10_000_000;

  /** A scan of 100 files whose result exceeds Trino's buffers, so that it waits for its client. */
  private static final String SCAN =
      "SELECT id, rpad(cast(id AS varchar), 4000, 'x') FROM weir.s.t";

  private static final String SPEC =
      """
      node: {resources: {limits: {memory: 1280Mi}}}, cache: {size: 1Gi}, limits: {memory: 300Mi},
        trinoProperties: {sink.max-buffer-size: 1MB, exchange.max-buffer-size: 1MB,
        exchange.max-response-size: 1MB, query.client.timeout: 20m, query.schedule-split-batch-size: '8',
        query.min-schedule-split-batch-size: '8', iceberg.minimum-assigned-split-weight: '1'}""";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final TrustBundle trust = TrustBundle.create("ca", Instant.now(), Duration.ofDays(1));
  private final AtomicInteger decisions = new AtomicInteger();
  private Warehouse warehouse;
  private TestingTrinoPod.Network network;
  private TestingTrinoPod coordinator;
  private TestingTrinoPod first;
  private TestingTrinoPod second;
  private TestingTrinoClient trino;

  @BeforeAll
  void start() throws Exception {
    warehouse =
        Serialization.unmarshal(
            """
            metadata: {name: local, namespace: default}
            spec: {storage: {s3: {endpoint: '%s', bucket: lake, secretRef: {name: store}}}}
            """
                .formatted(startStore()),
            Warehouse.class);
    TlsCredential server = issue(HOST);
    String ca =
        Pem.write(
            List.of(
                CertificateAuthority.create("new", Instant.now(), Duration.ofDays(1))
                    .self()
                    .certificate(),
                trust.ca().self().certificate()));
    network =
        new TestingTrinoPod.Network(
            folder.resolve("hosts"),
            TestingPorts.findFree(),
            startGateway(),
            Map.of(
                "store", Map.of("access-key-id", "weir\n", "secret-access-key", STORE_KEY),
                "big-trino-internal",
                    Map.of(
                        TrinoSecrets.SHARED_SECRET,
                        "shared",
                        TrinoSecrets.TOKEN,
                        TrinoSecrets.token("shared")),
                "big-trino-tls",
                    Map.of(
                        "tls.crt",
                        Pem.write(List.of(server.certificate())),
                        "tls.key",
                        Pem.write(server.key()),
                        "ca.crt",
                        ca)));
    trino =
        new TestingTrinoClient(
            HOST, network.coordinatorPort(), Files.writeString(folder.resolve("ca.crt"), ca));

    // The coordinator gets its DNS record only when it is ready.
    writeHosts("");
    coordinator = startPod(COORDINATOR, "coordinator", SPEC);
    first = startPod(WORKER, "first", SPEC);
    coordinator.awaitReady();
    first.awaitReady();
    writeHosts("big-trino-discovery.default.svc");
    awaitHeartbeats(1);
    awaitWorkers(1);
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable each : running) {
      each.close();
    }
  }

  @Test
  @Order(1)
  void shouldReadTheBucketThroughTheFileCache() throws Exception {
    trino.run("CREATE SCHEMA weir.s");
    trino.run(
        "CREATE TABLE weir.s.t WITH (partitioning = ARRAY['part']) AS SELECT id, id / 60 AS part FROM UNNEST(sequence(0, %d)) AS u(id)"
            .formatted(ROWS - 1));

    assertThat(trino.run("SELECT count(DISTINCT id) FROM weir.s.t")).hasToString("[" + ROWS + "]");
    assertThat(decisions).as("calls of the gateway over TLS").hasPositiveValue();
    assertThat(cachedFiles(first)).isNotEmpty();
  }

  @Test
  @Order(2)
  void shouldUseTheKeyThatTheStoreAcceptsDuringARotation() throws Exception {
    for (List<String> keys :
        List.of(List.of("next key", STORE_KEY), List.of(STORE_KEY, "old key"))) {
      coordinator.write("/etc/weir/storage/secret-access-key", keys.getFirst());
      coordinator.write("/etc/weir/storage/previous-secret-access-key", keys.getLast());

      JsonNode credentials = new ObjectMapper().readTree(coordinator.run("credentials.sh"));

      assertThat(credentials.path("SecretAccessKey").asText()).isEqualTo(STORE_KEY);
    }
  }

  @Test
  @Order(3)
  void shouldGiveSplitsToAWorkerThatJoinsAndLetAnotherLeave() throws Exception {
    // Given
    TestingTrinoClient.Query scan = trino.submit(SCAN);
    scan.readMore();

    // When
    second = startPod(WORKER, "second", SPEC);
    second.awaitReady();
    awaitHeartbeats(2);
    awaitWorkers(2);
    // Splits follow a hash ring that is refreshed every 5 s, so wait until it has the worker.
    Eventually.holds(
        () -> {
          trino.run("SELECT sum(id) FROM weir.s.t");
          assertThat(cachedFiles(second)).isNotEmpty();
        });
    String tasks =
        "SELECT concat_ws(' ', node_id, state, cast(splits AS varchar)) FROM system.runtime.tasks WHERE query_id = '%s'"
            .formatted(scan.id());
    List<JsonNode> atJoin = trino.run(tasks);
    while (!listTasks(second).contains(scan.id())) {
      assertThat(scan.hasMore()).as("the scan, whose tasks were %s at the join", atJoin).isTrue();
      scan.readMore();
    }
    first.terminate();
    awaitWorkers(1);

    // Then
    assertThat(first.isRunning()).isTrue();
    assertThat(scan.finish()).hasSize(ROWS).doesNotHaveDuplicates();
    assertThat(first.awaitExit()).isZero();
  }

  @Test
  @Order(4)
  void shouldDistributeAJoinThatExceedsTheMemoryOfOneWorker() throws Exception {
    // Given a join whose hash table exceeds limits.memory
    trino.run("CREATE SCHEMA weir.large");
    trino.run(
        """
        CREATE TABLE weir.large.links AS SELECT id, (7 * id + 1) %% %d AS target
        FROM TABLE(sequence(start => 0, stop => %<d - 1)) AS s(id)"""
            .formatted(JOINED_ROWS));
    String join =
        "SELECT sum(bitwise_xor(a.id, b.target)) FROM weir.large.links a JOIN weir.large.links b ON a.target = b.id";
    assertThat(trino.errorName(join)).isEqualTo("EXCEEDED_LOCAL_MEMORY_LIMIT");
    assertThat(trino.run("SELECT count_if(target >= 0) FROM weir.large.links"))
        .as("the next query of the same worker")
        .hasToString("[" + JOINED_ROWS + "]");

    // When
    FaultReport report = new FaultReport("a Trino join exceeds the memory of one worker");
    report.startRecovery();
    for (TestingTrinoPod added :
        List.of(startPod(WORKER, "third", SPEC), startPod(WORKER, "fourth", SPEC))) {
      added.awaitReady();
    }
    awaitHeartbeats(3);
    awaitWorkers(3);
    List<JsonNode> result = trino.run(join);
    report.endRecovery();
    report.print();

    // Then
    long expected =
        LongStream.range(0, JOINED_ROWS)
            .map(id -> id ^ ((7 * (7 * id + 1) + 1) % JOINED_ROWS))
            .sum();
    assertThat(result).hasToString("[" + expected + "]");
  }

  @Test
  @Order(5)
  void shouldStopTheCoordinatorAfterItsQueries() throws Exception {
    // Given
    TestingTrinoClient.Query scan = trino.submit(SCAN);
    scan.readMore();

    // When
    coordinator.terminate();
    writeHosts("");
    Eventually.holds(
        () ->
            assertThat(coordinator.file("/log")).content().contains("waiting for running queries"));

    // Then
    assertThat(scan.finish()).hasSize(ROWS).doesNotHaveDuplicates();
    assertThat(coordinator.awaitExit()).isIn(0, 143);
  }

  @Test
  @Order(6)
  void shouldReportAnUnknownPropertyInTheTerminationMessage() throws Exception {
    TestingTrinoPod broken = startPod(WORKER, "broken", "trinoProperties: {task.misspelt: '1'}");

    assertThat(broken.awaitExit()).isEqualTo(100);
    assertThat(broken.file("/dev/termination-log"))
        .content()
        .contains("'task.misspelt' was not used");
  }

  @Test
  @Order(7)
  void shouldStartWhenThePidOfAKilledContainerIsInUseAgain() throws Exception {
    // Given
    TestingTrinoPod restarted = createPod(WORKER, "restarted", SPEC);
    String pidFile = "/tmp/trino/var/run/launcher.pid";
    String stale = ProcessHandle.current().pid() + "\n";
    restarted.write(pidFile, stale);

    // When
    restarted.start();
    restarted.awaitReady();

    // Then
    assertThat(restarted.file(pidFile)).content().isNotBlank().isNotEqualTo(stale);
  }

  /** Repeats the request, because request.sh prints nothing after a timeout. */
  private static String listTasks(TestingTrinoPod pod) throws Exception {
    AtomicReference<String> tasks = new AtomicReference<>();
    Eventually.holds(
        () -> {
          tasks.set(pod.run("request.sh", "/v1/task?summarize"));
          assertThat(new ObjectMapper().readTree(tasks.get()).isArray()).as("a task list").isTrue();
        });
    return tasks.get();
  }

  private static List<Path> cachedFiles(TestingTrinoPod pod) throws IOException {
    try (Stream<Path> files = Files.walk(pod.file("/var/lib/weir/cache"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** Until its first heartbeat, the coordinator may drop a worker that it has listed as active. */
  private void awaitHeartbeats(int workers) throws Exception {
    ObjectMapper json = new ObjectMapper();
    Eventually.holds(
        () -> {
          JsonNode failed = json.readTree(coordinator.run("request.sh", "/v1/node/failed"));
          assertThat(failed.isArray()).as("a node list").isTrue();
          // A worker that has left may still be listed, as failed.
          assertThat(json.readTree(coordinator.run("request.sh", "/v1/node")))
              .filteredOn(node -> !failed.findValues("uri").contains(node.required("uri")))
              .hasSize(workers)
              .allMatch(node -> node.path("recentSuccesses").asDouble() > 0);
        });
  }

  private void awaitWorkers(int count) throws Exception {
    Eventually.holds(
        () ->
            assertThat(
                    trino.run(
                        "SELECT node_id FROM system.runtime.nodes WHERE state = 'active' AND NOT coordinator"))
                .hasSize(count));
  }

  private TestingTrinoPod startPod(String component, String name, String spec) throws Exception {
    TestingTrinoPod pod = createPod(component, name, spec);
    pod.start();
    return pod;
  }

  private TestingTrinoPod createPod(String component, String name, String spec) throws Exception {
    List<HasMetadata> objects =
        TrinoObjectsTest.objects(TrinoObjectsTest.cluster("big", spec), warehouse, 1);
    ConfigMap files = TrinoObjectsTest.ofType(objects, ConfigMap.class).findFirst().orElseThrow();
    files
        .getData()
        .compute(
            component + ".catalog.weir.properties",
            (key, text) ->
                text.replaceAll(
                        "(?m)^iceberg\\.(rest-catalog\\..*|catalog.type=.*|security=.*)\n", "")
                    + "iceberg.catalog.type=TESTING_FILE_METASTORE\n"
                    + "hive.metastore.catalog.dir=s3://lake/catalog\n");
    PodTemplateSpec template =
        TrinoObjectsTest.ofType(objects, Deployment.class)
            .filter(deployment -> deployment.getMetadata().getName().endsWith(component))
            .findFirst()
            .orElseThrow()
            .getSpec()
            .getTemplate();
    int port = component.equals(COORDINATOR) ? network.coordinatorPort() : TestingPorts.findFree();
    TestingTrinoPod pod = new TestingTrinoPod(folder.resolve(name), network, port, template, files);
    running.push(pod);
    return pod;
  }

  private void writeHosts(String discovery) throws IOException {
    String own = InetAddress.getLocalHost().getHostName();
    Path next = folder.resolve("hosts.new");
    Files.writeString(
        next, String.join(" ", "127.0.0.1", "localhost", own, GATEWAY, discovery) + "\n");
    Files.move(next, network.hosts(), StandardCopyOption.ATOMIC_MOVE);
  }

  private TlsCredential issue(String host) {
    return trust
        .ca()
        .issue(
            new CertificateRequest(
                host, CertificateRequest.Usage.SERVER, Set.of(host), Set.of(), Duration.ofDays(1)),
            Instant.now());
  }

  private int startGateway() throws IOException {
    TlsCredential own = issue(GATEWAY);
    TlsIdentity identity = new TlsIdentity(List.of(own.certificate()), own.key(), trust.bundle());
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(new ComponentTls(() -> identity).context()));
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            decisions.incrementAndGet();
            exchange.getRequestBody().readAllBytes();
            boolean allow = exchange.getRequestURI().getPath().equals(TrinoProperties.ALLOW_PATH);
            byte[] body =
                (allow ? "{\"result\":true}" : "{\"result\":[]}").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    running.push(() -> server.stop(0));
    return server.getAddress().getPort();
  }

  private String startStore() throws IOException {
    TestingMinioProcess store = new TestingMinioProcess(folder, STORE_KEY);
    running.push(store);
    return store.url();
  }
}
