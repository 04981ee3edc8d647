package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.e2e.cluster.TestCluster;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.runtime.Eventually;
import dev.weir.operator.runtime.KubectlWeir;
import dev.weir.operator.runtime.TestingTls;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Tests the lifecycle of a Warehouse on real pods, from operator installation to queries, faults
 * and deletion.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StackE2E {
  private static final String NAMESPACE = "data";
  private static final WarehouseNames NAMES = new WarehouseNames(NAMESPACE, "weir");

  /**
   * An internal port on which components call each other.
   *
   * @param name the name in the server's certificate
   * @param expectedStatus the expected status of an unknown or unauthenticated call
   */
  private record InternalPort(
      String component, int port, String name, Status.Code expectedStatus) {}

  private static final List<InternalPort> INTERNAL_PORTS =
      List.of(
          new InternalPort("meta", 7420, "weir-meta.data.svc", Status.Code.UNAUTHENTICATED),
          new InternalPort(
              "meta", 7430, "weir-meta-0.weir-meta-members.data.svc", Status.Code.UNIMPLEMENTED),
          new InternalPort(
              "gateway", 7450, "weir-gateway-pods.data.svc", Status.Code.UNAUTHENTICATED),
          new InternalPort("compute", 7440, "weir-compute.data.svc", Status.Code.UNAUTHENTICATED));

  private static final String PAUSED = "{\"metadata\":{\"annotations\":{\"weir.dev/paused\":%s}}}";

  private OperatedCluster operated;
  private TestCluster cluster;
  private KubernetesClient client;
  private Stack stack;

  @BeforeAll
  void start() {
    operated = OperatedCluster.shared();
    cluster = operated.cluster();
    client = operated.client();
    stack = new Stack(operated, NAMESPACE);
  }

  @Test
  @Order(10)
  void shouldCreateAWarehouseThatServesQueries() throws Exception {
    double applied = operated.seconds();
    stack.apply();
    stack.await(pods -> !pods.isEmpty(), "storage");

    operated.killOperator();

    stack.awaitReady();
    operated.printDuration("apply to Ready with an operator crash", applied);

    try (AcceptanceRestClient web = stack.web()) {
      web.sql("CREATE TABLE t (id BIGINT, name VARCHAR, PRIMARY KEY (id))");
      web.sql("INSERT INTO t SELECT i, 'n' || i FROM range(1000) r(i)");
      assertThat(web.sql("SELECT count(*), max(name) FROM t").toString())
          .isEqualTo("[[1000,\"n999\"]]");
    }
  }

  @ParameterizedTest
  @Order(12)
  @FieldSource("INTERNAL_PORTS")
  void shouldRejectClientsWithoutACertificate(InternalPort port) throws Exception {
    ComponentTls parts = TestingTls.of(client, NAMES, "operator");
    ChannelCredentials anonymous =
        TlsChannelCredentials.newBuilder().trustManager(parts.trust()).build();

    try (InternalPortProbe probe =
        InternalPortProbe.open(client, NAMESPACE, port.component(), port.port())) {
      // The port is open and accepts the operator's certificate.
      assertThat(probe.call(ComponentTls.channelCredentials(parts), port.name()))
          .isEqualTo(port.expectedStatus());
      assertThat(probe.call(anonymous, port.name())).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(probe.call(InsecureChannelCredentials.create(), port.name()))
          .isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  /**
   * The dry run is validated end to end: the API server calls the operator's admission webhook,
   * which calls the web server, which calls the gateway.
   */
  @Test
  @Order(15)
  void shouldReportDashboardErrorsInADryRun() {
    Dashboard right =
        Serialization.unmarshal(
            """
            apiVersion: weir.dev/v1alpha1
            kind: Dashboard
            metadata: {name: names, namespace: data}
            spec:
              warehouseRef: {name: weir}
              title: Names
              charts:
              - {name: first, type: BigNumber, sql: SELECT min(name) AS n FROM t, encoding: {value: n}}
            """,
            Dashboard.class);
    String text = Serialization.asYaml(right);
    Dashboard broken =
        Serialization.unmarshal(text.replace("min(name)", "min(nmae)"), Dashboard.class);

    var passed = client.resource(right).dryRun().serverSideApply();

    assertThat(passed.getSpec().title()).isEqualTo("Names");
    assertThatThrownBy(() -> client.resource(broken).dryRun().serverSideApply())
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("admission webhook \"resources.weir.dev\" denied the request: ")
        .hasMessageContaining("spec.charts[0].sql: chart \"first\": line 1, column ")
        .hasMessageContaining("nmae")
        .hasMessageContaining("Did you mean name");
    assertThat(client.resources(Dashboard.class).inNamespace(NAMESPACE).list().getItems())
        .isEmpty();
  }

  @Test
  @Order(20)
  void shouldRunQueriesThroughThePlugin() {
    KubectlWeir plugin = KubectlWeir.of(cluster.kubeconfig());
    String count = "SELECT count(*) AS n FROM t";

    assertThat(plugin.run("status", "-n", NAMESPACE))
        .contains("Ready=True")
        .contains("default")
        .contains("weir-gateway-");
    Set<String> arguments =
        ProcessCommandLines.seenDuring(
            () -> {
              String printed = plugin.run("sql", "-n", NAMESPACE, count);
              assertThat(printed).contains("1000").doesNotContain(stack.adminToken());
              return printed;
            });
    assertThat(arguments)
        .anyMatch(line -> line.contains("WeirCli sql " + count))
        .noneMatch(line -> line.contains(stack.adminToken()));
    assertThat(plugin.run("-n", NAMESPACE, "sql", "--", "--format", "csv", count))
        .endsWith("n\n1000\n");
    assertThat(plugin.run("explain", "--analyze", count, "-n", NAMESPACE)).contains("1000");
    assertThat(plugin.run("logs", "gateway", "-n", NAMESPACE)).contains("[pod/weir-gateway-");
    assertThat(plugin.run("logs", "operator")).contains("[pod/weir-operator-");
    assertThatThrownBy(() -> plugin.run("sql", "SELECT * FROM tt", "-n", NAMESPACE))
        .hasMessageContaining("exited with code 1")
        .hasMessageContaining("tt");
    assertThatThrownBy(
            () ->
                plugin
                    .command("sql", count, "-n", NAMESPACE)
                    .with("WEIR_TOKEN", "invalid-token")
                    .run("query with an invalid token"))
        .hasMessageContaining("UNAUTHENTICATED");
  }

  @Test
  @Order(25)
  void shouldWriteAndRestartNothingWhenTheOperatorRestarts() throws Exception {
    Map<String, String> pods = stack.pods();
    List<Object> state = stack.resourceState();

    operated.killOperator();

    OperatorPod operator = operated.operator();
    operator.await("weir_operator_reconciles_total", "kind=\"Warehouse\",outcome=\"succeeded\"");
    operator.await(
        "weir_operator_reconciles_total", "kind=\"ComputeCluster\",outcome=\"succeeded\"");
    assertThat(operator.metric("weir_operator_writes_total")).isEmpty();
    assertThat(operator.metric("weir_operator_errors_total")).isEmpty();
    assertThat(stack.resourceState()).isEqualTo(state);
    assertThat(stack.pods()).isEqualTo(pods);
  }

  @Test
  @Order(30)
  void shouldQueueAQueryWhileTheClusterIsSuspended() throws Exception {
    KubectlWeir plugin = KubectlWeir.of(cluster.kubeconfig());
    plugin.run("suspend", "-n", NAMESPACE);
    stack.awaitPods("compute", 0);
    try (AcceptanceRestClient web = stack.web()) {
      String id = web.submit("SELECT count(*) + 1 FROM t");
      // The query is accepted, but there is no node to run it.
      for (int i = 0; i < 20; i++) {
        assertThat(web.state(id)).isIn("PLANNING", "QUEUED");
        TimeUnit.MILLISECONDS.sleep(100);
      }

      double woken = operated.seconds();
      plugin.run("resume", "-n", NAMESPACE);

      assertThat(web.rows(id).toString()).isEqualTo("[[1001]]");
      operated.printDuration("cluster resume to queued query result", woken);
    }
  }

  @Test
  @Order(35)
  void shouldAutoscaleWithLoadAndScaleToZero() throws Exception {
    stack.patch(
        ComputeCluster.class,
        "default",
        """
        {"spec":{"replicas":null,"autoscaling":
         {"min":0,"max":4,"targetConcurrentQueries":4,"suspendAfter":"70s"}}}\
        """);
    try (QueryLoad queries = new QueryLoad(stack::web, 20)) {
      double begun = operated.seconds();
      stack.awaitPods("compute", 4);
      operated.printDuration("20 concurrent queries to 4 nodes", begun);
      double grown = operated.seconds();
      queries.awaitMore(40);
      operated.printDuration("40 queries of 60 million pairs on 4 nodes", grown);
      queries.close();
      assertThat(queries.failures()).as("queries that failed").isEmpty();
    }
    double over = operated.seconds();
    operated.killOperator();
    stack.awaitPods("compute", 0);
    operated.printDuration("last query to zero nodes with an operator crash", over);

    try (AcceptanceRestClient web = stack.web()) {
      double requested = operated.seconds();
      assertThat(web.sql("SELECT count(*) + 2 FROM t").toString()).isEqualTo("[[1002]]");
      operated.printDuration("query on a suspended cluster to result", requested);
    }
    stack.patch(
        ComputeCluster.class, "default", "{\"spec\":{\"replicas\":1,\"autoscaling\":null}}");
    stack.awaitPods("compute", 1);
  }

  @Test
  @Order(40)
  void shouldScaleOutTheCatalogDuringWrites() throws Exception {
    try (AcceptanceRestClient web = stack.web()) {
      web.sql("CREATE TABLE written (id BIGINT, PRIMARY KEY (id))");
    }
    try (InsertLoad inserts = new InsertLoad(stack::web, 0)) {
      inserts.awaitMore(10);
      double begun = operated.seconds();

      stack.patch(Warehouse.class, "weir", "{\"spec\":{\"meta\":{\"replicas\":3}}}");

      stack.awaitPods("meta", 3);
      stack.awaitReady();
      operated.printDuration("catalog from 1 to 3 members", begun);
      inserts.awaitMore(10);
      assertThat(inserts.failures()).as("statements that failed").isZero();
      inserts.close();
      stack.assertNothingIsLost(inserts);
    }
  }

  @Test
  @Order(45)
  void shouldFinishScalingWhenTheOperatorIsKilled() throws Exception {
    try (InsertLoad inserts = new InsertLoad(stack::web, 50_000)) {
      inserts.awaitMore(5);
      for (int members : List.of(5, 3)) {
        double begun = operated.seconds();
        stack.patch(
            Warehouse.class, "weir", "{\"spec\":{\"meta\":{\"replicas\":" + members + "}}}");
        stack.await(pods -> pods.size() == 4, "meta");

        operated.killOperator();

        stack.awaitPods("meta", members);
        stack.awaitReady();
        operated.printDuration(
            "catalog scaled to " + members + " members with an operator crash", begun);
        inserts.awaitMore(5);
      }
      inserts.close();
      assertThat(inserts.failures()).as("statements that failed").isZero();
      stack.assertNothingIsLost(inserts);
    }
    // Removed members lose their volumes, so they cannot rejoin with stale state.
    Eventually.holds(
        () ->
            assertThat(client.persistentVolumeClaims().inNamespace(NAMESPACE).list().getItems())
                .extracting(claim -> claim.getMetadata().getName())
                .filteredOn(name -> name.startsWith("data-weir-meta-"))
                .hasSize(3));
  }

  @Test
  @Order(50)
  void shouldContinueWhenTheCatalogLeaderIsKilled() throws Exception {
    try (InsertLoad inserts = new InsertLoad(stack::web, 100_000)) {
      inserts.awaitMore(5);
      String leader = stack.leader();
      FaultReport report = new FaultReport("the pod of meta's leader is killed");
      report.startRecovery();

      client.pods().inNamespace(NAMESPACE).withName(leader).withGracePeriod(0).delete();

      inserts.awaitMore(5);
      report.endRecovery();
      stack.awaitPods("meta", 3);
      stack.awaitReady();
      verifyAndPrint(inserts, report);
    }
  }

  private void verifyAndPrint(InsertLoad inserts, FaultReport report) throws Exception {
    inserts.close();
    stack.assertNothingIsLost(inserts);
    int acknowledged = inserts.acknowledged().size();
    report
        .failedRequests(inserts.failures(), inserts.failures() + acknowledged)
        .lostWrites(0, acknowledged)
        .print();
  }

  /**
   * Rotates the certificates as the operator does, but without its waiting periods. Later tests
   * also depend on this: the nodes that they power off must restart with the new certificates.
   */
  @Test
  @Order(55)
  void shouldRotateTheCaAndAllCertificatesWithoutRestartsOrFailures() throws Exception {
    InternalTlsSecrets secrets = new InternalTlsSecrets(client, NAMESPACE, "weir");
    X509Certificate former = secrets.ca();
    Map<String, String> pods = stack.pods();
    try (InsertLoad inserts = new InsertLoad(stack::web, 150_000)) {
      inserts.awaitMore(5);
      double begun = operated.seconds();

      secrets.deleteAuthority();
      Eventually.holds(
          () ->
              assertThat(secrets.trusted("web"))
                  .hasSize(2)
                  .startsWith(secrets.ca())
                  .endsWith(former));
      secrets.awaitInPods();
      secrets.awaitSignedBy(former);

      secrets.deleteCertificates();
      secrets.awaitSignedBy(secrets.ca());
      secrets.awaitInPods();
      operated.printDuration("rotation of the CA and all certificates", begun);

      inserts.awaitMore(5);
      inserts.close();
      assertThat(inserts.failures()).as("statements that failed").isZero();
      stack.assertNothingIsLost(inserts);
    }
    assertPresentsCertificateFrom(secrets.ca());
    assertThat(stack.pods()).isEqualTo(pods);
  }

  /**
   * After the Secrets are deleted, new connections are expected to fail until all components trust
   * the new CA.
   */
  @Test
  @Order(57)
  void shouldDistrustOldCertificatesWhenAllSecretsAreDeletedAtOnce() throws Exception {
    InternalTlsSecrets secrets = new InternalTlsSecrets(client, NAMESPACE, "weir");
    X509Certificate former = secrets.ca();
    Map<String, String> pods = stack.pods();

    stack.patch(Warehouse.class, "weir", PAUSED.formatted("\"true\""));
    Eventually.holds(() -> assertThat(reasons()).contains("Paused"));
    secrets.deleteCertificates();
    secrets.deleteAuthority();
    stack.patch(Warehouse.class, "weir", PAUSED.formatted("null"));

    Eventually.holds(() -> assertThat(secrets.ca()).isNotEqualTo(former));
    secrets.awaitSignedBy(secrets.ca());
    secrets.awaitInPods();
    assertThat(secrets.trusted("web")).containsExactly(secrets.ca());
    assertPresentsCertificateFrom(secrets.ca());
    stack.awaitReady();
    try (AcceptanceRestClient web = stack.web()) {
      assertThat(web.sql("SELECT count(*) FROM t").toString()).isEqualTo("[[1000]]");
    }
    assertThat(stack.pods()).isEqualTo(pods);
  }

  private List<String> reasons() {
    return client
        .resources(Warehouse.class)
        .inNamespace(NAMESPACE)
        .withName("weir")
        .require()
        .getStatus()
        .conditions()
        .stream()
        .map(Condition::reason)
        .toList();
  }

  /** Asserts that a client that trusts only this CA can connect to every component. */
  private void assertPresentsCertificateFrom(X509Certificate ca) throws Exception {
    ComponentTls caller = TestingTls.trusting(client, NAMES, "operator", ca);
    for (InternalPort port : INTERNAL_PORTS) {
      try (InternalPortProbe probe =
          InternalPortProbe.open(client, NAMESPACE, port.component(), port.port())) {
        assertThat(probe.call(ComponentTls.channelCredentials(caller), port.name()))
            .as(port.component())
            .isEqualTo(port.expectedStatus());
      }
    }
  }

  @Test
  @Order(60)
  void shouldContinueWhenANodeLosesPower() throws Exception {
    assumeTrue(
        cluster.controlsPower(), "NOT TESTED: the power of this cluster's nodes cannot be cut");
    String lost = cluster.nodes().getLast();
    double cut = operated.seconds();
    FaultReport report = new FaultReport("a Kubernetes node loses power");
    report.startRecovery();

    cluster.powerCut(lost);

    // Pods on other nodes, and rescheduled pods, continue to serve reads and writes.
    try (InsertLoad inserts = new InsertLoad(stack::web, 200_000)) {
      try {
        inserts.awaitMore(5);
        report.endRecovery();
        for (String component : List.of("web", "gateway", "compute")) {
          stack.awaitElsewhere(component, List.of(lost));
        }
        operated.printDuration("power loss to web, gateway and compute rescheduled", cut);
      } finally {
        cluster.powerOn(lost);
      }

      stack.awaitReady();
      operated.printDuration("power loss to all pods Ready", cut);
      inserts.awaitMore(5);
      verifyAndPrint(inserts, report);
    }
  }

  @Test
  @Order(65)
  void shouldReportCatalogQuorumLossAndRecover() throws Exception {
    assumeTrue(
        cluster.controlsPower(), "NOT TESTED: the power of this cluster's nodes cannot be cut");
    // A web pod stays ready without meta, but not without the metadata DB.
    String retained = stack.node("database");
    stack.move("web", retained);
    List<String> lost = cluster.nodes().stream().filter(node -> !node.equals(retained)).toList();
    try (InsertLoad inserts = new InsertLoad(stack::web, 300_000)) {
      inserts.awaitMore(5);

      lost.forEach(cluster::powerCut);
      try (AcceptanceRestClient web = stack.web()) {
        double requested = operated.seconds();
        assertThatThrownBy(() -> web.sql("SELECT count(*) FROM t"))
            .hasMessageContaining(": 503")
            .hasMessageContaining("UNAVAILABLE")
            .hasMessageContaining("a majority of the meta nodes");
        operated.printDuration("query without catalog quorum to error", requested);
        stack.awaitPods("web", 1);
      } finally {
        lost.forEach(cluster::powerOn);
      }
      double back = operated.seconds();

      stack.awaitPods("meta", 3);
      stack.awaitReady();
      inserts.awaitMore(5);
      operated.printDuration("catalog quorum restored to 5 rows written", back);
      inserts.close();
      stack.assertNothingIsLost(inserts);
    }
  }

  @Test
  @Order(70)
  void shouldLeaveNothingWhenTheWarehouseIsDeleted() {
    stack.delete();

    assertThat(client.apps().statefulSets().inNamespace(NAMESPACE).list().getItems()).isEmpty();
    assertThat(client.apps().deployments().inNamespace(NAMESPACE).list().getItems()).isEmpty();
    assertThat(client.services().inNamespace(NAMESPACE).list().getItems()).isEmpty();
    // Data volumes and the Secrets needed to access them are retained.
    assertThat(client.persistentVolumeClaims().inNamespace(NAMESPACE).list().getItems())
        .extracting(claim -> claim.getMetadata().getName())
        .contains("data-weir-storage-0", "data-weir-database-0");
  }
}
