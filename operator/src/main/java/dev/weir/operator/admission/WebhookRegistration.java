package dev.weir.operator.admission;

import dev.weir.operator.apply.Labels;
import dev.weir.operator.install.WebhookObjects;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the webhook's CA bundle and secret path in its ValidatingWebhookConfiguration. The
 * rules and all other fields come from the Helm chart or install manifest and are left unchanged.
 * Thread-safe.
 */
final class WebhookRegistration {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookRegistration.class);
  private static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(Labels.OPERATOR)
          .withForce(true)
          .build();

  private final KubernetesClient client;
  private final String namespace;
  private final @Nullable URI url;

  /**
   * @param namespace the operator's namespace, which is part of the configuration's name
   * @param url the URL at which the API server reaches the webhook; null to use the operator's
   *     Service
   */
  WebhookRegistration(KubernetesClient client, String namespace, @Nullable URI url) {
    this.client = client;
    this.namespace = namespace;
    this.url = url;
  }

  /**
   * Patches the configuration if it differs. Only logs a warning if the configuration does not
   * exist, since the webhook is then never called.
   */
  void publish(WebhookKeys keys) {
    String name = WebhookObjects.configuration(namespace);
    ValidatingWebhookConfiguration stored =
        client.admissionRegistration().v1().validatingWebhookConfigurations().withName(name).get();
    if (stored == null) {
      LOG.warn(
          "ValidatingWebhookConfiguration not found, resources are not validated on apply "
              + "name={}",
          name);
      return;
    }
    WebhookClientConfig desired = desired(keys);
    if (stored.getWebhooks().stream().allMatch(hook -> matches(hook.getClientConfig(), desired))) {
      return;
    }
    ValidatingWebhookConfiguration patch =
        new ValidatingWebhookConfigurationBuilder()
            .withNewMetadata()
            .withName(name)
            .endMetadata()
            .withWebhooks(
                stored.getWebhooks().stream()
                    .map(ValidatingWebhook::getName)
                    .map(
                        hook ->
                            new ValidatingWebhookBuilder()
                                .withName(hook)
                                .withClientConfig(desired)
                                .build())
                    .toList())
            .build();
    var unused = client.resource(patch).patch(APPLY, patch);
    LOG.info("webhook configuration updated configuration={}", name);
  }

  private WebhookClientConfig desired(WebhookKeys keys) {
    WebhookClientConfigBuilder desired =
        new WebhookClientConfigBuilder().withCaBundle(keys.bundle());
    return url == null
        ? desired
            .withNewService()
            .withName(Labels.OPERATOR)
            .withNamespace(namespace)
            .withPath(keys.path())
            .endService()
            .build()
        : desired.withUrl(url.resolve(keys.path()).toString()).build();
  }

  private static boolean matches(WebhookClientConfig stored, WebhookClientConfig desired) {
    boolean sameBundle = desired.getCaBundle().equals(stored.getCaBundle());
    return desired.getUrl() != null
        ? sameBundle && desired.getUrl().equals(stored.getUrl())
        : sameBundle
            && stored.getService() != null
            && desired.getService().getPath().equals(stored.getService().getPath());
  }
}
