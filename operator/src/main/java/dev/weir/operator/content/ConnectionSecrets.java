package dev.weir.operator.content;

import dev.weir.contracts.config.CredentialKeys;
import dev.weir.contracts.config.JdbcUrl;
import dev.weir.contracts.config.S3Endpoints;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.connection.ConnectionCatalog;
import dev.weir.crds.connection.ConnectionSpec;
import dev.weir.crds.connection.ConnectionStorage;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.desired.CredentialsSecret;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the credentials of Connections to gateways and compute nodes, and to no other pods.
 * All credentials are in one mounted Secret, so adding a Connection restarts no pod. Each
 * Connection owns its keys of that Secret through server-side apply.
 */
final class ConnectionSecrets {
  private static final List<String> DATABASE_KEYS = List.of("username", "password", "ca.crt");

  private ConnectionSecrets() {}

  /** Writes a Connection's credentials to the shared Secret if they are missing or outdated. */
  static void sync(KubernetesClient client, Connection connection, Warehouse warehouse) {
    var ref = connection.getSpec().secretRef();
    String namespace = connection.namespaceOrDefault();
    Secret source =
        ref == null ? null : client.secrets().inNamespace(namespace).withName(ref.name()).get();
    Secret desired = desired(connection, warehouse, source);
    Secret live = client.resource(desired).get();
    boolean upToDate =
        live == null
            ? desired.getData().isEmpty()
            : live.getData() != null
                && live.getData().entrySet().containsAll(desired.getData().entrySet())
                && !hasRemovedKey(live, source);
    if (!upToDate) {
      apply(client, connection, desired);
    }
  }

  /** A session token that outlived its access key would make the store reject the new key. */
  private static boolean hasRemovedKey(Secret live, @Nullable Secret source) {
    return source != null
        && source.getData() != null
        && CredentialKeys.ALL.stream()
            .anyMatch(
                key ->
                    !source.getData().containsKey(key)
                        && live.getData().containsKey(source.getMetadata().getName() + "_" + key));
  }

  /** Removes a Connection's credentials from the shared Secret. */
  static void remove(KubernetesClient client, Connection connection, Warehouse warehouse) {
    Secret empty = desired(connection, warehouse, null);
    if (client.resource(empty).get() != null) {
      apply(client, connection, empty);
    }
  }

  private static void apply(KubernetesClient client, Connection connection, Secret desired) {
    CredentialsSecret.apply(
        client, "weir-connection-" + connection.getMetadata().getUid(), desired);
  }

  /**
   * Builds the Secret with the entries of one Connection. The entries include the Connection's
   * hosts, and nodes send the credentials to no other host.
   *
   * @param source the Secret that the Connection references; null if it references none or the
   *     Secret does not exist
   */
  static Secret desired(Connection connection, Warehouse warehouse, @Nullable Secret source) {
    Map<String, String> data = new TreeMap<>();
    ConnectionSpec spec = connection.getSpec();
    boolean database = spec.catalog() == null && spec.bucket() == null;
    String hosts =
        (database ? databaseHost(spec) : endpoints(spec).flatMap(ConnectionSecrets::hostOf))
            .distinct()
            .collect(Collectors.joining("\n"));
    // Without a host, nothing would bind the credentials.
    if (source != null && source.getData() != null && !hosts.isEmpty()) {
      String start = source.getMetadata().getName() + "_";
      for (String key : database ? DATABASE_KEYS : CredentialKeys.ALL) {
        String value = source.getData().get(key);
        if (value != null) {
          data.put(start + key, value);
        }
      }
      data.put(
          start + "host." + connection.getMetadata().getName(),
          Base64.getEncoder().encodeToString(hosts.getBytes(StandardCharsets.UTF_8)));
    }
    return CredentialsSecret.of(warehouse, data);
  }

  private static Stream<String> databaseHost(ConnectionSpec spec) {
    return spec.jdbcUrl() == null
        ? Stream.ofNullable(spec.host())
        : JdbcUrl.find(spec.jdbcUrl()).map(JdbcUrl::host).stream();
  }

  private static Stream<String> endpoints(ConnectionSpec spec) {
    ConnectionCatalog catalog = spec.catalog();
    Optional<ConnectionStorage> store = Optional.ofNullable(spec.store());
    String region = store.map(ConnectionStorage::region).orElse(S3Endpoints.DEFAULT_REGION);
    List<String> locations =
        catalog == null ? List.of(spec.bucket().location()) : catalog.allowedLocations();
    return Stream.concat(
        catalog == null
            ? Stream.empty()
            : Stream.of(catalog.uri(), catalog.tokenUri()).filter(Objects::nonNull),
        locations.stream()
            .flatMap(url -> StoreLocation.find(url).stream())
            .map(
                location ->
                    store
                        .map(ConnectionStorage::endpoint)
                        .orElse(location.defaultEndpoint(region))));
  }

  private static Stream<String> hostOf(String url) {
    try {
      return Stream.ofNullable(new URI(url).getHost());
    } catch (URISyntaxException reportedByApply) {
      return Stream.empty();
    }
  }
}
