package dev.weir.web.notebook;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Briefly caches the gateway's descriptions of SQL statements. A notebook is autosaved and
 * validated after every pause in typing, and the cache avoids describing its unchanged cells again.
 * Thread-safe.
 */
final class CachingDescriber implements Function<QueryRequest, StatementDescription> {
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(30);
  private static final long ENTRIES_MAX = 5_000;

  private final QueryGateway gateway;
  private final Cache<QueryRequest, Outcome> cache =
      Caffeine.newBuilder().maximumSize(ENTRIES_MAX).expireAfterWrite(TIME_TO_LIVE).build();

  CachingDescriber(QueryGateway gateway) {
    this.gateway = gateway;
  }

  /** Either a description or the error that the statement caused. */
  private record Outcome(
      @Nullable StatementDescription description, @Nullable WeirException error) {}

  @Override
  public StatementDescription apply(QueryRequest request) {
    Outcome outcome = cache.getIfPresent(request);
    if (outcome == null) {
      outcome = describe(request);
      cache.put(request, outcome);
    }
    if (outcome.error() != null) {
      throw outcome.error();
    }
    return Objects.requireNonNull(outcome.description());
  }

  private Outcome describe(QueryRequest request) {
    try {
      return new Outcome(gateway.describe(request), null);
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        // Do not cache server errors, which may be transient.
        throw e;
      }
      return new Outcome(null, e);
    }
  }
}
