package dev.weir.engine.session;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query's identity, request and deadline. The gateway makes it once; every part that works on the
 * query gets it. Immutable.
 *
 * @param queryId unique, sortable by time
 * @param request the statement, its caller and its options
 * @param submitted when the gateway received the query
 * @param deadline when the query is stopped if it still runs
 * @param neighbour another compute node, whose cache may hold files of the query; null on the
 *     gateway, and when there is no such node
 */
public record QueryContext(
    String queryId,
    QueryRequest request,
    Instant submitted,
    Instant deadline,
    @Nullable Neighbour neighbour) {

  /** On the gateway, before compute nodes are chosen. */
  public QueryContext(String queryId, QueryRequest request, Instant submitted, Instant deadline) {
    this(queryId, request, submitted, deadline, null);
  }

  /** The same with other values for the parameters of its statement. */
  public QueryContext withParameters(List<@Nullable Object> values) {
    return new QueryContext(
        queryId, request.withParameters(values), submitted, deadline, neighbour);
  }

  /** Who sent the query. */
  public Caller caller() {
    return request.caller();
  }

  /** The dashboard, notebook, report or client that the query comes from. */
  public Origin origin() {
    return request.origin();
  }

  /** The namespace of tables that are named without one; never null. */
  public String defaultNamespace() {
    return request.defaultNamespace() == null ? "default" : request.defaultNamespace();
  }
}
