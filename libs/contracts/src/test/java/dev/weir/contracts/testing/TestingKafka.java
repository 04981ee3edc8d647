package dev.weir.contracts.testing;

import dev.weir.contracts.task.Retries;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A real single-node Kafka cluster in a separate process, on loopback. It takes several seconds to
 * start, so its tests belong to the extended tier. A module that uses it needs {@code
 * kafka-clients}.
 */
public final class TestingKafka implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

  private final int port = TestingPorts.findFree();
  private final Path configuration;
  private final Path log;
  private final Admin admin;
  private Process process;

  /** Starts a broker with a plaintext listener and its data in {@code folder}. */
  public TestingKafka(Path folder) throws IOException, InterruptedException {
    this(folder, Map.of());
  }

  /**
   * Starts a broker with additional settings.
   *
   * @param settings broker settings; listeners and their protocols are added to the default ones
   */
  public TestingKafka(Path folder, Map<String, String> settings)
      throws IOException, InterruptedException {
    String plain = "PLAINTEXT://127.0.0.1:" + port;
    String controller = "127.0.0.1:" + TestingPorts.findFree();
    Properties all = new Properties();
    all.put("process.roles", "broker,controller");
    all.put("node.id", "1");
    all.put("controller.quorum.voters", "1@" + controller);
    all.put("controller.listener.names", "CONTROLLER");
    all.put("listeners", plain + ",CONTROLLER://" + controller);
    all.put("advertised.listeners", plain);
    all.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
    all.put("log.dirs", Files.createDirectories(folder).resolve("data").toString());
    all.put("auto.create.topics.enable", "false");
    all.put("log.cleaner.enable", "false");
    all.put("offsets.topic.replication.factor", "1");
    all.put("transaction.state.log.replication.factor", "1");
    all.put("transaction.state.log.min.isr", "1");
    all.put("transaction.state.log.num.partitions", "1");
    // A busy machine must not make the controller fence its only broker.
    all.put("broker.session.timeout.ms", "60000");
    settings.forEach((key, value) -> all.merge(key, value, (known, added) -> known + "," + added));
    configuration = folder.resolve("server.properties");
    log = folder.resolve("kafka.log");
    try (Writer out = Files.newBufferedWriter(configuration)) {
      all.store(out, null);
    }
    String id = "--cluster-id=" + Uuid.randomUuid();
    if (java("kafka.tools.StorageTool", "format", id, "--config=" + configuration).waitFor() != 0) {
      throw new IOException("cannot format Kafka's storage: " + Files.readString(log));
    }
    process = start();
    admin = Admin.create(Map.of("bootstrap.servers", bootstrapServer()));
  }

  private Process start() throws IOException, InterruptedException {
    Process broker = java("kafka.Kafka", configuration.toString());
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!Files.readString(log).contains("Kafka Server started")) {
      if (!broker.isAlive() || System.nanoTime() > deadline) {
        broker.destroyForcibly().waitFor();
        throw new IOException("Kafka did not start: " + Files.readString(log));
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
    return broker;
  }

  private Process java(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
    command.add(
        KafkaBrokerJars.list().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  /** Returns the plaintext listener as {@code host:port}. */
  public String bootstrapServer() {
    return "127.0.0.1:" + port;
  }

  /** Returns a client that is closed with the broker. */
  public Admin admin() {
    return admin;
  }

  /** Creates a topic. */
  public void createTopic(String name, int partitions)
      throws ExecutionException, InterruptedException {
    Uuid id =
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).topicId(name).get();
    // The controller has committed the topic, and the broker applies it asynchronously.
    if (!Retries.getInterruptibly(
        Retries.whileFalseOrEmpty()
            .withDelay(Duration.ofMillis(20))
            .withMaxDuration(START_TIMEOUT)
            .build(),
        () ->
            admin.listTopics().listings().get().stream()
                .anyMatch(topic -> topic.topicId().equals(id)))) {
      throw new AssertionError("the broker does not list the topic " + name);
    }
  }

  /** Returns a new producer of strings, which the caller closes. */
  public KafkaProducer<String, String> producer(Map<String, String> settings) {
    Map<String, Object> all = new HashMap<>(settings);
    all.put("bootstrap.servers", bootstrapServer());
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  /** Stops the broker and starts it again with the same data and ports. */
  public void restart() throws IOException, InterruptedException {
    process.destroy();
    process.waitFor();
    process = start();
  }

  /**
   * Restarts the broker without the records of a partition from an offset on, as after an unclean
   * leader election.
   */
  public void truncate(String topic, int partition, long offset)
      throws IOException, InterruptedException {
    process.destroy();
    process.waitFor();
    String segment = "data/%s-%d/%020d".formatted(topic, partition, 0);
    try (FileRecords records = FileRecords.open(log.resolveSibling(segment + ".log").toFile())) {
      records.truncateTo(records.searchForOffsetFromPosition(offset, 0).position);
    }
    // A segment without an index is recovered.
    Files.delete(log.resolveSibling(segment + ".index"));
    process = start();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    process.destroyForcibly().onExit().join();
  }
}
