package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.groups.Tuple.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.ComponentCredentialsReader;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.LimitRangeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests autoscaling with a real gateway queue, nodes registered in a real meta group, and pods that
 * are only marked as ready.
 */
class AutoscalingIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String WAREHOUSE = "local";
  private static final String NAME = "default";

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();

  @TempDir Path folder;
  private String namespace;
  private TestingMetaGroup catalog;
  private TestingKubelet kubelet;
  private TestingDemandGateway gateway;
  private TestingWeb web;
  private RunningOperator operator;
  private TestingNodes nodes;

  @BeforeEach
  void start() throws Exception {
    namespace = controlPlane.namespace("scaling");
    catalog = new TestingMetaGroup(client, namespace, WAREHOUSE, folder);
    kubelet = new TestingKubelet(client, namespace);
    WarehouseNames names = new WarehouseNames(namespace, WAREHOUSE);
    gateway =
        new TestingDemandGateway(
            NAME,
            () -> new ComponentCredentialsReader(client).apply(names).token(),
            TestingTls.of(client, names, WarehouseNames.GATEWAY));
    web = new TestingWeb();
    TestingAddresses addresses =
        catalog.addresses().withGateway(gateway.address()).withWeb(web.address());
    nodes = new TestingNodes(client, names, NAME, addresses.metaService(names, 0));
    operator = new RunningOperator(controlPlane, namespace, addresses);
    TestingResources.createWarehouse(client, "development", namespace);
  }

  @AfterEach
  void stop() throws Exception {
    operator.close();
    nodes.close();
    web.close();
    gateway.close();
    kubelet.close();
    catalog.close();
  }

  /**
   * Waits until the meta group exists. After that, reconciling the Warehouse causes no more writes.
   */
  private void awaitFounded() throws Exception {
    Eventually.holds(
        () ->
            assertThat(
                    client
                        .resources(Warehouse.class)
                        .inNamespace(namespace)
                        .withName(WAREHOUSE)
                        .require()
                        .getStatus()
                        .metaFounded())
                .isTrue());
  }

  private void create(String autoscaling) {
    TestingResources.createCluster(client, "autoscaling", namespace);
    patch("{\"autoscaling\":" + autoscaling + "}");
  }

  private void patch(String spec) {
    client
        .resources(ComputeCluster.class)
        .inNamespace(namespace)
        .withName(NAME)
        .patch(MERGE, "{\"spec\":" + spec + "}");
  }

  private ComputeCluster cluster() {
    return client.resources(ComputeCluster.class).inNamespace(namespace).withName(NAME).get();
  }

  private Integer replicas() {
    Deployment deployment =
        client.apps().deployments().inNamespace(namespace).withName(NAME + "-compute").get();
    return deployment == null ? null : deployment.getSpec().getReplicas();
  }

  private void awaitReplicas(int replicas) throws Exception {
    Eventually.holds(() -> assertThat(replicas()).isEqualTo(replicas));
  }

  private static void assertReady(List<Pod> pods, int count) {
    assertThat(pods).hasSize(count).allMatch(pod -> pod.getStatus().getPodIP() != null);
  }

  /** Runs one query on each node. */
  private void occupyAll() {
    nodes.pods().forEach(pod -> nodes.setRunning(pod.getStatus().getPodIP(), 1));
    nodes.renew();
  }

  private Condition condition(String type) {
    return cluster().getStatus().conditions().stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldFollowDemandWithoutRemovingBusyNodes() throws Exception {
    create("{\"min\":1,\"max\":4,\"targetConcurrentQueries\":4}");
    awaitReplicas(1);

    // When the demand exceeds the target of one node
    gateway.run(11);

    // Then
    awaitReplicas(3);
    Eventually.holds(
        () -> {
          assertReady(nodes.pods(), 3);
          assertThat(cluster().getStatus().lastScaleReason())
              .isEqualTo("11 queries running and 0 queued, target 4 per node");
        });

    // When the demand falls while each node runs a query
    occupyAll();
    gateway.run(3);
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(nodes.listed()).filteredOn(node -> !node.getAccepting()).hasSize(2);
        });

    // Then the excess nodes are drained, and stay until their queries have finished
    List<ComputeNode> draining =
        nodes.listed().stream().filter(node -> node.getDrainingSinceEpochMillis() > 0).toList();
    for (int i = 0; i < 8; i++) {
      nodes.renew();
      assertThat(replicas()).isEqualTo(3);
      TimeUnit.MILLISECONDS.sleep(500);
    }
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(condition("Ready").message())
              .isEqualTo(
                  "3 of 3 nodes ready; 2 nodes are finishing their queries before they are "
                      + "removed");
        });
    draining.forEach(node -> nodes.setRunning(node.getHost(), 0));
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(replicas()).isEqualTo(1);
        });
    Eventually.holds(
        () ->
            assertThat(nodes.pods())
                .filteredOn(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .extracting(pod -> pod.getStatus().getPodIP())
                .hasSize(1)
                .doesNotContainAnyElementsOf(draining.stream().map(ComputeNode::getHost).toList()));
    Eventually.holds(
        () ->
            assertThat(client.events().v1().events().inNamespace(namespace).list().getItems())
                .filteredOn(event -> "weir.dev/operator".equals(event.getReportingController()))
                .extracting(Event::getReason, Event::getNote)
                .contains(
                    tuple(
                        "ScaledUp",
                        "from 1 to 3 nodes: 11 queries running and 0 queued, target 4 "
                            + "per node"),
                    tuple(
                        "ScaledDown",
                        "from 3 to 1 nodes: lower demand: 3 queries running and 0 "
                            + "queued, target 4 per node")));
    assertThat(operator.isReady()).isTrue();
  }

  @Test
  void shouldCancelDrainingWhenDemandReturns() throws Exception {
    create("{\"min\":1,\"max\":4,\"targetConcurrentQueries\":4}");
    gateway.run(8);
    awaitReplicas(2);
    Eventually.holds(() -> assertReady(nodes.pods(), 2));
    occupyAll();
    gateway.run(1);
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(nodes.listed()).filteredOn(node -> !node.getAccepting()).hasSize(1);
        });

    gateway.run(8);

    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(nodes.listed()).hasSize(2).allMatch(ComputeNode::getAccepting);
        });
    assertThat(replicas()).isEqualTo(2);
  }

  @Test
  void shouldSuspendWhenIdleAndResumeForTheNextQuery() throws Exception {
    create("{\"min\":0,\"max\":2,\"suspendAfter\":\"4s\"}");
    // The control plane has no nodes, so its scheduler would report each new pod as unschedulable.
    patch("{\"podTemplate\":{\"spec\":{\"schedulerName\":\"none\"}}}");
    awaitReplicas(1);
    gateway.run(1);
    awaitFounded();
    awaitReady("AsSpecified", 1);
    List<ComputeClusterStatus> statuses = new CopyOnWriteArrayList<>();
    var watch =
        client
            .resources(ComputeCluster.class)
            .inNamespace(namespace)
            .withName(NAME)
            .informOnCondition(
                all -> {
                  all.forEach(cluster -> statuses.add(cluster.getStatus()));
                  return false;
                });

    // When
    gateway.run(0);
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(replicas()).isZero();
        });

    // Then
    awaitReady("Idle", 0);
    Eventually.holds(
        () -> {
          assertThat(condition("Suspended").status()).isEqualTo("True");
          assertThat(condition("Suspended").reason()).isEqualTo("Idle");
          assertThat(condition("Ready").status()).isEqualTo("True");
          assertThat(cluster().getStatus().desiredReplicas()).isZero();
          assertThat(cluster().getStatus().lastQueryTime()).isNotNull();
        });
    awaitFounded();
    double writes = operator.writes();
    String version = cluster().getMetadata().getResourceVersion();
    TimeUnit.SECONDS.sleep(8);
    assertThat(operator.writes()).isEqualTo(writes);
    assertThat(cluster().getMetadata().getResourceVersion()).isEqualTo(version);

    // When
    long requested = System.nanoTime();
    gateway.run(1);

    // Then
    awaitReplicas(1);
    System.out.printf(
        "FIGURE query at a suspended cluster to its scale patch: %d ms%n",
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - requested));
    Eventually.holds(() -> assertThat(condition("Suspended").status()).isEqualTo("False"));

    // When
    awaitReady("AsSpecified", 1);
    gateway.run(8);

    // Then the cluster was ready throughout
    awaitReady("AsSpecified", 2);
    watch.cancel(true);
    assertThat(statuses)
        .anyMatch(status -> status.conditions().getFirst().reason().equals("Scaling"))
        .allMatch(status -> Conditions.isTrue(status.conditions(), ConditionType.READY))
        .allMatch(status -> status.replicas() >= status.readyReplicas());
  }

  @Test
  void shouldLowerTheRequestsInStandbyAndRestoreThemForAQuery() throws Exception {
    // Given
    String uid = createWithStandby();
    long revision = deploymentGeneration();

    // When
    gateway.run(0);

    // Then
    awaitStandby("True", "Standby", "100m", "512Mi");
    assertThat(condition("Ready"))
        .extracting(Condition::status, Condition::reason)
        .containsExactly("True", "Standby");
    assertThat(condition("Suspended").status()).isEqualTo("False");
    assertThat(resources().getLimits()).containsOnly(entry("memory", new Quantity("16Gi")));

    // When
    gateway.run(1);

    // Then
    awaitStandby("False", "AsSpecified", "4", "16Gi");
    assertThat(nodes.pods()).extracting(pod -> pod.getMetadata().getUid()).containsExactly(uid);
    assertThat(deploymentGeneration()).isEqualTo(revision);
  }

  @Test
  @Tag("long")
  void shouldRetainStandbyAcrossARestartAndReportResizesThatFail() throws Exception {
    // Given a namespace that refuses low requests
    createWithStandby();
    LimitRange range =
        new LimitRangeBuilder()
            .withNewMetadata()
            .withName("floor")
            .withNamespace(namespace)
            .endMetadata()
            .withNewSpec()
            .addNewLimit()
            .withType("Container")
            .addToMin("cpu", new Quantity("200m"))
            .endLimit()
            .endSpec()
            .build();
    client.resource(range).create();
    gateway.run(0);
    awaitStandby("True", "ResizeUnavailable", "4", "16Gi");
    assertThat(condition("Ready").status()).isEqualTo("True");
    assertThat(condition("Ready").message()).contains("not lowered", "minimum cpu usage");
    client.resource(range).delete();
    awaitStandby("True", "Standby", "100m", "512Mi");

    // When the operator restarts, it writes nothing
    operator.close();
    List<String> versions = versions();
    operator =
        new RunningOperator(
            controlPlane, namespace, catalog.addresses().withGateway(gateway.address()));
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(operator.succeeded("ComputeCluster")).isGreaterThanOrEqualTo(3);
        });
    assertThat(versions().getFirst()).isEqualTo(versions.getFirst());
    versions = versions();
    double reconciles = operator.succeeded("ComputeCluster");
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(operator.succeeded("ComputeCluster")).isGreaterThan(reconciles);
        });
    assertThat(versions()).isEqualTo(versions);

    // When other pods have taken the room
    setDeferred(true);
    gateway.run(1);
    awaitStandby("False", "ResizePending", "4", "16Gi");
    assertThat(condition("Degraded").message()).contains("not restored", "no room");
    assertThat(condition("Ready").status()).isEqualTo("True");
    setDeferred(false);
    awaitStandby("False", "AsSpecified", "4", "16Gi");
    assertThat(condition("Degraded").status()).isEqualTo("False");

    // When the cluster is suspended from standby
    gateway.run(0);
    awaitStandby("True", "Standby", "100m", "512Mi");
    double resizes = operator.written().get("Pod apply");
    patch("{\"autoscaling\":{\"suspendAfter\":\"2s\"}}");
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(condition("Ready").reason()).isEqualTo("Idle");
        });
    assertThat(condition("Standby").status()).isEqualTo("False");
    assertThat(operator.written()).containsEntry("Pod apply", resizes);
  }

  /** Creates a busy cluster whose node reports standby, and returns the UID of its pod. */
  private String createWithStandby() throws Exception {
    gateway.run(1);
    TestingResources.createCluster(client, "autoscaling", namespace);
    patch(
        """
        {"autoscaling":{"standby":{"after":"1s"}},"podTemplate":{"spec":{"schedulerName":"none"}}}
        """);
    nodes.setStandby(true);
    awaitFounded();
    awaitReady("AsSpecified", 1);
    awaitStandby("False", "AsSpecified", "4", "16Gi");
    return nodes.pods().getFirst().getMetadata().getUid();
  }

  private void awaitStandby(String status, String reason, String cpu, String memory)
      throws Exception {
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(nodes.pods()).hasSize(1);
          assertThat(condition("Standby"))
              .extracting(Condition::status, Condition::reason)
              .containsExactly(status, reason);
          assertThat(resources().getRequests())
              .containsOnly(entry("cpu", new Quantity(cpu)), entry("memory", new Quantity(memory)));
        });
  }

  private ResourceRequirements resources() {
    return nodes.pods().getFirst().getSpec().getContainers().getFirst().getResources();
  }

  private long deploymentGeneration() {
    return client
        .apps()
        .deployments()
        .inNamespace(namespace)
        .withName(NAME + "-compute")
        .require()
        .getMetadata()
        .getGeneration();
  }

  /** Returns the resource versions of the pod and the cluster. */
  private List<String> versions() {
    return List.of(
        nodes.pods().getFirst().getMetadata().getResourceVersion(),
        cluster().getMetadata().getResourceVersion());
  }

  /** Reports, as a kubelet would, whether the Kubernetes node lacks the room for a resize. */
  private void setDeferred(boolean deferred) {
    Pod pod = nodes.pods().getFirst();
    List<PodCondition> conditions = pod.getStatus().getConditions();
    conditions.removeIf(condition -> condition.getType().equals("PodResizePending"));
    if (deferred) {
      conditions.add(
          new PodConditionBuilder()
              .withType("PodResizePending")
              .withStatus("True")
              .withReason("Deferred")
              .build());
    }
    var unused = client.resource(pod).updateStatus();
  }

  private void awaitReady(String reason, int readyNodes) throws Exception {
    Eventually.holds(
        () -> {
          ComputeCluster cluster = cluster();
          assertThat(cluster.getStatus().observedGeneration())
              .isEqualTo(cluster.getMetadata().getGeneration());
          assertThat(cluster.getStatus().readyReplicas()).isEqualTo(readyNodes);
          assertThat(cluster.getStatus().conditions())
              .extracting(Condition::type, Condition::reason)
              .contains(tuple("Ready", reason));
        });
  }

  @Test
  void shouldReportWhenGatewaysDoNotReportDemand() throws Exception {
    gateway.close();
    create("{\"min\":1,\"max\":4}");

    Eventually.holds(
        () -> {
          assertThat(cluster().getStatus()).isNotNull();
          assertThat(condition("Ready").message()).contains("not every gateway reports its demand");
        });
    assertThat(replicas()).isEqualTo(1);
  }

  @Test
  void shouldChangeNothingAfterAnOperatorRestart() throws Exception {
    create("{\"min\":1,\"max\":4,\"targetConcurrentQueries\":4}");
    gateway.run(11);
    awaitReplicas(3);
    operator.close();
    gateway.run(0);
    gateway.run(9);

    operator =
        new RunningOperator(
            controlPlane, namespace, catalog.addresses().withGateway(gateway.address()));

    for (int i = 0; i < 10; i++) {
      assertThat(replicas()).isEqualTo(3);
      TimeUnit.MILLISECONDS.sleep(300);
    }
  }

  private void patchWorker(String settings) {
    client
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .withName(WAREHOUSE)
        .patch(MERGE, "{\"spec\":{\"worker\":" + settings + "}}");
  }

  private List<String> workers() {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabel("app.kubernetes.io/component", "worker")
        .list()
        .getItems()
        .stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  private static JsonNode job(String state, long waitedMillis, String worker) {
    long now = System.currentTimeMillis();
    return JsonNodeFactory.instance
        .objectNode()
        .put("state", state)
        .put("worker", worker)
        .put("dueEpochMillis", now - waitedMillis)
        .put("startedEpochMillis", state.equals("QUEUED") ? null : now);
  }

  @Test
  void shouldAddWorkersWhileJobsWaitAndRemoveAnIdleOne() throws Exception {
    web.acceptAdminToken(client, namespace);
    web.setJobs(List.of(job("QUEUED", 60_000, null)));

    patchWorker("{\"replicasMin\":1,\"replicasMax\":3}");

    Eventually.holds(() -> assertThat(workers()).hasSize(3));

    // When no job is waiting and two workers are busy
    List<String> busy = workers().subList(1, 3);
    web.setJobs(busy.stream().map(worker -> job("RUNNING", 0, worker)).toList());
    patchWorker("{\"replicasMax\":4}"); // triggers a reconcile now instead of in 30 seconds

    // Then
    Eventually.holds(() -> assertThat(workers()).containsExactlyInAnyOrderElementsOf(busy));
  }

  @Test
  void shouldReportTheQueriesOfAClusterWithFixedReplicas() throws Exception {
    TestingResources.createCluster(client, "replicas", namespace);
    awaitReplicas(2);

    gateway.run(3);
    Eventually.holds(() -> assertThat(cluster().getStatus().runningQueries()).isEqualTo(3));
    assertThat(cluster().getStatus().queuedQueries()).isZero();

    gateway.run(0);
    Eventually.holds(() -> assertThat(cluster().getStatus().runningQueries()).isZero());
    assertThat(replicas()).isEqualTo(2);
  }
}
