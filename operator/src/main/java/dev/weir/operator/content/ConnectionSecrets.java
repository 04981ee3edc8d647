package dev.weir.operator.content;

import dev.weir.contracts.config.JdbcUrl;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.CredentialsSecret;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the credentials of Connections to gateways and compute nodes, and to no other pods.
 * All credentials are in one mounted Secret, so adding a Connection restarts no pod. Each
 * Connection owns its keys of that Secret through server-side apply.
 */
final class ConnectionSecrets {
  private static final String[] KEYS = {"username", "password", "ca.crt"};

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
                && live.getData().entrySet().containsAll(desired.getData().entrySet());
    if (!upToDate) {
      apply(client, connection, desired);
    }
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
   * host, and nodes send the credentials to no other host.
   *
   * @param source the Secret that the Connection references; null if it references none or the
   *     Secret does not exist
   */
  static Secret desired(Connection connection, Warehouse warehouse, @Nullable Secret source) {
    Map<String, String> data = new TreeMap<>();
    String url = connection.getSpec().jdbcUrl();
    String host =
        url == null
            ? connection.getSpec().host()
            : JdbcUrl.find(url).map(JdbcUrl::host).orElse(null);
    // Without a host, nothing would bind the credentials.
    if (source != null && source.getData() != null && host != null) {
      String start = source.getMetadata().getName() + "_";
      for (String key : KEYS) {
        String value = source.getData().get(key);
        if (value != null) {
          data.put(start + key, value);
        }
      }
      data.put(
          start + "host." + connection.getMetadata().getName(),
          Base64.getEncoder().encodeToString(host.getBytes(StandardCharsets.UTF_8)));
    }
    return CredentialsSecret.of(warehouse, data);
  }
}
