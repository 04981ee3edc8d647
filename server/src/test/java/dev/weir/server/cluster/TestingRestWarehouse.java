package dev.weir.server.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.GatewayNode;
import dev.weir.engine.command.BackgroundTransactions;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.gateway.SqlGateway;
import dev.weir.engine.gateway.remote.NodeAccess;
import dev.weir.engine.load.upload.LocalUploads;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.transaction.ScopedCatalogs;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.meta.MetaNode;
import dev.weir.meta.rest.RestRequest;
import dev.weir.meta.rest.RestResponse;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.config.ObjectStores;
import dev.weir.storage.config.StorageProperties;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.rest.RESTCatalog;
import org.duckdb.DuckDBDriver;

/**
 * Gateways that commit as they do in a cluster: through Iceberg's REST client to a real catalog.
 * Tests can intercept the commits.
 */
final class TestingRestWarehouse implements AutoCloseable {
  static final ComponentToken TOKEN = ComponentToken.of("0123456789abcdef0123456789abcdef");

  private static final long MEMORY_BYTES = 256L << 20;

  static {
    // Load the DuckDB driver again: after a @QuarkusTest, DriverManager knows only the driver from
    // that test's class loader.
    DuckDBDriver unused = new DuckDBDriver();
  }

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final AtomicReference<CommitHook> nextCommit = new AtomicReference<>();
  private final List<FinishedQuery> finished = new CopyOnWriteArrayList<>();
  private final Path root;
  private final ObjectStore store;
  private final MetaNode meta;
  private final RESTCatalog catalog;
  private ComputeNode node;

  /** Handles one commit request in place of the catalog. */
  interface CommitHook {
    RestResponse handle(Supplier<RestResponse> catalog) throws Exception;
  }

  /**
   * Creates the warehouse.
   *
   * @param clientProperties properties of Iceberg's REST client
   */
  TestingRestWarehouse(Path root, StorageConfig storage, Map<String, String> clientProperties)
      throws IOException {
    this(root, storage, clientProperties, Clock.systemUTC());
  }

  /** Creates a warehouse whose catalog checks expiry times against {@code clock}. */
  TestingRestWarehouse(
      Path root, StorageConfig storage, Map<String, String> clientProperties, Clock clock)
      throws IOException {
    this.root = root;
    store = register(ObjectStores.open(storage));
    MetaConfig.Bootstrap bootstrap =
        MetaConfig.Bootstrap.standard("weir_token-of-the-administrator");
    meta =
        register(MetaNode.start(MetaConfig.single(root.resolve("meta"), bootstrap), store, clock));
    HttpServer http =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.createContext("/", this::handle);
    http.start();
    register(() -> http.stop(0));
    Map<String, String> properties = new HashMap<>(StorageProperties.format(storage));
    properties.put("uri", "http://127.0.0.1:" + http.getAddress().getPort());
    properties.put("io-impl", ObjectStoreFileIO.class.getName());
    properties.putAll(clientProperties);

    catalog = register(new RESTCatalog());
    catalog.initialize("weir", properties);
  }

  void onNextCommit(CommitHook hook) {
    nextCommit.set(hook);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      RestRequest request = request(exchange);
      boolean commit = request.method().equals("POST") && request.path().matches(".*/tables/[^/]+");
      CommitHook hook = commit ? nextCommit.getAndSet(null) : null;
      Supplier<RestResponse> handler = () -> meta.icebergRest().handle(request);
      RestResponse response = hook == null ? handler.get() : hook.handle(handler);
      response.headers().forEach(exchange.getResponseHeaders()::set);
      boolean empty = response.body().length == 0 || request.method().equals("HEAD");
      exchange.sendResponseHeaders(response.status(), empty ? -1 : response.body().length);
      if (!empty) {
        exchange.getResponseBody().write(response.body());
      }
    } catch (Exception failure) {
      throw new IOException(failure);
    }
  }

  private static RestRequest request(HttpExchange exchange) throws IOException {
    Map<String, String> headers = new HashMap<>();
    exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, values.getFirst()));
    Map<String, String> query = new HashMap<>();
    String pairs = exchange.getRequestURI().getRawQuery();
    for (String pair : pairs == null ? new String[0] : pairs.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      query.put(
          parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    return new RestRequest(
        exchange.getRequestMethod(),
        exchange.getRequestURI().getRawPath().substring(1),
        query,
        headers,
        exchange.getRequestBody().readAllBytes(),
        TestingQueryRunner.ADMIN.withKind(Caller.Kind.COMPONENT));
  }

  /** Returns the compute node of {@link #startCluster}. */
  ComputeNode node() {
    return node;
  }

  ObjectStore store() {
    return store;
  }

  /** Returns the statements that have finished on any gateway, in order. */
  List<FinishedQuery> finished() {
    return finished;
  }

  MetaNode metaNode() {
    return meta;
  }

  RESTCatalog catalog() {
    return catalog;
  }

  Table table(String name) {
    return catalog.loadTable(TableIdentifier.of("default", name));
  }

  MetaServiceBlockingStub meta() {
    return MetaServiceGrpc.newBlockingStub(meta.inProcessChannel());
  }

  /**
   * Starts a gateway that runs queries itself, with an empty disk; it is closed with the warehouse.
   */
  Gateway startGateway() throws IOException {
    return startGateway(UnaryOperator.identity());
  }

  /** Like {@link #startGateway()}, with a changed configuration. */
  Gateway startGateway(UnaryOperator<EngineConfig> change) throws IOException {
    return new Gateway(
        root.resolve("gateway-" + started.size()),
        (config, dependencies) -> EngineNode.start(change.apply(config), dependencies));
  }

  /** Starts a gateway and one compute node, whose metrics are in {@code metrics}. */
  Gateway startCluster(CollectorRegistry metrics) throws IOException, InterruptedException {
    return startCluster(metrics, UnaryOperator.identity());
  }

  /** Like {@link #startCluster(CollectorRegistry)}, with a changed configuration of the node. */
  Gateway startCluster(CollectorRegistry metrics, UnaryOperator<EngineConfig> change)
      throws IOException, InterruptedException {
    node =
        register(
            ComputeNode.start(
                change.apply(EngineConfig.defaults(root.resolve("compute"), 1, MEMORY_BYTES)),
                TestingCluster.computeConfig("one"),
                new ComputeNode.Dependencies(
                    store, new ObjectStoreFileIO(store), meta(), TOKEN, metrics)));
    WarehouseSettingsCache.put(
        meta(),
        WarehouseSettings.newBuilder()
            .setDefaultCluster("default")
            .addClusters(TestingCluster.definition("default"))
            .build());
    return new Gateway(
        root.resolve("gateway-" + started.size()),
        (config, dependencies) ->
            GatewayNode.start(config, dependencies, NodeAccess.plaintext(TOKEN)).engine());
  }

  /** A gateway of the warehouse. */
  final class Gateway implements TestingQueryRunner {
    private final UploadDirectory uploads;
    private final EngineNode engine;
    private WriteServices data;

    private Gateway(Path disk, BiFunction<EngineConfig, EngineNode.Dependencies, EngineNode> start)
        throws IOException {
      uploads = UploadDirectory.open(disk.resolve("uploads"), 1L << 30, 0);
      engine =
          register(
              start.apply(
                  EngineConfig.defaults(disk, 1, MEMORY_BYTES),
                  new EngineNode.Dependencies(
                      store,
                      new ObjectStoreFileIO(store),
                      meta(),
                      (sessions, writes) -> statements(disk, sessions, writes),
                      finished::add,
                      new CollectorRegistry())));
    }

    private CommandDispatcher statements(Path disk, SessionOpener sessions, WriteScheduler writes) {
      MetaServiceCalls calls = new MetaServiceCalls(meta());
      CatalogProvider catalogs =
          new ScopedCatalogs(caller -> catalog, calls, new ObjectStoreFileIO(store));
      try {
        data =
            register(
                WriteServices.open(
                    WriteConfig.defaults(disk),
                    store,
                    catalogs,
                    new TableAccess(calls),
                    sessions,
                    uploads,
                    writes));
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
      return new CommandDispatcher(
          data,
          catalogs,
          calls,
          sessions,
          List::of,
          caller -> List.of(),
          new ConnectionStore(store),
          new ExternalDatabases(root.resolve("secrets")),
          TestingStreamHandlers.of(meta(), store, sessions, data));
    }

    EngineNode engine() {
      return engine;
    }

    UploadDirectory uploads() {
      return uploads;
    }

    BackgroundTransactions transactions() {
      return new BackgroundTransactions(new MetaServiceCalls(meta()), caller -> catalog, data);
    }

    ChangeApplier applier() {
      return data.scheduled().applier(ADMIN);
    }

    @Override
    public SqlGateway sql() {
      return (SqlGateway) engine.gateway();
    }

    /** Opens the gRPC server for web servers and workers. */
    GatewayRpcServer listen() {
      return register(
          GatewayRpcServer.open(
              new MetaConfig.Listen("127.0.0.1", 0),
              TOKEN,
              sql(),
              new LocalUploads(sql(), uploads, data::preview),
              null));
    }
  }

  private <T extends AutoCloseable> T register(T component) {
    started.push(component);
    return component;
  }

  @Override
  public void close() throws Exception {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }
}
