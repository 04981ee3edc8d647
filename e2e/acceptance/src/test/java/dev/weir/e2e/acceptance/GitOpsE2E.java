package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.WeirResource;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.gitops.Flux;
import dev.weir.operator.gitops.GitRepository;
import dev.weir.operator.gitops.Kustomization;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys a Warehouse and its dashboards from a Git repository to real pods, using Flux as in the
 * example.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GitOpsE2E {
  private static final String NAMESPACE = "gitops";
  private static final Path EXAMPLE =
      Path.of(System.getProperty("weir.root"), "examples/kubernetes/flux/resources.yaml");

  // Names of the example's Kustomizations.
  private static final String WAREHOUSE = "warehouse";
  private static final String DASHBOARDS = "dashboards";

  /**
   * Overrides for the example's Flux Kustomizations that shorten their reconciliation intervals.
   */
  private static final Map<String, Object> QUICK =
      Map.of("interval", "5s", "retryInterval", "2s", "targetNamespace", NAMESPACE);

  /** The overrides of {@link #QUICK}, plus the shortest health check timeout that Flux supports. */
  private static final Map<String, Object> QUICKER =
      Stream.concat(QUICK.entrySet().stream(), Stream.of(Map.entry("timeout", "30s")))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

  private static final String TABLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata: { name: sales }
      spec:
        warehouseRef: { name: weir }
        namespace: default
        columns:
          - { name: id, type: BIGINT, nullable: false }
          - { name: amount, type: BIGINT }
        primaryKey: [id]
      """;

  @TempDir private static Path folder;

  private OperatedCluster operated;
  private KubernetesClient client;
  private Stack stack;
  private GitRepository repository;
  private Flux flux;

  @BeforeAll
  void start() throws IOException {
    Flux.assumeAvailable();
    operated = OperatedCluster.shared();
    client = operated.client();
    stack = new Stack(operated, NAMESPACE);
    Installation.namespace(client, NAMESPACE);
    repository = GitRepository.in(Files.createDirectory(folder.resolve("repository")));
    flux =
        Flux.start(operated.binaries(), client, operated.cluster().kubeconfig(), NAMESPACE, folder);
  }

  @AfterAll
  void stop() throws InterruptedException {
    if (flux != null) {
      flux.close();
      stack.delete();
    }
  }

  @Test
  @Order(10)
  void shouldCreateAWarehouseAndThenItsDashboards() throws Exception {
    // Given
    repository.write("warehouse/warehouse.yaml", stack.manifest());
    repository.write("warehouse/sales.yaml", TABLE);
    repository.write("dashboards/overview.yaml", dashboard("overview", "count(*)"));

    // When
    double published = operated.seconds();
    String revision = publish("Begin with sales");
    Map<String, GenericKubernetesResource> example = example();
    flux.apply(example.get(WAREHOUSE), QUICK);
    flux.apply(example.get(DASHBOARDS), QUICKER);

    // Then
    flux.await(DASHBOARDS, "waiting", waiting -> waiting.reason().equals("DependencyNotReady"));
    assertThat(client.resources(Dashboard.class).inNamespace(NAMESPACE).list().getItems())
        .as("dashboards before the Warehouse exists")
        .isEmpty();

    awaitReady(WAREHOUSE, revision);
    assertThat(
            Stream.of(
                find(Warehouse.class, Stack.WAREHOUSE),
                find(ComputeCluster.class, Stack.CLUSTER),
                find(Table.class, "sales")))
        .as("resources that Flux reports as healthy")
        .allSatisfy(resource -> assertThat(isReady(resource)).isTrue());
    operated.printDuration("commit published to Warehouse ready", published);

    awaitReady(DASHBOARDS, revision);
    operated.printDuration("commit published to all resources Ready", published);
    assertThat(titles()).containsExactly("overview");
  }

  @Test
  @Order(20)
  void shouldDeployANewDashboardFromACommit() throws Exception {
    repository.write("dashboards/amounts.yaml", dashboard("amounts", "sum(amount)"));

    double published = operated.seconds();
    String revision = publish("Show amounts");

    client
        .resources(Dashboard.class)
        .inNamespace(NAMESPACE)
        .withName("amounts")
        .waitUntilCondition(GitOpsE2E::isReady, 2, TimeUnit.MINUTES);
    operated.printDuration("commit published to Dashboard ready", published);
    awaitReady(DASHBOARDS, revision);
    operated.printDuration("commit published to its Kustomization ready", published);
    assertThat(titles()).containsExactly("amounts", "overview");
  }

  @Test
  @Order(30)
  void shouldRevertManualChangesToADashboard() throws Exception {
    double changed = operated.seconds();
    long before = find(Dashboard.class, "amounts").getMetadata().getGeneration();
    stack.patch(Dashboard.class, "amounts", "{\"spec\":{\"title\":\"By hand\"}}");

    Eventually.holds(
        () -> {
          Dashboard stored = find(Dashboard.class, "amounts");
          // The generation increases twice: once for the manual edit and once when Flux reverts it.
          // The revert may already have happened.
          assertThat(stored.getMetadata().getGeneration()).isGreaterThanOrEqualTo(before + 2);
          assertThat(stored.getSpec().title()).isEqualTo("amounts");
          assertThat(isReady(stored)).isTrue();
        });
    assertThat(titles()).containsExactly("amounts", "overview");
    operated.printDuration("manual change to revert by Flux", changed);
  }

  @Test
  @Order(40)
  void shouldRecreateAManuallyDeletedDashboard() throws Exception {
    String uid = find(Dashboard.class, "overview").getMetadata().getUid();

    client.resources(Dashboard.class).inNamespace(NAMESPACE).withName("overview").delete();

    Eventually.holds(
        () -> {
          Dashboard other = find(Dashboard.class, "overview");
          assertThat(other.getMetadata().getUid()).isNotEqualTo(uid);
          assertThat(isReady(other)).isTrue();
        });
    assertThat(titles()).containsExactly("amounts", "overview");
  }

  @Test
  @Order(50)
  void shouldRevertAManualScaleDown() throws Exception {
    Deployment before = gateway();

    stack.patch(Deployment.class, before.getMetadata().getName(), "{\"spec\":{\"replicas\":0}}");

    Eventually.holds(
        () -> {
          // The generation increases twice: once for the manual edit and once when the operator
          // reverts it.
          assertThat(gateway().getMetadata().getGeneration())
              .isGreaterThanOrEqualTo(before.getMetadata().getGeneration() + 2);
          assertThat(gateway().getSpec().getReplicas()).isEqualTo(before.getSpec().getReplicas());
        });
    stack.awaitPods("gateway", before.getSpec().getReplicas());
    stack.awaitReady();
    // Flux and the operator do not overwrite each other's changes.
    assertThat(find(Warehouse.class, Stack.WAREHOUSE).getMetadata().getGeneration()).isEqualTo(1);
  }

  @Test
  @Order(60)
  void shouldNotBeReadyWhileADashboardIsBroken() throws Exception {
    repository.write("dashboards/broken.yaml", dashboard("broken", "max(amuont)"));

    double published = operated.seconds();
    Kustomization given =
        flux.awaitFailure(DASHBOARDS, publish("Show the greatest amount, misspelt"));
    operated.printDuration(
        "commit with an invalid Dashboard published to error reported", published);

    // The error comes from the admission webhook on apply, or from the operator's status.
    String words =
        given.message()
            + find("broken").map(Dashboard::getStatus).map(Serialization::asYaml).orElse("");
    assertThat(words)
        .contains("spec.charts[0]", "amuont")
        .containsPattern("[Dd]id you mean[^.]*amount");
    assertThat(titles()).containsExactly("amounts", "overview");
  }

  @Test
  @Order(70)
  void shouldBecomeReadyAfterACommitFixesTheDashboard() throws Exception {
    repository.write("dashboards/broken.yaml", dashboard("broken", "max(amount)"));

    double published = operated.seconds();
    awaitReady(DASHBOARDS, publish("Spell amount"));

    operated.printDuration("fix published to Kustomization Ready", published);
    assertThat(isReady(find(Dashboard.class, "broken"))).isTrue();
    assertThat(titles()).containsExactly("amounts", "broken", "overview");
  }

  @Test
  @Order(80)
  void shouldDeleteADashboardRemovedByACommit() throws Exception {
    repository.delete("dashboards/amounts.yaml");

    double published = operated.seconds();
    String revision = publish("Show no amounts");

    client
        .resources(Dashboard.class)
        .inNamespace(NAMESPACE)
        .withName("amounts")
        .waitUntilCondition(Objects::isNull, 2, TimeUnit.MINUTES);
    operated.printDuration("commit published to Dashboard deleted", published);
    assertThat(titles()).containsExactly("broken", "overview");
    awaitReady(DASHBOARDS, revision);
  }

  @Test
  @Order(90)
  void shouldDeleteAllResourcesWithTheKustomizations() {
    flux.delete(DASHBOARDS);
    flux.delete(WAREHOUSE);

    stack.awaitNoPods();
    assertThat(client.resources(Dashboard.class).inNamespace(NAMESPACE).list().getItems())
        .isEmpty();
    assertThat(client.resources(Table.class).inNamespace(NAMESPACE).list().getItems()).isEmpty();
    assertThat(client.apps().deployments().inNamespace(NAMESPACE).list().getItems()).isEmpty();
  }

  private String publish(String message) throws IOException {
    String revision = repository.commit(message);
    flux.publish(repository, revision);
    return revision;
  }

  private void awaitReady(String kustomization, String revision) {
    try {
      flux.awaitReady(kustomization, revision);
    } catch (AssertionError late) {
      throw new AssertionError(PodDiagnostics.of(client, NAMESPACE), late);
    }
  }

  private Deployment gateway() {
    return client.apps().deployments().inNamespace(NAMESPACE).withName("weir-gateway").require();
  }

  private <R extends WeirResource<?, ?>> R find(Class<R> kind, String name) {
    return client.resources(kind).inNamespace(NAMESPACE).withName(name).require();
  }

  private Optional<Dashboard> find(String dashboard) {
    return Optional.ofNullable(
        client.resources(Dashboard.class).inNamespace(NAMESPACE).withName(dashboard).get());
  }

  private static boolean isReady(WeirResource<?, ?> resource) {
    return resource != null
        && resource.getStatus() != null
        && Objects.equals(
            resource.getStatus().observedGeneration(), resource.getMetadata().getGeneration())
        && resource.getStatus().conditions().stream()
            .anyMatch(
                condition ->
                    condition.type().equals("Ready") && condition.status().equals(Condition.TRUE));
  }

  /** Returns the titles of the dashboards shown in the web UI. */
  private List<String> titles() throws IOException, InterruptedException {
    try (AcceptanceRestClient web = stack.web()) {
      return web.call("GET", "/api/v1/dashboards", null).findValuesAsText("title");
    }
  }

  private static String dashboard(String title, String expression) {
    return """
    apiVersion: weir.dev/v1alpha1
    kind: Dashboard
    metadata: { name: %1$s }
    spec:
      warehouseRef: { name: weir }
      title: %1$s
      charts:
        - name: total
          type: BigNumber
          sql: SELECT %2$s AS total FROM sales
          encoding: { value: total }
    """
        .formatted(title, expression);
  }

  private static Map<String, GenericKubernetesResource> example() throws IOException {
    return Stream.of(Files.readString(EXAMPLE).split("(?m)^---$"))
        .map(text -> Serialization.unmarshal(text, GenericKubernetesResource.class))
        .collect(Collectors.toMap(object -> object.getMetadata().getName(), object -> object));
  }
}
