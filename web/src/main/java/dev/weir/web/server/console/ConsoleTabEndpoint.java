package dev.weir.web.server.console;

import dev.weir.web.LibraryServices;
import dev.weir.web.api.console.ConsoleTab;
import dev.weir.web.api.console.ConsoleTabRequest;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * REST endpoint for the caller's SQL console tabs, which are stored on the server and shared across
 * browsers.
 */
@Path("/api/v1/console/tabs")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Console")
public class ConsoleTabEndpoint {
  private final ConsoleService console;

  public ConsoleTabEndpoint(LibraryServices library) {
    this.console = library.console();
  }

  /** Lists the caller's tabs in order. */
  @GET
  @Operation(operationId = "listConsoleTabs", summary = "Lists your console tabs in order")
  public List<ConsoleTab> list(@Context ContainerRequestContext request) {
    return console.listTabs(Callers.of(request));
  }

  /** Creates or updates a tab. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{id}")
  @Operation(operationId = "putConsoleTab", summary = "Creates or updates a console tab")
  public void put(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @RequestBody(required = true) ConsoleTabRequest tab) {
    console.putTab(Callers.of(request), id, tab);
  }

  /** Deletes a tab. */
  @DELETE
  @Path("/{id}")
  @Operation(operationId = "deleteConsoleTab", summary = "Closes a console tab")
  public void delete(@Context ContainerRequestContext request, @PathParam("id") String id) {
    console.deleteTab(Callers.of(request), id);
  }
}
