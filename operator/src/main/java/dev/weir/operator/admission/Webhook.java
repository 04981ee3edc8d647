package dev.weir.operator.admission;

import dev.weir.operator.apply.Labels;
import dev.weir.operator.config.WebhookConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admission webhook of an operator replica. Runs the server and checks every minute whether the
 * certificate is due for renewal or another replica has renewed it. Every replica serves requests,
 * not only the leader. Cannot be restarted.
 */
public final class Webhook implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);

  private final WebhookSecret secret;
  private final WebhookAnnouncement announcement;
  private final Set<String> hosts;
  private final Duration period;
  private final InstantSource clock;
  private final Admission admission;
  private final AdmissionDoor door;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("webhook-certificate").daemon().factory());

  /**
   * Binds the port.
   *
   * @param namespace the operator's namespace
   * @param client closed by the caller after this webhook
   * @param admission closed by this webhook
   * @throws dev.weir.contracts.error.WeirException PORT_IN_USE
   */
  public Webhook(
      WebhookConfig config,
      String namespace,
      KubernetesClient client,
      Admission admission,
      InstantSource clock) {
    this(config, namespace, client, admission, clock, LOOK);
  }

  /**
   * @param period the interval between certificate renewal checks
   */
  Webhook(
      WebhookConfig config,
      String namespace,
      KubernetesClient client,
      Admission admission,
      InstantSource clock,
      Duration period) {
    this.clock = clock;
    this.period = period;
    this.hosts = hosts(config, namespace);
    this.secret = new WebhookSecret(client, namespace);
    this.announcement = new WebhookAnnouncement(client, namespace, config.url());
    this.admission = admission;
    this.door = new AdmissionDoor(new InetSocketAddress(config.host(), config.port()), admission);
  }

  private static Set<String> hosts(WebhookConfig config, String namespace) {
    if (config.url() != null) {
      return Set.of(written(config.url().getHost()));
    }
    String service = Labels.OPERATOR + "." + namespace + ".svc";
    return Set.of(service, service + ".cluster.local");
  }

  /**
   * Normalizes a host to the form used in certificates, in which IP addresses are fully expanded.
   */
  private static String written(String host) {
    String plain = host.replaceAll("[\\[\\]]", "");
    return WebhookKeys.isAddress(plain) ? InetAddress.ofLiteral(plain).getHostAddress() : plain;
  }

  /** Starts serving as soon as a certificate is available. Does not block. */
  public void start() {
    timer.execute(this::look);
  }

  private void look() {
    Duration next = RETRY;
    try {
      WebhookKeys keys = secret.agree(hosts, clock.instant());
      // Publish the CA bundle before serving the certificate, so that the API server already trusts
      // it.
      announcement.announce(keys);
      door.use(keys.serving(), keys.path());
      next = period;
    } catch (RuntimeException e) {
      LOG.warn("cannot set up the webhook certificate, retrying error={}", e.toString());
    }
    if (!timer.isShutdown()) {
      var unused = timer.schedule(this::look, next.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Stops the webhook. The API server then admits resources without validating them. */
  @Override
  public void close() {
    timer.shutdownNow();
    door.close();
    admission.close();
  }
}
