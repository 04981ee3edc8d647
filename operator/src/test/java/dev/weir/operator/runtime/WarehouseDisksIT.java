package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.condition.Condition;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.ComponentAddresses;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests a Warehouse's volumes across spec changes, on a real API server with real controllers. */
class WarehouseDisksIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String SYNC_OPTIONS = "argocd.argoproj.io/sync-options";

  /** An expandable storage class, a volume of that class, and a Warehouse whose meta uses it. */
  private static final List<String> GROWING =
      List.of(
          """
          apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: { name: NAME }
          provisioner: example.com/by-hand
          allowVolumeExpansion: true
          """,
          """
          apiVersion: v1
          kind: PersistentVolume
          metadata: { name: NAME }
          spec:
            storageClassName: NAME
            accessModes: [ReadWriteOnce]
            capacity: { storage: 10Gi }
            hostPath: { path: /nowhere }
          """,
          """
          apiVersion: weir.dev/v1alpha1
          kind: Warehouse
          metadata: { name: local, namespace: NAME }
          spec: { meta: { storageClassName: NAME } }
          """);

  private static TestingControlPlane controlPlane;
  private static KubernetesClient client;

  @BeforeAll
  static void start() {
    controlPlane = TestingControlPlane.shared();
    client = controlPlane.client();
  }

  /** Asserts that Argo CD does not prune the object, whichever tracking label it uses. */
  static void assertNotPruned(HasMetadata object) {
    assertThat(object.getMetadata().getAnnotations())
        .containsEntry(SYNC_OPTIONS, "Prune=false,Delete=false");
  }

  private static void patch(String namespace, String change) {
    client.resources(Warehouse.class).inNamespace(namespace).withName("local").patch(MERGE, change);
  }

  private static Resource<PersistentVolumeClaim> claim(String namespace, String name) {
    return client.persistentVolumeClaims().inNamespace(namespace).withName(name);
  }

  private static Resource<StatefulSet> set(String namespace, String name) {
    return client.apps().statefulSets().inNamespace(namespace).withName(name);
  }

  /** {@code deletionPolicy} applies only when the Warehouse itself is deleted. */
  @Test
  void shouldRetainTheVolumeOfADatabaseThatIsNoLongerUsed() throws Exception {
    String namespace = controlPlane.namespace("replaced");
    Resource<PersistentVolumeClaim> disk = claim(namespace, "data-local-database-0");
    try (RunningOperator running =
        new RunningOperator(controlPlane, namespace, ComponentAddresses.inCluster())) {
      TestingResources.createWarehouse(client, "development", namespace);
      patch(namespace, "{\"spec\":{\"deletionPolicy\":\"Delete\"}}");
      // The claim is owned by its StatefulSet and would be deleted with it.
      Eventually.holds(
          () -> assertThat(disk.require().getMetadata().getOwnerReferences()).isNotEmpty());

      patch(
          namespace,
          """
          {"spec":{"database":{"managed":null,"external":{"url":"jdbc:postgresql://p/weir"}}}}""");

      Eventually.holds(() -> assertThat(set(namespace, "local-database").get()).isNull());
      assertThat(disk.require().getMetadata().getDeletionTimestamp()).isNull();
      assertThat(disk.require().getMetadata().getOwnerReferences()).isEmpty();
      assertThat(running.isReady()).isTrue();
    }
  }

  @Test
  void shouldExpandVolumesOfAnEarlierVersionWithoutRestartingPods() throws Exception {
    // Given a meta pod with a bound volume
    String namespace = controlPlane.namespace("growing");
    GROWING.forEach(text -> client.resource(text.replace("NAME", namespace)).create());
    Resource<PersistentVolumeClaim> disk = claim(namespace, "data-local-meta-0");
    try (RunningOperator running =
        new RunningOperator(controlPlane, namespace, ComponentAddresses.inCluster())) {
      Eventually.holds(() -> assertThat(disk.require().getStatus().getPhase()).isEqualTo("Bound"));
      String pod = pod(namespace);
      patch(namespace, "{\"metadata\":{\"annotations\":{\"weir.dev/paused\":\"true\"}}}");
      Eventually.holds(() -> assertThat(reasons(namespace)).contains("Paused"));
      createLegacyStatefulSet(namespace);

      // When
      patch(
          namespace,
          """
          {"metadata":{"annotations":{"weir.dev/paused":null}},"spec":{"meta":{"size":"12Gi"}}}""");

      // Then the claim and the claim template are larger, and the pod is unchanged
      Eventually.holds(
          () -> {
            StatefulSet set = set(namespace, "local-meta").require();
            assertThat(set.getSpec().getVolumeClaimTemplates())
                .allSatisfy(WarehouseDisksIT::assertExpandedAndRetained);
            assertThat(set.getStatus().getReplicas()).isEqualTo(1);
          });
      assertExpandedAndRetained(disk.require());
      assertThat(pod(namespace)).isEqualTo(pod);
      assertThat(running.isReady()).isTrue();
    }
  }

  private static List<String> reasons(String namespace) {
    Warehouse warehouse =
        client.resources(Warehouse.class).inNamespace(namespace).withName("local").require();
    return Objects.requireNonNull(warehouse.getStatus()).conditions().stream()
        .map(Condition::reason)
        .toList();
  }

  private static String pod(String namespace) {
    return client
        .pods()
        .inNamespace(namespace)
        .withName("local-meta-0")
        .require()
        .getMetadata()
        .getUid();
  }

  /** Creates a StatefulSet with the claim template of an earlier version. */
  private static void createLegacyStatefulSet(String namespace) throws Exception {
    Resource<StatefulSet> resource = set(namespace, "local-meta");
    StatefulSet set = resource.require();
    resource.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    Eventually.holds(() -> assertThat(resource.get()).isNull());
    set.getMetadata().setResourceVersion(null);
    set.getMetadata().setUid(null);
    set.getSpec().getVolumeClaimTemplates().getFirst().getMetadata().setAnnotations(null);
    client.resource(set).create();
    claim(namespace, "data-local-meta-0")
        .patch(MERGE, "{\"metadata\":{\"annotations\":{\"" + SYNC_OPTIONS + "\":null}}}");
  }

  private static void assertExpandedAndRetained(PersistentVolumeClaim claim) {
    assertThat(claim.getSpec().getResources().getRequests().get("storage")).hasToString("12Gi");
    assertNotPruned(claim);
  }
}
