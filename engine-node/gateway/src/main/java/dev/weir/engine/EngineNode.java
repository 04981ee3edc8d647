package dev.weir.engine;

import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.model.ModelCatalog;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.cache.file.PeerCaches;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.gateway.ClusterWriteScheduler;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.gateway.SqlGateway;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.cluster.StandaloneClusters;
import dev.weir.engine.gateway.trino.TrinoRunner;
import dev.weir.engine.result.ResultStore;
import dev.weir.engine.result.SharedResultCache;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.task.ClusterDefinitions;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.trino.access.TrinoAccess;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.result.ObjectStoreCacheBackend;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/** A node that acts as both gateway and compute node: the engine behind the SQL endpoints. */
public final class EngineNode implements AutoCloseable {
  private final EngineComponents components;
  private final ResultStore results;
  private final SharedResultCache shared;
  private final @Nullable SharedCache ownCache;
  private final SqlGateway gateway;

  private EngineNode(
      EngineComponents components,
      ResultStore results,
      SharedResultCache shared,
      @Nullable SharedCache ownCache,
      SqlGateway gateway) {
    this.components = components;
    this.results = results;
    this.shared = shared;
    this.ownCache = ownCache;
    this.gateway = gateway;
  }

  /**
   * External dependencies of the node. The caller retains ownership of all of them.
   *
   * @param store object store that holds the tables
   * @param io Iceberg access to the same store
   * @param meta meta service, which resolves table and view names
   * @param commands creates the runner for statements other than queries
   * @param finished receives each statement when it finishes; must not block
   * @param metrics registry for the node's metrics
   * @param cache the process's shared cache; null to open one in {@code store}
   * @param models the models that SQL can name
   * @param meter records the work of the clusters, and applies budgets
   */
  public record Dependencies(
      ObjectStore store,
      FileIO io,
      MetaServiceBlockingStub meta,
      BiFunction<SessionOpener, WriteScheduler, CommandRunner> commands,
      Consumer<FinishedQuery> finished,
      CollectorRegistry metrics,
      @Nullable SharedCache cache,
      ModelCatalog models,
      WorkMeter meter) {

    /** Creates the dependencies of a node that opens its own cache and has no models. */
    public Dependencies(
        ObjectStore store,
        FileIO io,
        MetaServiceBlockingStub meta,
        BiFunction<SessionOpener, WriteScheduler, CommandRunner> commands,
        Consumer<FinishedQuery> finished,
        CollectorRegistry metrics) {
      this(store, io, meta, commands, finished, metrics, null, ModelCatalog.NONE, WorkMeter.NONE);
    }
  }

  /**
   * Starts a node. Creates its directories and deletes files left there by an earlier process.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static EngineNode start(EngineConfig config, Dependencies dependencies) {
    EngineComponents components = startComponents(config, dependencies);
    ClusterDefinitions definitions =
        new ClusterDefinitions(config, new WarehouseSettingsCache(dependencies.meta()));
    return start(
        config,
        dependencies,
        components,
        new StandaloneClusters(
            config,
            definitions,
            components.newRunner(),
            components::cacheUsage,
            TrinoRunner.attached(
                () ->
                    TrinoAccess.ofProcess(
                        components.parser().withoutMacros(), components.metadata()),
                components.allocator()),
            dependencies.meter()));
  }

  static EngineComponents startComponents(EngineConfig config, Dependencies dependencies) {
    return EngineComponents.start(
        config,
        dependencies.store(),
        dependencies.io(),
        new MetaClient(dependencies.meta()),
        PeerCaches.NONE,
        dependencies.metrics());
  }

  /**
   * Like {@link #start(EngineConfig, Dependencies)}, but the node takes ownership of the given
   * components and clusters and closes them.
   */
  static EngineNode start(
      EngineConfig config,
      Dependencies dependencies,
      EngineComponents components,
      Clusters clusters) {
    ResultStore results = components.openResults();
    SharedCache ownCache = dependencies.cache() == null ? openCache(config, dependencies) : null;
    SharedResultCache shared =
        new SharedResultCache(
            Objects.requireNonNullElse(dependencies.cache(), ownCache),
            results,
            components.allocator(),
            EngineBuild.name());
    CommandRunner commands =
        dependencies
            .commands()
            .apply(
                components.sessions(), new ClusterWriteScheduler(clusters, dependencies.metrics()));
    components.sessions().refreshColumnsWith(commands::refreshColumns);
    SqlGateway gateway =
        new SqlGateway(
            config,
            components.queries(),
            components.newTranslator(),
            dependencies.models(),
            components.sessions(),
            clusters,
            commands,
            new MetaServiceCalls(dependencies.meta()),
            results,
            shared,
            dependencies.finished(),
            new EngineMetrics(dependencies.metrics()),
            components.allocator());
    return new EngineNode(components, results, shared, ownCache, gateway);
  }

  private static SharedCache openCache(EngineConfig config, Dependencies dependencies) {
    InstantSource clock = InstantSource.system();
    return new SharedCache(
        ObjectStoreCacheBackend.open(
            dependencies::store, config.caches().sharedResultBytesMax(), clock),
        clock,
        dependencies.metrics());
  }

  /** Returns the API through which other components of the process submit statements. */
  public EngineGateway gateway() {
    return gateway;
  }

  /** Returns the state of every cluster, for SHOW CLUSTERS. */
  public List<ClusterDirectory.Cluster> clusters() {
    return gateway.inspector().clusters();
  }

  /** Returns the nodes of a cluster that own a table, for SHOW PARTITIONS. */
  public ClusterDirectory.Owners owners(
      @Nullable String cluster, String tableUuid, int replication) {
    return gateway.inspector().owners(cluster, tableUuid, replication);
  }

  /** Returns when the running statements of at least an age selected their snapshots. */
  public List<Instant> snapshotTimes(Duration ageMin) {
    return gateway.inspector().snapshotTimes(ageMin);
  }

  /** Returns the issuer of the credentials with which Trino calls this gateway. */
  public TrinoAccess trinoAccess() {
    return gateway.trinoAccess();
  }

  SqlGateway sqlGateway() {
    return gateway;
  }

  /** Returns the factory of SQL sessions for internal use. */
  public SessionOpener sessions() {
    return components.sessions();
  }

  /** Returns the allocator of all of the node's Arrow buffers. */
  public BufferAllocator allocator() {
    return components.allocator();
  }

  /** Stops running queries and releases all resources. */
  @Override
  public void close() {
    gateway.close();
    shared.close();
    if (ownCache != null) {
      ownCache.close();
    }
    results.close();
    components.close();
  }
}
