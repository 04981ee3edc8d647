package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.runtime.Eventually;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the acceptance suite on real pods with a worker, Redis and PostgreSQL, followed by
 * cluster-specific fault injection.
 */
class PodAcceptanceE2E extends PodSuite {
  private static final List<String> COMPONENTS =
      List.of("database", "redis", "storage", "gateway", "compute", "meta", "worker", "web");

  @Test
  @Order(330)
  void shouldBackUpToABucket() throws Exception {
    BackupResources.checkOnPods(this, pods);
  }

  @Test
  @Tag("long") // ArchiveIntegrationsIT runs it on the archive
  @Order(331)
  void shouldBackUpToAnAzureContainer() throws Exception {
    AzureContainers.backUpOnPods(this, pods);
  }

  @Test
  @Tag("long")
  @Order(219)
  void shouldFailASortThatExceedsTheVolumeAlone() throws Exception {
    OversizedQueries.exceedSpillLimit(this);
  }

  @Test
  @Order(300)
  void shouldRunJobsInTheWorkerPodAndLeaveNoPortForward() throws Exception {
    assertThat(admin.call("GET", "/api/v1/jobs?state=SUCCEEDED", null).findValuesAsText("worker"))
        .isNotEmpty()
        .allMatch(worker -> worker.startsWith("shop-worker-"));
    assertThat(ProcessHandle.allProcesses().map(process -> process.info().commandLine().orElse("")))
        .noneMatch(line -> line.contains("port-forward") && line.contains("shop-web"));
  }

  @Test
  @Order(305)
  void shouldStartNoWebComponentInTheWorker() {
    assertThat(instantiatedClasses("web")).contains("dev.weir.web.search.SearchService");
    assertThat(instantiatedClasses("worker"))
        .contains("dev.weir.worker.run.Worker")
        .doesNotContain("dev.weir.web.search.SearchService");
  }

  /** Returns the classes that have instances in a component's JVM. */
  private List<String> instantiatedClasses(String component) {
    return List.of(
        pods.kubectl()
            .and("exec", "deployment/shop-" + component, "--", "jcmd", "1", "GC.class_histogram")
            .run("list the classes of " + component)
            .split("\\s+"));
  }

  @Test
  @Order(307)
  void shouldResumeASuspendedClusterForAWriteAndRunItThere() throws Exception {
    ClusterWrites.resumeASuspendedCluster(this, pods);
  }

  @Test
  @Tag("long")
  @Order(308)
  void shouldKeepTheGatewaysMemoryFlatDuringALargeWrite() throws Exception {
    ClusterWrites.keepTheGatewaysMemoryFlat(this, pods);
  }

  @Test
  @Order(309)
  void shouldServeQueriesWhileTheCachesRedisIsStopped() throws Exception {
    FutureTask<Void> replacement = new FutureTask<>(() -> pods.replace("redis"), null);
    Thread.ofPlatform().start(replacement);

    for (int i = 0; !replacement.isDone(); i++) {
      // Each statement runs twice, because a repeated result is written to the cache.
      String sql = "SELECT count(*) + " + i / 2 + " FROM orders WHERE id <= 100";
      assertThat(admin.sql(sql).at("/0/0").asInt()).isEqualTo(100 + i / 2);
    }

    replacement.get();
  }

  @Test
  @Tag("long")
  @Order(310)
  void shouldLoseNoWriteAndNoJobWhenEachPodRestartsUnderLoad() throws Exception {
    pods.kubectl().and("delete", "computecluster", "limited").run("delete the second cluster");
    pods.stack().awaitPods("compute", 1);
    admin.sql("CREATE TABLE written (id BIGINT PRIMARY KEY)");
    admin.sql("CREATE TABLE counted (id BIGINT PRIMARY KEY, runs BIGINT)");
    admin.sql("INSERT INTO counted VALUES (1, 0)");
    String token = pods.stack().adminToken();
    URI web = target.web();
    InsertLoad inserts = new InsertLoad(() -> AcceptanceRestClient.at(web, token), 0);
    BackgroundWrites jobs =
        new BackgroundWrites(
            AcceptanceRestClient.at(web, token), "UPDATE counted SET runs = runs + 1");
    try (inserts;
        jobs) {
      for (String component : COMPONENTS) {
        inserts.awaitMore(3);
        jobs.awaitMore(1);

        pods.replace(component);

        long ready = System.nanoTime();
        inserts.awaitMore(1);
        long written = System.nanoTime();
        jobs.awaitMore(1);
        System.out.printf(
            Locale.ROOT,
            "FIGURE %s ready again to the next write: %.1f s, to the next finished job: %.1f s%n",
            component,
            (written - ready) / 1e9,
            (System.nanoTime() - ready) / 1e9);
      }
    }

    pods.stack().assertNothingIsLost(inserts);
    assertThat(jobs.failures()).isEmpty();
    // The server may also have accepted jobs whose submission response was lost, so there can be
    // more runs than acknowledged jobs.
    assertThat(admin.sql("SELECT runs FROM counted").at("/0/0").asLong())
        .isEqualTo(succeededJobs("UPDATE counted"))
        .isGreaterThanOrEqualTo(jobs.succeeded());
    assertThat(pods.stack().pods().values()).as("container restarts").containsOnly("0");
  }

  private long succeededJobs(String subject) throws Exception {
    return admin
        .call("GET", "/api/v1/jobs?state=SUCCEEDED&limit=1000", null)
        .findValuesAsText("subject")
        .stream()
        .filter(text -> text.startsWith(subject))
        .count();
  }

  @Test
  @Tag("long")
  @Order(320)
  void shouldRecoverWhenARetainedWarehouseIsAppliedAgain() throws Exception {
    pods.kubectl()
        .and("delete", "warehouse", AcceptanceTarget.WAREHOUSE)
        .run("delete the Warehouse");
    pods.stack().awaitPods("gateway", 0);

    target.apply(resource("warehouse.yaml"));

    Eventually.holds(
        () ->
            assertThat(cli("sql", "--format", "csv", "SELECT sum(id) AS n FROM orders"))
                .contains("45150"));
  }
}
