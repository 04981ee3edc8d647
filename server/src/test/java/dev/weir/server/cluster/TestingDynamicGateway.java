package dev.weir.server.cluster;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.EngineNode;
import dev.weir.engine.GatewayNode;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.gateway.remote.NodeAccess;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.dynamic.DynamicTables;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.transaction.ScopedCatalogs;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.prometheus.client.CollectorRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.iceberg.io.FileIO;

/** A gateway with dynamic tables, whose scheduler runs only on request. */
final class TestingDynamicGateway implements AutoCloseable {
  private final TestingRestWarehouse warehouse;
  private final CollectorRegistry metrics = new CollectorRegistry();
  private final Set<String> readRecords = ConcurrentHashMap.newKeySet();
  private final EngineNode engine;
  private final List<Duration> expectedWrites = new CopyOnWriteArrayList<>();
  private WriteServices data;
  private DynamicTables tables;

  /**
   * @param remote whether queries and writes run on the warehouse's compute node
   */
  TestingDynamicGateway(TestingRestWarehouse warehouse, Path disk, boolean remote)
      throws IOException {
    this(warehouse, disk, EngineConfig.defaults(disk, 1, 256L << 20), remote);
  }

  TestingDynamicGateway(
      TestingRestWarehouse warehouse, Path disk, EngineConfig config, boolean remote)
      throws IOException {
    this.warehouse = warehouse;
    UploadDirectory uploads = UploadDirectory.open(disk.resolve("uploads"), 1L << 30, 0);

    EngineNode.Dependencies dependencies =
        new EngineNode.Dependencies(
            warehouse.store(),
            new ObjectStoreFileIO(warehouse.store()),
            warehouse.meta(),
            (sessions, writes) -> commands(disk, uploads, sessions, recording(writes)),
            finished -> {},
            metrics);
    NodeAccess access = NodeAccess.plaintext(TestingRestWarehouse.TOKEN);
    engine =
        remote
            ? GatewayNode.start(config, dependencies, access).engine()
            : EngineNode.start(config, dependencies);
  }

  private WriteScheduler recording(WriteScheduler writes) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("expectWrite")) {
            expectedWrites.add((Duration) arguments[2]);
          }
          try {
            return method.invoke(writes, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        };
    return (WriteScheduler)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {WriteScheduler.class}, handler);
  }

  /** Returns the delay of each refresh that the scheduler has announced. */
  List<Duration> expectedWrites() {
    return expectedWrites;
  }

  private CommandRunner commands(
      Path disk, UploadDirectory uploads, SessionOpener sessions, WriteScheduler writes) {
    MetaServiceCalls calls = new MetaServiceCalls(warehouse.meta());
    ObjectStore store = warehouse.store();
    FileIO io = new ObjectStoreFileIO(store);
    CatalogProvider catalogs = new ScopedCatalogs(caller -> warehouse.catalog(), calls, io);
    try {
      data =
          WriteServices.open(
              WriteConfig.defaults(disk),
              store,
              catalogs,
              new TableAccess(calls),
              sessions,
              uploads,
              writes);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    MetaRecords records =
        new MetaRecords(warehouse.meta().withInterceptors(new RecordReads()), "default");
    tables =
        new DynamicTables(
            calls,
            records,
            TestingQueryRunner.ADMIN,
            io,
            sessions,
            data,
            (table, cluster) -> {},
            metrics);
    return new CommandDispatcher(
        data,
        catalogs,
        calls,
        sessions,
        List::of,
        caller -> List.of(),
        new ConnectionStore(store),
        new ExternalDatabases(disk.resolve("secrets")),
        TestingStreamHandlers.of(records, tables));
  }

  /** Runs the scheduler until the result is closed. */
  AutoCloseable startScheduler() {
    ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
    var unused =
        thread.submit(
            () -> {
              tables.scheduler().run("scheduler");
              return null;
            });
    return () -> {
      thread.shutdownNow();
      thread.close();
    };
  }

  /** Returns the modifiable set of the names of the records that this gateway has read. */
  Set<String> readRecords() {
    return readRecords;
  }

  private final class RecordReads implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void sendMessage(Q message) {
          if (message instanceof ListRecordsRequest request) {
            readRecords.add(request.getName());
          }
          super.sendMessage(message);
        }
      };
    }
  }

  CollectorRegistry metrics() {
    return metrics;
  }

  void run(String... statements) {
    Stream.of(statements).forEach(this::rows);
  }

  /** Returns a statement's rows as JSON without quotes. */
  String rows(String sql) {
    return rows(TestingQueryRunner.ADMIN, sql);
  }

  String rows(Caller caller, String sql) {
    return rows(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CONSOLE)));
  }

  String rows(QueryRequest request) {
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    try {
      engine.gateway().run(request).writeJsonRows(0, 10_000, rows);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return rows.toString(StandardCharsets.UTF_8).replace("\"", "");
  }

  /** Refreshes a table, and returns the mode and the reason. */
  String refresh(String table) {
    return rows("ALTER DYNAMIC TABLE " + table + " REFRESH");
  }

  /** Returns a table's row of SHOW DYNAMIC TABLES. */
  String show(String table) {
    return rows("SHOW DYNAMIC TABLES LIKE '" + table + "'");
  }

  /** Returns the rows that are in only one of a table and a query. */
  String difference(String table, String query) {
    return rows(
        "(FROM %1$s EXCEPT ALL (%2$s)) UNION ALL ((%2$s) EXCEPT ALL FROM %1$s)"
            .formatted(table, query));
  }

  @Override
  public void close() throws IOException {
    engine.close();
    data.close();
  }
}
