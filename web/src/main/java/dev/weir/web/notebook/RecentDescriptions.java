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
 * Briefly caches statement descriptions from the gateway. A notebook is autosaved after every pause
 * in typing, when few of its cells have changed. Thread-safe.
 */
final class RecentDescriptions implements Function<QueryRequest, StatementDescription> {
  private static final Duration REMEMBERED = Duration.ofSeconds(30);
  private static final long ANSWERS_MAX = 5_000;

  private final QueryGateway gateway;
  private final Cache<QueryRequest, Answer> answers =
      Caffeine.newBuilder().maximumSize(ANSWERS_MAX).expireAfterWrite(REMEMBERED).build();

  RecentDescriptions(QueryGateway gateway) {
    this.gateway = gateway;
  }

  /** Either a description or the error that the statement caused. */
  private record Answer(
      @Nullable StatementDescription description, @Nullable WeirException refusal) {}

  @Override
  public StatementDescription apply(QueryRequest request) {
    Answer answer = answers.getIfPresent(request);
    if (answer == null) {
      answer = ask(request);
      answers.put(request, answer);
    }
    if (answer.refusal() != null) {
      throw answer.refusal();
    }
    return Objects.requireNonNull(answer.description());
  }

  private Answer ask(QueryRequest request) {
    try {
      return new Answer(gateway.describe(request), null);
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        // Do not cache server errors, which may be transient.
        throw e;
      }
      return new Answer(null, e);
    }
  }
}
