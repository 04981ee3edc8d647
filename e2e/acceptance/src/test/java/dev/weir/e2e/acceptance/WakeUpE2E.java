package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures the time from a query on a suspended cluster to its first row, in this build and in
 * release {@code d04b7dca}. Both images are on the nodes and have their AOT caches. The test
 * replaces the shared cluster's operator, and ends with this build's operator installed again.
 */
@Tag("long")
class WakeUpE2E {
  private static final int ROUNDS = 5;
  private static final int ROWS = 100_000;
  private static final String WORKLOAD = Stack.CLUSTER + "-compute";

  private final OperatedCluster operated = OperatedCluster.shared();
  private final KubernetesClient client = operated.client();

  /**
   * The seconds after a query's submission at which each phase ended.
   *
   * @param scaled the operator has scaled the Deployment
   * @param scheduled the pod is bound to a Kubernetes node
   * @param admitted the compute node has started and the gateway has found it
   * @param result the client has the rows
   */
  private record WakeUp(double scaled, double scheduled, double admitted, double result) {}

  @AfterEach
  void leave() {
    for (String namespace : List.of("wake-up", "wake-up-earlier")) {
      Installation.deleteNamespace(client, namespace);
      Installation.deleteNamespace(client, namespace + "-services");
    }
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void shouldResumeASuspendedClusterForAQuery() throws Exception {
    double current = print("this build", measure("wake-up"));

    EarlierRelease release = new EarlierRelease(operated.binaries());
    Installation.remove(operated.cluster(), operated.binaries(), client);
    try {
      release.installTrained(operated.cluster());
      double earlier = print(EarlierRelease.TAG, measure("wake-up-earlier"));
      System.out.printf(
          Locale.ROOT,
          "FIGURE suspended cluster to first row ÷ %s: %.2f%n",
          EarlierRelease.TAG,
          current / earlier);
    } finally {
      Installation.install(
          operated.cluster(), operated.binaries(), client, operated.npm().address());
    }
  }

  /** Creates a Warehouse with the installed operator, and resumes its cluster several times. */
  private List<WakeUp> measure(String namespace) throws Exception {
    ExternalServices services = new ExternalServices(client, namespace + "-services");
    Installation.namespace(client, namespace);
    services.createSecretsIn(namespace);
    Installation.apply(
        client,
        "wake-up.yaml",
        namespace,
        Map.of("S3_URL", services.s3(), "POSTGRES_URL", services.postgres("weir")));
    Stack stack = new Stack(operated, namespace);
    stack.awaitReady();
    stack.awaitPods("compute", 1);
    List<WakeUp> wakeUps = new ArrayList<>();
    try (AcceptanceRestClient web =
        AcceptanceRestClient.at(stack.webService(), stack.adminToken())) {
      Eventually.holds(() -> web.sql("FROM range(1)"));
      web.sql("CREATE TABLE orders (id BIGINT PRIMARY KEY, amount BIGINT)");
      web.sql("INSERT INTO orders SELECT range, 1 FROM range(" + ROWS + ")");
      // The first round is not counted: it warms up the gateway, the operator and the page cache.
      for (int round = 0; round <= ROUNDS; round++) {
        suspend(stack);
        wakeUps.add(query(stack, web, round));
      }
    }
    Installation.deleteNamespace(client, namespace);
    services.delete();
    return wakeUps.subList(1, wakeUps.size());
  }

  /** Leaves the cluster as {@code suspendAfter} would, without waiting for it. */
  private void suspend(Stack stack) throws Exception {
    stack.awaitPods("compute", 1);
    stack.patch(ComputeCluster.class, Stack.CLUSTER, "{\"spec\":{\"suspend\":true}}");
    stack.awaitPods("compute", 0);
    stack.patch(ComputeCluster.class, Stack.CLUSTER, "{\"spec\":{\"suspend\":false}}");
    Eventually.holds(
        () -> {
          ComputeCluster cluster =
              client
                  .resources(ComputeCluster.class)
                  .inNamespace(stack.namespace())
                  .withName(Stack.CLUSTER)
                  .require();
          assertThat(cluster.getStatus().observedGeneration())
              .isEqualTo(cluster.getMetadata().getGeneration());
        });
    assertThat(stack.pods("compute")).isEmpty();
  }

  private WakeUp query(Stack stack, AcceptanceRestClient web, int round) throws Exception {
    CompletableFuture<Double> scaled =
        client
            .apps()
            .deployments()
            .inNamespace(stack.namespace())
            .withName(WORKLOAD)
            .informOnCondition(all -> all.stream().anyMatch(WakeUpE2E::isScaled))
            .thenApply(all -> operated.seconds());
    CompletableFuture<Double> scheduled =
        client
            .pods()
            .inNamespace(stack.namespace())
            .withLabel("app.kubernetes.io/component", "compute")
            .informOnCondition(all -> all.stream().anyMatch(WakeUpE2E::isScheduled))
            .thenApply(all -> operated.seconds());

    double submitted = operated.seconds();
    // The text differs in each round, so that the result cache cannot serve it.
    String id = web.submit("SELECT sum(amount) + " + round + " FROM orders");
    JsonNode rows = web.rows(id);
    double result = operated.seconds() - submitted;

    assertThat(rows).hasToString("[[" + (ROWS + round) + "]]");
    JsonNode stats = web.stats(id);
    assertThat(stats.path("cacheHit").asBoolean(true)).isFalse();
    return new WakeUp(
        scaled.get(1, TimeUnit.MINUTES) - submitted,
        scheduled.get(1, TimeUnit.MINUTES) - submitted,
        stats.path("queuedMicros").asDouble() / 1e6,
        result);
  }

  private static boolean isScaled(Deployment deployment) {
    return deployment.getSpec().getReplicas() > 0;
  }

  private static boolean isScheduled(Pod pod) {
    return pod.getSpec().getNodeName() != null;
  }

  /** Prints the medians of the total time and of the phases, and returns the former. */
  private static double print(String release, List<WakeUp> wakeUps) {
    double total = median(wakeUps, WakeUp::result);
    System.out.printf(
        Locale.ROOT,
        "FIGURE suspended cluster to first row, %s: %.2f s (operator %.2f s, scheduling %.2f s,"
            + " container and node startup %.2f s, query %.2f s)%n",
        release,
        total,
        median(wakeUps, WakeUp::scaled),
        median(wakeUps, wakeUp -> wakeUp.scheduled() - wakeUp.scaled()),
        median(wakeUps, wakeUp -> wakeUp.admitted() - wakeUp.scheduled()),
        median(wakeUps, wakeUp -> wakeUp.result() - wakeUp.admitted()));
    return total;
  }

  private static double median(List<WakeUp> wakeUps, ToDoubleFunction<WakeUp> seconds) {
    return wakeUps.stream().mapToDouble(seconds).sorted().toArray()[wakeUps.size() / 2];
  }
}
