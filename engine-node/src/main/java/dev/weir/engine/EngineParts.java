package dev.weir.engine;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.MetadataCache;
import dev.weir.engine.analyzer.resolve.RelationResolver;
import dev.weir.engine.analyzer.resolve.RelationSource;
import dev.weir.engine.cache.file.CacheWithSpare;
import dev.weir.engine.cache.file.FileCacheMetrics;
import dev.weir.engine.cache.file.Neighbours;
import dev.weir.engine.cache.hot.HotMetrics;
import dev.weir.engine.cache.hot.HotTier;
import dev.weir.engine.cache.warm.TableLoad;
import dev.weir.engine.execution.duckdb.DeletedRows;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckSessions;
import dev.weir.engine.execution.duckdb.FilePlaces;
import dev.weir.engine.execution.duckdb.Footers;
import dev.weir.engine.execution.duckdb.HotFiller;
import dev.weir.engine.execution.duckdb.OutsideTables;
import dev.weir.engine.execution.duckdb.ParquetScans;
import dev.weir.engine.execution.duckdb.PolicyExpressions;
import dev.weir.engine.execution.duckdb.ScratchFolder;
import dev.weir.engine.execution.explain.BytesRead;
import dev.weir.engine.federation.Connections;
import dev.weir.engine.federation.OutsideDatabases;
import dev.weir.engine.gateway.EngineMetrics;
import dev.weir.engine.gateway.LocalRunner;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.result.ResultStore;
import dev.weir.engine.result.ResultStoreConfig;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * The components shared by all node roles: DuckDB, and the parser, resolver, planner and session
 * factory that prepare statements for it.
 */
final class EngineParts implements AutoCloseable {
  /** Disk space that stored results must leave free. */
  private static final long DISK_RESERVE_BYTES = 512L << 20;

  private final EngineConfig config;
  private final DuckEngine duck;
  private final StatementParser parser;
  private final DuckSessions sessions;
  private final BytesRead bytesRead;
  private final @Nullable CacheWithSpare files;
  private final HotTier hot;
  private final TableLoad load;
  private final BufferAllocator allocator = new RootAllocator();

  private EngineParts(
      EngineConfig config,
      DuckEngine duck,
      StatementParser parser,
      DuckSessions sessions,
      BytesRead bytesRead,
      @Nullable CacheWithSpare files,
      HotTier hot,
      TableLoad load) {
    this.config = config;
    this.duck = duck;
    this.parser = parser;
    this.sessions = sessions;
    this.bytesRead = bytesRead;
    this.files = files;
    this.hot = hot;
    this.load = load;
  }

  /**
   * Starts the components. Creates their directories and deletes files left there by an earlier
   * process.
   *
   * @param relations resolves table and view names
   * @param neighbours peer nodes that may have data files in their disk caches
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  static EngineParts start(
      EngineConfig config,
      ObjectStore store,
      FileIO io,
      RelationSource relations,
      Neighbours neighbours,
      CollectorRegistry metrics) {
    Path folder = folderOf(store);
    DuckEngine duck =
        DuckEngine.start(
            config,
            folder == null
                ? List.of(config.cacheFolder(), config.spareFolder())
                : List.of(folder, config.hotFolder(), config.deletesFolder()));
    CacheWithSpare files =
        folder == null
            ? CacheWithSpare.open(store, config, neighbours, new FileCacheMetrics(metrics))
            : null;
    FilePlaces places = files == null ? FilePlaces.inPlace(store) : files;
    StatementParser parser = new StatementParser(duck, FunctionPolicy.standard());
    EngineConfig.Caches caches = config.caches();
    FilePlanner planner = new FilePlanner(io, caches.manifestFilesMax());
    ParquetScans scans =
        new ParquetScans(
            duck,
            places,
            DeletedRows.open(duck, places, io, config.deletesFolder()),
            caches.manifestFilesMax());
    HotTier hot =
        HotTier.open(
            config.hotFolder(),
            caches,
            new HotFiller(duck, places, scans),
            planner,
            new HotMetrics(metrics));
    MetadataCache metadata = new MetadataCache(io, caches.metadataBytesMax());
    DuckSessions sessions =
        new DuckSessions(
            duck,
            parser::parse,
            new RelationResolver(relations, metadata, parser, config.statement()),
            planner,
            new PolicyExpressions(parser),
            places,
            scans,
            hot,
            new OutsideTables(
                duck, new Connections(store), new OutsideDatabases(config.secretsFolder())),
            caches);
    EngineMetrics.watchConnections(metrics, duck::lent);
    BytesRead bytesRead = new BytesRead(new Footers(duck, places, caches.footersMax()), places);
    TableLoad load = new TableLoad(metadata, planner, places, metrics);
    return new EngineParts(config, duck, parser, sessions, bytesRead, files, hot, load);
  }

  /**
   * Returns the store's directory, or null if the store is remote. Local files need no disk cache.
   */
  private static @Nullable Path folderOf(ObjectStore store) {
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
              Math.max(limits.keptMax(), 1) * 10,
              limits.keepMillis()),
          allocator,
          InstantSource.system());
    } catch (IOException e) {
      throw ScratchFolder.unusable(config.resultFolder(), e);
    }
  }

  /** Creates a runner that executes queries on this node. The caller must close it. */
  LocalRunner newRunner() {
    return new LocalRunner(sessions, bytesRead, allocator, config.sqlEngine().threads());
  }

  StatementParser parser() {
    return parser;
  }

  DuckSessions sessions() {
    return sessions;
  }

  TableLoad load() {
    return load;
  }

  /**
   * Reads a byte range of a data file for a peer node. Returns null unless the whole range is in
   * this node's disk cache.
   */
  byte @Nullable [] readFile(FileRange wanted) {
    return files == null ? null : files.read(wanted);
  }

  BufferAllocator allocator() {
    return allocator;
  }

  @Override
  public void close() {
    hot.close();
    duck.close();
    if (files != null) {
      files.close();
    }
    allocator.close();
  }
}
