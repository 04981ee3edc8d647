package dev.weir.web.content;

import dev.weir.content.ContentCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.content.UsedBy;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An in-memory index of a tenant's dashboards and notebooks, for lists, search and lookups.
 * Thread-safe.
 */
public final class ContentIndex {
  private static final Comparator<ContentSummary> BY_TITLE =
      Comparator.comparing((ContentSummary summary) -> summary.title().toLowerCase(Locale.ROOT))
          .thenComparing(summary -> summary.key().slug());

  private final ContentCache<?> dashboards;
  private final ContentCache<?> notebooks;

  public ContentIndex(ContentCache<?> dashboards, ContentCache<?> notebooks) {
    this.dashboards = dashboards;
    this.notebooks = notebooks;
  }

  /** Lists the objects that the caller may view, sorted by title. */
  public List<ContentSummary> list(Caller caller) {
    return Stream.concat(
            stream(caller.tenant(), ContentKind.DASHBOARD),
            stream(caller.tenant(), ContentKind.NOTEBOOK))
        .filter(summary -> summary.mayRead(caller))
        .sorted(BY_TITLE)
        .toList();
  }

  /**
   * Returns the cached dashboard and notebook lists, each sorted by slug. The same list instances
   * are returned until the cache reloads them.
   */
  public List<List<ContentSummary>> cachedLists(String tenant) {
    return List.of(dashboards.list(tenant), notebooks.list(tenant));
  }

  public Optional<ContentSummary> find(ContentKey key) {
    return stream(key.tenant(), key.kind())
        .filter(summary -> summary.key().equals(key))
        .findFirst();
  }

  /**
   * Lists the objects visible to the caller that read the relation {@code namespace.table}, sorted
   * by title.
   */
  public List<UsedBy> listUsedBy(Caller caller, String relation) {
    return list(caller).stream()
        .filter(summary -> summary.relations().contains(relation))
        .map(summary -> new UsedBy(summary.key().kind(), summary.key().slug(), summary.title()))
        .toList();
  }

  private Stream<ContentSummary> stream(String tenant, ContentKind kind) {
    return switch (kind) {
      case DASHBOARD -> dashboards.list(tenant).stream();
      case NOTEBOOK -> notebooks.list(tenant).stream();
      case TABLE, COLUMN, REPORT, MODEL, QUERY -> Stream.empty();
    };
  }
}
