package dev.weir.engine.protocol.flight;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.jspecify.annotations.Nullable;

/**
 * The latest cookies that this gateway has sent to each session. The Flight client of Go, which
 * ADBC uses, occasionally discards the headers of a successful streaming call, because its
 * middleware mistakes the end of the call for a cancellation. The next request then has an older
 * revision, and would otherwise run with the previous settings or outside its transaction. Bounded.
 * Thread-safe.
 */
final class IssuedCookies {
  private static final int BYTES_MAX = 16 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 512;

  /** Includes the user, because a client can send any session ID. */
  record Key(String user, String session) {}

  private final Cache<Key, SessionCookies> latest =
      Caffeine.newBuilder()
          .maximumWeight(BYTES_MAX)
          .weigher((Key key, SessionCookies cookies) -> ENTRY_OVERHEAD_BYTES + cookies.length())
          .expireAfterAccess(FlightSessions.IDLE_MAX)
          .build();

  /** Returns the cookies of a request, or later ones that the client has missed. */
  SessionCookies current(Key key, SessionCookies received) {
    return later(latest.getIfPresent(key), received);
  }

  /** Records the changes of a call, after those of overlapping calls, and returns the result. */
  SessionCookies record(Key key, SessionCookies before, SessionCookies after) {
    return key.session().isEmpty()
        ? after
        : latest
            .asMap()
            .compute(key, (_, issued) -> later(issued, before).withChanges(before, after));
  }

  /**
   * Gateways of earlier releases change cookies without increasing the revision. The request
   * therefore wins a tie, and its transaction is never removed here; see {@link
   * SessionState#hasEnded}.
   */
  private static SessionCookies later(@Nullable SessionCookies issued, SessionCookies request) {
    if (issued == null || issued.revision() <= request.revision()) {
      return request;
    }
    return issued.transaction().isEmpty() ? issued.withTransaction(request.transaction()) : issued;
  }
}
