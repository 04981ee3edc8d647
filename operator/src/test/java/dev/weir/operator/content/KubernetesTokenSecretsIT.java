package dev.weir.operator.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.apply.TokenSecrets;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.user.ServiceUserSpec;
import dev.weir.operator.runtime.TestingControlPlane;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the Secrets of service users on a real API server. */
class KubernetesTokenSecretsIT {
  private final KubernetesClient client = TestingControlPlane.shared().client();
  private final String namespace = TestingControlPlane.shared().namespace("tokens");
  private final TokenSecrets secrets = new KubernetesTokenSecrets(client);

  @AfterEach
  void deleteResources() {
    client.resources(ServiceUser.class).inNamespace(namespace).delete();
  }

  @Test
  void shouldCreateUpdateAndRecreateItsOwnSecret() {
    ServiceUser user = create("etl");
    assertThat(secrets.load(user)).isEmpty();

    secrets.store(user, Map.of("username", "etl", "token", "first"));
    secrets.store(user, Map.of("token", "second"));

    assertThat(secrets.load(user)).isEqualTo(Map.of("username", "etl", "token", "second"));
    assertThat(secret().require().hasOwnerReferenceFor(client.resource(user).require())).isTrue();
    assertForeign(create("rival"));
    secret().delete();
    secrets.store(user, Map.of("token", "third"));
    assertThat(secrets.load(user)).isEqualTo(Map.of("token", "third"));
  }

  @Test
  void shouldLeaveAForeignSecretUnchanged() {
    client
        .secrets()
        .inNamespace(namespace)
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("shared")
                .endMetadata()
                .addToStringData("token", "foreign")
                .build())
        .create();

    assertForeign(create("etl"));
  }

  private void assertForeign(ServiceUser user) {
    Secret before = secret().require();
    assertThatThrownBy(() -> secrets.load(user)).hasMessageContaining("does not belong");
    assertThatThrownBy(() -> secrets.store(user, Map.of("token", "other")))
        .hasMessageContaining("does not belong");
    assertThat(secret().require()).isEqualTo(before);
  }

  private Resource<Secret> secret() {
    return client.secrets().inNamespace(namespace).withName("shared");
  }

  private ServiceUser create(String name) {
    ServiceUser user = new ServiceUser();
    user.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace(namespace).build());
    user.setSpec(new ServiceUserSpec(new ObjectRef("local"), null, "shared", null));
    user.setMetadata(ContentPipeline.userMetadata(client.resource(user).create().getMetadata()));
    return user;
  }
}
