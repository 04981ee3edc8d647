package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingTrino;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.task.DemandSnapshot;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.s3.TestingS3Server;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A gateway with a native cluster and the Trino cluster {@code big}, which has one worker. */
final class TestingTrinoCluster implements AutoCloseable {
  static final String NAME = "big";

  private final TestingCluster cluster;
  private final ComputeNode node;
  private final TestingTrinoEndpoint endpoint;
  private final TestingTrino trino;

  TestingTrinoCluster(Path root) throws Exception {
    cluster = new TestingCluster(root);
    node = cluster.compute("one");
    endpoint =
        TestingTrinoEndpoint.start(() -> cluster.gateway().engine().trinoAccess().endpoint());
    Map<String, Map<String, String>> files =
        new HashMap<>(TrinoProperties.coordinator(endpoint.url()));
    add(files, TrinoProperties.CONFIG, Map.of("query.remote-task.max-error-duration", "10s"));
    add(
        files,
        TrinoProperties.CATALOG,
        Map.of(
            "fs.hadoop.enabled",
            "false",
            "fs.native-s3.enabled",
            "true",
            "s3.endpoint",
            cluster.bucket().endpoint(),
            "s3.region",
            cluster.bucket().region(),
            "s3.path-style-access",
            "true",
            "s3.aws-access-key",
            TestingS3Server.ACCESS_KEY,
            "s3.aws-secret-key",
            TestingS3Server.SECRET_KEY));
    trino = TestingTrino.start(root.resolve("trino"), files, 1);
    limit(big -> big);
  }

  private static void add(
      Map<String, Map<String, String>> files, String file, Map<String, String> more) {
    Map<String, String> properties = new HashMap<>(files.get(file));
    properties.putAll(more);
    files.put(file, properties);
  }

  /** Replaces the limits of the Trino cluster. */
  void limit(UnaryOperator<ClusterDefinition.Builder> big) throws InterruptedException {
    cluster.store(
        WarehouseSettings.newBuilder()
            .setDefaultCluster("default")
            .addClusters(TestingCluster.definition("default"))
            .addClusters(
                big.apply(
                    TestingCluster.definition(NAME)
                        .setTrino(TrinoCluster.newBuilder().setUrl(trino.url()))))
            .build());
  }

  TestingCluster cluster() {
    return cluster;
  }

  TestingTrino trino() {
    return trino;
  }

  EngineGateway gateway() {
    return cluster.gateway().gateway();
  }

  DemandSnapshot demand() {
    return cluster.gateway().demand().stream()
        .filter(demand -> demand.cluster().equals(NAME))
        .findAny()
        .orElse(new DemandSnapshot(NAME, 0, 0, 0, 0));
  }

  static QueryRequest request(String sql) {
    return QueryRequest.of(TestingQueryRunner.ADMIN, sql, Origin.of(Origin.Kind.REST))
        .withCluster(NAME);
  }

  String rows(String sql) {
    return rows(request(sql));
  }

  String rows(QueryRequest request) {
    return TestingQueryRunner.json(gateway().run(request));
  }

  /** Asserts that a statement has the same rows on both engines, and returns them. */
  String sameRows(QueryRequest request) {
    String expected = rows(request.withCluster(null));
    assertThat(rows(request)).as("%s %s", request.sql(), request.filters()).isEqualTo(expected);
    return expected;
  }

  WeirException fail(QueryRequest request, ErrorCode code, String... texts) {
    WeirException failure = catchThrowableOfType(WeirException.class, () -> gateway().run(request));
    assertThat(failure).as(request.sql()).isNotNull();
    String text = failure.getMessage() + " " + failure.hint();
    assertThat(failure.code()).as("%s: %s", request.sql(), text).isEqualTo(code);
    assertThat(texts).allSatisfy(expected -> assertThat(text).contains(expected));
    return failure;
  }

  /** Returns the number of queries that Trino itself is running. */
  int runningInTrino() {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
            URI.create(
                trino.url() + "/v1/jmx/mbean/trino.execution:name=QueryManager/RunningQueries"));
    cluster.gateway().engine().trinoAccess().monitor().headers().forEach(request::header);
    return Integer.parseInt(
        TestingApi.send(request.version(HttpClient.Version.HTTP_1_1)).body().strip());
  }

  @Override
  public void close() throws Exception {
    trino.close();
    endpoint.close();
    node.close();
    cluster.close();
  }
}
