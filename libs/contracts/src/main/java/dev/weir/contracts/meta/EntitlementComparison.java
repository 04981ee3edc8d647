package dev.weir.contracts.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Determines whether commits to the tables of a policy's subqueries have revoked any access. Its
 * queries run as the administrator, because those subqueries read all rows. Thread-safe.
 */
final class EntitlementComparison {
  private static final int CACHED_MAX = 10_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Set<ErrorCode> TRANSIENT =
      Set.of(ErrorCode.UNAVAILABLE, ErrorCode.QUEUE_FULL, ErrorCode.DEADLINE_EXCEEDED);

  /** The policy's hash covers the current snapshots of its tables. */
  private record Key(String uuid, String policyHash, OutputAccess.Snapshots read) {}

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
    Key key = new Key(relation.getUuid(), relation.getPolicy().getHash(), read);
    Boolean known = results.get(key);
    if (known != null) {
      return known;
    }
    boolean failed = false;
    for (String sql : EntitlementSql.list(relation, read)) {
      try {
        if (isEmpty(tenant, sql)) {
          return cache(key, true);
        }
      } catch (WeirException failure) {
        // The message is not for the viewer: it can quote the policy's tables.
        if (TRANSIENT.contains(failure.code())) {
          throw new WeirException(
              ErrorCode.UNAVAILABLE,
              "A table that your row filter or mask reads has changed, and the default cluster could not check your access to this result.",
              "Try again, or run the query again.");
        }
        failed = true;
      }
    }
    return !failed && cache(key, false);
  }

  private boolean isEmpty(String tenant, String sql) {
    Caller service = new Caller(tenant, Ids.BUILT_IN_ADMIN, "Weir", List.of(), true);
    return gateway
        .runForJson(QueryRequest.of(service, sql, Origin.WEB).withTimeoutMillis(TIMEOUT.toMillis()))
        .readJsonRows(JsonMappers.LENIENT, 1)
        .isEmpty();
  }

  private boolean cache(Key key, boolean retained) {
    if (results.size() >= CACHED_MAX) {
      results.clear();
    }
    results.put(key, retained);
    return retained;
  }
}
