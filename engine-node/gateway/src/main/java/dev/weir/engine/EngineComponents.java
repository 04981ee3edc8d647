package dev.weir.engine;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.engine.acceleration.hot.HotTier;
import dev.weir.engine.acceleration.hot.HotTierMetrics;
import dev.weir.engine.acceleration.rollup.Rollups;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.ParsedQueryCache;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.RelationResolver;
import dev.weir.engine.analyzer.resolve.RelationSource;
import dev.weir.engine.cache.file.FileCacheMetrics;
import dev.weir.engine.cache.file.FileCacheWithFallback;
import dev.weir.engine.cache.file.LocalStoreLocator;
import dev.weir.engine.cache.file.PeerCaches;
import dev.weir.engine.cache.file.RangeSource;
import dev.weir.engine.cache.warm.TablePrefetcher;
import dev.weir.engine.dialect.StatementTranslator;
import dev.weir.engine.dialect.query.PostgresRewriter;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import dev.weir.engine.execution.explain.BytesReadEstimator;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.DeletedRows;
import dev.weir.engine.execution.scan.FooterCache;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.execution.statement.ExternalTableFetcher;
import dev.weir.engine.execution.statement.PolicyExpressions;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.bucket.AuthorizedBuckets;
import dev.weir.engine.federation.foreign.ForeignTables;
import dev.weir.engine.federation.source.ForeignSources;
import dev.weir.engine.gateway.local.LocalRunner;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.result.OverflowStore;
import dev.weir.engine.result.ResultStore;
import dev.weir.engine.result.ResultStoreConfig;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * The components shared by all node roles: DuckDB, and the parser, resolver, planner and session
 * factory that prepare statements for it.
 */
final class EngineComponents implements AutoCloseable {
  /** Free disk space that must remain when query results are written to disk. */
  private static final long DISK_RESERVE_BYTES = 512L << 20;

  private final EngineConfig config;
  private final DuckEngine duck;
  private final StatementParser parser;
  private final ParsedQueryCache queries;
  private final IcebergMetadataCache metadata;
  private final DuckSessions sessions;
  private final BytesReadEstimator bytesRead;
  private final DataFileLocator locator;
  private final ForeignTables foreign;
  private final HotTier hot;
  private final Rollups rollups;
  private final TablePrefetcher load;
  private final BufferAllocator allocator = new RootAllocator();

  private EngineComponents(
      EngineConfig config,
      DuckEngine duck,
      StatementParser parser,
      ParsedQueryCache queries,
      IcebergMetadataCache metadata,
      DuckSessions sessions,
      BytesReadEstimator bytesRead,
      DataFileLocator locator,
      ForeignTables foreign,
      HotTier hot,
      Rollups rollups,
      TablePrefetcher load) {
    this.config = config;
    this.duck = duck;
    this.parser = parser;
    this.queries = queries;
    this.metadata = metadata;
    this.sessions = sessions;
    this.bytesRead = bytesRead;
    this.locator = locator;
    this.foreign = foreign;
    this.hot = hot;
    this.rollups = rollups;
    this.load = load;
  }

  /**
   * Starts the components. Creates their directories and deletes files left there by an earlier
   * process.
   *
   * @param relations resolves table and view names
   * @param peers peer nodes that may have data files in their disk caches
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  static EngineComponents start(
      EngineConfig config,
      ObjectStore store,
      FileIO io,
      RelationSource relations,
      PeerCaches peers,
      CollectorRegistry metrics) {
    Path directory = localDirectoryOf(store);
    DuckEngine duck =
        DuckEngine.start(
            config,
            directory == null
                ? List.of(config.cacheFolder(), config.fallbackFolder())
                : List.of(directory, config.cacheFolder(), config.fallbackFolder()));
    ConnectionStore connections = new ConnectionStore(store);
    ExternalDatabases databases = new ExternalDatabases(config);
    ForeignSources sources = new ForeignSources(databases, store);
    ForeignTables foreign =
        new ForeignTables(connections, sources, config.caches().metadataBytesMax());
    RangeSource ranges = RangeSource.of(store).withForeign(foreign::readRange);
    FileCacheMetrics cacheMetrics = new FileCacheMetrics(metrics);
    Supplier<FileCacheWithFallback> cache =
        () -> FileCacheWithFallback.open(ranges, config, peers, cacheMetrics);
    DataFileLocator locator = directory == null ? cache.get() : new LocalStoreLocator(store, cache);
    StatementParser parser = new StatementParser(duck, FunctionPolicy.standard()).withMacros();
    EngineConfig.Caches caches = config.caches();
    ParsedQueryCache queries = new ParsedQueryCache(parser, caches.statementBytesMax());
    FilePlanner planner = new FilePlanner(io, caches.manifestFilesMax());
    ParquetScans scans =
        new ParquetScans(
            duck,
            locator,
            DeletedRows.open(duck, locator, io, config.deletesFolder()),
            caches.manifestFilesMax());
    HotTier hot =
        HotTier.open(
            config.hotFolder(),
            EngineBuild.name(),
            caches,
            new HotDatabaseBuilder(duck, locator, scans),
            planner,
            store,
            new HotTierMetrics(metrics));
    IcebergMetadataCache metadata = new IcebergMetadataCache(io, caches.metadataBytesMax());
    DuckSessions sessions =
        new DuckSessions(
            duck,
            queries::parse,
            new RelationResolver(relations, metadata, parser, config.statement(), foreign),
            planner,
            new PolicyExpressions(parser.withoutMacros()),
            locator,
            scans,
            hot,
            new ExternalTableFetcher(duck, connections, databases),
            new AuthorizedBuckets(relations, connections, sources.buckets()),
            caches);
    EngineMetrics.watchConnections(metrics, duck::borrowedCount);
    BytesReadEstimator bytesRead =
        new BytesReadEstimator(new FooterCache(duck, locator, caches.footersMax()), locator);
    TablePrefetcher load = new TablePrefetcher(metadata, planner, locator, metrics);
    Rollups rollups = new Rollups(config.rollupFolder(), caches, metrics);
    return new EngineComponents(
        config, duck, parser, queries, metadata, sessions, bytesRead, locator, foreign, hot,
        rollups, load);
  }

  /**
   * Returns the object store's directory, or null if the store is remote. A local store is read in
   * place.
   */
  private static @Nullable Path localDirectoryOf(ObjectStore store) {
    String prefix = "file://";
    String location = store.locationOf("x");
    return location.startsWith(prefix)
        ? Path.of(location.substring(prefix.length())).getParent()
        : null;
  }

  /** Opens the result store. The caller must close it. */
  ResultStore openResults() {
    EngineConfig.Result limits = config.result();
    try {
      return ResultStore.open(
          new ResultStoreConfig(
              config.resultFolder(),
              limits.bytesMax(),
              config.statement().columnsMax(),
              limits.memoryBytesMax(),
              config.caches().resultBytesMax(),
              limits.diskBytesMax(),
              DISK_RESERVE_BYTES,
              Math.max(limits.retainedMax(), 1) * 10,
              limits.keepMillis()),
          allocator,
          InstantSource.system());
    } catch (IOException e) {
      throw ScratchDirectory.unusable(config.resultFolder(), e);
    }
  }

  /**
   * Creates a compute node's space for stalled streams. It shares a volume with the caches, spill
   * files and writes, so it gets an eighth of the size of the file cache.
   */
  OverflowStore newNodeOverflow() {
    long bytesMax = config.caches().fileBytesMax() / 8;
    long bytesPerPrincipalMax = Math.min(config.result().bytesMax(), bytesMax / 2);
    return new OverflowStore(
        new OverflowStore.Config(
            config.resultFolder(), bytesMax, bytesPerPrincipalMax, DISK_RESERVE_BYTES),
        allocator,
        bytes -> {});
  }

  /** Creates a runner that executes queries on this node. The caller must close it. */
  LocalRunner newRunner() {
    return new LocalRunner(sessions, rollups, bytesRead, allocator, config.sqlEngine().threads());
  }

  StatementTranslator newTranslator() {
    return new StatementTranslator(new PostgresRewriter(duck));
  }

  StatementParser parser() {
    return parser;
  }

  ParsedQueryCache queries() {
    return queries;
  }

  IcebergMetadataCache metadata() {
    return metadata;
  }

  DuckSessions sessions() {
    return sessions;
  }

  TablePrefetcher load() {
    return load;
  }

  /**
   * Reads a byte range of a data file for a peer node. Returns null unless the whole range is in
   * this node's disk cache.
   */
  byte @Nullable [] readFile(FileRange range) {
    FileCacheWithFallback files = fileCache();
    return files == null ? null : files.read(range);
  }

  private @Nullable FileCacheWithFallback fileCache() {
    return locator instanceof LocalStoreLocator local
        ? local.findCache()
        : (FileCacheWithFallback) locator;
  }

  /**
   * Empties the caches in memory. The disk cache, its index and the hot tier's files remain.
   *
   * @return false if DuckDB is in use, so that its buffers were not released
   */
  boolean releaseMemory() {
    queries.clear();
    metadata.clear();
    foreign.clear();
    sessions.clearCaches();
    bytesRead.clearCache();
    return duck.releaseMemory();
  }

  CacheUsage cacheUsage() {
    FileCacheWithFallback files = fileCache();
    return files == null
        ? new CacheUsage(0, 0, 0, 0, hot.bytes(), hot.tables())
        : files.usage(hot.bytes(), hot.tables());
  }

  BufferAllocator allocator() {
    return allocator;
  }

  @Override
  public void close() {
    rollups.close();
    hot.close();
    duck.close();
    FileCacheWithFallback files = fileCache();
    if (files != null) {
      files.close();
    }
    foreign.close();
    allocator.close();
  }
}
