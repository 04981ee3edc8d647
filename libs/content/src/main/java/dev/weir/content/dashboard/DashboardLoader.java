package dev.weir.content.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import java.util.Optional;

/** Provides access-checked, cached dashboards for chart and filter requests. Thread-safe. */
public final class DashboardLoader {
  private final ContentCache<LoadedDashboard> cache;

  public DashboardLoader(ContentCache<LoadedDashboard> cache) {
    this.cache = cache;
  }

  /**
   * Loads a dashboard that the caller may view.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public ContentCache.Entry<LoadedDashboard> load(Caller caller, String slug) {
    ContentCache.Entry<LoadedDashboard> found =
        cache
            .find(caller.tenant(), slug)
            .orElseThrow(() -> ContentWriter.notFound(key(caller, Slug.parse(slug).text())));
    ContentWriter.checkReader(caller, found.stored().summary());
    return found;
  }

  /** Finds a dashboard without checking access. */
  Optional<LoadedDashboard> find(String tenant, String slug) {
    return cache.find(tenant, slug).map(ContentCache.Entry::parsed);
  }

  /** Finds a dashboard that the caller may view. */
  public Optional<LoadedDashboard> findReadable(Caller caller, String slug) {
    return cache
        .find(caller.tenant(), slug)
        .filter(found -> found.stored().summary().mayRead(caller))
        .map(ContentCache.Entry::parsed);
  }

  /** Returns whether the dashboard exists and belongs to the caller. */
  public boolean isOwnedBy(Caller caller, String slug) {
    return cache
        .find(caller.tenant(), slug)
        .filter(found -> found.stored().summary().isOwnedBy(caller))
        .isPresent();
  }

  /** Returns the dashboard's storage key. */
  public ContentKey key(Caller caller, String slug) {
    return new ContentKey(caller.tenant(), ContentKind.DASHBOARD, slug);
  }
}
