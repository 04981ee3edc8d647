package dev.weir.web.output;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import java.util.List;
import java.util.Optional;

/**
 * A query gateway that checks access to stored results and errors with {@link OutputGuard}. New
 * statements need no such check because they are authorized when they run. Thread-safe.
 */
public final class GuardedGateway extends ForwardingQueryGateway {
  private final OutputGuard guard;

  public GuardedGateway(QueryGateway gateway, OutputGuard guard) {
    super(gateway);
    this.guard = guard;
  }

  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    return super.find(queryId, caller)
        .map(query -> caller.admin() ? query : new GuardedQuery(query, guard, caller));
  }

  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    OutputGuard.Check check = guard.forViewer(caller);
    return super.history(caller, limit).stream()
        .map(status -> GuardedQuery.redact(status, check, caller))
        .toList();
  }
}
