package dev.weir.engine.stream.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.component.TestingCertificate;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingKafka;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.engine.stream.source.KafkaSettings;
import dev.weir.engine.stream.source.KafkaSettings.Format;
import dev.weir.engine.stream.source.KafkaSettings.SaslMechanism;
import dev.weir.engine.stream.source.KafkaSettings.StartPosition;
import dev.weir.engine.stream.source.StreamSettings;
import dev.weir.engine.stream.source.TestingSourceRun;
import dev.weir.engine.write.TestingStatements;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams from a real broker. Each test has a topic and a table of the same name. */
class KafkaSourceIT {
  private static final String PASSWORD = "a\"b\\c; required d='e'";
  private static final AtomicInteger TOPICS = new AtomicInteger();
  private static final int SECURE_PORT = TestingPorts.findFree();
  private static final int MUTUAL_PORT = TestingPorts.findFree();

  private static TestingKafka kafka;
  private static TestingStatements weir;
  private static Path secrets;

  private final String name = "t" + TOPICS.incrementAndGet();

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    secrets = root.resolve("secrets");
    TestingCertificate certificate = TestingCertificate.create(root, "RSA");
    Path client = certificate.writeTo(secrets.resolve("client"));
    String pem = Files.readString(client.resolve("tls.crt"));
    Files.writeString(client.resolve("ca.crt"), pem);
    writeSecret("ca", Map.of("ca.crt", pem));
    writeSecret("scram", Map.of("username", "ada", "password", PASSWORD));
    writeSecret("plain", Map.of("username", "ada", "password", "simple"));
    String listeners = "SECURE://%1$s:" + SECURE_PORT + ",MUTUAL://%1$s:" + MUTUAL_PORT;
    Map<String, String> settings = new HashMap<>();
    settings.put("listeners", listeners.formatted("127.0.0.1"));
    settings.put("advertised.listeners", listeners.formatted("localhost"));
    settings.put("listener.security.protocol.map", "SECURE:SASL_SSL,MUTUAL:SSL");
    settings.put("listener.name.mutual.ssl.client.auth", "required");
    settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512");
    settings.put(
        "listener.name.secure.plain.sasl.jaas.config",
        "org.apache.kafka.common.security.plain.PlainLoginModule required user_ada=\"simple\";");
    settings.put(
        "listener.name.secure.scram-sha-512.sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required;");
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.certificate.chain", pem);
    settings.put(
        "ssl.keystore.key",
        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----"
            .formatted(Base64.getEncoder().encodeToString(certificate.key().getEncoded())));
    settings.put("ssl.truststore.type", "PEM");
    settings.put("ssl.truststore.certificates", pem);
    kafka = new TestingKafka(root.resolve("kafka"), settings);
    var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
    kafka
        .admin()
        .alterUserScramCredentials(
            List.of(new UserScramCredentialUpsertion("ada", scram, PASSWORD)))
        .all()
        .get();
    weir = new TestingStatements(root);
  }

  private static void writeSecret(String secret, Map<String, String> values) throws Exception {
    for (Map.Entry<String, String> value : values.entrySet()) {
      Files.writeString(
          Files.createDirectories(secrets.resolve(secret)).resolve(value.getKey()),
          value.getValue());
    }
  }

  @AfterAll
  static void stop() throws Exception {
    kafka.close();
    weir.close();
  }

  @Test
  void shouldReadEveryCodecAndOnlyCommittedTransactions() throws Exception {
    create(1);
    List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");
    for (String codec : codecs) {
      try (var producer = kafka.producer(Map.of("compression.type", codec))) {
        send(producer, 0, "" + codecs.indexOf(codec), row(codecs.indexOf(codec), codec));
      }
    }
    try (var producer = kafka.producer(Map.of("transactional.id", name))) {
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, 0, "0", row(0, "aborted"));
      producer.abortTransaction();
      producer.beginTransaction();
      send(producer, 0, "9", "{broken");
      send(producer, 0, "9", row(9, "deleted"));
      send(producer, 0, "9", null);
      producer.commitTransaction();
    }
    try (TestingSourceRun run = stream(plain(StartPosition.EARLIEST)).start()) {
      run.await(() -> assertThat(run.progress().offsets()).isEqualTo(Map.of("0", "11")));

      assertThat(rows()).containsExactly("0,none", "1,gzip", "2,snappy", "3,lz4", "4,zstd");
      assertThat(run.rejections()).singleElement().asString().startsWith("partition 0, offset 7");
      assertThat(run.progress().lagRecords()).isZero();
      assertThat(run.progress().lagSeconds()).isZero();
    }
  }

  @Test
  void shouldApplyEachRecordOnceAcrossRestarts() throws Exception {
    create(3);
    Random random = new Random(40);
    Map<Integer, String> expected = new TreeMap<>();
    int malformed = 0;
    try (TestingSourceRun run = stream(plain(StartPosition.EARLIEST));
        var producer = kafka.producer(Map.of())) {
      for (int round = 0; round < 8; round++) {
        int commits = run.commits() + random.nextInt(2);
        run.start();
        for (int i = 0; i < 500; i++) {
          int id = random.nextInt(300);
          String value = random.nextInt(5) == 0 ? null : round + "-" + i;
          expected.compute(id, (key, earlier) -> value == null ? null : id + "," + value);
          var unused =
              producer.send(
                  new ProducerRecord<>(name, "" + id, value == null ? null : row(id, value)));
        }
        send(producer, round % 3, null, "{\"id\": \"x\"}");
        malformed++;
        run.await(() -> assertThat(run.commits()).isGreaterThanOrEqualTo(commits));
      }
      producer.flush();
      kafka.restart();
      send(producer, 0, "1000", row(1000, "last"));
      expected.put(1000, "1000,last");
      run.start().await(() -> assertThat(run.progress().lagRecords()).isZero());

      assertThat(rows()).containsExactlyElementsOf(expected.values());
      assertThat(weir.table(name).properties())
          .containsEntry("weir.stream.rejected-rows", "" + malformed);
    }
  }

  @Test
  void shouldStartAtTheEndAndFollowNewPartitionsAndColumns() throws Exception {
    create(1);
    try (TestingSourceRun run = stream(plain(StartPosition.LATEST));
        var producer = kafka.producer(Map.of())) {
      send(producer, 0, "1", row(1, "old"));
      run.start().await(() -> assertThat(run.commits()).isOne());
      run.stop();
      send(producer, 0, "2", row(2, "stopped"));
      run.start().await(() -> assertThat(rows()).containsExactly("2,stopped"));

      kafka.admin().createPartitions(Map.of(name, NewPartitions.increaseTo(2))).all().get();
      weir.run("ALTER TABLE " + name + " ADD COLUMN extra INTEGER");
      send(producer, 1, "3", "{\"id\": 3, \"extra\": 7}");

      run.await(() -> assertThat(rows()).containsExactly("2,stopped,null", "3,null,7"));
      assertThat(run.rejections()).isEmpty();
    }
  }

  @Test
  void shouldStopIfOffsetsAreGoneOrTheTopicIsRecreated() throws Exception {
    create(1);
    try (TestingSourceRun run = stream(plain(StartPosition.EARLIEST));
        TestingSourceRun running = stream(plain(StartPosition.EARLIEST));
        var producer = kafka.producer(Map.of())) {
      send(producer, 0, "1", row(1, "a"));
      run.start().await(() -> assertThat(rows()).hasSize(1));
      run.stop();
      send(producer, 0, "2", row(2, "b"));
      send(producer, 0, "3", row(3, "c"));
      var partition = new TopicPartition(name, 0);
      kafka.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2))).all().get();

      WeirException gone = run.start().awaitFailure();
      assertThat(gone).hasMessageContaining("no longer has the next offsets {0=1}");
      assertThat(gone.hint()).contains("resync");

      running.start().await(() -> assertThat(rows()).containsExactly("1,a", "3,c"));
      kafka.admin().deleteTopics(List.of(name)).all().get();
      kafka.createTopic(name, 1);
      try (var other = kafka.producer(Map.of())) {
        for (int id = 10; id < 15; id++) {
          send(other, 0, "" + id, row(id, "new"));
        }
      }

      assertThat(running.awaitFailure()).hasMessageContaining("the topic " + name);
      assertThat(running.start().awaitFailure()).hasMessageContaining("was created again");
      assertThat(rows()).containsExactly("1,a", "3,c");
    }
  }

  @Test
  void shouldRefuseAMissingTopicAndATableWithoutAKey() throws Exception {
    weir.run("CREATE TABLE " + name + " (id INTEGER)");
    try (TestingSourceRun run = stream(plain(StartPosition.EARLIEST))) {
      assertThat(run.start().awaitFailure().code()).isEqualTo(ErrorCode.PRIMARY_KEY_MISSING);

      weir.run("CREATE OR REPLACE TABLE " + name + " (id INTEGER, PRIMARY KEY (id))");
      assertThat(run.start().awaitFailure()).hasMessage("the topic " + name + " does not exist");
    }
  }

  @Test
  void shouldAuthenticateWithSaslOrAClientCertificate() throws Exception {
    create(1);
    List<KafkaSettings> accepted =
        List.of(
            secure(SECURE_PORT, "ca", SaslMechanism.SCRAM_SHA_512, "scram"),
            secure(SECURE_PORT, "ca", SaslMechanism.PLAIN, "plain"),
            secure(MUTUAL_PORT, "client", null, null));
    try (var producer = kafka.producer(Map.of())) {
      for (KafkaSettings settings : accepted) {
        int id = accepted.indexOf(settings);
        send(producer, 0, "" + id, row(id, "a"));
        try (TestingSourceRun run = stream(settings).start()) {
          run.await(() -> assertThat(rows()).hasSize(id + 1));
        }
      }
    }

    WeirException password =
        stream(secure(SECURE_PORT, "ca", SaslMechanism.PLAIN, "scram")).start().awaitFailure();
    assertThat(password.code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
    assertThat(password).hasNoCause().hasMessageNotContaining(PASSWORD);
    assertThat(
            stream(secure(SECURE_PORT, null, SaslMechanism.PLAIN, "plain")).start().awaitFailure())
        .hasMessageContaining("TLS handshake");
  }

  @Test
  void shouldGuardTheHostsThatBrokersAdvertise() throws Exception {
    create(1);
    KafkaSettings settings = secure(MUTUAL_PORT, "client", null, null);
    Map<String, Object> config = ConsumerSettings.of(stream(settings), settings);
    config.put("bootstrap.servers", "127.0.0.1:" + MUTUAL_PORT);
    config.put("ssl.endpoint.identification.algorithm", "");
    HostResolver guard =
        host -> {
          if (host.equals("localhost")) {
            throw new WeirException(ErrorCode.PERMISSION_DENIED, "blocked " + host);
          }
          return InetAddress.getAllByName(host);
        };
    try (TopicReader reader = new TopicReader(config, name, guard)) {
      List<Integer> partitions = reader.partitions();

      assertThatThrownBy(() -> reader.endOffsets(partitions)).hasMessage("blocked localhost");
    }
  }

  private void create(int partitions) throws Exception {
    kafka.createTopic(name, partitions);
    weir.run(
        "CREATE TABLE %s (id INTEGER, v VARCHAR, PRIMARY KEY (id)) WITH (commit_interval = '1s')"
            .formatted(name));
  }

  private KafkaSettings plain(StartPosition start) {
    return new KafkaSettings(
        List.of(kafka.bootstrapServer()),
        name,
        Format.JSON,
        start,
        "default." + name,
        false,
        null,
        null,
        null);
  }

  private KafkaSettings secure(
      int port, @Nullable String tls, @Nullable SaslMechanism mechanism, @Nullable String sasl) {
    return new KafkaSettings(
        List.of("localhost:" + port),
        name,
        Format.JSON,
        StartPosition.EARLIEST,
        "default." + name,
        true,
        tls,
        mechanism,
        sasl);
  }

  private static TestingSourceRun stream(KafkaSettings settings) {
    return new TestingSourceRun(
        weir,
        secrets,
        new KafkaSource(),
        new StreamSettings(settings, null, null, null, false, null));
  }

  private void send(
      KafkaProducer<String, String> producer,
      int partition,
      @Nullable String key,
      @Nullable String value)
      throws Exception {
    producer.send(new ProducerRecord<>(name, partition, key, value)).get();
  }

  private static String row(int id, String value) {
    return "{\"id\": " + id + ", \"v\": \"" + value + "\"}";
  }

  private List<String> rows() {
    return weir.rows("SELECT * FROM " + name + " ORDER BY id");
  }
}
