package dev.weir.web.compute;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ListActiveLogsRequest;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.web.api.compute.StreamOverview;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.rows.NamedRows;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Lists the streams of the warehouse with the clusters that write their rows. Thread-safe. */
public final class StreamOverviewService {
  /** More than a warehouse can have. */
  static final int STREAMS_MAX = 1_000;

  private static final double MILLIS_PER_SECOND = 1e3;

  private final QueryGateway gateway;
  private final MetaStreamCalls logs;
  private final CatalogService catalog;

  public StreamOverviewService(QueryGateway gateway, MetaStreamCalls logs, CatalogService catalog) {
    this.gateway = gateway;
    this.logs = logs;
    this.catalog = catalog;
  }

  /**
   * Lists the Streams, followed by the tables that clients stream to.
   *
   * @throws WeirException PERMISSION_DENIED, from SHOW STREAMS, for a non-administrator
   */
  public List<StreamOverview> list(Caller caller) {
    QueryRequest show = QueryRequest.of(caller, "SHOW STREAMS", Origin.WEB);
    List<JsonNode> streams = NamedRows.read(gateway.runForJson(show), STREAMS_MAX);
    ListActiveLogsRequest request =
        ListActiveLogsRequest.newBuilder().setTenant(caller.tenant()).build();
    List<LogStatus> active = logs.call(stub -> stub.listActiveLogs(request)).getLogsList();
    if (streams.isEmpty() && active.isEmpty()) {
      return List.of();
    }
    String fallback =
        new GatewayLoad(gateway.inspect(caller))
            .clusters().stream()
                .filter(GatewayReport.ClusterShare::isDefault)
                .map(GatewayReport.ClusterShare::name)
                .findFirst()
                .orElse("");
    Function<String, Optional<String>> assigned = catalog.loadStreamClusters(caller);
    UnaryOperator<String> clusterOf = table -> assigned.apply(table).orElse(fallback);
    return Stream.concat(
            streams.stream().map(row -> ofStream(row, clusterOf)),
            active.stream().map(log -> ofLog(log, clusterOf)))
        .toList();
  }

  private static StreamOverview ofStream(JsonNode row, UnaryOperator<String> clusterOf) {
    JsonNode cluster =
        InternalJson.readTree(JsonMappers.LENIENT, row.path("settings").asText("{}"))
            .path("cluster");
    return new StreamOverview(
        row.path("name").asText(),
        row.path("source").asText(),
        cluster.isTextual()
            ? List.of(cluster.asText())
            : InternalJson.readTree(JsonMappers.LENIENT, row.path("tables").asText("[]"))
                .valueStream()
                .map(table -> clusterOf.apply(table.asText()))
                .distinct()
                .toList(),
        row.path("phase").asText(),
        row.hasNonNull("lag_seconds") ? row.get("lag_seconds").asDouble() : null,
        row.hasNonNull("lag_records") ? row.get("lag_records").asLong() : null,
        row.path("error").textValue());
  }

  private static StreamOverview ofLog(LogStatus log, UnaryOperator<String> clusterOf) {
    String table =
        String.join(".", log.getTable().getNamespaceList()) + "." + log.getTable().getName();
    return new StreamOverview(
        table,
        null,
        List.of(clusterOf.apply(table)),
        log.hasError() ? "Retrying" : "Running",
        log.getLagMillis() / MILLIS_PER_SECOND,
        log.getAppended().getRows() - log.getApplied().getRows(),
        log.hasError() ? log.getError().getMessage() : null);
  }
}
