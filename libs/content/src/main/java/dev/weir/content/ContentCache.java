package dev.weir.content;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An in-memory cache of parsed dashboards, notebooks or reports; each instance holds one kind.
 * Changes made by this process are visible immediately. Changes made by other web servers are
 * visible after {@code recheckMillis}, when the stored version is checked again. Thread-safe.
 *
 * @param <T> the parsed form of the resource
 */
public final class ContentCache<T> {
  private static final long OBJECTS_MAX = 2_000;
  private static final long TENANTS_MAX = 1_000;

  private final ContentRepository repository;
  private final ContentReferences references;
  private final ContentKind kind;
  private final Function<StoredContent, T> parser;
  private final InstantSource clock;
  private final long recheckMillis;
  private final Cache<ContentKey, Cached<Entry<T>>> objects =
      Caffeine.newBuilder().maximumSize(OBJECTS_MAX).build();
  private final Cache<String, Cached<List<ContentSummary>>> lists =
      Caffeine.newBuilder().maximumSize(TENANTS_MAX).build();

  public ContentCache(
      ContentRepository repository,
      ContentKind kind,
      Function<StoredContent, T> parser,
      InstantSource clock,
      long recheckMillis) {
    this.repository = repository;
    this.references = new ContentReferences(repository);
    this.kind = kind;
    this.parser = parser;
    this.clock = clock;
    this.recheckMillis = recheckMillis;
  }

  /**
   * A cached object.
   *
   * @param stored the object as stored in the database
   * @param parsed the parsed form, computed once per version
   */
  public record Entry<T>(StoredContent stored, T parsed) {}

  private record Cached<V>(V value, long checkedAtMillis) {}

  public Optional<Entry<T>> find(String tenant, String slug) {
    ContentKey key = new ContentKey(tenant, kind, slug);
    long now = clock.millis();
    Cached<Entry<T>> cached = objects.getIfPresent(key);
    if (cached != null && isFresh(cached, now)) {
      return Optional.of(cached.value());
    }
    if (cached != null) {
      if (repository.isCurrent(cached.value().stored().summary())) {
        objects.put(key, new Cached<>(cached.value(), now));
        return Optional.of(cached.value());
      }
      objects.invalidate(key);
    }
    Optional<Entry<T>> loaded =
        repository.find(key).map(stored -> new Entry<>(stored, parser.apply(stored)));
    loaded.ifPresent(entry -> objects.put(key, new Cached<>(entry, now)));
    return loaded;
  }

  /** Finds the object that a name in another object stands for. */
  public Optional<Entry<T>> findReferenced(Referrer referrer, String name) {
    return references.find(
        referrer,
        new ContentName(kind, name),
        key -> find(key.tenant(), key.slug()),
        entry -> entry.stored().summary());
  }

  /**
   * Like {@link #findReferenced}.
   *
   * @throws WeirException RESOURCE_NOT_FOUND with the reason
   */
  public Entry<T> loadReferenced(Referrer referrer, String name) {
    return findReferenced(referrer, name)
        .orElseThrow(() -> references.unresolved(referrer, new ContentName(kind, name)));
  }

  /** Lists summaries of the tenant's objects, sorted by slug. */
  public List<ContentSummary> list(String tenant) {
    long now = clock.millis();
    Cached<List<ContentSummary>> cached = lists.getIfPresent(tenant);
    if (cached != null && isFresh(cached, now)) {
      return cached.value();
    }
    List<ContentSummary> loaded = repository.list(tenant, kind);
    lists.put(tenant, new Cached<>(loaded, now));
    return loaded;
  }

  /** Removes a dashboard, notebook or report from the cache after this process has changed it. */
  public void invalidate(ContentKey key) {
    objects.invalidate(key);
    lists.invalidate(key.tenant());
  }

  private boolean isFresh(Cached<?> cached, long now) {
    return now - cached.checkedAtMillis() < recheckMillis;
  }
}
