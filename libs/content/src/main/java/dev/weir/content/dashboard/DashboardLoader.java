package dev.weir.content.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.dashboard.ChartLink;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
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

  /** Indexes an unsaved version of a dashboard. It retains the models of the stored version. */
  public LoadedDashboard loadDraft(Caller caller, Slug slug, Dashboard draft) {
    Optional<ContentSummary> stored =
        cache.find(caller.tenant(), slug.text()).map(found -> found.stored().summary());
    return LoadedDashboard.of(
        Referrer.ofDraft(caller, key(caller, slug.text()), ResourceWriter.toTree(draft), stored),
        draft.getSpec());
  }

  /** Finds a dashboard, without checking any user's access. */
  public Optional<LoadedDashboard> find(String tenant, String slug) {
    return cache.find(tenant, slug).map(ContentCache.Entry::parsed);
  }

  /** Finds the target of a link, without checking the caller's access. */
  public Optional<ContentCache.Entry<LoadedDashboard>> findLinked(
      LoadedDashboard dashboard, ChartLink link) {
    return cache.findReferenced(dashboard.referrer(), link.dashboard());
  }

  /** Returns a guest who reads only what the dashboard's authors may read too. */
  public Caller limitToAuthors(Caller guest, String slug) {
    Caller unattended = guest.asUnattended();
    return cache
        .find(guest.tenant(), slug)
        .map(found -> found.stored().summary().authorship().limit(unattended))
        .orElse(unattended);
  }

  /** Finds a dashboard that the caller may edit. */
  public Optional<LoadedDashboard> findEditable(Caller caller, String slug) {
    return cache
        .find(caller.tenant(), slug)
        .filter(found -> found.stored().summary().mayEdit(caller))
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
