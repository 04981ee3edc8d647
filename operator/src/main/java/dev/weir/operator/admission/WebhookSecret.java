package dev.weir.operator.admission;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.install.WebhookObjects;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Secret through which operator replicas share the webhook's keys. Thread-safe. */
final class WebhookSecret {
  static final String NAME = WebhookObjects.SECRET;

  private static final Logger LOG = LoggerFactory.getLogger(WebhookSecret.class);

  /** Retries a write that conflicts with another replica. */
  private static final RetryPolicy<Object> CONFLICTS =
      Retries.whileFalseOrEmpty().withMaxAttempts(10).build();

  private final KubernetesClient client;
  private final String namespace;

  WebhookSecret(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * Returns the shared keys, creating or renewing them if necessary. Malformed Secret data is
   * replaced.
   *
   * @param hosts the DNS names and IP addresses of the webhook
   */
  WebhookKeys ensure(Set<String> hosts, Instant now) {
    return Retries.get(CONFLICTS, () -> tryEnsure(hosts, now))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.COMMIT_CONFLICT,
                    "cannot update Secret \"" + NAME + "\": it keeps being modified concurrently",
                    "check which other client writes the Secret; the operator will retry"));
  }

  private Optional<WebhookKeys> tryEnsure(Set<String> hosts, Instant now) {
    Secret stored = client.secrets().inNamespace(namespace).withName(NAME).get();
    Optional<WebhookKeys> current =
        stored == null ? Optional.empty() : WebhookKeys.read(stored.getData());
    WebhookKeys desired =
        current
            .map(keys -> keys.renewed(hosts, now))
            .orElseGet(() -> WebhookKeys.generate(hosts, now));
    boolean unchanged = current.isPresent() && current.get() == desired;
    return unchanged || write(stored, desired) ? Optional.of(desired) : Optional.empty();
  }

  /** Writes the Secret. Returns false on a conflict with another writer. */
  private boolean write(@Nullable Secret stored, WebhookKeys desired) {
    try {
      if (stored == null) {
        Secret fresh =
            new SecretBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(namespace)
                .withLabels(Map.of("app.kubernetes.io/name", Labels.OPERATOR))
                .endMetadata()
                .withType("Opaque")
                .withData(desired.toData())
                .build();
        var unused = client.resource(fresh).create();
      } else {
        // Keeps the resourceVersion that was read, for optimistic locking.
        Secret changed = new SecretBuilder(stored).withData(desired.toData()).build();
        var unused = client.resource(changed).update();
      }
      LOG.info("webhook certificate written secret={} until={}", NAME, expiry(desired));
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return false;
      }
      throw e;
    }
  }

  private static Instant expiry(WebhookKeys keys) {
    return keys.serving().certificate().getNotAfter().toInstant();
  }
}
