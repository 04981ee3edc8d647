package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Locale;

/** Acceptance steps for writes as tasks of the ComputeCluster {@code limited}. */
final class ClusterWrites {
  private static final String CLUSTER = "limited";
  private static final long LARGE_ROWS = 30_000_000;

  /** A fifth of what the large write's rows occupy in memory. */
  private static final long GATEWAY_GROWTH_MIB_MAX = 300;

  private ClusterWrites() {}

  static void resumeASuspendedCluster(AcceptanceSuite suite, PodTarget pods) throws Exception {
    // The limits change first, so that they have reached the gateway when the pod is gone.
    patch(pods, "{\"replicas\":0,\"limits\":{\"statementTimeout\":\"9m\"}}");
    pods.stack().await(all -> all.stream().noneMatch(ClusterWrites::isOfCluster), "compute");
    patch(
        pods,
        """
        {"replicas":null,"autoscaling":{"min":0,"max":1},"cache":{"size":"20Gi"},
         "node":{"resources":{"requests":{"memory":"2Gi"},"limits":{"memory":"2Gi"}}}}\
        """);
    // The cluster stays suspended after the operator has applied the change.
    Eventually.holds(
        () -> {
          JsonNode cluster = pods.get("computecluster", CLUSTER);
          assertThat(cluster.at("/status/observedGeneration").asLong())
              .isEqualTo(cluster.at("/metadata/generation").asLong());
          assertThat(suite.admin.sql("SHOW CLUSTERS").toString()).contains("Suspended");
        });
    assertThat(suite.admin.rows(submit(suite, "SELECT 1"))).hasToString("[[1]]");
    assertThat(pods.pods("compute")).noneMatch(ClusterWrites::isOfCluster);

    suite.admin.rows(
        submit(
            suite,
            "CREATE TABLE woken PRIMARY KEY (id) AS SELECT range AS id FROM range(1000000)"));

    assertThat(writes(node(pods))).containsExactly("weir_writes_total 1.0");
    assertThat(suite.admin.sql("SELECT count(*) FROM woken")).hasToString("[[1000000]]");
  }

  /** Needs the cluster as {@link #resumeASuspendedCluster} leaves it. */
  static void keepTheGatewaysMemoryFlat(AcceptanceSuite suite, PodTarget pods) throws Exception {
    long before = gatewayMebibytes(pods);
    long peak = before;
    long start = System.nanoTime();

    String id =
        submit(
            suite,
            "CREATE TABLE large PRIMARY KEY (id) AS SELECT range AS id, range % 977 AS shop,"
                + " 'customer ' || range % 100003 AS name, DATE '2020-01-01' + (range % 1500)::INT"
                + " AS day FROM range("
                + LARGE_ROWS
                + ")");
    while (!suite.admin.state(id).matches("SUCCEEDED|FAILED|CANCELLED")) {
      peak = Math.max(peak, gatewayMebibytes(pods));
    }

    System.out.printf(
        Locale.ROOT,
        "FIGURE CREATE TABLE AS of %d rows: %.1f s; resident memory of the gateway: %d MiB before,"
            + " %d MiB at peak%n",
        LARGE_ROWS,
        (System.nanoTime() - start) / 1e9,
        before,
        peak);
    assertThat(suite.admin.rows(id)).hasToString("[[" + LARGE_ROWS + "]]");
    assertThat(peak - before).isLessThan(GATEWAY_GROWTH_MIB_MAX);
    assertThat(writes(node(pods))).containsExactly("weir_writes_total 2.0");
    suite.admin.sql("DROP TABLE large");
  }

  private static String submit(AcceptanceSuite suite, String sql) throws Exception {
    return suite.admin.submit(sql, CLUSTER);
  }

  private static void patch(PodTarget pods, String spec) {
    pods.stack().patch(ComputeCluster.class, CLUSTER, "{\"spec\":" + spec + "}");
  }

  private static Pod node(PodTarget pods) {
    return pods.pods("compute").stream().filter(ClusterWrites::isOfCluster).findAny().orElseThrow();
  }

  private static boolean isOfCluster(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getEnv().stream()
        .anyMatch(
            variable ->
                variable.getName().equals(PodEnvironment.CLUSTER)
                    && CLUSTER.equals(variable.getValue()));
  }

  private static List<String> writes(Pod pod) throws Exception {
    return new OperatorPod(OperatedCluster.shared().client(), pod).metric("weir_writes_total");
  }

  private static long gatewayMebibytes(PodTarget pods) {
    String status =
        pods.kubectl()
            .and("exec", "deployment/shop-gateway", "--", "cat", "/proc/1/status")
            .run("read the gateway's memory use");
    return Long.parseLong(status.replaceFirst("(?s).*VmRSS:\\s+(\\d+) kB.*", "$1")) >> 10;
  }
}
