package dev.weir.web.dashboard;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportRows;
import dev.weir.web.catalog.CatalogService;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renders and caches thumbnails for the dashboard list. A thumbnail is rendered from unfiltered
 * data, so it is served only to users without row filters or masks on its tables. Rendering is
 * single-threaded and asynchronous, triggered by a request after the dashboard or its data has
 * changed. Thread-safe.
 */
public final class ThumbnailService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ThumbnailService.class);
  private static final long CACHE_BYTES_MAX = 32L << 20;
  private static final int WAITING_MAX = 200;

  /**
   * Minimum age of a thumbnail before a data change causes it to be rendered again, so that
   * frequently updated tables do not cause constant rendering.
   */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);

  private final DashboardLoader loader;
  private final SourceResolver sources;
  private final CatalogService catalog;
  private final OutputGuard guard;
  private final ChartSource charts;
  private final ReportReader reader;
  private final DocumentWriter writer;
  private final InstantSource clock;
  private final Cache<ContentKey, Thumbnail> cache =
      Caffeine.newBuilder()
          .maximumWeight(CACHE_BYTES_MAX)
          .weigher((ContentKey key, Thumbnail thumbnail) -> 500 + thumbnail.png().length)
          .build();
  private final Set<ContentKey> waiting = ConcurrentHashMap.newKeySet();
  private final ThreadPoolExecutor renderExecutor =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("thumbnails").factory());

  ThumbnailService(
      DashboardLoader loader,
      SourceResolver sources,
      CatalogService catalog,
      OutputGuard guard,
      ChartSource charts,
      ReportReader reader,
      DocumentWriter writer,
      InstantSource clock) {
    this.loader = loader;
    this.sources = sources;
    this.catalog = catalog;
    this.guard = guard;
    this.charts = charts;
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
  }

  /**
   * A cached thumbnail.
   *
   * @param versions the dashboard and its models; version numbers alone would also match later
   *     objects of the same names
   * @param tables the tables that were read
   * @param state metadata locations of those tables
   * @param access the permissions with which it was rendered
   * @param png the image; empty if rendering failed
   */
  @SuppressWarnings(
      "ArrayRecordComponent") // Instances are never compared, so it does not matter that arrays
  // compare by identity.
  private record Thumbnail(
      List<ContentSummary> versions,
      List<String> tables,
      List<String> state,
      OutputAccess access,
      Instant renderedAt,
      byte[] png) {}

  /**
   * Returns a dashboard's thumbnail as PNG. Returns empty if it is not rendered yet or the caller
   * lacks unrestricted access to its tables.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public Optional<byte[]> find(Caller caller, String slug) {
    ContentCache.Entry<LoadedDashboard> dashboard = loader.load(caller, slug);
    StoredContent stored = dashboard.stored();
    Thumbnail cached = cache.getIfPresent(stored.key());
    if (cached == null || !cached.versions().equals(versions(dashboard))) {
      if (catalog.mayRead(caller, stored.summary().relations())) {
        scheduleRender(caller, dashboard);
      }
      return Optional.empty();
    }
    if (!catalog.mayRead(caller, cached.tables())) {
      return Optional.empty();
    }
    if (!guard.forViewer(caller).allows(cached.access())) {
      // The caller may not see the cached image, so render a new one. This happens if a table was
      // replaced, or if the image lists catalog objects as another user sees them.
      scheduleRender(caller, dashboard);
      return Optional.empty();
    }
    if (clock.instant().isAfter(cached.renderedAt().plus(REFRESH_INTERVAL))
        && !cached.state().equals(catalog.listMetadataLocations(caller, cached.tables()))) {
      scheduleRender(caller, dashboard);
    }
    return Optional.of(cached.png()).filter(png -> png.length > 0);
  }

  private List<ContentSummary> versions(ContentCache.Entry<LoadedDashboard> dashboard) {
    Stream<ContentSummary> models = sources.listModels(dashboard.parsed()).stream();
    return Stream.concat(Stream.of(dashboard.stored().summary()), models).toList();
  }

  private void scheduleRender(Caller caller, ContentCache.Entry<LoadedDashboard> loaded) {
    StoredContent dashboard = loaded.stored();
    if (waiting.size() < WAITING_MAX && waiting.add(dashboard.key())) {
      renderExecutor.execute(
          () -> {
            try {
              cache.put(dashboard.key(), render(caller, dashboard, versions(loaded)));
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            } finally {
              waiting.remove(dashboard.key());
            }
          });
    }
  }

  private Thumbnail render(Caller caller, StoredContent dashboard, List<ContentSummary> versions)
      throws InterruptedException {
    Instant now = clock.instant();
    List<String> tables = dashboard.summary().relations();
    byte[] png = {};
    OutputAccess access = OutputAccess.PUBLIC;
    try {
      ZonedDateTime asOf = now.atZone(ZoneOffset.UTC);
      ReportRows rows =
          reader.read(charts.load(caller, dashboard.key().slug(), Map.of(), asOf), asOf);
      // The tables actually read are more accurate than those recorded when the dashboard was
      // stored.
      tables = rows.tables();
      access = rows.access();
      if (rows.failures() == 0 && catalog.mayRead(caller, tables)) {
        png = writer.thumbnail(rows);
      }
    } catch (WeirException e) {
      LOG.atDebug()
          .addKeyValue("dashboard", dashboard.key().slug())
          .addKeyValue("reason", e.getMessage())
          .log("failed to render dashboard thumbnail");
    }
    return new Thumbnail(
        versions, tables, catalog.listMetadataLocations(caller, tables), access, now, png);
  }

  @Override
  public void close() {
    renderExecutor.shutdownNow();
  }
}
