package dev.weir.web.server.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.contracts.caller.Caller;
import dev.weir.web.AccessServices;
import dev.weir.web.ContentServices;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.api.dashboard.DashboardSummary;
import dev.weir.web.api.dashboard.FilterOptions;
import dev.weir.web.api.dashboard.RowsResponse;
import dev.weir.web.api.dashboard.WarmDashboardRequest;
import dev.weir.web.api.sharing.GuestEntry;
import dev.weir.web.api.sharing.GuestRequest;
import dev.weir.web.api.sharing.GuestResponse;
import dev.weir.web.dashboard.ChartDataService;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.dashboard.DashboardWarmer;
import dev.weir.web.dashboard.FilterOptionService;
import dev.weir.web.dashboard.ThumbnailService;
import dev.weir.web.embed.GuestService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.HistoryCallers;
import dev.weir.web.server.http.IfMatch;
import dev.weir.web.server.http.RowsResponses;
import dev.weir.web.usage.ContentCosts;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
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

/** REST endpoint for dashboards, chart data and filter options. */
@Path("/api/v1/dashboards")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
public class DashboardEndpoint {
  private final DashboardService dashboards;
  private final ChartDataService charts;
  private final DashboardWarmer warmer;
  private final FilterOptionService options;
  private final GuestService guests;
  private final ThumbnailService thumbnails;
  private final ContentCosts costs;

  public DashboardEndpoint(ContentServices content, AccessServices access, ContentCosts costs) {
    this.costs = costs;
    this.dashboards = content.dashboards().service();
    this.charts = content.dashboards().charts();
    this.warmer = content.dashboards().warmer();
    this.options = content.dashboards().options();
    this.guests = access.guests();
    this.thumbnails = content.thumbnails();
  }

  /** Lists the dashboards that the caller may view, sorted by title. */
  @GET
  @Operation(operationId = "listDashboards", summary = "Lists dashboards, sorted by title")
  public List<DashboardSummary> list(@Context ContainerRequestContext request) {
    return dashboards.list(Callers.of(request));
  }

  /** Returns a dashboard and records the visit. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readDashboard", summary = "Returns a dashboard and records the visit")
  public DashboardResponse read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    Caller caller = Callers.of(request);
    return costs.addTo(
        caller,
        caller.isReconciler()
            ? dashboards.readWithoutVisit(caller, slug)
            : dashboards.read(caller, slug));
  }

  /**
   * Validates and stores a dashboard. If it is invalid, reports all problems and stores nothing.
   */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putDashboard",
      summary =
          "Validates and stores a dashboard; if it is invalid, lists all problems and "
              + "stores nothing")
  public DashboardResponse put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @RequestBody(
              required = true,
              description = "The Dashboard resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Dashboard")))
          String resource) {
    Caller caller = Callers.of(request);
    return costs.addTo(caller, dashboards.put(caller, slug, resource, IfMatch.parse(version)));
  }

  /**
   * Performs a dry run of {@link #put}. This is a separate path rather than a parameter, so that an
   * older server rejects the request instead of storing the dashboard.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(operationId = "checkDashboard", summary = "Validates a dashboard without storing it")
  @APIResponse(responseCode = "204", description = "The dashboard is valid")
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

  /** Prepares the cluster of a dashboard that a user has opened. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/warm")
  @Operation(
      operationId = "warmDashboard",
      summary =
          "If a shown chart has no cached result, resumes the dashboard's cluster and prefetches "
              + "the data of the shown and hidden charts")
  @APIResponse(responseCode = "204", description = "The request was accepted")
  public void warm(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(required = true) @Nullable WarmDashboardRequest charts) {
    warmer.warm(
        Callers.of(request), slug, charts == null ? new WarmDashboardRequest(null, null) : charts);
  }

  /** Deletes a dashboard. */
  @DELETE
  @Path("/{slug}")
  @Operation(operationId = "deleteDashboard", summary = "Deletes a dashboard")
  public void delete(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    dashboards.delete(Callers.of(request), slug);
  }

  /** Lists the saved versions of a dashboard. */
  @GET
  @Path("/{slug}/versions")
  @Operation(
      operationId = "listDashboardVersions",
      summary =
          "Lists the dashboard's versions with author and time, newest first; the last 100 "
              + "are retained")
  public List<VersionResponse> versions(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return dashboards.listVersions(Callers.of(request), slug);
  }

  /** Returns a saved version of a dashboard. Storing it again restores that version. */
  @GET
  @Path("/{slug}/versions/{version}")
  @Operation(
      operationId = "readDashboardVersion",
      summary = "Returns a saved version of the dashboard; PUT it to restore that version")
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

  /** Returns a dashboard's thumbnail. */
  @GET
  @Path("/{slug}/thumbnail")
  @Produces("image/png")
  @Operation(
      operationId = "readThumbnail",
      summary = "Returns the dashboard's thumbnail; requires unrestricted access to its tables")
  @APIResponse(
      responseCode = "200",
      description = "The thumbnail image",
      content =
          @Content(
              mediaType = "image/png",
              schema = @Schema(type = SchemaType.STRING, format = "binary")))
  @APIResponse(
      responseCode = "204",
      description = "The thumbnail is not rendered yet or is not available to the caller")
  public Response thumbnail(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return thumbnails
        .find(Callers.of(request), slug)
        .map(Response::ok)
        .orElseGet(Response::noContent)
        .header(HttpHeaders.CACHE_CONTROL, "private, no-cache")
        .build();
  }

  /** Creates a guest token for embedding a dashboard. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/guests")
  @Operation(
      operationId = "addGuest",
      summary = "Creates a guest token for embedding the dashboard in another site",
      description =
          "The token grants read access to this dashboard only, with the privileges of the "
              + "given role.")
  public GuestResponse addGuest(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(required = true) GuestRequest guest) {
    return guests.add(Callers.of(request), slug, guest);
  }

  /** Lists the guest tokens of a dashboard. */
  @GET
  @Path("/{slug}/guests")
  @Operation(
      operationId = "listGuests",
      summary = "Lists the unexpired guest tokens of the dashboard")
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

  /** Revokes all guest tokens of a dashboard. */
  @DELETE
  @Path("/{slug}/guests")
  @Operation(operationId = "removeGuests", summary = "Revokes all guest tokens of the dashboard")
  public void removeGuests(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    guests.removeAll(Callers.of(request), slug);
  }

  /** Returns a chart's rows with the request's filters applied. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/data")
  @Operation(
      operationId = "readChartData",
      summary =
          "Returns the rows of a chart; the X-Weir-Cache header reports a result cache hit "
              + "or miss")
  @APIResponse(
      responseCode = "200",
      description = "The chart's rows",
      content = @Content(schema = @Schema(implementation = RowsResponse.class)))
  public Response chartData(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @Nullable ChartDataRequest body) {
    return RowsResponses.of(
        Disconnects.cancelling(
            routing, () -> charts.read(HistoryCallers.of(request, body), slug, chart, body)));
  }

  /** Returns the rows of a chart in an unsaved dashboard. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/charts/{chart}/preview")
  @Operation(
      operationId = "previewChart",
      summary = "Returns the rows of a chart in the unsaved dashboard given in the request")
  @APIResponse(
      responseCode = "200",
      description = "The chart's rows",
      content = @Content(schema = @Schema(implementation = RowsResponse.class)))
  public Response preview(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("chart") String chart,
      @RequestBody(
              required = true,
              description = "The Dashboard resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Dashboard")))
          String resource) {
    return RowsResponses.of(
        Disconnects.cancelling(
            routing, () -> charts.preview(Callers.of(request), slug, resource, chart)));
  }

  /** Returns the selectable values or range of a filter. */
  @GET
  @Path("/{slug}/filters/{filter}/options")
  @Operation(
      operationId = "readFilterOptions",
      summary = "Returns the selectable values or range of a filter")
  public FilterOptions filterOptions(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @PathParam("filter") String filter,
      @QueryParam("q") @DefaultValue("") String text,
      @QueryParam("limit") @DefaultValue("100") int limit) {
    return Disconnects.cancelling(
        routing, () -> options.read(Callers.of(request), slug, filter, text, limit));
  }
}
