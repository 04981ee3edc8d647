package dev.weir.operator.admission;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.config.WebhookConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;

/**
 * The admission webhook of an operator replica. Runs the server and checks every minute whether the
 * certificate is due for renewal or another replica has renewed it. Every replica serves requests,
 * not only the leader. Cannot be restarted.
 */
public final class AdmissionWebhook implements AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofSeconds(2);

  private final WebhookSecret secret;
  private final WebhookRegistration registration;
  private final Set<String> hosts;
  private final Duration period;
  private final InstantSource clock;
  private final AdmissionReviewer reviewer;
  private final AdmissionServer server;
  private final PeriodicTask refresher =
      PeriodicTask.paced("webhook-certificate", RETRY, this::refreshCertificate);

  /**
   * Binds the port.
   *
   * @param namespace the operator's namespace
   * @param client closed by the caller after this webhook
   * @param reviewer closed by this webhook
   * @throws dev.weir.contracts.error.WeirException PORT_IN_USE
   */
  public AdmissionWebhook(
      WebhookConfig config,
      String namespace,
      KubernetesClient client,
      AdmissionReviewer reviewer,
      InstantSource clock) {
    this(config, namespace, client, reviewer, clock, CHECK_INTERVAL);
  }

  /**
   * @param period the interval between certificate renewal checks
   */
  AdmissionWebhook(
      WebhookConfig config,
      String namespace,
      KubernetesClient client,
      AdmissionReviewer reviewer,
      InstantSource clock,
      Duration period) {
    this.clock = clock;
    this.period = period;
    this.hosts = hosts(config, namespace);
    this.secret = new WebhookSecret(client, namespace);
    this.registration = new WebhookRegistration(client, namespace, config.url());
    this.reviewer = reviewer;
    this.server =
        new AdmissionServer(new InetSocketAddress(config.host(), config.port()), reviewer);
  }

  private static Set<String> hosts(WebhookConfig config, String namespace) {
    if (config.url() != null) {
      return Set.of(normalizeHost(config.url().getHost()));
    }
    String service = Labels.OPERATOR + "." + namespace + ".svc";
    return Set.of(service, service + ".cluster.local");
  }

  /**
   * Normalizes a host to the form used in certificates, in which IP addresses are fully expanded.
   */
  private static String normalizeHost(String host) {
    String plain = host.replaceAll("[\\[\\]]", "");
    return WebhookKeys.isAddress(plain) ? InetAddress.ofLiteral(plain).getHostAddress() : plain;
  }

  /** Starts serving as soon as a certificate is available. Does not block. */
  public void start() {
    refresher.startNow();
  }

  private Duration refreshCertificate() {
    WebhookKeys keys = secret.ensure(hosts, clock.instant());
    // Publish the CA bundle before serving the certificate, so that the API server already trusts
    // it.
    registration.publish(keys);
    server.use(keys.serving(), keys.path());
    return period;
  }

  /** Stops the webhook. The API server then admits resources without validating them. */
  @Override
  public void close() {
    refresher.close();
    server.close();
    reviewer.close();
  }
}
