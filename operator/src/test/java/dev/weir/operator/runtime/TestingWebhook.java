package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.testing.TestingPorts;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.config.WebhookConfig;
import dev.weir.operator.install.InstallManifest;
import dev.weir.operator.install.InstallSettings;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.util.Set;

/**
 * A ValidatingWebhookConfiguration for one namespace that points at an operator on loopback instead
 * of its Service. It is cluster-scoped, so it is deleted on close.
 */
public final class TestingWebhook implements AutoCloseable {
  private final KubernetesClient client;
  private final String namespace;
  private final WebhookConfig config;
  private final ValidatingWebhookConfiguration configuration;

  /**
   * Creates the configuration with a free loopback port. An operator must still publish the CA
   * bundle.
   */
  public TestingWebhook(KubernetesClient client, String namespace) throws IOException {
    this(client, namespace, Set.of(namespace));
  }

  TestingWebhook(KubernetesClient client, String namespace, Set<String> watched)
      throws IOException {
    this.client = client;
    this.namespace = namespace;
    int port = TestingPorts.findFree();
    config = new WebhookConfig("127.0.0.1", port, URI.create("https://127.0.0.1:" + port));
    ValidatingWebhookConfiguration shipped =
        InstallManifest.of(
                new InstallSettings(
                    namespace, "o:1", "w", "1", null, null, null, null, null, null, watched, 1,
                    true))
            .stream()
            .filter(ValidatingWebhookConfiguration.class::isInstance)
            .map(ValidatingWebhookConfiguration.class::cast)
            .findFirst()
            .orElseThrow();
    shipped
        .getWebhooks()
        .forEach(
            hook ->
                hook.setClientConfig(
                    new WebhookClientConfigBuilder().withUrl(config.url().toString()).build()));
    configuration = client.resource(shipped).create();
  }

  /** Returns the webhook configuration for the operator in that namespace. */
  public WebhookConfig config() {
    return config;
  }

  /** Returns the stored configuration. */
  public ValidatingWebhookConfiguration stored() {
    return client.resource(configuration).require();
  }

  /** Waits until the API server successfully calls the webhook. */
  public void awaitActive() throws Exception {
    Warehouse lacking =
        Serialization.unmarshal(
            """
            apiVersion: weir.dev/v1alpha1
            kind: Warehouse
            metadata: { name: probe }
            spec:
              profile: Production
              storage: { managed: { replicas: 4 } }
              meta: { replicas: 3 }
              database: { managed: {} }
              redis: { managed: {} }
            """,
            Warehouse.class);
    Eventually.holds(
        () ->
            assertThatThrownBy(
                    () -> client.resource(lacking).inNamespace(namespace).dryRun().create())
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("denied the request"));
  }

  @Override
  public void close() {
    client.resource(configuration).delete();
  }
}
