package dev.weir.web.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.web.api.DashboardAnswer;
import dev.weir.web.api.DashboardSummary;
import dev.weir.web.api.FilterOptions;
import dev.weir.web.api.GuestAnswer;
import dev.weir.web.api.GuestEntry;
import dev.weir.web.api.GuestRequest;
import dev.weir.web.api.RowsAnswer;
import dev.weir.web.api.VersionAnswer;
import dev.weir.web.dashboard.ChartDataService;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.dashboard.FilterOptionService;
import dev.weir.web.dashboard.Thumbnails;
import dev.weir.web.embed.GuestService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Dashboards, the rows of their charts, and what their filters may be set to. */
@Path("/api/v1/dashboards")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
public class DashboardEndpoint {
  private final DashboardService dashboards;
  private final ChartDataService charts;
  private final FilterOptionService options;
  private final GuestService guests;
  private final Thumbnails thumbnails;

  public DashboardEndpoint(
      DashboardService dashboards,
      ChartDataService charts,
      FilterOptionService options,
      GuestService guests,
      Thumbnails thumbnails) {
    this.dashboards = dashboards;
    this.charts = charts;
    this.options = options;
    this.guests = guests;
    this.thumbnails = thumbnails;
  }

  /** Every dashboard of the tenant, by title. */
  @GET
  @Operation(operationId = "listDashboards", summary = "Every dashboard, by title")
  public List<DashboardSummary> list(@Context ContainerRequestContext request) {
    return dashboards.list(Callers.of(request));
  }

  /** One dashboard; the visit is noted. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readDashboard", summary = "One dashboard; the visit is noted")
  public DashboardAnswer read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return Callers.isReconciler(request)
        ? dashboards.readWithoutVisit(Callers.of(request), slug)
        : dashboards.read(Callers.of(request), slug);
  }

  /** Checks and stores a dashboard, or says everything that is wrong and keeps the old one. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putDashboard",
      summary = "Checks and stores a dashboard, or lists every problem and keeps the old one")
  public DashboardAnswer put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @RequestBody(
              required = true,
              description = "The Dashboard resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Dashboard")))
          String resource) {
    return dashboards.put(Callers.of(request), slug, resource, IfMatch.parse(version));
  }

  /**
   * Checks a dashboard as {@link #put} does and stores nothing. A path of its own and no parameter
   * of that call: a server that does not know it yet refuses, and stores nothing either.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(
      operationId = "checkDashboard",
      summary = "Checks a dashboard as if it were put, and stores nothing")
  @APIResponse(responseCode = "204", description = "Nothing is wrong")
  public void check(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(
              required = true,
              description = "The Dashboard resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Dashboard")))
          String resource) {
    dashboards.check(Callers.of(request), slug, resource);
  }

  /** Deletes a dashboard. */
  @DELETE
  @Path("/{slug}")
  @Operation(operationId = "deleteDashboard", summary = "Deletes a dashboard")
  public void delete(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    dashboards.delete(Callers.of(request), slug);
  }

  /** Who saved a dashboard and when. */
  @GET
  @Path("/{slug}/versions")
  @Operation(
      operationId = "listDashboardVersions",
      summary = "Who saved the dashboard and when, the newest first; the last 100 are kept")
  public List<VersionAnswer> versions(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return dashboards.listVersions(Callers.of(request), slug);
  }

  /** A dashboard as it was saved. Storing it again restores it. */
  @GET
  @Path("/{slug}/versions/{version}")
  @Operation(
      operationId = "readDashboardVersion",
      summary = "The dashboard as it was saved; put it to restore it")
  @APIResponse(
      responseCode = "200",
      description = "The Dashboard resource",
      content = @Content(schema = @Schema(ref = "#/components/schemas/Dashboard")))
  public JsonNode version(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("version") long version) {
    return dashboards.readVersion(Callers.of(request), slug, version);
  }

  /** A small picture of a dashboard. */
  @GET
  @Path("/{slug}/thumbnail")
  @Produces("image/png")
  @Operation(
      operationId = "readThumbnail",
      summary = "A small picture of the dashboard, for those who may see all rows of its tables")
  @APIResponse(
      responseCode = "200",
      description = "The picture",
      content =
          @Content(
              mediaType = "image/png",
              schema = @Schema(type = SchemaType.STRING, format = "binary")))
  @APIResponse(responseCode = "204", description = "There is none, or none yet")
  public Response thumbnail(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return thumbnails
        .find(Callers.of(request), slug)
        .map(Response::ok)
        .orElseGet(Response::noContent)
        .header(HttpHeaders.CACHE_CONTROL, "private, no-cache")
        .build();
  }

  /** Makes a token with which other sites show a dashboard. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/guests")
  @Operation(
      operationId = "addGuest",
      summary = "Makes a token with which a page of another site shows the dashboard",
      description = "It lets nobody do anything else, and shows the rows that the role may see.")
  public GuestAnswer addGuest(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(required = true) GuestRequest guest) {
    return guests.add(Callers.of(request), slug, guest);
  }

  /** The guest tokens of a dashboard. */
  @GET
  @Path("/{slug}/guests")
  @Operation(operationId = "listGuests", summary = "The unexpired guest tokens of the dashboard")
  public List<GuestEntry> listGuests(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return guests.list(Callers.of(request), slug);
  }

  /** Revokes one guest token. */
  @DELETE
  @Path("/{slug}/guests/{id}")
  @Operation(operationId = "removeGuest", summary = "Revokes one guest token of the dashboard")
  public void removeGuest(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("id") String id) {
    guests.remove(Callers.of(request), slug, id);
  }

  /** Ends every token with which other sites show a dashboard. */
  @DELETE
  @Path("/{slug}/guests")
  @Operation(
      operationId = "removeGuests",
      summary = "Ends every token with which other sites show the dashboard")
  public void removeGuests(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    guests.removeAll(Callers.of(request), slug);
  }

  /** The rows of a chart under the filters of the request. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/data")
  @Operation(
      operationId = "readChartData",
      summary = "The rows of a chart; the header X-Weir-Cache says hit or miss")
  @APIResponse(
      responseCode = "200",
      description = "The rows",
      content = @Content(schema = @Schema(implementation = RowsAnswer.class)))
  public Response chartData(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable ChartDataRequest body) {
    return RowsResponse.of(charts.read(Callers.of(request), slug, chart, body));
  }

  /**
   * The rows that a chart of a dashboard would have if it were stored, for those who want to know
   * before.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/preview")
  @Operation(
      operationId = "previewChart",
      summary = "The rows that a chart would have if the dashboard of the request were stored")
  @APIResponse(
      responseCode = "200",
      description = "The rows",
      content = @Content(schema = @Schema(implementation = RowsAnswer.class)))
  public Response preview(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @RequestBody(
              required = true,
              description = "The Dashboard resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Dashboard")))
          String resource) {
    return RowsResponse.of(charts.preview(Callers.of(request), slug, resource, chart));
  }

  /** What a filter may be set to. */
  @GET
  @Path("/{slug}/filters/{filter}/options")
  @Operation(operationId = "readFilterOptions", summary = "What a filter may be set to")
  public FilterOptions filterOptions(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("filter") String filter,
      @QueryParam("q") @DefaultValue("") String text,
      @QueryParam("limit") @DefaultValue("100") int limit) {
    return options.read(Callers.of(request), slug, filter, text, limit);
  }
}
