package dev.weir.operator.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.notebook.Notebook;
import dev.weir.operator.metrics.OperatorMetrics;
import dev.weir.operator.runtime.Eventually;
import dev.weir.operator.runtime.TestingControlPlane;
import dev.weir.operator.runtime.TestingWebhook;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.prometheus.client.CollectorRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * Tests the rotation and sharing of webhook certificates while a real API server calls the webhook.
 */
class WebhookRotationIT {
  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Duration API_SERVER_WAITS = Duration.ofSeconds(5);
  private static final Set<String> HOSTS = Set.of("127.0.0.1");

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private final String namespace = controlPlane.namespace("rotation");

  private WebhookKeys stored() {
    return WebhookKeys.read(
            client
                .secrets()
                .inNamespace(namespace)
                .withName(WebhookSecret.NAME)
                .require()
                .getData())
        .orElseThrow();
  }

  /**
   * Returns whether the API server bypassed the webhook for a reason other than a timeout on a slow
   * host.
   */
  private boolean isBypassed() {
    long begun = System.nanoTime();
    return !isDenied() && System.nanoTime() - begun < API_SERVER_WAITS.toNanos();
  }

  /** Returns whether the API server called the webhook and got its denial. */
  private boolean isDenied() {
    Notebook notebook =
        Serialization.unmarshal(
            """
            apiVersion: weir.dev/v1alpha1
            kind: Notebook
            metadata: { name: n }
            spec: { warehouseRef: { name: w }, title: T, cells: [{ name: a, type: Text, text: hello }] }
            """,
            Notebook.class);
    try {
      var unused = client.resource(notebook).inNamespace(namespace).dryRun().create();
      return false;
    } catch (KubernetesClientException e) {
      return e.getMessage().contains("denied the request: no");
    }
  }

  @Test
  void shouldRotateTheCaAndCertificateWithoutInterruption() throws Exception {
    // Given a CA that is close to rotation, and a serving certificate that it signed earlier
    Instant now = Instant.now();
    WebhookSecret secret = new WebhookSecret(client, namespace);
    secret.ensure(HOSTS, now.minus(Duration.ofDays(500)));
    AtomicReference<Instant> clock = new AtomicReference<>(now.minus(Duration.ofDays(70)));
    AtomicBoolean enough = new AtomicBoolean();
    AtomicInteger requested = new AtomicInteger();
    AtomicInteger passed = new AtomicInteger();
    AdmissionReviewer admission =
        new AdmissionReviewer(
            request -> Verdict.refused("no"),
            new OperatorMetrics(new CollectorRegistry()),
            Duration.ofSeconds(4));
    try (TestingWebhook api = new TestingWebhook(client, namespace);
        AdmissionWebhook webhook =
            new AdmissionWebhook(api.config(), namespace, client, admission, clock::get, PERIOD)) {
      webhook.start();
      Eventually.holds(() -> assertThat(isDenied()).isTrue());
      WebhookKeys first = stored();
      Thread requesting =
          Thread.ofPlatform()
              .start(
                  () -> {
                    while (!enough.get()) {
                      passed.addAndGet(isBypassed() ? 1 : 0);
                      requested.incrementAndGet();
                    }
                  });
      try {
        // When the CA is due for rotation
        clock.set(now.minus(Duration.ofMinutes(20)));
        Eventually.holds(() -> assertThat(stored().bundle()).isNotEqualTo(first.bundle()));
        WebhookKeys second = stored();
        Eventually.holds(
            () ->
                assertThat(api.stored().getWebhooks().getFirst().getClientConfig().getCaBundle())
                    .isEqualTo(second.bundle()));

        // Then the old CA is still trusted, and its certificate is still served
        assertThat(second.trust().former())
            .containsExactly(first.trust().ca().self().certificate());
        assertThat(second.serving()).isEqualTo(first.serving());

        // When the new CA has propagated
        clock.set(now);
        Eventually.holds(() -> assertThat(stored().serving()).isNotEqualTo(first.serving()));

        // Then the new CA signs the certificate, and no call failed
        assertThat(stored().bundle()).isEqualTo(second.bundle());
        stored()
            .serving()
            .certificate()
            .verify(second.trust().ca().self().certificate().getPublicKey());
        int before = requested.get();
        Thread.sleep(PERIOD.multipliedBy(2));
        Eventually.holds(() -> assertThat(requested.get()).isGreaterThan(before + 2));
      } finally {
        enough.set(true);
        requesting.join();
      }
      assertThat(passed).hasValue(0);
    }
  }

  @Test
  void shouldShareKeysWithOtherOperators() throws Exception {
    // When several operators start concurrently
    List<Callable<WebhookKeys>> operators = new ArrayList<>();
    Instant now = Instant.now();
    for (int i = 0; i < 6; i++) {
      operators.add(() -> new WebhookSecret(client, namespace).ensure(HOSTS, now));
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<WebhookKeys> fresh = results(threads.invokeAll(operators));

      // Then
      assertThat(fresh).extracting(WebhookKeys::toData).containsOnly(stored().toData());

      // When the Secret is corrupted and the operators renew it concurrently
      client
          .resource(
              new SecretBuilder(
                      client
                          .secrets()
                          .inNamespace(namespace)
                          .withName(WebhookSecret.NAME)
                          .require())
                  .withData(Map.of("path", Base64.getEncoder().encodeToString(bytes("x"))))
                  .build())
          .update();
      List<WebhookKeys> renewed = results(threads.invokeAll(operators));

      // Then
      assertThat(renewed).extracting(WebhookKeys::toData).containsOnly(stored().toData());
      assertThat(renewed.getFirst().path()).isNotEqualTo(fresh.getFirst().path());
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static List<WebhookKeys> results(List<Future<WebhookKeys>> futures) throws Exception {
    List<WebhookKeys> results = new ArrayList<>();
    for (Future<WebhookKeys> future : futures) {
      results.add(future.get());
    }
    return results;
  }
}
