package dev.weir.web.dashboard;

import dev.weir.content.dashboard.ChartJoins;
import dev.weir.content.dashboard.ChartJoins.JoinedTable;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.QuerySource;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableRoles;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.validation.QuerySchema;
import dev.weir.web.api.dashboard.ChartJoinsRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists the choices that an author has for a chart's {@code filterJoins}. Thread-safe. */
public final class ChartJoinService {
  private final QueryGateway gateway;
  private final SourceResolver sources;

  public ChartJoinService(QueryGateway gateway, SourceResolver sources) {
    this.gateway = gateway;
    this.sources = sources;
  }

  /**
   * Lists the tables of a query, with the caller's privileges.
   *
   * @throws WeirException BAD_REQUEST, RESOURCE_NOT_FOUND, or the failure to describe the query
   */
  public List<JoinedTable> list(Caller caller, @Nullable ChartJoinsRequest request) {
    if (request == null || (request.sql() == null) == (request.query() == null)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "The request needs either 'sql' or 'query'.", "Send one of them.");
    }
    String namespace = Objects.requireNonNullElse(request.namespace(), "default");
    QuerySource source = null;
    if (request.query() != null) {
      QuerySchema.require(request.query());
      source = sources.loadReadable(caller, request.query(), namespace, request.cluster());
    }
    // A source knows its joins, but not the tables behind a base view.
    String sql = source == null ? request.sql() : "SELECT 1 FROM " + source.table().sql();
    List<TableRoles> described =
        gateway
            .describe(
                QueryRequest.of(caller, sql, Origin.of(Origin.Kind.DASHBOARD))
                    .withDefaultNamespace(namespace)
                    .withCluster(request.cluster()))
            .tableRoles();
    return ChartJoins.list(
        described, request.sql(), source == null ? readableModels(caller, sql) : List.of(source));
  }

  private List<QuerySource> readableModels(Caller caller, String sql) {
    return SqlModels.list(sql).stream()
        .flatMap(name -> sources.models().find(caller.tenant(), name).stream())
        .filter(model -> model.stored().summary().mayRead(caller))
        .map(model -> model.parsed())
        .toList();
  }
}
