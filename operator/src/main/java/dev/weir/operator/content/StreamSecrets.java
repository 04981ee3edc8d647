package dev.weir.operator.content;

import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.stream.KafkaSasl;
import dev.weir.crds.stream.KafkaSchemaRegistry;
import dev.weir.crds.stream.KafkaSource;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.desired.CredentialsSecret;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Distributes the credentials of Kafka Streams through the {@link CredentialsSecret}. */
final class StreamSecrets {
  private static final List<String> TLS_KEYS = List.of("ca.crt", "tls.crt", "tls.key");
  private static final List<String> REGISTRY_KEYS =
      List.of("username", "password", "token", "ca.crt");

  private StreamSecrets() {}

  /** Updates a Stream's entries if they are missing or outdated. */
  static void sync(KubernetesClient client, Stream stream, Warehouse warehouse) {
    var secrets = client.secrets().inNamespace(stream.namespaceOrDefault());
    write(client, stream, warehouse, entries(stream, name -> secrets.withName(name).get()));
  }

  static void remove(KubernetesClient client, Stream stream, Warehouse warehouse) {
    write(client, stream, warehouse, Map.of());
  }

  private static void write(
      KubernetesClient client, Stream stream, Warehouse warehouse, Map<String, String> entries) {
    Secret desired = CredentialsSecret.of(warehouse, entries);
    Secret live = client.resource(desired).get();
    Map<String, String> stored = live == null || live.getData() == null ? Map.of() : live.getData();
    boolean upToDate =
        entries.isEmpty()
            ? !stored.containsKey(indexKey(stream))
            : stored.entrySet().containsAll(entries.entrySet());
    if (!upToDate) {
      // The manager has no UID, so that a recreated Stream takes over the entries of its name.
      CredentialsSecret.apply(client, "weir-stream-" + stream.getMetadata().getName(), desired);
    }
  }

  /**
   * Returns the Base64 entries of a Stream. They include the hosts of each Secret, and gateways use
   * the credentials for no other hosts.
   *
   * @param secrets finds a Secret by name
   */
  static Map<String, String> entries(Stream stream, Function<String, @Nullable Secret> secrets) {
    Map<String, String> entries = new TreeMap<>();
    KafkaSource kafka = stream.getSpec().kafka();
    if (kafka == null) {
      return entries;
    }
    String hosts =
        kafka.bootstrapServers().stream()
            .map(server -> server.replaceAll("^\\[|]?:[0-9]+$", ""))
            .collect(Collectors.joining("\n"));
    String hostKey = "host." + indexKey(stream);
    add(kafka.tlsSecretRef(), TLS_KEYS, Map.entry(hostKey, hosts), secrets, entries);
    KafkaSasl sasl = kafka.sasl();
    if (sasl != null) {
      String all = sasl.oauth() == null ? hosts : hosts + "\n" + host(sasl.oauth().tokenUrl());
      add(sasl.secretRef(), keys(sasl), Map.entry(hostKey, all), secrets, entries);
    }
    KafkaSchemaRegistry registry = kafka.schemaRegistry();
    if (registry != null) {
      add(
          registry.secretRef(),
          REGISTRY_KEYS,
          Map.entry(hostKey, host(registry.url())),
          secrets,
          entries);
    }
    if (!entries.isEmpty()) {
      // The list of keys changes when a key is no longer wanted, which triggers its removal.
      entries.put(indexKey(stream), encode(String.join("\n", entries.keySet())));
    }
    return entries;
  }

  private static void add(
      @Nullable ObjectRef reference,
      List<String> keys,
      Map.Entry<String, String> binding,
      Function<String, @Nullable Secret> secrets,
      Map<String, String> entries) {
    Secret source = reference == null ? null : secrets.apply(reference.name());
    if (source == null || source.getData() == null) {
      return;
    }
    String start = source.getMetadata().getName() + "_";
    keys.stream()
        .filter(source.getData()::containsKey)
        .forEach(key -> entries.put(start + key, source.getData().get(key)));
    // One Secret may serve both the brokers and the registry.
    entries.merge(
        start + binding.getKey(),
        encode(binding.getValue()),
        (earlier, added) ->
            earlier.equals(added) ? earlier : encode(decode(earlier) + "\n" + decode(added)));
  }

  private static List<String> keys(KafkaSasl sasl) {
    return switch (sasl.mechanism()) {
      case PLAIN, SCRAM_SHA_256, SCRAM_SHA_512 -> List.of("username", "password");
      case OAUTHBEARER -> List.of("clientId", "clientSecret", "ca.crt");
      case AWS_MSK_IAM -> List.of("accessKey", "secretKey", "sessionToken");
    };
  }

  private static String host(String url) {
    return url.replaceFirst("^https?://\\[?", "").replaceFirst("(].*|(:[0-9]+)?(/.*)?)$", "");
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  private static String indexKey(Stream stream) {
    return "stream." + stream.getMetadata().getName();
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
