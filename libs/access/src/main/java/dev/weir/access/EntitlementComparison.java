package dev.weir.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Determines whether commits to the tables of a policy's subqueries, or the passing of time, have
 * revoked any access. Its queries run as the administrator, because those subqueries read all rows.
 * Thread-safe.
 */
final class EntitlementComparison {
  private static final int CACHED_MAX = 10_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Set<ErrorCode> TRANSIENT =
      Set.of(ErrorCode.UNAVAILABLE, ErrorCode.QUEUE_FULL, ErrorCode.DEADLINE_EXCEEDED);

  /**
   * The policy's hash covers the current snapshots of its tables. Only a check for expiry has
   * times.
   */
  private record Key(
      String uuid, String policyHash, OutputAccess.Snapshots read, List<Instant> times) {}

  private final QueryGateway gateway;
  private final Map<Key, Boolean> results = new ConcurrentHashMap<>();

  EntitlementComparison(QueryGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * Returns whether the relation's policy provably still shows all that it showed.
   *
   * @throws WeirException UNAVAILABLE
   */
  boolean isRetained(String tenant, Relation relation, OutputAccess.Snapshots read) {
    var snapshots = new OutputAccess.Snapshots(read.table(), read.policySources(), null);
    return isAnyEmpty(
        new Key(relation.getUuid(), relation.getPolicy().getHash(), snapshots, List.of()),
        () ->
            EntitlementSql.list(relation, read).stream().map(sql -> request(tenant, sql)).toList());
  }

  /**
   * Returns whether a policy that uses the time provably still shows all that it showed to a query.
   * The result is reused until the minute ends.
   *
   * @param read must have a start
   * @param end when the query ended
   * @param limits adjusts the request of the comparison
   * @throws WeirException UNAVAILABLE
   */
  boolean isUnexpired(
      String tenant,
      Relation relation,
      OutputAccess.Snapshots read,
      Instant end,
      Instant now,
      UnaryOperator<QueryRequest> limits) {
    OutputAccess.Start start = Objects.requireNonNull(read.start());
    List<Instant> times = List.of(Instant.ofEpochMilli(start.epochMillis()), end);
    Instant minute = now.truncatedTo(ChronoUnit.MINUTES);
    return isAnyEmpty(
        new Key(relation.getUuid(), relation.getPolicy().getHash(), read, List.of(end, minute)),
        () ->
            EntitlementSql.expiredRows(relation, read, times, now).stream()
                .map(sql -> request(tenant, sql).withTimeZone(ZoneId.of(start.timeZone())))
                .map(limits)
                .toList());
  }

  private boolean isAnyEmpty(Key key, Supplier<List<QueryRequest>> queries) {
    Boolean known = results.get(key);
    if (known != null) {
      return known;
    }
    boolean failed = false;
    for (QueryRequest query : queries.get()) {
      try {
        if (gateway.runForJson(query).readJsonRows(JsonMappers.LENIENT, 1).isEmpty()) {
          return cache(key, true);
        }
      } catch (WeirException failure) {
        // The message is not for the viewer: it can quote the policy's tables.
        if (TRANSIENT.contains(failure.code())) {
          throw new WeirException(
              ErrorCode.UNAVAILABLE,
              "Your row filter or mask uses the time or reads a table that has changed, and the default cluster could not check your access to this result.",
              "Try again, or run the query again.");
        }
        failed = true;
      }
    }
    return !failed && cache(key, false);
  }

  private static QueryRequest request(String tenant, String sql) {
    Caller service = Caller.service(tenant);
    return QueryRequest.of(service, sql, Origin.WEB).withTimeoutMillis(TIMEOUT.toMillis());
  }

  private boolean cache(Key key, boolean retained) {
    if (results.size() >= CACHED_MAX) {
      results.clear();
    }
    results.put(key, retained);
    return retained;
  }
}
