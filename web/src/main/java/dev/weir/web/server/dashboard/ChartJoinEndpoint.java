package dev.weir.web.server.dashboard;

import dev.weir.content.dashboard.ChartJoins.JoinedTable;
import dev.weir.web.ContentServices;
import dev.weir.web.api.dashboard.ChartJoinsRequest;
import dev.weir.web.dashboard.ChartJoinService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the choices about filters on the tables that a chart joins. */
@Path("/api/v1/chart-joins")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
public class ChartJoinEndpoint {
  private final ChartJoinService joins;

  public ChartJoinEndpoint(ContentServices content) {
    this.joins = content.chartJoins();
  }

  /** Lists the tables of a chart's query, with their roles. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "listChartJoins",
      summary = "Lists the tables of a chart's query, with their roles")
  public List<JoinedTable> list(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) ChartJoinsRequest body) {
    return joins.list(Callers.of(request), body);
  }
}
