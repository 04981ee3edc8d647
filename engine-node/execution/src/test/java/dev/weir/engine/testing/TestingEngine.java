package dev.weir.engine.testing;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.analyzer.resolve.RelationResolver;
import dev.weir.engine.cache.file.FileCacheMetrics;
import dev.weir.engine.cache.file.FileCacheWithFallback;
import dev.weir.engine.cache.file.PeerCaches;
import dev.weir.engine.cache.file.RangeSource;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.DeletedRows;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.execution.statement.ExternalTableFetcher;
import dev.weir.engine.execution.statement.PolicyExpressions;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.bucket.AuthorizedBuckets;
import dev.weir.engine.federation.bucket.ConnectionBuckets;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SqlSession;
import dev.weir.storage.folder.FolderObjectStore;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** DuckDB sessions over a {@link TestingIcebergWarehouse}, without a gateway. */
public final class TestingEngine implements AutoCloseable {
  public static final Caller ADA = TestingCallers.user("default", "ada", "Ada");

  private final TestingIcebergWarehouse warehouse;
  private final DuckEngine duck;
  private final DataFileLocator places;
  private final TestingHotTables hot;
  private final DuckSessions sessions;

  public TestingEngine(Path root) throws IOException {
    this(root, new TestingIcebergWarehouse(root));
  }

  /**
   * Creates the engine.
   *
   * @param warehouse closed with the engine
   */
  public TestingEngine(Path root, TestingIcebergWarehouse warehouse) {
    this(root, warehouse, false);
  }

  /** Creates an engine that streams every table of a warehouse in a bucket. */
  public static TestingEngine streaming(Path root, TestingIcebergWarehouse warehouse) {
    return new TestingEngine(root, warehouse, true);
  }

  private TestingEngine(Path root, TestingIcebergWarehouse warehouse, boolean streams) {
    this(root, warehouse, streams, Long.MAX_VALUE);
  }

  /** Creates an engine in which each load of a delete bitmap evicts all others. */
  public static TestingEngine evictingDeletes(Path root, TestingIcebergWarehouse warehouse) {
    return new TestingEngine(root, warehouse, false, 0);
  }

  private TestingEngine(
      Path root, TestingIcebergWarehouse warehouse, boolean streams, long deleteBytesMax) {
    this.warehouse = warehouse;
    EngineConfig plain = EngineConfig.defaults(root.resolve("engine"), 2, 512L << 20);
    EngineConfig config =
        streams ? plain.withCaches(plain.caches().withFileBytesMax(400_000)) : plain;
    boolean folder = warehouse.store() instanceof FolderObjectStore;
    duck =
        DuckEngine.start(
            config,
            folder
                ? List.of(warehouse.folder(), config.deletesFolder())
                : List.of(config.cacheFolder()));
    places =
        folder
            ? DataFileLocator.inPlace(warehouse.store())
            : FileCacheWithFallback.open(
                RangeSource.of(warehouse.store()),
                config,
                PeerCaches.NONE,
                new FileCacheMetrics(new CollectorRegistry()));
    ParquetScans scans =
        new ParquetScans(
            duck,
            places,
            DeletedRows.open(duck, places, warehouse.io(), config.deletesFolder(), deleteBytesMax),
            1_000);
    hot = new TestingHotTables(root, new HotDatabaseBuilder(duck, places, scans));
    StatementParser parser = new StatementParser(duck, FunctionPolicy.standard());
    sessions =
        new DuckSessions(
            duck,
            parser::parse,
            new RelationResolver(
                new MetaClient(warehouse.meta().stub()),
                new IcebergMetadataCache(warehouse.io(), 1 << 20),
                parser,
                config.statement()),
            new FilePlanner(warehouse.io(), 1_000),
            new PolicyExpressions(parser),
            streams ? new TestingStreamer((FileCacheWithFallback) places) : places,
            scans,
            hot,
            new ExternalTableFetcher(
                duck,
                new ConnectionStore(warehouse.store()),
                new ExternalDatabases(config.secretsFolder())),
            new AuthorizedBuckets(
                new MetaClient(warehouse.meta().stub()),
                new ConnectionStore(warehouse.store()),
                new ConnectionBuckets(
                    new ExternalDatabases(config.secretsFolder()), warehouse.store())),
            config.caches());
  }

  public TestingIcebergWarehouse warehouse() {
    return warehouse;
  }

  public DuckSessions sessions() {
    return sessions;
  }

  /** Returns the fake hot tier, which is initially disabled. */
  public TestingHotTables hot() {
    return hot;
  }

  public static QueryRequest request(String sql) {
    return QueryRequest.of(ADA, sql, Origin.of(Origin.Kind.CONSOLE));
  }

  /** Returns a request that bypasses the result cache. */
  public static QueryRequest uncached(String sql) {
    QueryRequest plain = request(sql);
    return new QueryRequest(
        plain.caller(), sql, List.of(), List.of(), null, plain.origin(), null, null, 0, 0, false);
  }

  public static QueryContext context(QueryRequest request) {
    Instant now = Instant.now();
    return new QueryContext(UUID.randomUUID().toString(), request, now, now.plusSeconds(60));
  }

  /** Returns the rows of a query, each as comma-separated values. */
  public List<String> rows(String sql) {
    return rows(request(sql));
  }

  /** Returns the rows of a query, each as comma-separated values. */
  public List<String> rows(QueryRequest request) {
    try (SqlSession session = sessions.open(context(request), request.sql());
        Statement statement = session.connection().createStatement()) {
      List<String> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery(session.sql())) {
        int columns = result.getMetaData().getColumnCount();
        while (result.next()) {
          List<String> row = new ArrayList<>();
          for (int i = 1; i <= columns; i++) {
            row.add(String.valueOf(result.getString(i)));
          }
          rows.add(String.join(",", row));
        }
      } catch (SQLException e) {
        throw session.failure(e);
      }
      return rows;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    duck.close();
    if (places instanceof FileCacheWithFallback cache) {
      cache.close();
    }
    warehouse.close();
  }
}
