package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.security.IssuerRef;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.warehouse.desired.CertManagerCertificates;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Requests the certificates of a Warehouse from cert-manager. */
final class CertManagerRequests {
  private static final String FIELD = "spec.tls.issuerRef: ";

  private CertManagerRequests() {}

  /**
   * Applies a cert-manager Certificate for each component that needs one.
   *
   * @param observed the observed Secrets
   * @return the problems that block creating the components; empty once every Secret exists
   */
  static List<String> request(
      KubernetesClient client,
      ObjectApplier applier,
      WarehouseModel model,
      IssuerRef issuer,
      ObservedObjects observed) {
    if (!client.supports(CertManagerCertificates.API_VERSION, CertManagerCertificates.KIND)) {
      return List.of(
          FIELD
              + "cert-manager is not installed: there is no kind "
              + CertManagerCertificates.KIND
              + " in "
              + CertManagerCertificates.API_VERSION
              + "; install it, or recreate the Warehouse without spec.tls");
    }
    List<HasMetadata> certificates = CertManagerCertificates.of(model, issuer);
    for (HasMetadata certificate : certificates) {
      applier.applyUnwatched(model.labels(), certificate);
    }
    return certificates.stream()
        .map(certificate -> certificate.getMetadata().getName())
        .filter(secret -> observed.find(Secret.class, secret).isEmpty())
        .map(
            secret ->
                FIELD
                    + "cert-manager has not issued Secret \""
                    + secret
                    + "\" yet; see: kubectl describe certificate "
                    + secret)
        .toList();
  }
}
