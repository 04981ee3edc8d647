package dev.weir.server.app;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.BucketVariables;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.database.MetadataDatabase;
import dev.weir.engine.EngineNode;
import dev.weir.meta.catalog.WeirCatalog;
import dev.weir.server.component.BackupJob;
import dev.weir.server.component.GatewayComponent;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.component.MetaComponent;
import dev.weir.server.component.MetadataComponent;
import dev.weir.server.component.SharedCaches;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Server;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The stores of a new Warehouse: a meta group, a bucket and a metadata DB. Runs the backup and
 * restore Jobs against them, and starts a gateway on first use.
 */
final class TestingClusterStores implements AutoCloseable {
  private static final String COMPONENT_TOKEN = "0123456789abcdef0123456789abcdef";

  private final Lifecycle lifecycle = new Lifecycle();
  private final String namespace;
  private final Path root;
  private final StorageConfig.S3 bucket;
  private final ObjectStore store;
  private final MetadataComponent metadata;
  private final ServerSettings gatewaySettings;
  private final List<MetaComponent> members = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  private @Nullable GatewayComponent gateway;

  /**
   * @param namespace names the directory and the bucket too
   */
  TestingClusterStores(String namespace, int size, Path temp, TestingS3Server s3)
      throws IOException {
    this(namespace, size, temp, s3, TestingPostgresDatabase.create().config(4));
  }

  /** Uses an existing, empty database. */
  TestingClusterStores(
      String namespace, int size, Path temp, TestingS3Server s3, DatabaseConfig database)
      throws IOException {
    this.namespace = namespace;
    this.root = temp.resolve(namespace);
    this.bucket = s3.createBucket(namespace, "lake");
    this.store = lifecycle.add(S3ObjectStore.open(bucket, TestingS3Server.ENVIRONMENT));
    this.gatewaySettings =
        ServerSettings.of(
            Map.of(
                PodEnvironment.DATA, root.resolve("gateway").toString(), "WEIR_FLIGHT_PORT", "0"));
    this.metadata =
        lifecycle.add(new MetadataComponent(gatewaySettings, database, new CollectorRegistry()));
    startMeta(size);
    variables.put(PodEnvironment.ROOT, root.toString());
    variables.put(PodEnvironment.DATA, root.resolve("job").toString());
    variables.put(PodEnvironment.DATABASE_URL, database.url());
    variables.put(PodEnvironment.PUBLIC_URL, "https://" + namespace);
    variables.put(
        PodEnvironment.META_TARGET,
        "dns:///127.0.0.1:" + members.getFirst().node().grpcPort().orElseThrow());
    variables.put(BackupEnvironment.RESULT_FILE, root.resolve("result").toString());
    variables.putAll(variablesOf(BucketVariables.TABLES, bucket));
    mount(PodEnvironment.COMPONENT_TOKEN_FOLDER, "token", COMPONENT_TOKEN);
    mount(PodEnvironment.DATABASE_FOLDER, "username", database.user());
    mount(PodEnvironment.DATABASE_FOLDER, "password", database.password());
    for (String folder : List.of(PodEnvironment.STORAGE_FOLDER, BackupEnvironment.STORAGE_FOLDER)) {
      mount(folder, "access-key-id", TestingS3Server.ACCESS_KEY);
      mount(folder, "secret-access-key", TestingS3Server.SECRET_KEY);
    }
  }

  private void startMeta(int size) {
    List<MetaConfig.Peer> peers =
        IntStream.range(0, size)
            .mapToObj(i -> new MetaConfig.Peer("meta-" + i, "127.0.0.1", TestingPorts.findFree()))
            .toList();
    for (MetaConfig.Peer peer : peers) {
      MetaConfig config =
          new MetaConfig(
              peer,
              null,
              peers,
              root.resolve(peer.id()),
              "warehouse",
              new MetaConfig.Listen("127.0.0.1", 0, ComponentToken.of(COMPONENT_TOKEN), null),
              MetaConfig.SNAPSHOT_EVERY_ENTRIES_DEFAULT,
              MetaConfig.TIMEOUT_MILLIS_DEFAULT,
              MetaConfig.TIMEOUT_MILLIS_DEFAULT,
              MetaConfig.DISK_RESERVE_BYTES_DEFAULT,
              MetaConfig.Bootstrap.standard(adminToken()));
      members.add(lifecycle.add(new MetaComponent(config, store, root.resolve("secrets"))));
    }
  }

  private static Map<String, String> variablesOf(BucketVariables names, StorageConfig.S3 bucket) {
    return Map.of(
        names.endpoint(), bucket.endpoint(),
        names.bucket(), bucket.bucket(),
        names.keyPrefix(), bucket.prefix());
  }

  private void mount(String folder, String name, String content) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve(folder.substring(1))).resolve(name), content);
  }

  String adminToken() {
    return "weir_admin-of-" + namespace;
  }

  ObjectStore store() {
    return store;
  }

  MetadataDatabase database() {
    return metadata.database();
  }

  /** Returns a member other than the one that the Jobs call, if the group has one. */
  MetaServiceBlockingStub meta() {
    return members.getLast().service();
  }

  WeirCatalog catalog() {
    return members.getLast().node().catalog("default");
  }

  /** Runs a statement as the administrator and returns its rows as JSON. */
  String run(String sql) throws IOException {
    return TestingQueryRunner.json(
        gateway().engine().gateway().run(TestingQueryRunner.request(sql)));
  }

  GatewayComponent gateway() throws IOException {
    if (gateway == null) {
      gateway =
          lifecycle.add(
              new GatewayComponent(
                  gatewaySettings,
                  new GatewayComponent.Adapters(
                      store,
                      lifecycle.add(
                          SharedCaches.open(
                              gatewaySettings.sharedCache(), () -> store, new CollectorRegistry())),
                      meta(),
                      caller -> catalog(),
                      metadata.history(),
                      metadata::database,
                      EngineNode::start,
                      "127.0.0.1",
                      true),
                  new CollectorRegistry(),
                  "test"));
    }
    return gateway;
  }

  /** Runs a Job in this process. {@code settings} alternates variable names and values. */
  BackupResult runJob(String role, StorageConfig.S3 backups, String... settings) {
    metadata.flush();
    return BackupJob.run(ServerSettings.of(environment(role, backups, settings)));
  }

  /** Starts a Job from the packaged server. */
  Process startJob(String role, StorageConfig.S3 backups, String... settings) throws IOException {
    Files.deleteIfExists(root.resolve("result"));
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Xmx350m",
            "-XX:+UseSerialGC",
            "-jar",
            Path.of("target/quarkus-app/quarkus-run.jar").toAbsolutePath().toString());
    builder.environment().putAll(environment(role, backups, settings));
    return builder.redirectErrorStream(true).redirectOutput(root.resolve("log").toFile()).start();
  }

  /** Returns the termination message of the last Job process. */
  BackupResult lastResult() throws IOException {
    return BackupResult.parse(Files.readString(root.resolve("result"))).orElseThrow();
  }

  String lastLog() throws IOException {
    return Files.readString(root.resolve("log"));
  }

  private Map<String, String> environment(
      String role, StorageConfig.S3 backups, String... settings) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(variablesOf(BackupEnvironment.BUCKET, backups));
    all.put(PodEnvironment.ROLE, role);
    all.put(BackupEnvironment.OWNER, namespace + "/lake");
    all.put(BackupEnvironment.SOURCE, namespace + "/lake");
    for (int i = 0; i < settings.length; i += 2) {
      all.put(settings[i], settings[i + 1]);
    }
    return all;
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
