package dev.weir.operator.warehouse.desired;

import dev.weir.crds.warehouse.security.IssuerRef;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.CertificateRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the certificate of a server that belongs to another resource than the Warehouse. The
 * Warehouse's components trust it, but its key cannot be used to call them. Performs no I/O.
 */
public final class ServerCertificates {
  private ServerCertificates() {}

  /**
   * Returns the desired Secret, signed by the operator's CA. A valid certificate is retained.
   *
   * @param secrets includes the Secret of the CA and the current Secret, if they exist
   * @return empty if the CA does not exist yet
   */
  public static Optional<Secret> issue(
      WarehouseNames names,
      ObjectMeta metadata,
      String host,
      ObservedObjects secrets,
      Instant now) {
    ComponentCertificates certificates = new ComponentCertificates(names, secrets, now);
    CertificateRequest request =
        new CertificateRequest(
            metadata.getName(),
            CertificateRequest.Usage.SERVER,
            Set.of(host),
            Set.of(),
            ComponentCertificates.LIFETIME);
    return certificates
        .stored()
        .map(trust -> certificates.entries(metadata.getName(), request, trust))
        .map(data -> new SecretBuilder().withMetadata(metadata).withData(data).build());
  }

  /** Returns the cert-manager Certificate that requests the Secret from an issuer. */
  public static HasMetadata request(ObjectMeta metadata, String host, IssuerRef issuer) {
    return CertManagerCertificates.of(
        metadata, issuer, CertManagerCertificates.SERVER, Set.of(host));
  }
}
