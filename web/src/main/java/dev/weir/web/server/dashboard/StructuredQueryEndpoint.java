package dev.weir.web.server.dashboard;

import dev.weir.web.ContentServices;
import dev.weir.web.api.dashboard.CompiledChart;
import dev.weir.web.api.dashboard.DrillResponse;
import dev.weir.web.api.dashboard.FieldValuesRequest;
import dev.weir.web.api.dashboard.FilterOptions;
import dev.weir.web.api.dashboard.QueryDrillRequest;
import dev.weir.web.api.dashboard.RowsResponse;
import dev.weir.web.api.dashboard.SqlAnalysis;
import dev.weir.web.api.dashboard.SqlAnalysisRequest;
import dev.weir.web.api.dashboard.StructuredQueryRequest;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.dashboard.StructuredQueryService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.RowsResponses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for structured queries that belong to no dashboard. */
@Path("/api/v1/structured-queries")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Models")
public class StructuredQueryEndpoint {
  private final StructuredQueryService queries;

  public StructuredQueryEndpoint(ContentServices content) {
    this.queries = content.structuredQueries();
  }

  /** Runs a structured query and returns its rows. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/data")
  @Operation(
      operationId = "runStructuredQuery",
      summary = "Runs a structured query and returns its rows")
  @APIResponse(
      responseCode = "200",
      description = "The rows",
      content = @Content(schema = @Schema(implementation = RowsResponse.class)))
  public Response data(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @RequestBody(required = true) StructuredQueryRequest body) {
    return RowsResponses.of(
        Disconnects.cancelling(routing, () -> queries.run(Callers.of(request), body)));
  }

  /** Returns the SQL of a structured query. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/compile")
  @Operation(
      operationId = "compileStructuredQuery",
      summary = "Returns the SQL of a structured query")
  public CompiledChart compile(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) StructuredQueryRequest body) {
    return queries.compile(Callers.of(request), body);
  }

  /** Returns the structured query of a drill-down. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/drill")
  @Operation(
      operationId = "drillStructuredQuery",
      summary = "Returns the structured query of a drill-down into a query")
  public DrillResponse drill(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) QueryDrillRequest body) {
    return queries.drill(Callers.of(request), body);
  }

  /** Returns the structured query that the marks of a chart with SQL stand for. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/from-sql")
  @Operation(
      operationId = "analyzeChartSql",
      summary = "Returns the drill-downs that a chart's SQL supports")
  public SqlAnalysis fromSql(@RequestBody(required = true) SqlAnalysisRequest body) {
    return queries.analyze(body);
  }

  /** Lists the fields and measures of a query's table or model. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/fields")
  @Operation(
      operationId = "listSourceFields",
      summary = "Lists the fields and measures of a query's table or model")
  public SourceFields fields(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) StructuredQueryRequest body) {
    return queries.listFields(Callers.of(request), body);
  }

  /** Lists the most frequent values of a field. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/values")
  @Operation(operationId = "listFieldValues", summary = "Lists the most frequent values of a field")
  public FilterOptions values(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) FieldValuesRequest body) {
    return queries.listValues(Callers.of(request), body);
  }
}
