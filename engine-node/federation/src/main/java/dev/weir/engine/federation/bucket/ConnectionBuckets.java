package dev.weir.engine.federation.bucket;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.config.CredentialKeys;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.lake.BucketSettings;
import dev.weir.engine.federation.lake.ConnectionCredentials;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.config.ObjectStores;
import java.util.Objects;
import java.util.Optional;

/**
 * Opens the object stores of connections. Such a store is confined to its location, never deletes
 * or replaces an object, and never uses the identity of this process. Thread-safe.
 */
public final class ConnectionBuckets implements AutoCloseable {
  /** Maximum number of HTTP clients. An evicted client is created again on its next use. */
  private static final int CLIENTS_MAX = 1_000;

  private final ExternalDatabases secrets;
  private final ObjectStore ownStore;
  private final Cache<ConnectionSettings, ObjectStore> clients =
      Caffeine.newBuilder()
          .maximumSize(CLIENTS_MAX)
          .executor(Runnable::run)
          .<ConnectionSettings, ObjectStore>removalListener((_, client, _) -> client.close())
          .build();

  /**
   * @param ownStore the warehouse's store, which no connection may reach
   */
  public ConnectionBuckets(ExternalDatabases secrets, ObjectStore ownStore) {
    this.secrets = secrets;
    this.ownStore = ownStore;
  }

  /**
   * Returns the read-only store of a Bucket connection. Closing it has no effect.
   *
   * @throws WeirException INVALID_RESOURCE for another type, PERMISSION_DENIED
   */
  public ObjectStore open(ConnectionSettings settings) {
    return openShared(settings, false);
  }

  /**
   * Opens a read-only store, which the caller closes.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public ObjectStore open(String connection, BucketAddress address, CredentialSource credentials) {
    requireOutsideOwnStore(connection, address.root().toString());
    String host = address.host();
    ObjectStore client = ObjectStores.connect(address.toConfig(), credentials);
    return new ConnectionObjectStore(connection, host, () -> client, false, client::close);
  }

  /** Like {@link #open(ConnectionSettings)}, for a connection that allows new objects. */
  public ObjectStore openForExport(ConnectionSettings settings) {
    settings.requireWritable();
    return openShared(settings, true);
  }

  /** Returns the connection's own keys for a kind of store. A rotated secret applies at once. */
  public CredentialSource credentials(ConnectionSettings settings, StoreLocation.Kind kind) {
    return () -> {
      ConnectionCredentials keys = secrets.credentials(settings);
      if (settings.bucket() != null && keys.find(CredentialKeys.CA).isPresent()) {
        throw new WeirException(
            ErrorCode.INVALID_RESOURCE,
            "the Bucket connection " + settings.name() + " cannot have its own ca.crt",
            "Remove the key, and add the CA to the certificates that the warehouse trusts.");
      }
      if (kind == StoreLocation.Kind.S3) {
        return new StoreCredentials.AccessKey(
            keys.require(CredentialKeys.ACCESS_KEY_ID),
            keys.require(CredentialKeys.SECRET_ACCESS_KEY),
            keys.find(CredentialKeys.SESSION_TOKEN).orElse(null));
      }
      return keys.find(CredentialKeys.SAS_TOKEN)
          .<StoreCredentials>map(StoreCredentials.SasToken::new)
          .orElseGet(
              () -> new StoreCredentials.AccountKey(keys.require(CredentialKeys.ACCOUNT_KEY)));
    };
  }

  /**
   * Fails if a location contains the warehouse's store or is inside it, where reading would bypass
   * all policies. Endpoints are not compared, because one server can have many names.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireOutsideOwnStore(String connection, String location) {
    StoreLocation foreign = StoreLocation.parse(location);
    if (findOwnRoot().filter(own -> overlap(own, foreign)).isPresent()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a location of the connection " + connection + " overlaps Weir's own store",
          "Use a bucket with another name, or a prefix beside the warehouse's prefix.");
    }
  }

  @Override
  public void close() {
    clients.invalidateAll();
  }

  private Optional<StoreLocation> findOwnRoot() {
    String child = ownStore.locationOf("key");
    return StoreLocation.find(child.substring(0, child.lastIndexOf('/')));
  }

  private static boolean overlap(StoreLocation own, StoreLocation foreign) {
    StoreLocation alias = new StoreLocation(own.kind(), own.bucket(), own.host(), foreign.prefix());
    return own.kind() == foreign.kind()
        && own.bucket().equalsIgnoreCase(foreign.bucket())
        && Objects.equals(own.account(), foreign.account())
        && (own.contains(alias) || alias.contains(own));
  }

  private ObjectStore openShared(ConnectionSettings settings, boolean writable) {
    if (!(settings.bucket() instanceof BucketSettings bucket)) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the connection " + settings.name() + " is not of type Bucket",
          "Run SHOW CONNECTIONS to list the connections and their types.");
    }
    requireOutsideOwnStore(settings.name(), bucket.location());
    BucketAddress address =
        new BucketAddress(bucket.root(), Objects.requireNonNull(settings.store()));
    CredentialSource credentials =
        settings.secret() == null && settings.credentials() == null
            ? CredentialSource.ANONYMOUS
            : credentials(settings, address.root().kind());
    return new ConnectionObjectStore(
        settings.name(),
        address.host(),
        () -> clients.get(settings, _ -> ObjectStores.connect(address.toConfig(), credentials)),
        writable,
        () -> {});
  }
}
