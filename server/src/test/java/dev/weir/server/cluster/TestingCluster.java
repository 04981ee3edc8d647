package dev.weir.server.cluster;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.tracing.GrpcTracing;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.GatewayNode;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.gateway.remote.NodeAccess;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.maintenance.MaintenanceConfig;
import dev.weir.engine.stream.maintenance.StreamMaintenance;
import dev.weir.engine.task.DemandSnapshot;
import dev.weir.engine.transaction.ScopedCatalogs;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.meta.MetaNode;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Server;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;
import org.duckdb.DuckDBDriver;
import org.jspecify.annotations.Nullable;

/**
 * A bucket, a meta service, a gateway and any number of compute nodes, connected over ports like
 * pods. Also provides an all-in-one node for comparison.
 */
final class TestingCluster implements TestingQueryRunner, AutoCloseable {
  static final String TOKEN = "token-of-the-components-of-a-test";
  static final int RUNNING_MAX = 4;
  private static final int THREADS = 2;
  private static final long MEMORY = 256L << 20;

  static {
    // Load the DuckDB driver again: after a @QuarkusTest, DriverManager knows only the driver from
    // that test's class loader.
    DuckDBDriver unused = new DuckDBDriver();
  }

  private final Path root;
  private final TestingS3Server server;
  private final StorageConfig.S3 bucket;
  private final ObjectStore store;
  private final FileIO io;
  private final MetaNode meta;
  private final ManagedChannel channel;
  private @Nullable EngineNode single;
  private final GatewayNode gateway;
  private final CollectorRegistry metrics = new CollectorRegistry();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  private final Map<String, Function<MaintenanceConfig, StreamMaintenance>> maintenance =
      new HashMap<>();
  private final Map<String, ChangeApplier> appliers = new HashMap<>();
  private volatile StoreHook hook = key -> {};
  private final Map<String, UploadDirectory> uploads = new HashMap<>();

  /** Runs before any component of this process writes an object, on the writing thread. */
  interface StoreHook {
    void beforeWrite(String key) throws Exception;
  }

  TestingCluster(Path root) throws Exception {
    this.root = root;
    server = register(TestingS3Server.start());
    bucket = server.createBucket("warehouse", "house");
    store = hooked(register(S3ObjectStore.open(bucket, TestingS3Server.ENVIRONMENT)));
    io = new ObjectStoreFileIO(store);
    MetaConfig standalone =
        MetaConfig.single(root.resolve("meta"), MetaConfig.Bootstrap.standard("weir_test-admin"));
    meta =
        register(
            MetaNode.start(
                new MetaConfig(
                    standalone.self(),
                    null,
                    standalone.founders(),
                    standalone.dataFolder(),
                    standalone.warehouseFolder(),
                    new MetaConfig.Listen("127.0.0.1", 0),
                    standalone.snapshotEveryEntries(),
                    standalone.writeTimeoutMillis(),
                    standalone.readTimeoutMillis(),
                    standalone.diskReserveBytes(),
                    standalone.bootstrap()),
                store));
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", meta.grpcPort().orElseThrow())
            .usePlaintext()
            .intercept(GrpcTracing.CLIENT)
            .build();
    register(channel::shutdownNow);
    gateway = register(newGateway("gateway", metrics));
  }

  /** Starts another gateway, which the caller must close. */
  GatewayNode newGateway(String name, CollectorRegistry registry) {
    return GatewayNode.start(
        config(name), surroundings(name, registry), NodeAccess.plaintext(ComponentToken.of(TOKEN)));
  }

  private ObjectStore hooked(ObjectStore plain) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (Set.of("moveFile", "create").contains(method.getName())) {
            hook.beforeWrite((String) arguments[0]);
          }
          try {
            return method.invoke(plain, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        };
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
  }

  void onStoreWrite(StoreHook next) {
    hook = next;
  }

  /** Returns the upload directory of the gateway. */
  UploadDirectory uploads() {
    return uploads.get("gateway");
  }

  /** Returns the upload directory of {@link #single}, which must have been started. */
  UploadDirectory singleUploads() {
    return uploads.get("single");
  }

  private <T extends AutoCloseable> T register(T component) {
    opened.push(component);
    return component;
  }

  private EngineConfig config(String name) {
    return config(root.resolve(name));
  }

  /**
   * Returns an engine configuration with the hot tier cache disabled, so that a query's statistics
   * do not depend on earlier queries.
   */
  static EngineConfig config(Path folder) {
    EngineConfig defaults = EngineConfig.defaults(folder, THREADS, MEMORY);
    return defaults
        .withCaches(defaults.caches().withHotBytesMax(0))
        .withAdmission(new EngineConfig.Admission(RUNNING_MAX, 50, 120_000));
  }

  private EngineNode.Dependencies surroundings(String name, CollectorRegistry registry) {
    return new EngineNode.Dependencies(
        store,
        io,
        meta(),
        (sessions, writes) -> commands(name, sessions, writes),
        finished -> {},
        registry);
  }

  private CommandRunner commands(String name, SessionOpener sessions, WriteScheduler writes) {
    MetaServiceCalls calls = new MetaServiceCalls(meta());
    CatalogProvider catalogs =
        new ScopedCatalogs(
            caller -> meta.catalog(caller.tenant()), calls, new ObjectStoreFileIO(store));
    try {
      uploads.put(name, UploadDirectory.open(root.resolve(name + "-uploads"), 1L << 30, 0));
      WriteServices data =
          register(
              WriteServices.open(
                  WriteConfig.defaults(root.resolve(name)),
                  store,
                  catalogs,
                  new TableAccess(calls),
                  sessions,
                  uploads.get(name),
                  writes));
      appliers.put(name, data.scheduled().applier(ADMIN));
      maintenance.put(
          name, config -> new StreamMaintenance(config, () -> data, catalogs, calls, store, ADMIN));
      return new CommandDispatcher(
          data,
          catalogs,
          calls,
          sessions,
          ClusterDirectory.of(
              List::of, (cluster, table, factor) -> engineOf(name).owners(cluster, table, factor)),
          caller -> List.of(),
          new ConnectionStore(store),
          new ExternalDatabases(root.resolve("secrets")),
          TestingStreamHandlers.of(meta(), store, sessions, data));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private EngineNode engineOf(String name) {
    return name.equals("gateway") ? gateway.engine() : single();
  }

  /** Returns the gateway's applier of streamed rows. */
  ChangeApplier applier() {
    return appliers.get("gateway");
  }

  Table table(String name) {
    return meta.catalog(ADMIN.tenant()).loadTable(TableIdentifier.of("default", name));
  }

  /** Starts the maintenance of streamed tables on the gateway. */
  StreamMaintenance maintenance(MaintenanceConfig config) {
    StreamMaintenance started = register(maintenance.get("gateway").apply(config));
    started.start(gateway.engine()::snapshotTimes);
    return started;
  }

  MetaServiceBlockingStub meta() {
    return MetaServiceGrpc.newBlockingStub(channel);
  }

  Catalog catalog() {
    return meta.catalog(ADMIN.tenant());
  }

  /** Returns the port of MetaService. */
  int metaPort() {
    return meta.grpcPort().orElseThrow();
  }

  /** Returns the bucket that holds all data. */
  StorageConfig.S3 bucket() {
    return bucket;
  }

  ObjectStore store() {
    return store;
  }

  /** Returns the all-in-one node, starting it on first use. */
  EngineNode single() {
    if (single == null) {
      single =
          register(
              EngineNode.start(config("single"), surroundings("single", new CollectorRegistry())));
    }
    return single;
  }

  GatewayNode gateway() {
    return gateway;
  }

  CollectorRegistry metrics() {
    return metrics;
  }

  /** Starts a compute node of the default cluster. The caller must close it. */
  ComputeNode compute(String id) {
    return compute(id, TOKEN);
  }

  ComputeNode compute(String id, String token) {
    return compute(id, token, new CollectorRegistry());
  }

  ComputeNode compute(String id, String token, CollectorRegistry registry) {
    return compute(computeConfig(id), token, registry);
  }

  ComputeNode compute(ComputeConfig compute, String token, CollectorRegistry registry) {
    return ComputeNode.start(
        config("compute-" + compute.nodeId()),
        compute,
        new ComputeNode.Dependencies(store, io, meta(), ComponentToken.of(token), registry));
  }

  /** Starts a compute node of the given cluster. The caller must close it. */
  ComputeNode computeOf(String cluster, String id) {
    return ComputeNode.start(
        config("compute-" + id).withCluster(cluster),
        computeConfig(id),
        new ComputeNode.Dependencies(
            store, io, meta(), ComponentToken.of(TOKEN), new CollectorRegistry()));
  }

  /** Returns the number of statements that wait for the first node of a cluster. */
  int held(String name) {
    return gateway.demand().stream()
        .filter(demand -> demand.cluster().equals(name))
        .mapToInt(DemandSnapshot::held)
        .sum();
  }

  /** Returns a cluster definition with generous limits. */
  static ClusterDefinition.Builder definition(String name) {
    return ClusterDefinition.newBuilder()
        .setName(name)
        .setConcurrentQueriesMax(RUNNING_MAX)
        .setQueueMax(50);
  }

  /** Stores the warehouse's settings and waits until they take effect. */
  void store(WarehouseSettings settings) throws InterruptedException {
    WarehouseSettingsCache.put(meta(), settings);
  }

  /** Starts a compute node that prefetches tables with the given strategy. */
  ComputeNode compute(String id, FileCacheStrategy cache, CollectorRegistry registry) {
    return compute(
        new ComputeConfig(id, "127.0.0.1", "127.0.0.1", 0, 200, 10_000, 60_000, cache, null),
        TOKEN,
        registry);
  }

  /** Returns a configuration with fast lease renewal and a long drain timeout. */
  static ComputeConfig computeConfig(String id) {
    return new ComputeConfig(
        id,
        "127.0.0.1",
        "127.0.0.1",
        0,
        200,
        10_000,
        60_000,
        FileCacheStrategy.LOAD_ON_DEMAND,
        null);
  }

  /** Starts a compute node in a separate process. */
  Process process(String id) throws IOException {
    return process(id, Map.of());
  }

  /** Like {@link #process(String)}, with additional environment variables. */
  Process process(String id, Map<String, String> variables) throws IOException {
    return ComputeProcess.start(
        id, root.resolve("compute-" + id), bucket, meta.grpcPort().orElseThrow(), variables);
  }

  @Override
  public QueryGateway sql() {
    return gateway.gateway();
  }

  /** Waits until the condition holds, relying on the test's own timeout. */
  static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(Duration.ofMillis(10));
    }
  }

  @Override
  public void close() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }
}
