package dev.weir.web.history;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.database.activity.QueryHistory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A query gateway that falls back to the stored query history. The underlying gateways hold only
 * running and recent queries, and lose them on restart. Thread-safe.
 */
public final class HistoryGateway extends ForwardingQueryGateway {
  /** Maximum number of stored queries that are read in order to skip previews. */
  private static final int READ_MAX = 10_000;

  private final QueryHistory history;

  public HistoryGateway(QueryGateway gateway, QueryHistory history) {
    super(gateway);
    this.history = history;
  }

  /**
   * Finds a query in the gateways' memory, or else in the stored history. The gateways come first
   * because only they hold query results.
   */
  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    return super.find(queryId, caller).or(() -> history.find(queryId, caller).map(PastQuery::new));
  }

  /** Lists the caller's queries, except the chart builder's previews. */
  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    Map<String, QueryStatus> newestFirst = new TreeMap<>(Comparator.reverseOrder());
    super.history(caller, limit).forEach(status -> newestFirst.put(status.id(), status));
    int read = limit;
    List<QueryStatus> stored = history.list(caller, read);
    while (stored.size() == read
        && read < READ_MAX
        && stored.stream().filter(HistoryGateway::isListed).count() < limit) {
      read = Math.min(READ_MAX, read * 4);
      stored = history.list(caller, read);
    }
    stored.forEach(status -> newestFirst.put(status.id(), status));
    return newestFirst.values().stream().filter(HistoryGateway::isListed).limit(limit).toList();
  }

  private static boolean isListed(QueryStatus status) {
    return !Origin.PREVIEW.equals(status.origin());
  }
}
