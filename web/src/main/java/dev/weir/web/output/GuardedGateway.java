package dev.weir.web.output;

import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TableUseLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A gateway whose stored results and errors pass {@link OutputGuard}. A new statement needs no such
 * check: it is authorized when it runs. Thread-safe.
 */
public final class GuardedGateway implements QueryGateway {
  private final QueryGateway gateway;
  private final OutputGuard guard;

  public GuardedGateway(QueryGateway gateway, OutputGuard guard) {
    this.gateway = gateway;
    this.guard = guard;
  }

  @Override
  public QueryHandle submit(QueryRequest request) {
    return gateway.submit(request);
  }

  @Override
  public QueryHandle submitInBackground(QueryRequest request) {
    return gateway.submitInBackground(request);
  }

  @Override
  public QueryHandle run(QueryRequest request) {
    return gateway.run(request);
  }

  @Override
  public StatementDescription describe(QueryRequest request) {
    return gateway.describe(request);
  }

  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    return gateway
        .find(queryId, caller)
        .map(query -> caller.admin() ? query : new GuardedQuery(query, guard, caller));
  }

  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    OutputGuard.Check check = guard.forViewer(caller);
    return gateway.history(caller, limit).stream()
        .map(status -> GuardedQuery.redact(status, check, caller))
        .toList();
  }

  @Override
  public List<TableUseLog> uses(Map<String, Long> known) {
    return gateway.uses(known);
  }
}
