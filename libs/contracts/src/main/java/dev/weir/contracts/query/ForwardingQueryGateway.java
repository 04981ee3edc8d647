package dev.weir.contracts.query;

import dev.weir.contracts.caller.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The base of gateway decorators: forwards every call that a subclass does not override. */
public abstract class ForwardingQueryGateway implements QueryGateway {
  private final QueryGateway delegate;

  protected ForwardingQueryGateway(QueryGateway delegate) {
    this.delegate = delegate;
  }

  @Override
  public QueryHandle submit(QueryRequest request) {
    return delegate.submit(request);
  }

  @Override
  public QueryHandle submitInBackground(QueryRequest request) {
    return delegate.submitInBackground(request);
  }

  @Override
  public QueryHandle run(QueryRequest request) {
    return delegate.run(request);
  }

  @Override
  public QueryHandle runForJson(QueryRequest request) {
    return delegate.runForJson(request);
  }

  @Override
  public StatementDescription describe(QueryRequest request) {
    return delegate.describe(request);
  }

  @Override
  public void expectQuery(@Nullable String cluster, Duration delay) {
    delegate.expectQuery(cluster, delay);
  }

  @Override
  public void warm(List<QueryRequest> shown, List<QueryRequest> hidden) {
    delegate.warm(shown, hidden);
  }

  @Override
  public StatementDescription describeAfter(Removal removal, QueryRequest request) {
    return delegate.describeAfter(removal, request);
  }

  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    return delegate.find(queryId, caller);
  }

  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    return delegate.history(caller, limit);
  }

  @Override
  public List<GatewayReport> inspect(Caller caller) {
    return delegate.inspect(caller);
  }

  @Override
  public List<TableUseLog> listTableUses(Map<String, Long> known) {
    return delegate.listTableUses(known);
  }
}
