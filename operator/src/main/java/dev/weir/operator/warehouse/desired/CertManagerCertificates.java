package dev.weir.operator.warehouse.desired;

import dev.weir.crds.warehouse.security.IssuerRef;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the cert-manager Certificates for a Warehouse that references an issuer: one for each
 * Secret that the operator would otherwise write itself.
 */
public final class CertManagerCertificates {
  public static final String API_VERSION = "cert-manager.io/v1";
  public static final String KIND = "Certificate";

  /**
   * The private key settings: PKCS #8, which the components read, and a new key on every renewal.
   */
  private static final Map<String, Object> KEY =
      Map.of("algorithm", "ECDSA", "size", 256, "encoding", "PKCS8", "rotationPolicy", "Always");

  private static final List<String> CLIENT = List.of("digital signature", "client auth");
  static final List<String> SERVER = List.of("digital signature", "server auth");
  private static final List<String> PEER =
      List.of("digital signature", "client auth", "server auth");

  private CertManagerCertificates() {}

  public static List<HasMetadata> of(WarehouseModel model, IssuerRef issuer) {
    WarehouseNames names = model.names();
    List<HasMetadata> certificates = new ArrayList<>();
    for (String holder : ComponentCertificates.HOLDERS) {
      boolean server = ComponentCertificates.isServer(holder);
      // cert-manager requires at least one name, even in a client certificate.
      Set<String> hosts =
          server
              ? ComponentCertificates.hosts(names, holder)
              : Set.of(names.host(names.name() + "-" + holder));
      certificates.add(
          of(
              model.metadata(holder, names.tlsSecret(holder)),
              issuer,
              server ? PEER : CLIENT,
              hosts));
    }
    Set<String> flightHosts = FlightObjects.issuedHosts(model.warehouse());
    if (!flightHosts.isEmpty()) {
      certificates.add(
          of(
              model.metadata(WarehouseNames.GATEWAY, FlightObjects.issuedSecret(names)),
              issuer,
              SERVER,
              flightHosts));
    }
    return certificates;
  }

  static HasMetadata of(
      ObjectMeta metadata, IssuerRef issuer, List<String> usages, Set<String> hosts) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("secretName", metadata.getName());
    // The operator finds the Secret by these labels.
    spec.put("secretTemplate", Map.of("labels", metadata.getLabels()));
    spec.put(
        "issuerRef", Map.of("name", issuer.name(), "kind", issuer.kind(), "group", issuer.group()));
    spec.put("duration", ComponentCertificates.LIFETIME.toHours() + "h0m0s");
    spec.put("renewBefore", ComponentCertificates.LIFETIME.dividedBy(3).toHours() + "h0m0s");
    spec.put("privateKey", KEY);
    spec.put("usages", usages);
    spec.put("dnsNames", hosts.stream().sorted().toList());
    GenericKubernetesResource certificate = new GenericKubernetesResource();
    certificate.setApiVersion(API_VERSION);
    certificate.setKind(KIND);
    certificate.setMetadata(metadata);
    certificate.setAdditionalProperty("spec", spec);
    return certificate;
  }
}
