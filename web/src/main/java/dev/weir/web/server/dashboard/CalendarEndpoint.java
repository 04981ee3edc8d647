package dev.weir.web.server.dashboard;

import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.web.ContentServices;
import dev.weir.web.api.dashboard.CalendarResponse;
import dev.weir.web.dashboard.CalendarService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the warehouse's calendar. */
@Path("/api/v1/calendar")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
public class CalendarEndpoint {
  private final CalendarService calendar;

  public CalendarEndpoint(ContentServices content) {
    this.calendar = content.calendar();
  }

  /** Returns the calendar. */
  @GET
  @Operation(
      operationId = "readCalendar",
      summary = "Returns the warehouse's time zone, week start and fiscal year")
  public CalendarResponse read(@Context ContainerRequestContext request) {
    return calendar.read(Callers.of(request));
  }

  /** Sets the calendar. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putCalendar",
      summary = "Sets the calendar, unless the Warehouse sets it; administrators only")
  public CalendarResponse put(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) CalendarSettings settings) {
    return calendar.put(Callers.of(request), settings);
  }
}
