package dev.weir.engine.protocol.flight;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import java.time.Duration;

/**
 * Remembers callers that requested a statement's FlightInfo but never fetched the result from this
 * server. They may have wanted only the schema, or a load balancer may have routed the fetch
 * elsewhere. For the next minute, their queries start only when the result is fetched, rather than
 * in advance. Bounded. Thread-safe.
 */
final class NonFetchingClients {
  private static final Duration EXPIRY = Duration.ofMinutes(1);
  private static final int MAX = 10_000;

  private record Principal(String tenant, String name) {}

  private final Cache<Principal, Boolean> callers =
      Caffeine.newBuilder().expireAfterWrite(EXPIRY).maximumSize(MAX).build();

  void add(Caller caller) {
    callers.put(principal(caller), true);
  }

  boolean contains(Caller caller) {
    return callers.getIfPresent(principal(caller)) != null;
  }

  private static Principal principal(Caller caller) {
    return new Principal(caller.tenant(), caller.principal());
  }
}
