package dev.weir.web.content;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.content.Slug;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.ContentUseRepository;
import dev.weir.database.lineage.ContentUseRepository.DailyUse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Scores objects by their visits and queries. Each user counts once a day, repeated use counts
 * logarithmically, and the weight of a day halves every week. One script that queries a table all
 * day therefore counts less than a team that opens a dashboard. Thread-safe.
 */
public final class UseScores {
  private static final double HALF_LIFE_DAYS = 7;
  private static final Duration CACHE_LIFETIME = Duration.ofSeconds(30);
  private static final long TENANTS_MAX = 1_000;

  private final ContentUseRepository repository;
  private final InstantSource clock;
  private final LoadingCache<String, Map<ContentKey, Double>> scores =
      Caffeine.newBuilder()
          .maximumSize(TENANTS_MAX)
          .expireAfterWrite(CACHE_LIFETIME)
          .build(this::compute);

  public UseScores(ContentUseRepository repository, InstantSource clock) {
    this.repository = repository;
    this.clock = clock;
  }

  /**
   * Returns the positive scores of a tenant's objects, including those that a caller cannot see.
   */
  public Map<ContentKey, Double> load(String tenant) {
    return scores.get(tenant);
  }

  static double weight(DailyUse use) {
    double repetition = 1 + Math.log((double) use.uses() / use.users());
    return use.users() * repetition * Math.pow(0.5, use.ageDays() / HALF_LIFE_DAYS);
  }

  private Map<ContentKey, Double> compute(String tenant) {
    long now = clock.millis();
    Map<ContentKey, Double> sums = new HashMap<>();
    for (DailyUse use : repository.listVisits(tenant, now)) {
      sums.merge(new ContentKey(tenant, use.kind(), use.name()), weight(use), Double::sum);
    }
    for (DailyUse use : repository.listQueries(tenant, now)) {
      sums.merge(new ContentKey(tenant, use.kind(), slugOf(use)), weight(use), Double::sum);
    }
    return Map.copyOf(sums);
  }

  private static String slugOf(DailyUse queries) {
    String name = queries.name();
    int slash = name.indexOf('/');
    return queries.kind() == ContentKind.TABLE || slash < 0
        ? name
        : new Slug(name.substring(0, slash), name.substring(slash + 1)).text();
  }
}
