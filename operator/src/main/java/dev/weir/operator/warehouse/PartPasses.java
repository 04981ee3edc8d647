package dev.weir.operator.warehouse;

import dev.weir.contracts.component.PartTls;
import dev.weir.contracts.component.PartToken;
import dev.weir.contracts.component.TlsFolder;
import dev.weir.contracts.component.TlsIdentity;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.operator.apply.Observed;
import dev.weir.operator.component.PartPass;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.Pem;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the operator's credentials for a Warehouse's components from their Secrets, without
 * caching. Thread-safe.
 */
public final class PartPasses implements Function<WarehouseNames, PartPass> {
  private final KubernetesClient client;

  /** Reads through {@code client}, which the caller closes. */
  public PartPasses(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the credentials for a Warehouse.
   *
   * @throws WeirException UNAVAILABLE if a Secret is missing or malformed
   */
  @Override
  public PartPass apply(WarehouseNames names) {
    return of(names, read(names, names.partsSecret(), secret(names)))
        .orElseThrow(() -> absent(names.partsSecret()));
  }

  /**
   * Returns the operator's TLS identity for a Warehouse.
   *
   * @throws WeirException UNAVAILABLE if the Secret is missing or malformed
   */
  public TlsIdentity identity(WarehouseNames names) {
    return identity(names, read(names, secret(names))).orElseThrow(() -> absent(secret(names)));
  }

  private Observed read(WarehouseNames names, String... secrets) {
    return Observed.of(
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
  static Optional<PartPass> of(WarehouseNames names, Observed seen) {
    Optional<PartToken> token = WarehouseSecrets.parts(names, seen);
    return token.flatMap(
        shown ->
            identity(names, seen)
                .map(identity -> new PartPass(shown, new PartTls(() -> identity))));
  }

  private static Optional<TlsIdentity> identity(WarehouseNames names, Observed seen) {
    return seen.find(Secret.class, secret(names)).map(Secret::getData).flatMap(PartPasses::parse);
  }

  /** Parses the identity in a Secret. Empty if the data is malformed. */
  static Optional<TlsIdentity> parse(Map<String, String> data) {
    try {
      TlsIdentity identity =
          new TlsIdentity(
              Pem.certificates(text(data, TlsFolder.CERTIFICATE)),
              Pem.key(text(data, TlsFolder.KEY)),
              Pem.certificates(text(data, TlsFolder.AUTHORITIES)));
      return Optional.of(identity).filter(found -> !found.chain().isEmpty());
    } catch (GeneralSecurityException | IllegalArgumentException broken) {
      return Optional.empty();
    }
  }

  private static String text(Map<String, String> data, String key) {
    return new String(
        Base64.getDecoder().decode(data.getOrDefault(key, "")), StandardCharsets.US_ASCII);
  }

  private static String secret(WarehouseNames names) {
    return names.tlsSecret(WarehouseNames.OPERATOR);
  }

  private static WeirException absent(String secret) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Secret \"" + secret + "\" does not exist or is malformed",
        "the operator creates it with the Warehouse and will retry");
  }
}
