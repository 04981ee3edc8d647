package dev.weir.operator.rotation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.security.Rotation;
import dev.weir.crds.warehouse.security.Rotation.Credential;
import dev.weir.crds.warehouse.security.RotationStatus;
import dev.weir.crds.warehouse.security.RotationStatus.Phase;
import dev.weir.operator.apply.FailureMessages;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.membership.MetaGroupClient;
import dev.weir.operator.membership.MetaMemberStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotates the generated credentials of Warehouses, one step per reconcile. Thread-safe.
 *
 * <p>A new value is added first, and the old one is revoked only after every pod has reported the
 * new one. A rotation that has started always finishes, even if its request is changed or removed.
 */
public final class CredentialRotator {
  /** The Secret annotation with the ID of the last request that was started on it. */
  public static final String REQUEST = "weir.dev/rotation";

  /** The Secret annotation that is copied to the pod template of its server, to restart it. */
  public static final String RESTART = "weir.dev/rotation-restart";

  private static final Logger LOG = LoggerFactory.getLogger(CredentialRotator.class);

  /** The wait between steps. It outlasts the credential caches of the pods and the operator. */
  private static final Duration GRACE = Duration.ofSeconds(20);

  private static final int PODS_NAMED_MAX = 5;

  private final KubernetesClient client;
  private final ComponentAddresses addresses;
  private final MetaGroupClient group;
  private final InstantSource clock;
  private final PodCredentials pods;

  /** Uses {@code client}, which the caller closes. */
  public CredentialRotator(
      KubernetesClient client, ComponentAddresses addresses, InstantSource clock) {
    this.client = client;
    this.addresses = addresses;
    this.group = new MetaGroupClient(addresses);
    this.clock = clock;
    this.pods = new PodCredentials(client, addresses);
  }

  /** Returns whether a rotation needs further reconciles, which no watch triggers. */
  public static boolean isActive(@Nullable RotationStatus status) {
    return status != null && status.phase() == Phase.ROTATING;
  }

  /**
   * Takes the next step and returns the status, or null if no rotation was ever requested. A
   * failure is reported in the status, and the step is repeated by the next call.
   *
   * @param generated the Warehouse's generated Secrets, possibly from a cache
   * @param credentials the operator's credentials, if they exist yet
   * @param statuses the statuses of the meta pods
   */
  public @Nullable RotationStatus advance(
      Warehouse warehouse,
      List<Secret> generated,
      ObservedObjects observed,
      Optional<ComponentCredentials> credentials,
      Map<Integer, MetaMemberStatus> statuses) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    Rotation request = warehouse.getSpec().rotation();
    RotationStatus stored = warehouse.getStatus() == null ? null : warehouse.getStatus().rotation();
    List<RotatingSecret> cached =
        generated.stream().flatMap(secret -> classify(names, secret).stream()).toList();
    boolean reported = request == null || (stored != null && stored.id().equals(request.id()));
    if (reported
        && !isActive(stored)
        && cached.stream().noneMatch(secret -> secret.isInProgress() || secret.isDue(request))) {
      return stored;
    }
    String id = request != null ? request.id() : stored == null ? "" : stored.id();
    RotationSteps steps =
        new RotationSteps(
            client,
            addresses,
            names,
            observed,
            call ->
                group.call(
                    names,
                    credentials.orElseThrow(CredentialRotator::noCredentials),
                    statuses,
                    call));
    try {
      // Read past the cache: repeating a step with stale values would revoke the new ones.
      List<RotatingSecret> secrets =
          cached.stream()
              .map(
                  secret ->
                      new RotatingSecret(secret.kind(), client.resource(secret.secret()).require()))
              .toList();
      return step(steps, secrets, request)
          .map(message -> new RotationStatus(id, Phase.ROTATING, message))
          .orElseGet(() -> new RotationStatus(id, Phase.COMPLETED, summary(id, secrets)));
    } catch (KubernetesClientException | ResourceNotFoundException e) {
      return new RotationStatus(id, Phase.ROTATING, "will retry: " + FailureMessages.text(e));
    }
  }

  /** Takes a step and describes what the rotation waits for. Empty once it is complete. */
  private Optional<String> step(
      RotationSteps steps, List<RotatingSecret> secrets, @Nullable Rotation request) {
    List<RotatingSecret> running = secrets.stream().filter(RotatingSecret::isInProgress).toList();
    List<RotatingSecret> due =
        secrets.stream().filter(secret -> !secret.isInProgress() && secret.isDue(request)).toList();
    // A pod that is not ready does not block the start: it may be waiting for a valid token.
    List<String> behind = pods.findBehind(steps.names(), secrets, running.isEmpty());
    List<String> messages = new ArrayList<>();
    if (!behind.isEmpty()) {
      messages.add(
          "waiting for these pods to report the current credentials: "
              + behind.stream().limit(PODS_NAMED_MAX).collect(Collectors.joining(", "))
              + (behind.size() > PODS_NAMED_MAX ? " and others" : ""));
      running.forEach(secret -> attempt(secret, messages, () -> steps.keepPreviousValid(secret)));
    } else if (!running.isEmpty() || !due.isEmpty()) {
      messages.add(
          "replacing "
              + names(
                  secrets.stream()
                      .filter(secret -> running.contains(secret) || due.contains(secret))));
      running.forEach(secret -> attempt(secret, messages, () -> advanceAfterGrace(steps, secret)));
      due.forEach(
          secret ->
              attempt(
                  secret,
                  messages,
                  () -> steps.start(secret, Objects.requireNonNull(request).id())));
    }
    return messages.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", messages));
  }

  private void advanceAfterGrace(RotationSteps steps, RotatingSecret secret)
      throws IOException, SQLException {
    String confirmed = secret.annotation(RotatingSecret.CONFIRMED);
    if (confirmed == null) {
      secret.annotate(client, Map.of(RotatingSecret.CONFIRMED, clock.instant().toString()));
    } else if (Instant.parse(confirmed).plus(GRACE).isBefore(clock.instant())) {
      steps.advance(secret);
    }
  }

  private interface Step {
    void run() throws IOException, SQLException;
  }

  /** Runs a step, so that an unavailable server does not delay the other credentials. */
  private static void attempt(RotatingSecret secret, List<String> messages, Step step) {
    try {
      step.run();
    } catch (IOException | SQLException | WeirException e) {
      LOG.warn("a step of a rotation failed: secret={} reason={}", secret, e.getMessage());
      messages.add(name(secret.kind()) + " will be retried: " + e.getMessage());
    }
  }

  private static String summary(String id, List<RotatingSecret> secrets) {
    List<RotatingSecret> replaced =
        secrets.stream().filter(secret -> id.equals(secret.annotation(REQUEST))).toList();
    String unchanged =
        Arrays.stream(Credential.values())
            .filter(kind -> replaced.stream().noneMatch(secret -> secret.kind() == kind))
            .map(
                kind ->
                    name(kind)
                        + (secrets.stream().anyMatch(secret -> secret.kind() == kind)
                            ? " (not listed in spec.rotation.credentials)"
                            : " (not generated by the operator)"))
            .collect(Collectors.joining(", "));
    return "replaced: "
        + (replaced.isEmpty() ? "nothing" : names(replaced.stream()))
        + (unchanged.isEmpty() ? "" : "; unchanged: " + unchanged);
  }

  private static String names(Stream<RotatingSecret> secrets) {
    return secrets
        .map(RotatingSecret::kind)
        .sorted()
        .map(CredentialRotator::name)
        .collect(Collectors.joining(", "));
  }

  private static String name(Credential kind) {
    return Serialization.asJson(kind).replace("\"", "");
  }

  private static Optional<RotatingSecret> classify(WarehouseNames names, Secret secret) {
    Map<String, Credential> kinds =
        Map.of(
            names.componentsSecret(),
            Credential.INTERNAL_TOKEN,
            names.adminSecret(),
            Credential.ADMIN_TOKEN,
            names.database(),
            Credential.DATABASE,
            names.redis(),
            Credential.REDIS,
            names.storage(),
            Credential.STORAGE);
    return Optional.ofNullable(kinds.get(secret.getMetadata().getName()))
        .map(kind -> new RotatingSecret(kind, secret));
  }

  private static WeirException noCredentials() {
    return new WeirException(ErrorCode.UNAVAILABLE, "the operator has no certificate for meta yet");
  }
}
