package dev.weir.web.dashboard;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.access.OutputGuard;
import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.contracts.cache.CacheKey;
import dev.weir.contracts.cache.CachedValue;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.database.content.ContentSummary;
import dev.weir.queue.Locks;
import dev.weir.queue.NewJob;
import dev.weir.report.thumbnail.Thumbnail;
import dev.weir.report.thumbnail.ThumbnailRenderer;
import dev.weir.report.thumbnail.ThumbnailRequest;
import dev.weir.web.catalog.CatalogService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the thumbnails of the dashboard list from memory or the shared cache. A thumbnail is
 * rendered from unfiltered data, so it is served only to users without row filters or masks on its
 * tables. A request for a missing or outdated thumbnail has it rendered asynchronously, by a worker
 * if possible. Thread-safe.
 */
public final class ThumbnailService implements AutoCloseable {
  private static final long MEMORY_BYTES_MAX = 32L << 20;
  private static final int ENTRY_BYTES = 1_000;
  private static final int WAITING_MAX = 200;

  /**
   * Minimum age of a thumbnail before a data change causes it to be rendered again, so that
   * frequently updated tables do not cause constant rendering.
   */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);

  /** All web servers together submit at most one job for a thumbnail in this interval. */
  private static final Duration JOB_INTERVAL = Duration.ofSeconds(15);

  /** A job stores nothing while the cluster is suspended, so its repetition must be limited. */
  private static final Duration JOB_INTERVAL_MAX = Duration.ofMinutes(4);

  private static final int BACKOFFS_MAX = 10_000;

  /** Owns the jobs, so that they are neither listed for a viewer nor count against their limit. */
  private static final String JOB_OWNER = Ids.BUILT_IN_ADMIN;

  /**
   * The means of rendering and storing thumbnails.
   *
   * @param renderer renders in this process
   * @param jobs renders on a worker
   * @param locks keeps two web servers from rendering the same thumbnail
   */
  public record Rendering(
      ThumbnailRenderer renderer, RenderJobs jobs, SharedCache cache, Locks locks) {}

  private final DashboardLoader loader;
  private final SourceResolver sources;
  private final CatalogService catalog;
  private final OutputGuard guard;
  private final Rendering rendering;
  private final InstantSource clock;

  private final Cache<CacheKey, CachedValue<Thumbnail>> memory =
      Caffeine.newBuilder()
          .maximumWeight(MEMORY_BYTES_MAX)
          .expireAfterWrite(CacheKey.Kind.THUMBNAIL.lifetime())
          .weigher(
              (CacheKey key, CachedValue<Thumbnail> value) -> ENTRY_BYTES + value.content().length)
          .build();

  /** The time before which the same request is not submitted as a job again. */
  private record Backoff(long untilEpochMillis, long millis) {}

  private final Cache<ThumbnailRequest, Backoff> backoffs =
      Caffeine.newBuilder().maximumSize(BACKOFFS_MAX).build();

  private final Set<CacheKey> waiting = ConcurrentHashMap.newKeySet();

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
      Rendering rendering,
      InstantSource clock) {
    this.loader = loader;
    this.sources = sources;
    this.catalog = catalog;
    this.guard = guard;
    this.rendering = rendering;
    this.clock = clock;
  }

  /**
   * Returns a dashboard's latest thumbnail as PNG. Returns empty if it is not rendered yet, the
   * cache is disabled, or the caller lacks unrestricted access to its tables.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public Optional<byte[]> find(Caller caller, String slug) {
    ContentCache.Entry<LoadedDashboard> dashboard = loader.load(caller, slug);
    if (!rendering.cache().isEnabled()) {
      return Optional.empty();
    }
    CacheKey key = key(dashboard);
    OutputGuard.Check check = guard.forViewer(caller);
    CachedValue<Thumbnail> cached = memory.getIfPresent(key);
    if (cached == null || needsRendering(caller, check, cached)) {
      cached = loadNewest(key, cached);
      if (cached == null || needsRendering(caller, check, cached)) {
        scheduleRender(caller, key, dashboard.stored().summary(), cached);
      }
    }
    return Optional.ofNullable(cached)
        .filter(found -> catalog.mayRead(caller, found.header().tables()))
        .filter(found -> check.allows(found.header().access()))
        .map(CachedValue::content)
        .filter(png -> png.length > 0);
  }

  /** Version numbers alone would also match later objects of the same names. */
  private CacheKey key(ContentCache.Entry<LoadedDashboard> dashboard) {
    EffectiveCalendar calendar = sources.calendars().load(dashboard.stored().key().tenant());
    Stream<Object> versions =
        Stream.concat(
                Stream.of(dashboard.stored().summary()),
                sources.listModels(dashboard.parsed()).stream())
            .flatMap(
                content ->
                    Stream.of(
                        content.key(),
                        content.id(),
                        content.version(),
                        content.updatedEpochMillis(),
                        content.authorship()));
    return CacheKey.of(
        CacheKey.Kind.THUMBNAIL,
        Stream.concat(versions, Stream.of(calendar)).map(String::valueOf).toArray(String[]::new));
  }

  private @Nullable CachedValue<Thumbnail> loadNewest(
      CacheKey key, @Nullable CachedValue<Thumbnail> known) {
    return rendering
        .cache()
        .find(key, Thumbnail.class)
        .map(shared -> remember(key, shared))
        .orElse(known);
  }

  private CachedValue<Thumbnail> remember(CacheKey key, CachedValue<Thumbnail> thumbnail) {
    return memory
        .asMap()
        .merge(key, thumbnail, (old, added) -> renderedAt(added) < renderedAt(old) ? old : added);
  }

  private static long renderedAt(CachedValue<Thumbnail> thumbnail) {
    return thumbnail.header().renderedEpochMillis();
  }

  private boolean needsRendering(
      Caller caller, OutputGuard.Check check, CachedValue<Thumbnail> cached) {
    Thumbnail thumbnail = cached.header();
    if (!catalog.mayRead(caller, thumbnail.tables())) {
      return false;
    }
    if (!check.allows(thumbnail.access())) {
      // A table was replaced, or the image lists catalog objects as another user sees them.
      return true;
    }
    return clock.millis() > renderedAt(cached) + REFRESH_INTERVAL.toMillis()
        && (cached.content().length == 0
            || !thumbnail.state().equals(state(caller, thumbnail.tables())));
  }

  private String state(Caller caller, List<String> tables) {
    List<String> locations = catalog.listMetadataLocations(caller, tables);
    return Sha256.hex(locations.stream().sorted().collect(Collectors.joining("\n")));
  }

  private void scheduleRender(
      Caller caller,
      CacheKey key,
      ContentSummary dashboard,
      @Nullable CachedValue<Thumbnail> outdated) {
    List<String> tables = outdated == null ? dashboard.relations() : outdated.header().tables();
    if (!catalog.mayRead(caller, tables)) {
      return;
    }
    ThumbnailRequest request =
        new ThumbnailRequest(
            key,
            dashboard.key().slug(),
            caller.id(),
            tables,
            state(caller, tables),
            outdated == null ? 0 : renderedAt(outdated));
    Backoff backoff = backoffs.getIfPresent(request);
    if (backoff != null && clock.millis() < backoff.untilEpochMillis()) {
      return;
    }
    if (waiting.size() < WAITING_MAX && waiting.add(key)) {
      renderExecutor.execute(
          () -> {
            try {
              if (rendering.jobs().submit(caller, job(caller, request)).isEmpty()) {
                renderOnce(caller, request);
              } else {
                long millis =
                    backoff == null
                        ? JOB_INTERVAL.toMillis()
                        : Math.min(JOB_INTERVAL_MAX.toMillis(), backoff.millis() * 2);
                backoffs.put(request, new Backoff(clock.millis() + millis, millis));
              }
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            } finally {
              waiting.remove(key);
            }
          });
    }
  }

  private NewJob job(Caller caller, ThumbnailRequest request) {
    return NewJob.of(
            caller.tenant(),
            JOB_OWNER,
            ThumbnailRequest.JOB_KIND,
            "Thumbnail of " + request.slug(),
            InternalJson.write(JsonMappers.LENIENT, request))
        .withPriority(NewJob.PRIORITY_SCHEDULED)
        .withKey(request.key().path() + " " + clock.millis() / JOB_INTERVAL.toMillis());
  }

  /** Renders in this process, unless another web server is rendering into the shared cache. */
  private void renderOnce(Caller caller, ThumbnailRequest request) throws InterruptedException {
    Optional<Locks.Held> lock = Optional.empty();
    try {
      if (rendering.cache().isShared()) {
        lock = rendering.locks().tryLock(request.key().path());
        if (lock.isEmpty()) {
          return;
        }
      }
    } catch (WeirException unavailable) {
      // The lock only avoids duplicate work.
    }
    try {
      rendering
          .renderer()
          .render(caller, request)
          .ifPresent(thumbnail -> remember(request.key(), thumbnail));
    } finally {
      lock.ifPresent(ThumbnailService::release);
    }
  }

  private static void release(Locks.Held lock) {
    try {
      lock.close();
    } catch (WeirException unavailable) {
      // Its lease expires.
    }
  }

  @Override
  public void close() {
    renderExecutor.shutdownNow();
  }
}
