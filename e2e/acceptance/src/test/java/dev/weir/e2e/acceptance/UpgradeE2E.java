package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.e2e.stack.TestImages;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Upgrades release {@code d04b7dca} to this build with Helm, while clients read and write. The test
 * replaces the shared cluster's operator, and ends with this build's operator installed again.
 */
@Tag("long")
class UpgradeE2E {
  private static final String NAMESPACE = "upgraded";
  private static final String CHART =
      "/api/v1/dashboards/" + NAMESPACE + "~sales/charts/total/data";

  /**
   * A gateway of the earlier release cannot commit after SIGTERM, which stops Iceberg's worker
   * pool. Such an insert must change nothing. {@link WriteDuringShutdown} covers this build.
   */
  private static final Pattern COMMIT_AFTER_SIGTERM =
      Pattern.compile("could not commit to \\S+ Task \\S+ rejected from \\S*ThreadPoolExecutor");

  private final OperatedCluster operated = OperatedCluster.shared();
  private final KubernetesClient client = operated.client();
  private final Stack stack = new Stack(operated, NAMESPACE);
  private final Semaphore writer = new Semaphore(1);

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.out.println(PodDiagnostics.of(client, NAMESPACE));
        throw failure;
      };

  @AfterEach
  void leave() {
    Installation.install(operated.cluster(), operated.binaries(), client, operated.npm().address());
    Installation.deleteNamespace(client, NAMESPACE);
    Installation.deleteNamespace(client, NAMESPACE + "-services");
  }

  @Test
  void shouldFailNoRequestAndLoseNoRow() throws Exception {
    // Given
    EarlierRelease release = new EarlierRelease(operated.binaries());
    Installation.remove(operated.cluster(), operated.binaries(), client);
    release.install(operated.cluster());
    ExternalServices services = new ExternalServices(client, NAMESPACE + "-services");
    Installation.namespace(client, NAMESPACE);
    services.createSecretsIn(NAMESPACE);
    Installation.apply(
        client,
        "upgraded.yaml",
        NAMESPACE,
        Map.of(
            "S3_URL",
            services.s3(),
            "POSTGRES_URL",
            services.postgres("weir"),
            "REDIS_URL",
            services.redis()));
    awaitImage(EarlierRelease.TAG);
    URI web = stack.webService();
    String token = stack.adminToken();
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
      admin.sql("CREATE TABLE written (id BIGINT PRIMARY KEY)");
      admin.sql("CREATE TABLE orders (id BIGINT PRIMARY KEY, amount BIGINT)");
      admin.sql("INSERT INTO orders SELECT range, range FROM range(101)");
      Eventually.holds(() -> admin.call("POST", CHART, "{}"));
    }

    // When
    Set<Long> written = new ConcurrentSkipListSet<>();
    SteadyLoad charts =
        load(
            web,
            token,
            (admin, number) ->
                assertThat(admin.call("POST", CHART, "{}").path("rows")).hasToString("[[5050]]"));
    SteadyLoad queries =
        load(
            web,
            token,
            (admin, number) ->
                assertThat(sql(admin, "SELECT sum(amount) + " + number + " FROM orders"))
                    .hasToString("[[" + (5050 + number) + "]]"));
    SteadyLoad inserts =
        load(
            web,
            token,
            (admin, number) -> {
              // One writer at a time, so that a slow host does not pile up conflicting commits.
              if (writer.tryAcquire()) {
                try {
                  sql(admin, "INSERT INTO written VALUES (" + number + ")");
                  written.add((long) number);
                } finally {
                  writer.release();
                }
              }
            });
    try (charts;
        queries;
        inserts) {
      Eventually.holds(() -> assertThat(written).hasSizeGreaterThan(2));
      double begun = operated.seconds();
      Installation.install(
          operated.cluster(), operated.binaries(), client, operated.npm().address());
      awaitImage(TestImages.SERVER);
      operated.printDuration("upgrade from " + EarlierRelease.TAG, begun);
      int before = written.size();
      Eventually.holds(() -> assertThat(written).hasSizeGreaterThan(before + 2));
    }

    // Then
    System.out.printf(
        "FIGURE meanwhile: charts %s; queries %s; %d inserts%n", charts, queries, written.size());
    assertThat(Stream.of(charts, queries, inserts).flatMap(load -> load.failures().stream()))
        .filteredOn(failure -> !COMMIT_AFTER_SIGTERM.matcher(failure).find())
        .isEmpty();
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
      assertThat(admin.sql("SELECT id FROM written ORDER BY id"))
          .extracting(row -> row.get(0).asLong())
          .containsExactlyElementsOf(written);
    }
  }

  /**
   * Submits a statement once. A stopping web pod of the earlier release closes a connection between
   * two requests without notice, so the result is requested again after that, as by a browser.
   */
  private static JsonNode sql(AcceptanceRestClient admin, String statement) throws Exception {
    String id = admin.submit(statement);
    try {
      return admin.rows(id);
    } catch (IOException closed) {
      System.out.println("FIGURE reconnected for " + statement + ": " + closed);
      return admin.rows(id);
    }
  }

  private interface Request {
    void send(AcceptanceRestClient admin, int number) throws Exception;
  }

  /** Sends one request per second, each on a new connection. */
  private static SteadyLoad load(URI web, String token, Request request) {
    return new SteadyLoad(
        1,
        number -> {
          try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
            request.send(admin, number);
          }
        });
  }

  /** Waits until every pod is ready and runs the image whose reference ends with {@code suffix}. */
  private void awaitImage(String suffix) {
    for (String component : List.of("meta", "gateway", "web", "worker", "compute")) {
      int replicas = component.equals("meta") ? 3 : 1;
      // Pods are replaced one at a time, and the timeout of a wait is that of one pod.
      for (int ordinal = 0; ordinal < replicas; ordinal++) {
        int replaced = ordinal;
        stack.await(
            pods ->
                pods.size() == replicas
                    && pods.stream().filter(pod -> runs(pod, suffix)).count() > replaced,
            component);
      }
    }
    stack.awaitReady();
  }

  private static boolean runs(Pod pod, String imageSuffix) {
    return Readiness.isPodReady(pod)
        && pod.getSpec().getContainers().getFirst().getImage().endsWith(imageSuffix);
  }
}
