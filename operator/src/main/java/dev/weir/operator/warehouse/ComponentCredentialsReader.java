package dev.weir.operator.warehouse;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.component.TlsIdentity;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.Pem;
import dev.weir.operator.warehouse.desired.ComponentCertificates;
import dev.weir.operator.warehouse.desired.WarehouseSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the operator's credentials for a Warehouse's components from their Secrets, without
 * caching. Thread-safe.
 */
public final class ComponentCredentialsReader
    implements Function<WarehouseNames, ComponentCredentials> {
  private final KubernetesClient client;

  /** Reads through {@code client}, which the caller closes. */
  public ComponentCredentialsReader(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the credentials for a Warehouse.
   *
   * @throws WeirException UNAVAILABLE if a Secret is missing or malformed
   */
  @Override
  public ComponentCredentials apply(WarehouseNames names) {
    return of(names, read(names, names.componentsSecret(), secret(names)))
        .orElseThrow(() -> absent(names.componentsSecret()));
  }

  /**
   * Returns the operator's TLS identity for a Warehouse.
   *
   * @throws WeirException UNAVAILABLE if the Secret is missing or malformed
   */
  public TlsIdentity identity(WarehouseNames names) {
    return identity(names, read(names, secret(names))).orElseThrow(() -> absent(secret(names)));
  }

  private ObservedObjects read(WarehouseNames names, String... secrets) {
    return ObservedObjects.of(
        Stream.of(secrets)
            .flatMap(
                name ->
                    Stream.ofNullable(
                        client.secrets().inNamespace(names.namespace()).withName(name).get()))
            .toList());
  }

  /**
   * Returns the credentials from observed Secrets, or empty if a Secret is missing or malformed.
   */
  static Optional<ComponentCredentials> of(WarehouseNames names, ObservedObjects observed) {
    Optional<ComponentToken> token = WarehouseSecrets.componentToken(names, observed);
    return token.flatMap(
        sharedToken ->
            identity(names, observed)
                .map(
                    identity ->
                        new ComponentCredentials(sharedToken, new ComponentTls(() -> identity))));
  }

  private static Optional<TlsIdentity> identity(WarehouseNames names, ObservedObjects observed) {
    return observed
        .find(Secret.class, secret(names))
        .map(Secret::getData)
        .flatMap(ComponentCredentialsReader::parse);
  }

  /** Parses the identity in a Secret. Empty if the data is malformed. */
  public static Optional<TlsIdentity> parse(Map<String, String> data) {
    try {
      TlsIdentity identity =
          new TlsIdentity(
              TlsDirectory.certificates(ComponentCertificates.text(data, TlsDirectory.CERTIFICATE)),
              Pem.key(ComponentCertificates.text(data, TlsDirectory.KEY)),
              TlsDirectory.certificates(
                  ComponentCertificates.text(data, TlsDirectory.CA_CERTIFICATES)));
      return Optional.of(identity).filter(found -> !found.chain().isEmpty());
    } catch (GeneralSecurityException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static String secret(WarehouseNames names) {
    return names.tlsSecret(WarehouseNames.OPERATOR);
  }

  private static WeirException absent(String secret) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Secret \"" + secret + "\" does not exist or is malformed",
        "the operator creates the Secret with the Warehouse and will retry");
  }
}
