package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A Warehouse and its {@code default} ComputeCluster, running on pods in one namespace. */
final class Stack {
  static final String WAREHOUSE = "weir";
  static final String CLUSTER = "default";

  private final KubernetesClient client;
  private final OperatedCluster operated;
  private final String namespace;
  private final String warehouse;

  /** Creates a stack for the Warehouse named {@code weir}. */
  Stack(OperatedCluster on, String namespace) {
    this(on, namespace, WAREHOUSE);
  }

  /** Creates a stack for a Warehouse that the caller applies. */
  Stack(OperatedCluster on, String namespace, String warehouse) {
    this.client = on.client();
    this.operated = on;
    this.namespace = namespace;
    this.warehouse = warehouse;
  }

  String namespace() {
    return namespace;
  }

  /** Applies Warehouse {@code weir}; see {@link #awaitReady()}. */
  void apply() {
    Installation.applyManifest(client, manifest(), namespace);
  }

  /** Returns the YAML of Warehouse {@code weir} and its ComputeCluster. */
  String manifest() {
    String host =
        client
            .nodes()
            .withName(operated.cluster().nodes().getFirst())
            .require()
            .getMetadata()
            .getLabels()
            .get("kubernetes.io/hostname");
    return Installation.read("warehouse.yaml", Map.of("FIRST_NODE", host));
  }

  String adminToken() {
    return AcceptanceRestClient.adminToken(client, namespace, warehouse);
  }

  AcceptanceRestClient web() {
    return AcceptanceRestClient.open(client, namespace, warehouse);
  }

  /** Returns a URL of the web Service that remains valid while pods are replaced. */
  URI webService() {
    return URI.create(
        "http://127.0.0.1:"
            + operated.forward(namespace, warehouse + "-web", PodEnvironment.HTTP_PORT));
  }

  /** Returns a loopback port that leads to the PostgreSQL port of the gateway's Service. */
  int postgresPort() {
    return operated.forward(namespace, warehouse + "-gateway", PodEnvironment.POSTGRES_PORT);
  }

  <T extends HasMetadata> void patch(Class<T> kind, String name, String json) {
    client
        .resources(kind)
        .inNamespace(namespace)
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  /** Returns the pod that leads the catalog's Raft group, as reported by the web server. */
  String leader() throws Exception {
    AtomicReference<String> leader = new AtomicReference<>();
    try (AcceptanceRestClient web = web()) {
      // Retry, because the status may not name a leader yet.
      Eventually.holds(
          () -> {
            String parts = web.call("GET", "/api/v1/status", null).path("parts").toString();
            Matcher found = Pattern.compile("leader (weir-meta-\\d)-").matcher(parts);
            assertThat(found.find()).as(parts).isTrue();
            leader.set(found.group(1));
          });
    }
    return leader.get();
  }

  /** Asserts that every acknowledged row exists exactly once. */
  void assertNothingIsLost(InsertLoad inserts) throws Exception {
    try (AcceptanceRestClient web = web()) {
      JsonNode rows = web.sql("SELECT id FROM written ORDER BY id");
      List<Long> there = new ArrayList<>();
      rows.forEach(row -> there.add(row.get(0).asLong()));
      assertThat(there).doesNotHaveDuplicates().containsAll(inserts.acknowledged());
    }
  }

  /** Returns the stack's pods with their container restart counts. */
  Map<String, String> pods() {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getUid(),
                pod ->
                    pod.getStatus().getContainerStatuses().stream()
                        .map(status -> String.valueOf(status.getRestartCount()))
                        .collect(Collectors.joining(","))));
  }

  List<Pod> pods(String component) {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabel("app.kubernetes.io/component", component)
        .list()
        .getItems();
  }

  /**
   * Returns the Warehouse's resource version, and the ComputeCluster's generation and status. Query
   * statistics are omitted, because the status reports them with a delay.
   */
  List<Object> resourceState() {
    ComputeCluster compute =
        client.resources(ComputeCluster.class).inNamespace(namespace).withName(CLUSTER).require();
    return List.of(
        client
            .resources(Warehouse.class)
            .inNamespace(namespace)
            .withName(WAREHOUSE)
            .require()
            .getMetadata()
            .getResourceVersion(),
        compute.getMetadata().getGeneration(),
        client
            .getKubernetesSerialization()
            .convertValue(compute.getStatus(), ObjectNode.class)
            .remove(List.of("runningQueries", "queuedQueries", "lastQueryTime", "usage")));
  }

  /** Replaces a component's only pod with one on the given node. */
  void move(String component, String node) {
    List<String> others =
        operated.cluster().nodes().stream().filter(each -> !each.equals(node)).toList();
    others.forEach(each -> cordon(each, true));
    try {
      client.resource(pods(component).getFirst()).withTimeout(3, TimeUnit.MINUTES).delete();
      awaitElsewhere(component, others);
    } finally {
      others.forEach(each -> cordon(each, false));
    }
  }

  private void cordon(String node, boolean cordoned) {
    client
        .nodes()
        .withName(node)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"unschedulable\":" + cordoned + "}}");
  }

  /** Returns the node on which a component's first pod runs. */
  String node(String component) {
    return pods(component).getFirst().getSpec().getNodeName();
  }

  void awaitPods(String component, int ready) {
    await(pods -> pods.size() == ready && pods.stream().allMatch(Readiness::isPodReady), component);
  }

  void awaitElsewhere(String component, List<String> lost) {
    await(
        pods ->
            pods.stream()
                .anyMatch(
                    pod ->
                        Readiness.isPodReady(pod) && !lost.contains(pod.getSpec().getNodeName())),
        component);
  }

  void await(Predicate<List<Pod>> condition, String component) {
    try {
      client
          .pods()
          .inNamespace(namespace)
          .withLabel("app.kubernetes.io/component", component)
          .informOnCondition(condition::test)
          .orTimeout(3, TimeUnit.MINUTES)
          .join();
    } catch (CompletionException late) {
      throw new AssertionError(component + ": " + PodDiagnostics.of(client, namespace), late);
    }
  }

  /** Waits until the Warehouse is ready at its current generation. */
  void awaitReady() {
    try {
      client
          .resources(Warehouse.class)
          .inNamespace(namespace)
          .withName(warehouse)
          .waitUntilCondition(Stack::isReady, 150, TimeUnit.SECONDS);
    } catch (RuntimeException late) {
      throw new AssertionError(PodDiagnostics.of(client, namespace), late);
    }
  }

  private static boolean isReady(Warehouse warehouse) {
    return warehouse != null
        && warehouse.getStatus() != null
        && warehouse.getStatus().conditions().stream()
            .anyMatch(
                condition -> condition.type().equals("Ready") && condition.status().equals("True"));
  }

  /** Deletes the Warehouse and the ComputeCluster, and waits until no pod is left. */
  void delete() {
    client.resources(ComputeCluster.class).inNamespace(namespace).withName(CLUSTER).delete();
    client.resources(Warehouse.class).inNamespace(namespace).withName(warehouse).delete();
    awaitNoPods();
  }

  /** Waits until no pod is left. */
  void awaitNoPods() {
    client
        .pods()
        .inNamespace(namespace)
        .informOnCondition(List::isEmpty)
        .orTimeout(3, TimeUnit.MINUTES)
        .join();
  }
}
