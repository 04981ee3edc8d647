package dev.weir.e2e.acceptance;

import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.build.Layer;
import dev.weir.contracts.testing.KafkaBrokerJars;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.image.BaseImages;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.stack.TestImages;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A PostgreSQL server with logical replication and a Kafka broker, on pods. */
final class StreamSourceServers {
  static final String USER = "bank";
  private static final String KAFKA_IMAGE = "weir.dev/e2e/kafka:1";

  private final String password = "p" + UUID.randomUUID();
  private final int postgresPort;
  private final int kafkaPort;

  /** Starts the servers and waits until they are ready. */
  StreamSourceServers(OperatedCluster operated, String namespace)
      throws IOException, InterruptedException {
    KubernetesClient client = operated.client();
    operated.cluster().load(kafkaImage(operated.binaries()));
    Installation.apply(client, "stream-source-services.yaml", namespace, Map.of());
    postgresPort = operated.forward(namespace, "postgres", 5432);
    kafkaPort = operated.forward(namespace, "kafka", 9094);
    Installation.apply(
        client,
        "stream-source-pods.yaml",
        namespace,
        Map.of(
            "POSTGRES_IMAGE", TestImages.POSTGRES,
            "KAFKA_IMAGE", KAFKA_IMAGE,
            "BANK_PASSWORD", password,
            "SOURCE_NAMESPACE", namespace,
            "FORWARDED_PORT", String.valueOf(kafkaPort)));
    for (String pod : List.of("postgres", "kafka")) {
      try {
        client.pods().inNamespace(namespace).withName(pod).waitUntilReady(3, TimeUnit.MINUTES);
      } catch (RuntimeException late) {
        throw new AssertionError(PodDiagnostics.of(client, namespace), late);
      }
    }
  }

  private static ContainerImage kafkaImage(ClusterBinaries binaries)
      throws IOException, InterruptedException {
    List<Path> jars = KafkaBrokerJars.list();
    Layer layer =
        Layer.require(
            binaries.cache(),
            "kafka",
            new InputHash().addAll(jars.stream().map(jar -> jar.getFileName().toString()).toList()),
            writer -> {
              for (Path jar : jars) {
                writer.copy(jar, "opt/kafka/" + jar.getFileName());
              }
            });
    return new BaseImages(binaries).java().withLayer(KAFKA_IMAGE, layer);
  }

  String password() {
    return password;
  }

  String jdbcUrl() {
    return "jdbc:postgresql://127.0.0.1:%d/%s?user=%<s&password=%s"
        .formatted(postgresPort, USER, password);
  }

  Producer<String, String> producer() {
    return new KafkaProducer<>(
        Map.of("bootstrap.servers", "127.0.0.1:" + kafkaPort),
        new StringSerializer(),
        new StringSerializer());
  }

  HostCommand pgbench() {
    return HostCommand.of("pgbench", "-h", "127.0.0.1", "-p", String.valueOf(postgresPort))
        .with("PGUSER", USER)
        .with("PGPASSWORD", password);
  }
}
