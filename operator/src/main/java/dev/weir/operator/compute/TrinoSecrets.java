package dev.weir.operator.compute;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.hash.Sha256;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.TrinoCoordinator;
import dev.weir.crds.warehouse.security.InternalTls;
import dev.weir.crds.warehouse.security.Rotation;
import dev.weir.operator.apply.Drift;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.rotation.CredentialRotator;
import dev.weir.operator.rotation.SecretValues;
import dev.weir.operator.warehouse.desired.ServerCertificates;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Maintains the Secrets of a Trino cluster: the secret that its nodes share, and the certificate
 * that its coordinator presents to gateways. Created for each reconcile.
 */
final class TrinoSecrets {
  static final String SHARED_SECRET = "shared-secret";

  /** The key of the token with which a pod's scripts call their own server. */
  static final String TOKEN = "token";

  private static final String HMAC = "HmacSHA256";

  /**
   * Hashes of the values that Trino reads only at startup.
   *
   * @param trust the hash of the Warehouse's CA certificates
   */
  record Revisions(String sharedSecret, String trust) {}

  private final KubernetesClient client;
  private final ObjectApplier applier;
  private final ComputeModel model;
  private final ObservedObjects observed;

  /**
   * @param observed the cached Secrets of the cluster and of its Warehouse
   */
  TrinoSecrets(
      KubernetesClient client,
      ObjectApplier applier,
      ComputeModel model,
      ObservedObjects observed) {
    this.client = client;
    this.applier = applier;
    this.model = model;
    this.observed = observed;
  }

  static String internal(ComputeCluster cluster) {
    return TrinoCoordinator.service(cluster) + "-internal";
  }

  static String certificate(ComputeCluster cluster) {
    return TrinoCoordinator.service(cluster) + "-tls";
  }

  /** Writes the Secrets that are missing or due. Empty until the certificate has been issued. */
  Optional<Revisions> sync(Instant now) {
    return syncCertificate(now)
        .map(secret -> secret.getData().get(TlsDirectory.CA_CERTIFICATES))
        .map(trust -> new Revisions(SecretValues.hash(syncInternal()), SecretValues.hash(trust)));
  }

  /** Explains why {@link #sync} returned nothing. */
  String pendingMessage() {
    return model.warehouse().getSpec().tls() == null
        ? "spec.warehouseRef: the Warehouse has no CA yet; see its status"
        : "cert-manager has not issued Secret \"%1$s\" with a CA yet; see: kubectl describe certificate %1$s"
            .formatted(certificate(model.cluster()));
  }

  private Optional<Secret> syncCertificate(Instant now) {
    ObjectMeta metadata = metadata(certificate(model.cluster()));
    String host = TrinoCoordinator.host(model.cluster());
    Optional<Secret> live = load(metadata.getName());
    if (model.warehouse().getSpec().tls() instanceof InternalTls tls) {
      applier.applyUnwatched(
          model.labels(), ServerCertificates.request(metadata, host, tls.issuerRef()));
      return live;
    }
    WarehouseNames names = WarehouseNames.of(model.warehouse());
    List<Secret> secrets =
        Stream.concat(observed.find(Secret.class, names.caSecret()).stream(), live.stream())
            .toList();
    return ServerCertificates.issue(names, metadata, host, ObservedObjects.of(secrets), now)
        .map(desired -> write(desired, live))
        .or(() -> live);
  }

  /**
   * Returns the shared secret. It is replaced whenever the Warehouse rotates its internal token.
   */
  private String syncInternal() {
    ObjectMeta metadata = metadata(internal(model.cluster()));
    Optional<Secret> live = load(metadata.getName());
    Rotation rotation = model.warehouse().getSpec().rotation();
    String lastRequest =
        live.map(secret -> secret.getMetadata().getAnnotations().get(CredentialRotator.REQUEST))
            .orElse("");
    String request =
        rotation != null && rotation.includes(Rotation.Credential.INTERNAL_TOKEN)
            ? rotation.id()
            : lastRequest;
    String shared =
        live.filter(secret -> request.equals(lastRequest))
            .map(secret -> secret.getData().get(SHARED_SECRET))
            .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8))
            .filter(value -> !value.isBlank())
            .orElseGet(SecretValues::random);
    Secret desired =
        new SecretBuilder()
            .withNewMetadataLike(metadata)
            .addToAnnotations(CredentialRotator.REQUEST, request)
            .endMetadata()
            .addToData(SHARED_SECRET, encode(Base64.getEncoder(), shared))
            .addToData(TOKEN, encode(Base64.getEncoder(), token(shared)))
            .build();
    Secret unused = write(desired, live);
    return shared;
  }

  private ObjectMeta metadata(String name) {
    return model.metadata(WarehouseNames.TRINO_COORDINATOR, name);
  }

  /** Reads past the cache, because replacing a value that was just written restarts the pods. */
  private Optional<Secret> load(String name) {
    return Optional.ofNullable(
            client.secrets().inNamespace(model.cluster().namespaceOrDefault()).withName(name).get())
        .filter(model.labels()::owns);
  }

  private Secret write(Secret desired, Optional<Secret> live) {
    return live.filter(secret -> !Drift.between(desired, secret))
        .orElseGet(() -> (Secret) applier.applyUnwatched(model.labels(), desired));
  }

  /** Returns a JWT that Trino's {@code InternalAuthenticationManager} accepts as a node's. */
  static String token(String sharedSecret) {
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    String claims =
        encode(base64, "{\"alg\":\"HS256\"}") + "." + encode(base64, "{\"sub\":\"pod\"}");
    try {
      byte[] key = Sha256.of(sharedSecret);
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return claims
          + "."
          + base64.encodeToString(mac.doFinal(claims.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has " + HMAC, e);
    }
  }

  private static String encode(Base64.Encoder encoder, String text) {
    return encoder.encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
