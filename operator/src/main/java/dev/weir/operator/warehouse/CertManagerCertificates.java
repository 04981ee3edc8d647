package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.IssuerRef;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the cert-manager Certificates for a Warehouse that references an issuer: one for each
 * Secret that the operator would otherwise write itself.
 */
final class CertManagerCertificates {
  static final String API_VERSION = "cert-manager.io/v1";
  static final String KIND = "Certificate";

  /**
   * The private key settings: PKCS #8, which the components read, and a new key on every renewal.
   */
  private static final Map<String, Object> KEY =
      Map.of("algorithm", "ECDSA", "size", 256, "encoding", "PKCS8", "rotationPolicy", "Always");

  private static final List<String> CLIENT = List.of("digital signature", "client auth");
  private static final List<String> PEER =
      List.of("digital signature", "client auth", "server auth");

  private CertManagerCertificates() {}

  static List<HasMetadata> of(WarehouseModel model, IssuerRef issuer) {
    return ComponentCertificates.HOLDERS.stream().map(holder -> of(model, issuer, holder)).toList();
  }

  private static HasMetadata of(WarehouseModel model, IssuerRef issuer, String holder) {
    WarehouseNames names = model.names();
    GenericKubernetesResource certificate = new GenericKubernetesResource();
    certificate.setApiVersion(API_VERSION);
    certificate.setKind(KIND);
    certificate.setMetadata(model.metadata(holder, names.tlsSecret(holder)));
    certificate.setAdditionalProperty("spec", spec(model, issuer, holder));
    return certificate;
  }

  private static Map<String, Object> spec(WarehouseModel model, IssuerRef issuer, String holder) {
    WarehouseNames names = model.names();
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("secretName", names.tlsSecret(holder));
    // The operator finds the Secret by these labels.
    spec.put("secretTemplate", Map.of("labels", model.labels().of(holder)));
    spec.put(
        "issuerRef", Map.of("name", issuer.name(), "kind", issuer.kind(), "group", issuer.group()));
    spec.put("duration", ComponentCertificates.LIFETIME.toHours() + "h0m0s");
    spec.put("renewBefore", ComponentCertificates.LIFETIME.dividedBy(3).toHours() + "h0m0s");
    spec.put("privateKey", KEY);
    if (ComponentCertificates.isServer(holder)) {
      spec.put("usages", PEER);
      spec.put("dnsNames", ComponentCertificates.hosts(names, holder).stream().sorted().toList());
    } else {
      // cert-manager requires at least one name, even in a client certificate.
      spec.put("usages", CLIENT);
      spec.put("dnsNames", List.of(names.host(names.name() + "-" + holder)));
    }
    return spec;
  }
}
