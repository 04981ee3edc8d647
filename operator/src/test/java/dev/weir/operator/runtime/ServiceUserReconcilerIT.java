package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.crds.user.ServiceUser;
import dev.weir.operator.apply.Labels;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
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

      // A status write that only removes a field must not be skipped.
      ObjectNode stale =
          client.getKubernetesSerialization().convertValue(user.require(), ObjectNode.class);
      stale.putObject("metadata").put("name", "etl");
      stale.remove("spec");
      stale.withObject("/status/token").put("overlapEndTime", "2020-01-01T00:00:00Z");
      user.subresource("status")
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.SERVER_SIDE_APPLY)
                  .withFieldManager(Labels.OPERATOR)
                  .build(),
              stale.toString());
      Eventually.holds(
          () -> assertThat(user.require().getStatus().token().overlapEndTime()).isNull());

      user.delete();

      Eventually.holds(() -> assertThat(user.get()).isNull());
      assertThat(web.writes()).contains("DELETE " + PATH);
    }
  }
}
