package dev.weir.web.server.content;

import dev.weir.web.AccessServices;
import dev.weir.web.api.sharing.GuestList;
import dev.weir.web.embed.GuestService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the guest tokens of all dashboards. Administrators only. */
@Path("/api/v1/guests")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Dashboards")
public class GuestEndpoint {
  private final GuestService guests;

  public GuestEndpoint(AccessServices access) {
    this.guests = access.guests();
  }

  /** Lists the unexpired guest tokens. */
  @GET
  @Operation(
      operationId = "listAllGuests",
      summary = "Lists the guest tokens of all dashboards; administrators only")
  public GuestList list(@Context ContainerRequestContext request) {
    return guests.listAll(Callers.of(request));
  }
}
