package dev.weir.web.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.content.ContentIndex;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the stored objects that search covers, for all users. Thread-safe. */
public final class SearchSources {
  private static final long TENANTS_MAX = 1_000;

  private final ContentIndex index;
  private final ContentRepository content;
  private final ConsoleRepository console;
  private final Cache<String, CachedQueries> queries =
      Caffeine.newBuilder().maximumSize(TENANTS_MAX).build();

  public SearchSources(ContentIndex index, ContentRepository content, ConsoleRepository console) {
    this.index = index;
    this.content = content;
    this.console = console;
  }

  /**
   * A tenant's objects at one time. Comparing two is cheap while the caches return the same lists.
   *
   * @param lists the dashboards, the notebooks and the models
   * @param queries the saved queries, without their SQL
   */
  record Snapshot(List<List<ContentSummary>> lists, List<StoredQuery> queries) {
    Stream<ContentSummary> content() {
      return lists.stream().flatMap(List::stream);
    }
  }

  private record CachedQueries(String fingerprint, List<StoredQuery> queries) {}

  Snapshot load(String tenant) {
    String fingerprint = console.loadFingerprint(tenant);
    CachedQueries cached = queries.getIfPresent(tenant);
    if (cached == null || !cached.fingerprint().equals(fingerprint)) {
      cached = new CachedQueries(fingerprint, console.listTitles(tenant));
      queries.put(tenant, cached);
    }
    return new Snapshot(
        Stream.concat(
                index.cachedLists(tenant).stream(),
                Stream.of(content.list(tenant, ContentKind.MODEL)))
            .toList(),
        cached.queries());
  }

  Optional<StoredContent> find(ContentKey key) {
    return content.find(key);
  }

  Optional<StoredQuery> findQuery(String tenant, String id) {
    return console.findQuery(tenant, id);
  }
}
