package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.SecretRestarts;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that pods are restarted when a generated Secret that they use is replaced, and only then.
 */
class ReplacedSecretsIT {
  private static final String COMPUTE = "default-compute";

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();

  private String namespace;
  private TestingWeb web;
  private RunningOperator operator;

  @BeforeEach
  void start() throws Exception {
    namespace = controlPlane.namespace("secrets");
    web = new TestingWeb();
    operator = new RunningOperator(controlPlane, namespace, TestingAddresses.ofWeb(web.address()));
    TestingResources.createWarehouse(client, "development", namespace);
    TestingResources.createCluster(client, "replicas", namespace);
    Eventually.holds(
        () -> {
          Deployment compute =
              client.apps().deployments().inNamespace(namespace).withName(COMPUTE).get();
          assertThat(compute).isNotNull();
          assertThat(compute.getMetadata().getAnnotations())
              .containsKeys("secret.weir.dev/local-parts", "secret.weir.dev/local-storage");
          assertThat(client.apps().deployments().inNamespace(namespace).list().getItems())
              .hasSize(3);
        });
    assertThat(revisions()).isEmpty();
  }

  @AfterEach
  void stop() {
    operator.close();
    web.close();
  }

  @Test
  @Tag("long")
  void shouldRollComputeWhenItsWarehouseIsDeletedAndAppliedAgain() throws Exception {
    // Given
    client.resources(Warehouse.class).inNamespace(namespace).withName("local").delete();
    Eventually.holds(
        () -> {
          assertThat(secret("local-parts").get()).isNull();
          assertThat(client.apps().statefulSets().inNamespace(namespace).list().getItems())
              .isEmpty();
          assertThat(client.apps().deployments().inNamespace(namespace).list().getItems())
              .hasSize(1);
        });

    // When
    TestingResources.createWarehouse(client, "development", namespace);

    // Then
    Eventually.holds(() -> assertThat(revisions()).containsOnlyKeys(COMPUTE));

    // When another operator reconciles everything again
    Map<String, String> before = revisions();
    operator.close();
    operator = new RunningOperator(controlPlane, namespace, TestingAddresses.ofWeb(web.address()));
    Eventually.holds(() -> assertThat(operator.succeeded("ComputeCluster")).isPositive());

    // Then
    assertThat(revisions()).isEqualTo(before);
  }

  @Test
  void shouldRollEveryHolderOfASecretThatIsDeletedOrEmptied() throws Exception {
    secret("local-parts").delete();
    Eventually.holds(
        () ->
            assertThat(revisions())
                .containsOnlyKeys(COMPUTE, "local-meta", "local-gateway", "local-web"));
    String compute = revisions().get(COMPUTE);

    secret("local-storage").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\": null}");
    Eventually.holds(
        () -> {
          assertThat(revisions()).containsKey("local-storage").doesNotContainKey("local-database");
          assertThat(revisions().get(COMPUTE)).isNotEqualTo(compute);
        });
    assertThat(secret("local-storage").require().getData()).containsKey("secret-access-key");
  }

  private Resource<Secret> secret(String name) {
    return client.secrets().inNamespace(namespace).withName(name);
  }

  /** Returns the workloads that were restarted for a Secret, each with its revision annotation. */
  private Map<String, String> revisions() {
    Map<String, String> revisions = new TreeMap<>();
    client
        .apps()
        .deployments()
        .inNamespace(namespace)
        .list()
        .getItems()
        .forEach(one -> add(revisions, one.getMetadata().getName(), one.getSpec().getTemplate()));
    client
        .apps()
        .statefulSets()
        .inNamespace(namespace)
        .list()
        .getItems()
        .forEach(one -> add(revisions, one.getMetadata().getName(), one.getSpec().getTemplate()));
    return revisions;
  }

  private static void add(Map<String, String> revisions, String name, PodTemplateSpec template) {
    String revision = template.getMetadata().getAnnotations().get(SecretRestarts.REVISION);
    if (revision != null) {
      revisions.put(name, revision);
    }
  }
}
