package dev.weir.web.mcp;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.query.CompiledQuery;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.web.api.dashboard.StructuredQueryRequest;
import dev.weir.web.dashboard.StructuredQueryService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The tools that run statements through the gateway, as the caller. Thread-safe. */
final class QueryTools {

  private static final String ENABLE_WRITES =
      "An administrator can allow writes with spec.web.mcp.allowWrites of the Warehouse.";

  private final QueryGateway gateway;
  private final StructuredQueryService structuredQueries;
  private final BooleanSupplier allowWrites;

  QueryTools(
      QueryGateway gateway, StructuredQueryService structuredQueries, BooleanSupplier allowWrites) {
    this.gateway = gateway;
    this.structuredQueries = structuredQueries;
    this.allowWrites = allowWrites;
  }

  record Column(String name, String type) {}

  /** The truncation precedes the rows, in case a client shortens the text. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Rows(
      boolean truncated,
      @Nullable String notice,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings,
      String queryId,
      @Nullable String sql,
      List<Column> columns,
      List<JsonNode> rows) {}

  boolean allowsWrites() {
    return allowWrites.getAsBoolean();
  }

  ToolResult runSql(ToolCall call) {
    QueryRequest request = request(call);
    StatementDescription statement = gateway.describe(request);
    if (statement.effect() != StatementEffect.READ_ONLY) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "run_sql is read-only, and the statement is " + statement.kind() + ". Nothing was run.",
          allowsWrites()
              ? "Use run_write_sql."
              : "Use SELECT, EXPLAIN, DESCRIBE or SHOW. " + ENABLE_WRITES);
    }
    return run(call, request, null, List.of());
  }

  ToolResult runWrite(ToolCall call) {
    if (!allowsWrites()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "This MCP server is read-only. Nothing was run.",
          ENABLE_WRITES);
    }
    return run(call, request(call), null, List.of());
  }

  ToolResult runStructuredQuery(ToolCall call) {
    StructuredQueryRequest request =
        new StructuredQueryRequest(
            JsonMappers.STRICT.convertValue(call.arguments().get("query"), StructuredQuery.class),
            call.findText("namespace"),
            call.findText("cluster"),
            call.integer("limit"));
    return structuredQueries.run(
        call.caller(),
        request,
        (query, notices) -> run(call, query.withOrigin(Origin.MCP), query.sql(), notices));
  }

  private static QueryRequest request(ToolCall call) {
    return QueryRequest.of(call.caller(), call.text("sql"), Origin.MCP)
        .withDefaultNamespace(call.findText("namespace"))
        .withCluster(call.findText("cluster"))
        .withRowsMax(call.integer("limit"));
  }

  private ToolResult run(
      ToolCall call, QueryRequest request, @Nullable String generatedSql, List<String> notices) {
    QueryHandle query = gateway.submit(request);
    // Cancelling may call another process, which must not block the thread of the connection.
    var unused = call.disconnected().thenRunAsync(query::cancel, Thread::startVirtualThread);
    QueryStatus status = await(query);
    LimitedRows rows = LimitedRows.read(query, call.integer("limit"));
    List<String> warnings = new ArrayList<>(notices);
    if (generatedSql != null) {
      findBeginning(status, rows)
          .map(day -> "The data begins on " + day + ", partway through a compared period.")
          .ifPresent(warnings::add);
    }
    warnings.addAll(status.warnings());
    return ToolResult.of(
        new Rows(
            rows.truncation() != null,
            rows.truncation(),
            warnings,
            query.id(),
            generatedSql,
            status.columns().stream().map(each -> new Column(each.name(), each.type())).toList(),
            rows.rows()));
  }

  private static Optional<String> findBeginning(QueryStatus status, LimitedRows rows) {
    int column =
        status.columns().stream().map(ResultColumn::name).toList().indexOf(CompiledQuery.BEGINS);
    return rows.rows().stream()
        .map(row -> row.path(column).textValue())
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static QueryStatus await(QueryHandle query) {
    QueryStatus status;
    try {
      status = query.await();
    } catch (InterruptedException e) {
      query.cancel();
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.CANCELLED,
          "The server stopped waiting for the statement.",
          "Look up query " + query.id() + " in the query history.",
          e);
    }
    if (status.state() != QueryState.SUCCEEDED) {
      throw toException(Objects.requireNonNull(status.error()));
    }
    return status;
  }

  private static WeirException toException(ErrorBody.Detail error) {
    SourcePosition position =
        error.line() == null
            ? null
            : new SourcePosition(error.line(), error.column(), error.length());
    return new WeirException(
        ErrorCode.valueOf(error.code()), error.message(), error.hint(), position, null);
  }
}
