package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures the time from a query on a suspended cluster to its first row, in this build and in
 * release {@code d04b7dca}. Both images are on the nodes and have their AOT caches. That test
 * replaces the shared cluster's operator, and ends with this build's operator installed again.
 * Another test compares the time with that from standby.
 */
@Tag("long")
class WakeUpE2E {
  private static final int ROUNDS = 5;
  private static final int STANDBY_ROUNDS = 3;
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
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void shouldStayReadyAndWakeFromStandby() throws Exception {
    // Given a suspended cluster
    ExternalServices services = new ExternalServices(client, "wake-up-services");
    Stack stack = create("wake-up", services);
    stack.patch(
        ComputeCluster.class,
        Stack.CLUSTER,
        """
        {"spec":{"node":{"resources":{"requests":{"cpu":"250m","memory":"1Gi"}}},
         "autoscaling":{"max":2,"targetConcurrentQueries":1,"standby":{"after":"20s"}}}}
        """);
    try (AcceptanceRestClient web = connect(stack)) {
      loadOrders(web);
      // Warms up the gateway, which would otherwise add to the time from zero.
      web.sql("SELECT sum(amount) - 1 FROM orders");
      stack.patch(
          ComputeCluster.class,
          Stack.CLUSTER,
          "{\"spec\":{\"autoscaling\":{\"suspendAfter\":\"100s\"}}}");
      suspend(stack);
      awaitCondition(stack, "Ready", "Idle");
      List<ComputeClusterStatus> statuses = new CopyOnWriteArrayList<>();
      var watch =
          cluster(stack)
              .informOnCondition(
                  all -> {
                    all.forEach(cluster -> statuses.add(cluster.getStatus()));
                    return false;
                  });

      // When it scales from zero to two nodes
      double fromZero = secondsToRows(web, 0);
      try (QueryLoad queries = new QueryLoad(stack::web, 4)) {
        Eventually.holds(
            () -> assertThat(cluster(stack).require().getStatus().readyReplicas()).isEqualTo(2));
        queries.close();
        assertThat(queries.failures()).isEmpty();
      }

      // Then the same process serves each query after standby, and gets its requests back
      awaitCondition(stack, "Standby", "Standby");
      stack.awaitPods("compute", 1);
      String uid = stack.pods("compute").getFirst().getMetadata().getUid();
      double[] fromStandby = new double[STANDBY_ROUNDS];
      for (int round = 0; round < STANDBY_ROUNDS; round++) {
        awaitCondition(stack, "Standby", "Standby");
        awaitRequests(stack, uid, "100m", "512Mi");
        fromStandby[round] = secondsToRows(web, round + 1);
        awaitRequests(stack, uid, "250m", "1Gi");
      }
      Arrays.sort(fromStandby);
      double median = fromStandby[STANDBY_ROUNDS / 2];
      System.out.printf(
          Locale.ROOT,
          "FIGURE standby to first row: %.2f s (slowest %.2f s); zero to first row: %.2f s; ratio %.2f%n",
          median,
          fromStandby[STANDBY_ROUNDS - 1],
          fromZero,
          median / fromZero);

      // And the cluster stays ready until it is suspended again
      awaitCondition(stack, "Ready", "Standby");
      stack.awaitPods("compute", 0);
      awaitCondition(stack, "Ready", "Idle");
      watch.cancel(true);
      assertThat(statuses)
          .anyMatch(status -> status.readyReplicas() == 2)
          .allMatch(status -> Conditions.isTrue(status.conditions(), ConditionType.READY))
          .allMatch(status -> status.replicas() >= status.readyReplicas());
    }
  }

  private Resource<ComputeCluster> cluster(Stack stack) {
    return client
        .resources(ComputeCluster.class)
        .inNamespace(stack.namespace())
        .withName(Stack.CLUSTER);
  }

  private void awaitCondition(Stack stack, String type, String reason) throws Exception {
    Eventually.holds(
        () ->
            assertThat(cluster(stack).require().getStatus().conditions())
                .anyMatch(
                    condition ->
                        condition.type().equals(type) && condition.reason().equals(reason)));
  }

  /** Waits until the kubelet has applied the requests to the only pod, without a restart. */
  private static void awaitRequests(Stack stack, String uid, String cpu, String memory) {
    Map<String, Quantity> requests =
        Map.of("cpu", new Quantity(cpu), "memory", new Quantity(memory));
    stack.await(
        pods ->
            pods.stream()
                .anyMatch(pod -> container(pod).getResources().getRequests().equals(requests)),
        "compute");
    assertThat(stack.pods("compute"))
        .extracting(pod -> pod.getMetadata().getUid(), pod -> container(pod).getRestartCount())
        .containsExactly(tuple(uid, 0));
  }

  private static ContainerStatus container(Pod pod) {
    return pod.getStatus().getContainerStatuses().getFirst();
  }

  private double secondsToRows(AcceptanceRestClient web, int round) throws Exception {
    double submitted = operated.seconds();
    JsonNode rows = web.rows(web.submit("SELECT sum(amount) + " + round + " FROM orders"));
    double seconds = operated.seconds() - submitted;
    assertThat(rows).hasToString("[[" + (ROWS + round) + "]]");
    return seconds;
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void shouldResumeASuspendedClusterForAQuery() throws Exception {
    double current = print("this build", measure("wake-up"));

    EarlierRelease release = EarlierRelease.oldest(operated.binaries());
    Installation.remove(operated.cluster(), operated.binaries(), client);
    try {
      release.installTrained(operated.cluster());
      double earlier = print(release.tag(), measure("wake-up-earlier"));
      System.out.printf(
          Locale.ROOT,
          "FIGURE suspended cluster to first row ÷ %s: %.2f%n",
          release.tag(),
          current / earlier);
    } finally {
      Installation.install(
          operated.cluster(), operated.binaries(), client, operated.npm().address());
    }
  }

  /** Creates a Warehouse with the installed operator, and resumes its cluster several times. */
  private List<WakeUp> measure(String namespace) throws Exception {
    ExternalServices services = new ExternalServices(client, namespace + "-services");
    Stack stack = create(namespace, services);
    List<WakeUp> wakeUps = new ArrayList<>();
    try (AcceptanceRestClient web = connect(stack)) {
      loadOrders(web);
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

  private Stack create(String namespace, ExternalServices services) throws Exception {
    Installation.namespace(client, namespace);
    services.createSecretsIn(namespace);
    Installation.apply(
        client,
        "wake-up.yaml",
        namespace,
        Map.of("S3_URL", services.s3(), "POSTGRES_URL", services.postgres("weir")));
    return new Stack(operated, namespace);
  }

  private static AcceptanceRestClient connect(Stack stack) {
    stack.awaitReady();
    stack.awaitPods("compute", 1);
    return AcceptanceRestClient.at(stack.webService(), stack.adminToken());
  }

  private static void loadOrders(AcceptanceRestClient web) throws Exception {
    Eventually.holds(() -> web.sql("FROM range(1)"));
    web.sql("CREATE TABLE orders (id BIGINT PRIMARY KEY, amount BIGINT)");
    web.sql("INSERT INTO orders SELECT range, 1 FROM range(" + ROWS + ")");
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
