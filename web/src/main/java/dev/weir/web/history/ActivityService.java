package dev.weir.web.history;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.activity.HistoryFilter;
import dev.weir.database.activity.HistoryPage;
import dev.weir.database.activity.QueryHistory;
import dev.weir.web.api.activity.ActivityResponse;
import dev.weir.web.compute.GatewayLoad;
import dev.weir.web.output.GuardedQuery;
import java.time.InstantSource;

/**
 * Searches the finished and the running statements of all gateways. Administrators see those of all
 * users, and other users their own. Thread-safe.
 */
public final class ActivityService {
  private static final int LIMIT_MAX = 200;

  private final QueryGateway gateway;
  private final QueryHistory history;
  private final OutputGuard guard;
  private final InstantSource clock;

  public ActivityService(
      QueryGateway gateway, QueryHistory history, OutputGuard guard, InstantSource clock) {
    this.gateway = gateway;
    this.history = history;
    this.guard = guard;
    this.clock = clock;
  }

  /**
   * Returns a page of the matching statements.
   *
   * @throws WeirException BAD_REQUEST
   */
  public ActivityResponse search(
      Caller caller, HistoryFilter filter, HistoryPage.Order order, int offset, int limit) {
    if (offset < 0 || limit < 1 || limit > LIMIT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'offset' or 'limit' is out of range.",
          "Set 'offset' to 0 or more, and 'limit' to a number from 1 to " + LIMIT_MAX + ".");
    }
    if (filter.fromEpochMillis() > filter.toEpochMillis()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The time range ends before it begins.",
          "Set 'from' to a time before 'to'.");
    }
    long now = clock.millis();
    // The gateways come first, so that a statement that finishes meanwhile is in the history.
    GatewayLoad load = new GatewayLoad(gateway.inspect(caller));
    HistoryPage page = history.search(caller, filter, load.queries(), order, offset, limit);
    OutputGuard.Check check = guard.forViewer(caller);
    return new ActivityResponse(
        page.queries().stream()
            .map(
                query ->
                    new ClusterQuery(
                        query.cluster(), GuardedQuery.redact(query.status(), check, caller)))
            .toList(),
        page.totals(),
        load.warnings(),
        page.completeSinceEpochMillis(),
        now);
  }
}
