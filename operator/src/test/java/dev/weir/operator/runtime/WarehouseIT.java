package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.warehouse.desired.GoldenState;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Warehouses on a real API server with real controllers. Pods stay pending. */
class WarehouseIT {
  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          Secret.class,
          ConfigMap.class,
          Service.class,
          NetworkPolicy.class,
          PodDisruptionBudget.class,
          StatefulSet.class,
          Deployment.class,
          Ingress.class);

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private static TestingControlPlane controlPlane;
  private static KubernetesClient client;

  @BeforeAll
  static void start() {
    controlPlane = TestingControlPlane.shared();
    client = controlPlane.client();
  }

  private static RunningOperator operator(String namespace) {
    return new RunningOperator(controlPlane, namespace, ComponentAddresses.inCluster());
  }

  private static Warehouse create(String golden, String namespace) {
    return TestingResources.createWarehouse(client, golden, namespace);
  }

  private static Warehouse read(String namespace, String name) {
    return client.resources(Warehouse.class).inNamespace(namespace).withName(name).get();
  }

  private static Resource<Secret> secret(String namespace, String name) {
    return client.secrets().inNamespace(namespace).withName(name);
  }

  private static Condition condition(String namespace, String name, String type) {
    Warehouse warehouse = read(namespace, name);
    assertThat(warehouse.getStatus()).as("status").isNotNull();
    return warehouse.getStatus().conditions().stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no condition " + type));
  }

  /** Returns the resource version of every object that the operator creates, by kind and name. */
  private static Map<String, String> versions(String namespace) {
    Map<String, String> versions = new TreeMap<>();
    for (Class<? extends HasMetadata> kind : KINDS) {
      for (HasMetadata object :
          client
              .resources(kind)
              .inNamespace(namespace)
              .withLabel("app.kubernetes.io/managed-by", "weir-operator")
              .list()
              .getItems()) {
        versions.put(
            object.getKind() + "/" + object.getMetadata().getName(),
            object.getMetadata().getResourceVersion());
      }
    }
    return versions;
  }

  private static void awaitReconciled(String namespace, String name) throws Exception {
    Eventually.holds(
        () -> {
          Condition ready = condition(namespace, name, "Ready");
          assertThat(ready.status()).isEqualTo("False");
          assertThat(condition(namespace, name, "Reconciling").status()).isEqualTo("True");
          assertThat(ready.observedGeneration())
              .isEqualTo(read(namespace, name).getMetadata().getGeneration());
        });
  }

  /** Waits until each StatefulSet of the Warehouse {@code local} has a pod, and thus its claims. */
  private static void awaitPods(String namespace) throws Exception {
    awaitReconciled(namespace, "local");
    Eventually.holds(
        () ->
            assertThat(client.apps().statefulSets().inNamespace(namespace).list().getItems())
                .isNotEmpty()
                .allSatisfy(set -> assertThat(set.getStatus().getReplicas()).isPositive()));
  }

  /** Waits until the Kubernetes controllers have finished their own writes. */
  private static void awaitQuiet(String namespace) throws Exception {
    Map<String, String> before = versions(namespace);
    int same = 0;
    while (same < 8) {
      Thread.sleep(500);
      Map<String, String> now = versions(namespace);
      same = now.equals(before) ? same + 1 : 0;
      before = now;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"development", "production", "managed"})
  void shouldCreateExactlyTheObjectsOfTheGoldenFile(String golden) throws Exception {
    // Given
    String namespace = controlPlane.namespace(golden);
    GoldenState.secretsOf(golden, namespace).forEach(secret -> client.resource(secret).create());

    // When
    try (RunningOperator running = operator(namespace)) {
      Warehouse warehouse = create(golden, namespace);
      awaitReconciled(namespace, warehouse.getMetadata().getName());
      awaitQuiet(namespace);

      // Then
      List<HasMetadata> desired = GoldenState.initialObjects(golden, warehouse);
      // Connections and Streams share this Secret, so it is no object of the Warehouse alone.
      String shared = warehouse.getMetadata().getName() + "-connections";
      assertThat(client.secrets().inNamespace(namespace).withName(shared).require().getData())
          .containsOnlyKeys(CredentialKeyFile.NAME);
      assertThat(versions(namespace).keySet())
          .filteredOn(object -> !object.equals("Secret/" + shared))
          .containsExactlyInAnyOrderElementsOf(
              desired.stream()
                  .map(object -> object.getKind() + "/" + object.getMetadata().getName())
                  .toList());
      for (HasMetadata object : desired) {
        GoldenState.assertContains(client.resource(object).get(), object);
      }
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldWriteNothingWhenNothingChanged() throws Exception {
    // Given
    String namespace = controlPlane.namespace("unchanged");
    Map<String, String> before;
    String status;
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitReconciled(namespace, "local");
      awaitQuiet(namespace);
      before = versions(namespace);
      status = read(namespace, "local").getMetadata().getResourceVersion();
      double reconciles = running.succeeded("Warehouse");

      // When an irrelevant change triggers another reconcile
      String found =
          client
              .configMaps()
              .inNamespace(namespace)
              .withName("local-meta-group")
              .get()
              .getData()
              .get("found");
      assertThat(found).isEqualTo("local-meta-0");
      Eventually.holds(
          () -> assertThat(running.succeeded("Warehouse")).isGreaterThan(reconciles + 2));

      // Then
      assertThat(versions(namespace)).isEqualTo(before);
      assertThat(read(namespace, "local").getMetadata().getResourceVersion()).isEqualTo(status);
    }

    // When a new operator takes over
    try (RunningOperator running = operator(namespace)) {
      Eventually.holds(() -> assertThat(running.succeeded("Warehouse")).isGreaterThan(2));
    }

    // Then
    assertThat(versions(namespace)).isEqualTo(before);
    assertThat(read(namespace, "local").getMetadata().getResourceVersion()).isEqualTo(status);
  }

  @Test
  void shouldRestoreModifiedAndDeletedObjects() throws Exception {
    String namespace = controlPlane.namespace("drift");
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitPods(namespace);
      String token = secret(namespace, "local-admin").require().getData().get("token");

      client.apps().deployments().inNamespace(namespace).withName("local-web").scale(3);
      client.services().inNamespace(namespace).withName("local-gateway").delete();

      Eventually.holds(
          () -> {
            assertThat(
                    client
                        .apps()
                        .deployments()
                        .inNamespace(namespace)
                        .withName("local-web")
                        .get()
                        .getSpec()
                        .getReplicas())
                .isEqualTo(1);
            assertThat(client.services().inNamespace(namespace).withName("local-gateway").get())
                .isNotNull();
          });
      assertThat(running.isReady()).isTrue();
      assertThat(secret(namespace, "local-admin").require().getData().get("token"))
          .isEqualTo(token);
    }
  }

  @Test
  void shouldRestoreNothingWhilePaused() throws Exception {
    String namespace = controlPlane.namespace("paused");
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitPods(namespace);
      annotate(namespace, "\"true\"");
      Eventually.holds(
          () ->
              assertThat(read(namespace, "local").getStatus().conditions())
                  .anyMatch(condition -> condition.reason().equals("Paused")));
      assertThat(events(namespace)).contains("Normal Paused");
      double writes = running.writes();
      double reconciles = running.succeeded("Warehouse");

      // When
      client.services().inNamespace(namespace).withName("local-gateway").delete();

      // Then
      Eventually.holds(() -> assertThat(running.succeeded("Warehouse")).isGreaterThan(reconciles));
      assertThat(running.writes()).isEqualTo(writes);
      assertThat(client.services().inNamespace(namespace).withName("local-gateway").get()).isNull();

      // When
      annotate(namespace, "null");

      // Then
      Eventually.holds(
          () ->
              assertThat(client.services().inNamespace(namespace).withName("local-gateway").get())
                  .isNotNull());
    }
  }

  private static void annotate(String namespace, String value) {
    client
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .withName("local")
        .patch(MERGE, "{\"metadata\":{\"annotations\":{\"weir.dev/paused\":" + value + "}}}");
  }

  @Test
  void shouldStartNewPodsBeforeTheirCallersAndStopOldPodsAfterTheirs() throws Exception {
    String namespace = controlPlane.namespace("upgrade");
    try (TestingKubelet kubelet = new TestingKubelet(client, namespace);
        RunningOperator running = operator(namespace)) {
      create("development", namespace);
      TestingResources.createCluster(client, "replicas", namespace);
      ComputeCluster persistent =
          GoldenYaml.in("computecluster", "persistent-cache", ComputeCluster.class);
      persistent.setMetadata(
          new ObjectMetaBuilder().withNamespace(namespace).withName("disk").build());
      client.resource(persistent).create();
      var sets = client.apps().statefulSets().inNamespace(namespace);
      Eventually.holds(
          () -> {
            assertThat(sets.withName("disk-compute").isReady()).isTrue();
            assertThat(ready(namespace, "local-gateway")).isEqualTo(1);
            assertThat(ready(namespace, "local-web")).isEqualTo(1);
            assertThat(ready(namespace, "default-compute")).isEqualTo(2);
          });
      String old = image(namespace, "local-web");

      // When the first component does not become ready with its new image
      kubelet.failPods("local-meta");
      new TestingWarehouse(client, namespace).patchSpec("{'image':{'tag':'9.9.9'}}");

      // Then the other components keep their image
      Eventually.holds(
          () -> {
            StatefulSet meta = sets.withName("local-meta").get();
            assertThat(meta.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage())
                .endsWith(":9.9.9");
            Condition reconciling = condition(namespace, "local", "Reconciling");
            assertThat(reconciling.reason()).isEqualTo("RollingUpdate");
            assertThat(reconciling.message())
                .contains("gateway will be upgraded after meta")
                .contains("web will be upgraded after meta");
          });
      assertThat(image(namespace, "local-gateway")).isEqualTo(old);
      assertThat(image(namespace, "local-web")).isEqualTo(old);

      assertThat(podImages(namespace, "compute")).containsExactly(old, old, old);

      // When it becomes ready, but the web servers do not
      kubelet.failPods("local-web");
      kubelet.recoverPods("local-meta");

      // Then the old gateway and nodes keep running beside a new pod
      Eventually.holds(() -> assertThat(podImages(namespace, "web")).hasSize(2));
      String next = image(namespace, "local-web");
      assertThat(next).endsWith(":9.9.9");
      assertThat(podImages(namespace, "gateway")).containsExactlyInAnyOrder(old, next);
      assertThat(podImages(namespace, "compute"))
          .containsExactlyInAnyOrder(old, old, next, old, next);
      assertThat(
              client
                  .resources(ComputeCluster.class)
                  .inNamespace(namespace)
                  .withName("default")
                  .require()
                  .getStatus()
                  .conditions())
          .anyMatch(condition -> condition.message().contains("work only from its own version"));

      // When the web servers are replaced, then the other old pods stop
      kubelet.recoverPods("local-web");
      Eventually.holds(
          () -> {
            assertThat(podImages(namespace, "gateway")).containsExactly(next);
            assertThat(podImages(namespace, "compute")).containsExactly(next, next, next);
          });
      assertThat(running.isReady()).isTrue();
      assertThat(events(namespace)).contains("Normal RollingUpdate");
    }
  }

  private static List<String> podImages(String namespace, String component) {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabel("app.kubernetes.io/component", component)
        .list()
        .getItems()
        .stream()
        .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
        .toList();
  }

  /** Returns the events that the operator recorded for the Warehouse. */
  private static List<String> events(String namespace) {
    return client.events().v1().events().inNamespace(namespace).list().getItems().stream()
        .filter(event -> "weir.dev/operator".equals(event.getReportingController()))
        .filter(event -> "Warehouse".equals(event.getRegarding().getKind()))
        .map(event -> event.getType() + " " + event.getReason())
        .toList();
  }

  private static Deployment deployment(String namespace, String name) {
    return client.apps().deployments().inNamespace(namespace).withName(name).require();
  }

  private static Integer ready(String namespace, String name) {
    return deployment(namespace, name).getStatus().getReadyReplicas();
  }

  private static String image(String namespace, String name) {
    return deployment(namespace, name)
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst()
        .getImage();
  }

  @Test
  void shouldPruneObjectsThatAreNoLongerDesired() throws Exception {
    String namespace = controlPlane.namespace("prune");
    GoldenState.secretsOf("managed", namespace).forEach(secret -> client.resource(secret).create());
    try (RunningOperator running = operator(namespace)) {
      create("managed", namespace);
      awaitReconciled(namespace, "team");
      awaitQuiet(namespace);
      assertThat(versions(namespace)).containsKey("Ingress/team-web");

      new TestingWarehouse(client, namespace)
          .patch(Warehouse.class, "team", "{'spec':{'web':{'ingress':null}}}");

      Eventually.holds(() -> assertThat(versions(namespace)).doesNotContainKey("Ingress/team-web"));
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldLeaveNothingWhenTheWarehouseIsDeletedWithItsData() throws Exception {
    String namespace = controlPlane.namespace("deleted");
    GoldenState.secretsOf("managed", namespace).forEach(secret -> client.resource(secret).create());
    try (RunningOperator running = operator(namespace)) {
      create("managed", namespace);
      awaitReconciled(namespace, "team");
      awaitQuiet(namespace);

      client.resources(Warehouse.class).inNamespace(namespace).withName("team").delete();

      Eventually.holds(() -> assertThat(versions(namespace)).isEmpty());
      Eventually.holds(
          () ->
              assertThat(client.persistentVolumeClaims().inNamespace(namespace).list().getItems())
                  .isEmpty());
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldKeepVolumesAndTheirSecretsWhenTheDataIsRetained() throws Exception {
    String namespace = controlPlane.namespace("retained");
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitPods(namespace);
      Eventually.holds(
          () ->
              assertThat(client.persistentVolumeClaims().inNamespace(namespace).list().getItems())
                  .hasSize(3));
      String password = secret(namespace, "local-database").require().getData().get("password");
      Map<String, String> keys = secret(namespace, "local-connections").require().getData();

      client.resources(Warehouse.class).inNamespace(namespace).withName("local").delete();

      Eventually.holds(
          () ->
              assertThat(versions(namespace).keySet())
                  .containsExactlyInAnyOrder(
                      "Secret/local-admin",
                      "Secret/local-credentials-key",
                      "Secret/local-database",
                      "Secret/local-storage"));
      assertThat(client.persistentVolumeClaims().inNamespace(namespace).list().getItems())
          .hasSize(3)
          .allSatisfy(claim -> assertThat(claim.getMetadata().getDeletionTimestamp()).isNull())
          .allSatisfy(WarehouseDisksIT::assertNotPruned);
      assertThat(client.secrets().inNamespace(namespace).list().getItems())
          .hasSize(4)
          .allSatisfy(WarehouseDisksIT::assertNotPruned);

      // When the Warehouse is recreated
      create("development", namespace);
      awaitPods(namespace);

      // Then
      assertThat(secret(namespace, "local-database").require().getData().get("password"))
          .isEqualTo(password);
      assertThat(secret(namespace, "local-connections").require().getData()).isEqualTo(keys);
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldGenerateNoNewValueBesideExistingData() throws Exception {
    String namespace = controlPlane.namespace("lost");
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitPods(namespace);
      Map<String, Map<String, String>> lost = new TreeMap<>();
      for (String name : List.of("local-admin", "local-database")) {
        lost.put(name, secret(namespace, name).require().getData());
      }
      Map<String, String> keys = secret(namespace, "local-credentials-key").require().getData();

      // When
      lost.keySet().forEach(name -> secret(namespace, name).delete());
      secret(namespace, "local-credentials-key").delete();

      // Then
      Eventually.holds(
          () -> {
            Condition ready = condition(namespace, "local", "Ready");
            assertThat(ready.reason()).isEqualTo("SecretNotFound");
            assertThat(ready.message()).contains("data-local-meta-0", "data-local-database-0");
          });

      // When the user restores them, without the operator's labels
      lost.forEach(
          (name, data) ->
              client
                  .resource(
                      new SecretBuilder()
                          .withNewMetadata()
                          .withName(name)
                          .withNamespace(namespace)
                          .endMetadata()
                          .withData(data)
                          .build())
                  .serverSideApply());

      // Then
      awaitPods(namespace);
      lost.forEach(
          (name, data) -> assertThat(secret(namespace, name).require().getData()).isEqualTo(data));
      Eventually.holds(
          () ->
              assertThat(secret(namespace, "local-credentials-key").require().getData())
                  .isEqualTo(keys));
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldListAllMissingProductionRequirements() throws Exception {
    String namespace = controlPlane.namespace("lacking");
    try (RunningOperator running = operator(namespace)) {
      Warehouse lacking =
          Serialization.unmarshal(
              """
              apiVersion: weir.dev/v1alpha1
              kind: Warehouse
              metadata: { name: lake }
              spec:
                profile: Production
                storage: { managed: { replicas: 4 } }
                meta: { replicas: 3 }
                database: { managed: {} }
                redis: { managed: {} }
              """,
              Warehouse.class);
      client.resource(lacking).inNamespace(namespace).create();

      Eventually.holds(
          () -> {
            Condition accepted = condition(namespace, "lake", "Accepted");
            assertThat(accepted.status()).isEqualTo("False");
            assertThat(accepted.reason()).isEqualTo("InvalidSpec");
            assertThat(accepted.message().lines().toList())
                .hasSize(2)
                .allMatch(line -> line.contains("for example: "));
            assertThat(accepted.message())
                .contains("spec.database.managed:")
                .contains("spec.redis.managed:");
          });
      assertThat(versions(namespace)).isEmpty();
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldWaitForSecretsAndContinueOnceTheyExist() throws Exception {
    String namespace = controlPlane.namespace("secrets");
    try (RunningOperator running = operator(namespace)) {
      create("production", namespace);

      Eventually.holds(
          () -> {
            Condition resolved = condition(namespace, "lake", "ResolvedRefs");
            assertThat(resolved.status()).isEqualTo("False");
            assertThat(resolved.reason()).isEqualTo("SecretNotFound");
            assertThat(resolved.message())
                .contains("kubectl create secret generic lake-s3")
                .contains("kubectl create secret generic lake-postgres");
          });
      assertThat(versions(namespace)).isEmpty();

      GoldenState.secretsOf("production", namespace)
          .forEach(secret -> client.resource(secret).create());

      awaitReconciled(namespace, "lake");
      awaitQuiet(namespace);
      assertThat(condition(namespace, "lake", "ResolvedRefs").message())
          .doesNotContain("lake-s3", "lake-postgres");
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldNotTakeOverUnmanagedObjects() throws Exception {
    String namespace = controlPlane.namespace("foreign");
    ConfigMap foreign =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName("local-meta-group")
            .withNamespace(namespace)
            .endMetadata()
            .addToData("mine", "1")
            .build();
    client.resource(foreign).create();
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);

      Eventually.holds(
          () -> {
            Condition ready = condition(namespace, "local", "Ready");
            assertThat(ready.reason()).isEqualTo("ApplyFailed");
            assertThat(ready.message())
                .contains("local-meta-group")
                .contains("is not managed by this resource");
          });
      assertThat(
              client
                  .configMaps()
                  .inNamespace(namespace)
                  .withName("local-meta-group")
                  .get()
                  .getData())
          .isEqualTo(Map.of("mine", "1"));
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldRejectSmallerVolumesWithAHint() throws Exception {
    String namespace = controlPlane.namespace("disks");
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitPods(namespace);
      client
          .persistentVolumeClaims()
          .inNamespace(namespace)
          .withName("data-local-meta-0")
          .patch(MERGE, "{\"spec\":{\"volumeName\":\"bound\"}}");

      new TestingWarehouse(client, namespace).patchSpec("{'meta':{'size':'1Gi'}}");

      Eventually.holds(
          () -> {
            Condition accepted = condition(namespace, "local", "Accepted");
            assertThat(accepted.status()).isEqualTo("False");
            assertThat(accepted.message()).contains("spec.meta.size").contains("10Gi");
          });
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldNeverExposeASecret() throws Exception {
    String namespace = controlPlane.namespace("quiet");
    try (RunningOperator running = operator(namespace)) {
      create("development", namespace);
      awaitPods(namespace);
      List<String> secrets = new ArrayList<>();
      for (String name : List.of("local-admin", "local-parts", "local-storage", "local-database")) {
        Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
        secret
            .getData()
            .forEach(
                (key, value) -> {
                  String plain =
                      new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
                  if (plain.length() > 20) {
                    secrets.add(plain);
                    secrets.add(value);
                  }
                });
      }
      assertThat(secrets).hasSize(8);

      StringBuilder shown = new StringBuilder();
      for (Class<? extends HasMetadata> kind : KINDS) {
        for (HasMetadata object : client.resources(kind).inNamespace(namespace).list().getItems()) {
          HasMetadata visible =
              object instanceof Secret secret
                  ? new SecretBuilder(secret).withData(null).build()
                  : object;
          shown.append(Serialization.asYaml(visible));
        }
      }
      shown.append(Serialization.asYaml(read(namespace, "local")));

      assertThat(secrets).noneMatch(secret -> shown.indexOf(secret) >= 0);
      assertThat(running.isReady()).isTrue();
    }
  }
}
