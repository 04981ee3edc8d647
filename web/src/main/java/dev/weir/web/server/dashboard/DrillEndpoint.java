package dev.weir.web.server.dashboard;

import dev.weir.content.dashboard.ChartLinks;
import dev.weir.content.dashboard.DrillRequest;
import dev.weir.content.dashboard.LinkRequest;
import dev.weir.content.dashboard.ResolvedLink;
import dev.weir.web.ContentServices;
import dev.weir.web.api.dashboard.DrillResponse;
import dev.weir.web.api.dashboard.RowsResponse;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.dashboard.DrillService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.RowsResponses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for drill-downs into the charts of a dashboard. */
@Path("/api/v1/dashboards")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
public class DrillEndpoint {
  private final DrillService drills;
  private final ChartLinks links;

  public DrillEndpoint(ContentServices content) {
    this.drills = content.dashboards().drills();
    this.links = content.dashboards().links();
  }

  /** Resolves the links of a mark. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/links")
  @Operation(
      operationId = "resolveLinks",
      summary = "Returns the dashboards that a mark links to, with its values as their filters")
  public List<ResolvedLink> links(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable LinkRequest body) {
    return links.resolve(Callers.of(request), slug, chart, body);
  }

  /** Lists the fields by which a chart can be broken down. */
  @GET
  @Path("/{slug}/charts/{chart}/fields")
  @Operation(
      operationId = "listChartFields",
      summary = "Lists the fields by which a chart can be broken down")
  public SourceFields fields(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart) {
    return drills.listFields(Callers.of(request), slug, chart);
  }

  /** Returns the structured query of a drill-down. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/drill")
  @Operation(operationId = "resolveDrill", summary = "Returns the structured query of a drill-down")
  public DrillResponse resolve(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable DrillRequest body) {
    return drills.resolve(Callers.of(request), slug, chart, body);
  }

  /** Returns the rows of a drill-down. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/drill/data")
  @Operation(operationId = "readDrillData", summary = "Returns the rows of a drill-down")
  @APIResponse(
      responseCode = "200",
      description = "The rows",
      content = @Content(schema = @Schema(implementation = RowsResponse.class)))
  public Response data(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable DrillRequest body) {
    return RowsResponses.of(
        Disconnects.cancelling(routing, () -> drills.read(Callers.of(request), slug, chart, body)));
  }
}
