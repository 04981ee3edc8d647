package dev.weir.server.component;

import dev.weir.config.FlightPorts;
import dev.weir.config.ServerSettings;
import dev.weir.content.dashboard.StoredModels;
import dev.weir.content.dependency.DependencyFinder;
import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.QueryHistory;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.lineage.DerivationRepository;
import dev.weir.engine.EngineNode;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.command.BackgroundTransactions;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.load.upload.LocalUploads;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.protocol.flight.FlightSqlServer;
import dev.weir.engine.protocol.flight.MetaRelationCatalog;
import dev.weir.engine.protocol.postgres.catalog.SystemCatalog;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.StreamServices;
import dev.weir.engine.stream.dynamic.DynamicTables;
import dev.weir.engine.stream.ingest.RowIngestion;
import dev.weir.engine.stream.log.LogLimits;
import dev.weir.engine.stream.maintenance.MaintenanceConfig;
import dev.weir.engine.stream.maintenance.StreamMaintenance;
import dev.weir.engine.stream.runner.StreamRunner;
import dev.weir.engine.stream.runner.StreamStatements;
import dev.weir.engine.transaction.ScopedCatalogs;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The query gateway component. It consists of the query engine, the execution of SQL commands and
 * writes, file uploads, and the Flight SQL and PostgreSQL endpoints.
 */
public final class GatewayComponent implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayComponent.class);

  private final Lifecycle lifecycle = new Lifecycle();
  private final UploadDirectory uploadFolder;
  private final StreamMaintenance maintenance;
  private final StreamServices streams;
  private final GatewayBilling billing;
  private final EngineNode engine;
  private final RowIngestion rows;
  private final FlightSqlServer flight;
  private final PostgresEndpoint postgres;
  private @Nullable WriteServices writes;

  /**
   * The dependencies of a gateway that differ between standalone mode and a pod. The caller closes
   * them.
   *
   * @param engine starts the engine, with compute in this process or on remote nodes
   * @param flightHost the interface that Flight SQL and the PostgreSQL protocol listen on
   * @param onlyWriter whether this is the only gateway, so that uncommitted files found at startup
   *     are certainly orphans
   */
  public record Adapters(
      ObjectStore store,
      SharedCache cache,
      MetaServiceBlockingStub meta,
      CatalogProvider catalogs,
      QueryHistory history,
      Supplier<MetadataDatabase> database,
      BiFunction<EngineConfig, EngineNode.Dependencies, EngineNode> engine,
      String flightHost,
      boolean onlyWriter) {}

  /** Starts the gateway. */
  public GatewayComponent(
      ServerSettings settings, Adapters adapters, CollectorRegistry metrics, String version)
      throws IOException {
    EngineConfig config = settings.engine();
    FileIO io = new ObjectStoreFileIO(adapters.store());
    Path scratch = settings.data().resolve("scratch");
    List<Path> imports = settings.config().importDirectories().orElse(List.of());
    this.maintenance =
        new StreamMaintenance(
            MaintenanceConfig.DEFAULT,
            () -> Objects.requireNonNull(writes),
            adapters.catalogs(),
            new MetaServiceCalls(adapters.meta()),
            adapters.store(),
            ProcessComponents.SERVICE);
    metrics.register(maintenance.metrics());
    this.streams =
        new StreamServices(
            new StreamServices.Dependencies(
                adapters.meta(),
                adapters.store(),
                adapters.catalogs(),
                maintenance.around(this::apply),
                ProcessComponents.SERVICE,
                adapters.onlyWriter(),
                metrics),
            LogLimits.DEFAULT.withBacklogBytesMax(
                settings.config().backlogBytesMax().orElse(LogLimits.DEFAULT.backlogBytesMax())));
    try {
      adapters.history().importFiles(settings.data().resolve("history"), config.cluster());
      this.billing = lifecycle.add(new GatewayBilling(adapters));
      this.uploadFolder =
          UploadDirectory.open(
              scratch.resolve("uploads"),
              UploadDirectory.BYTES_MAX,
              UploadDirectory.DISK_RESERVE_BYTES);
      this.engine =
          lifecycle.add(
              adapters
                  .engine()
                  .apply(
                      config,
                      new EngineNode.Dependencies(
                          adapters.store(),
                          io,
                          adapters.meta(),
                          (sessions, scheduler) ->
                              commands(
                                  config, scratch, imports, adapters, sessions, scheduler, metrics),
                          adapters.history()::record,
                          metrics,
                          adapters.cache(),
                          new StoredModels(
                              adapters.database(),
                              new UserDirectory(adapters.meta()),
                              new WarehouseSettingsCache(adapters.meta())),
                          billing)));
      lifecycle.add(maintenance).start(engine::snapshotTimes);
      streams.tasks().register("stream", streamRunner(config, adapters, metrics));
      lifecycle.add(streams).start();
      this.rows =
          lifecycle.add(
              new RowIngestion(
                  new TableAccess(new MetaServiceCalls(adapters.meta())),
                  new WarehouseSettingsCache(adapters.meta()).clusterAccess(),
                  billing,
                  io,
                  engine.sessions(),
                  streams.log(),
                  adapters.history()::record,
                  config.cluster()));
      IcebergMetadataCache metadata =
          new IcebergMetadataCache(io, config.caches().metadataBytesMax());
      this.flight =
          lifecycle.add(
              FlightSqlServer.start(
                  FlightPorts.of(settings.config().flight(), adapters.flightHost()),
                  engine.gateway(),
                  new MetaRelationCatalog(new MetaClient(adapters.meta()), metadata),
                  uploadFolder,
                  rows,
                  new MetaAuthenticator(adapters.meta()),
                  engine.allocator(),
                  version));
      SystemCatalog catalog =
          lifecycle.add(
              new SystemCatalog(engine.gateway(), adapters.meta(), metadata, engine.allocator()));
      this.postgres =
          lifecycle.add(
              new PostgresEndpoint(settings, adapters, engine, catalog, uploadFolder, metrics));
    } catch (IOException | RuntimeException e) {
      lifecycle.close();
      throw e;
    }
  }

  private CommandRunner commands(
      EngineConfig config,
      Path scratch,
      List<Path> imports,
      Adapters adapters,
      SessionOpener sessions,
      WriteScheduler scheduler,
      CollectorRegistry metrics) {
    MetaServiceCalls calls = new MetaServiceCalls(adapters.meta());
    CatalogProvider catalogs =
        new ScopedCatalogs(adapters.catalogs(), calls, new ObjectStoreFileIO(adapters.store()));
    WriteConfig defaults = WriteConfig.defaults(scratch).withImportFolders(imports);
    WriteServices data;
    try {
      data =
          lifecycle.add(
              WriteServices.open(
                  adapters.onlyWriter() ? defaults.withOrphanAgeMillis(0) : defaults,
                  adapters.store(),
                  catalogs,
                  new TableAccess(calls),
                  sessions,
                  uploadFolder,
                  scheduler));
      int swept = data.sweepOrphans(ProcessComponents.SERVICE);
      if (swept > 0) {
        LOG.info("removed {} data files left by interrupted writes", swept);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.writes = data;
    DynamicTables tables =
        new DynamicTables(
            calls,
            streams.records(),
            ProcessComponents.SERVICE,
            new ObjectStoreFileIO(adapters.store()),
            sessions,
            data,
            maintenance::afterCommit,
            metrics);
    streams.tasks().register("dynamic-tables", tables.scheduler());
    return new CommandDispatcher(
        data,
        catalogs,
        calls,
        sessions,
        ClusterDirectory.of(this::clusters, this::owners),
        billing,
        new ConnectionStore(adapters.store()),
        new ExternalDatabases(config),
        new CommandDispatcher.StreamHandlers(
            streams.backlogs(),
            new StreamStatements(streams.records(), streams.tasks()::wake),
            tables.handler()),
        (caller, removal) ->
            DependencyWarnings.list(
                () ->
                    new DependencyFinder(
                            new ContentRepository(adapters.database().get()), engine().gateway())
                        .list(caller, removal, DependencyWarnings.STATEMENT_TIMEOUT),
                content -> content.mayRead(caller),
                DependencyWarnings.STATEMENT_TIMEOUT));
  }

  private StreamRunner streamRunner(
      EngineConfig config, Adapters adapters, CollectorRegistry metrics) {
    return new StreamRunner(
        streams.records(),
        new StreamRunner.Dependencies(
            engine.gateway(),
            engine.sessions(),
            adapters.catalogs(),
            streams.applier(),
            new BackgroundTransactions(
                    new MetaServiceCalls(adapters.meta()),
                    adapters.catalogs(),
                    Objects.requireNonNull(writes))
                ::begin,
            new UserDirectory(adapters.meta()),
            adapters.store(),
            new ExternalDatabases(config),
            config.secretsFolder(),
            use -> new DerivationRepository(adapters.database().get()).record(use)),
        metrics);
  }

  private List<ClusterDirectory.Cluster> clusters() {
    return engine.clusters();
  }

  private ClusterDirectory.Owners owners(@Nullable String cluster, String table, int replication) {
    return engine.owners(cluster, table, replication);
  }

  public EngineNode engine() {
    return engine;
  }

  private AppliedChanges apply(ChangeSet changes) throws InterruptedException {
    return Objects.requireNonNull(writes)
        .scheduled()
        .applier(ProcessComponents.SERVICE)
        .apply(changes);
  }

  public StreamServices streams() {
    return streams;
  }

  public RowStreams rows() {
    return rows;
  }

  public FlightSqlServer flight() {
    return flight;
  }

  public PostgresEndpoint postgres() {
    return postgres;
  }

  public UploadDirectory uploadFolder() {
    return uploadFolder;
  }

  public LocalUploads uploads() {
    return new LocalUploads(
        engine.gateway(), uploadFolder, Objects.requireNonNull(writes)::preview);
  }

  /** Reports whether the Flight SQL server is listening. */
  public ComponentStatus check() {
    int port = flight.port();
    return new ComponentStatus("Flight SQL", port > 0, port > 0 ? "port " + port : "not listening");
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
