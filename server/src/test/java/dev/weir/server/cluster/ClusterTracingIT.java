package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.TracingConfig;
import dev.weir.contracts.testing.TestingCollector;
import dev.weir.contracts.testing.TestingCollector.Span;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.server.tracing.TraceExport;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows traces through three processes: a web server, this JVM with the gateway and meta (service
 * "weir"), and a compute node.
 */
@Tag("long")
@Timeout(300)
class ClusterTracingIT {
  private static final String ADMIN = "weir_test-admin";
  private static final String CALLER = "00f067aa0ba902b7";

  @AfterEach
  void stopTracing() {
    TraceExport.stop();
  }

  @Test
  void shouldLinkTheSpansOfAllProcesses(@TempDir Path temp) throws Exception {
    try (TestingCollector collector = new TestingCollector();
        TestingCluster cluster = new TestingCluster(temp.resolve("cluster"));
        GatewayRpcServer gateway =
            GatewayRpcServer.open(
                new MetaConfig.Listen("127.0.0.1", 0),
                ComponentToken.of(WebProcess.SECRET),
                cluster.gateway().gateway(),
                CollaborationIT.NO_UPLOADS,
                null);
        TestingPostgresDatabase postgres = TestingPostgresDatabase.create()) {
      Map<String, String> tracing =
          Map.of(TracingConfig.ENDPOINT, collector.url(), TracingConfig.SAMPLING_RATIO, "0");
      TraceExport.start(ServerSettings.of(tracing));
      Map<String, String> variables = new HashMap<>(tracing);
      variables.put("OTEL_SERVICE_NAME", "compute");
      Process compute = cluster.process("one", variables);
      try (WebProcess web =
          WebProcess.start(
              temp.resolve("web"),
              ADMIN,
              webVariables(tracing, cluster, gateway.port(), postgres.url()))) {
        web.awaitReady();
        TestingApi api = new TestingApi(URI.create(web.url()), ADMIN);
        api.succeed("CREATE TABLE orders (id INT PRIMARY KEY, note VARCHAR)");

        String write = trace(api, "INSERT INTO orders SELECT range, 'private' FROM range(200000)");
        String read = trace(api, "SELECT max(note) FROM orders WHERE note <> 'private too'");

        assertThat(pathToDataFile(collector, write))
            .startsWith("weir-web: POST /api/v1/queries")
            .endsWith("compute: task", "compute: storage put");
        assertThat(pathToDataFile(collector, read))
            .containsExactly(
                "weir-web: POST /api/v1/queries",
                "weir-web: QueryDoor/Submit",
                "weir: QueryDoor/Submit",
                "weir: query",
                "weir: ComputeService/Run",
                "compute: ComputeService/Run",
                "compute: task",
                "compute: storage read");
        Span query =
            collector.await(span -> span.traceId().equals(read) && span.name().equals("query"));
        Span task =
            collector.await(span -> span.traceId().equals(read) && span.name().equals("task"));
        Span resolve =
            collector.await(
                span ->
                    span.parentId().equals(query.id())
                        && span.name().endsWith("MetaService/Resolve"));
        assertThat(collector.await(span -> span.parentId().equals(resolve.id())).name())
            .isEqualTo(resolve.name());
        assertThat(task.attributes().get("weir.query.id"))
            .isNotNull()
            .isEqualTo(query.attributes().get("weir.query.id"));
        // With a sampling ratio of 0, only the traces that the caller sampled are exported.
        assertThat(collector.spans()).extracting(Span::traceId).containsOnly(write, read);
        assertThat(collector.bodies()).doesNotContain("private", ADMIN, WebProcess.SECRET);
      } finally {
        compute.destroyForcibly().waitFor();
      }
    }
  }

  /** Runs a statement in a new trace and returns the trace's ID. */
  private static String trace(TestingApi api, String sql) {
    String trace = UUID.randomUUID().toString().replace("-", "");
    String body = TestingApi.JSON.createObjectNode().put("sql", sql).toString();
    String id =
        TestingApi.json(
                TestingApi.send(
                    api.request("/api/v1/queries")
                        .header("traceparent", "00-" + trace + "-" + CALLER + "-01")
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))))
            .path("id")
            .asText();
    assertThat(api.await(id).path("state").asText()).isEqualTo("SUCCEEDED");
    return trace;
  }

  /** Returns the path to an access to a data file, without the packages of gRPC services. */
  private static List<String> pathToDataFile(TestingCollector collector, String trace)
      throws InterruptedException {
    Span access =
        collector.await(
            span ->
                span.traceId().equals(trace)
                    && span.attributes().getOrDefault("weir.storage.key", "").endsWith(".parquet"));
    return collector.path(access, CALLER).stream()
        .map(step -> step.replaceFirst("[a-z0-9.]+\\.", ""))
        .toList();
  }

  private static Map<String, String> webVariables(
      Map<String, String> tracing, TestingCluster cluster, int gatewayPort, String databaseUrl) {
    Map<String, String> variables = new HashMap<>(tracing);
    variables.put(PodEnvironment.META_TARGET, "127.0.0.1:" + cluster.metaPort());
    variables.put(PodEnvironment.META_URL, "http://127.0.0.1:1");
    variables.put(PodEnvironment.GATEWAY_TARGET, "127.0.0.1:" + gatewayPort);
    variables.put(PodEnvironment.GATEWAY_ALL_TARGET, "127.0.0.1:" + gatewayPort);
    variables.put(PodEnvironment.DATABASE_URL, databaseUrl);
    variables.put(PodEnvironment.STORAGE_ENDPOINT, cluster.bucket().endpoint());
    variables.put(PodEnvironment.STORAGE_BUCKET, cluster.bucket().bucket());
    variables.put(PodEnvironment.STORAGE_PREFIX, cluster.bucket().prefix());
    return variables;
  }
}
