package dev.weir.operator.content;

import dev.weir.client.RestClient;
import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.TlsIdentity;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.desired.AdminToken;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Caches a REST client for each Warehouse, authenticated with its administrator's token.
 * Thread-safe.
 */
public final class WarehouseApis implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

  /**
   * How long a token and a certificate are cached. Rotated credentials take effect after this time.
   */
  private static final Duration CREDENTIALS_TTL = Duration.ofSeconds(15);

  private final KubernetesClient client;
  private final ComponentAddresses addresses;
  private final Function<WarehouseNames, TlsIdentity> identities;
  private final Map<Key, RestClient> apis = new ConcurrentHashMap<>();

  /**
   * Reads tokens through {@code client}, which the caller closes.
   *
   * @param identities provides the operator's TLS identity for a Warehouse
   */
  public WarehouseApis(
      KubernetesClient client,
      ComponentAddresses addresses,
      Function<WarehouseNames, TlsIdentity> identities) {
    this.client = client;
    this.addresses = addresses;
    this.identities = identities;
  }

  /** Returns the client for a Warehouse, without making a request. */
  public RestClient of(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    Key key = new Key(names, addresses.web(names), AdminToken.of(warehouse));
    return apis.computeIfAbsent(key, this::open);
  }

  private RestClient open(Key key) {
    WarehouseNames names = key.names();
    AtomicReference<TlsIdentity> identity = new AtomicReference<>();
    boolean tls = "https".equals(key.address().getScheme());
    // Refresh the TLS identity together with the token. This is early enough, because each request
    // reads the token before it connects.
    CachedToken token =
        new CachedToken(
            () -> {
              if (tls) {
                identity.set(identities.apply(names));
              }
              return read(names.namespace(), key.token());
            },
            CREDENTIALS_TTL);
    return RestClient.forReconciler(
        key.address(),
        token,
        REQUEST_TIMEOUT,
        tls ? new ComponentTls(identity::get).context() : null);
  }

  /** Closes and evicts the clients of a deleted Warehouse. */
  public void evict(String namespace, String name) {
    WarehouseNames names = new WarehouseNames(namespace, name);
    apis.keySet().stream()
        .filter(key -> key.names().equals(names))
        .toList()
        .forEach(
            key -> {
              RestClient api = apis.remove(key);
              if (api != null) {
                api.close();
              }
            });
  }

  private String read(String namespace, SecretKeyRef token) {
    Secret secret = client.secrets().inNamespace(namespace).withName(token.name()).get();
    String encoded =
        secret == null || secret.getData() == null ? null : secret.getData().get(token.key());
    if (encoded == null) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "Secret \"" + token.name() + "\" with the administrator's token does not exist yet",
          "the operator creates the Secret with the Warehouse and will retry");
    }
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).strip();
  }

  @Override
  public void close() {
    apis.values().forEach(RestClient::close);
    apis.clear();
  }

  private record Key(WarehouseNames names, URI address, SecretKeyRef token) {}

  /** A cached token that is read again when it expires. */
  private static final class CachedToken implements Supplier<String> {
    private final Supplier<String> source;
    private final long nanos;
    private String token = "";
    private long readAt;

    CachedToken(Supplier<String> source, Duration lifetime) {
      this.source = source;
      this.nanos = lifetime.toNanos();
    }

    @Override
    public synchronized String get() {
      long now = System.nanoTime();
      if (token.isEmpty() || now - readAt > nanos) {
        token = source.get();
        readAt = now;
      }
      return token;
    }
  }
}
