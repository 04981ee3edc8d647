package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.crds.user.ServiceUser;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;

/** Tests a ServiceUser in an operator on a real API server, with a fake web server. */
class ServiceUserReconcilerIT {
  private static final String PATH = "/api/v1/service-users/etl";

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private final String namespace = controlPlane.namespace("service-user");

  @Test
  void shouldStoreTheTokenAndDisableTheUserOnDeletion() throws Exception {
    var user = client.resources(ServiceUser.class).inNamespace(namespace).withName("etl");
    var secret = client.secrets().inNamespace(namespace).withName("etl-token");
    try (TestingWeb web = new TestingWeb();
        var _ =
            new RunningOperator(controlPlane, namespace, TestingAddresses.ofWeb(web.address()));
        var _ = new TestingKubelet(client, namespace)) {
      web.set(PATH + "/tokens", "", "token", TextNode.valueOf("weir_issued"));
      TestingResources.createWarehouse(client, "development", namespace);
      web.acceptAdminToken(client, namespace);

      client
          .resource(
              """
              apiVersion: weir.dev/v1alpha1
              kind: ServiceUser
              metadata: { name: etl }
              spec: { warehouseRef: { name: local } }
              """)
          .inNamespace(namespace)
          .create();

      Eventually.holds(
          () -> assertThat(user.require().getStatus()).isNotNull().asString().contains("id=first"));
      assertThat(user.require().getStatus().toString()).doesNotContain("weir_issued");
      assertThat(secret.require().getData().get("token"))
          .asBase64Decoded()
          .asString()
          .isEqualTo("weir_issued");
      assertThat(secret.require().hasOwnerReferenceFor(user.require())).isTrue();

      user.delete();

      Eventually.holds(() -> assertThat(user.get()).isNull());
      assertThat(web.writes()).contains("DELETE " + PATH);
    }
  }
}
