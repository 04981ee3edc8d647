package dev.weir.web.server.console;

import dev.weir.web.LibraryServices;
import dev.weir.web.api.console.SavedQueryRequest;
import dev.weir.web.api.console.SavedQueryResponse;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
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

/** REST endpoint for the SQL console's saved queries. */
@Path("/api/v1/saved-queries")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Console")
public class SavedQueryEndpoint {
  private final ConsoleService console;

  public SavedQueryEndpoint(LibraryServices library) {
    this.console = library.console();
  }

  /** Lists the caller's own and all shared queries. */
  @GET
  @Operation(
      operationId = "listSavedQueries",
      summary = "Lists your saved queries and all shared queries, most recently changed first")
  public List<SavedQueryResponse> list(@Context ContainerRequestContext request) {
    return console.listQueries(Callers.of(request));
  }

  /** Saves a new query. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "addSavedQuery", summary = "Saves a new query")
  public SavedQueryResponse add(
      @Context ContainerRequestContext request,
      @RequestBody(required = true) SavedQueryRequest query) {
    return console.addQuery(Callers.of(request), query);
  }

  /** Returns a saved query. */
  @GET
  @Path("/{id}")
  @Operation(operationId = "readSavedQuery", summary = "Returns a saved query")
  public SavedQueryResponse read(
      @Context ContainerRequestContext request, @PathParam("id") String id) {
    return console.readQuery(Callers.of(request), id);
  }

  /** Updates a saved query. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{id}")
  @Operation(operationId = "putSavedQuery", summary = "Updates a saved query")
  public SavedQueryResponse put(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @RequestBody(required = true) SavedQueryRequest query) {
    return console.putQuery(Callers.of(request), id, query);
  }

  /** Deletes a saved query. */
  @DELETE
  @Path("/{id}")
  @Operation(operationId = "deleteSavedQuery", summary = "Deletes a saved query")
  public void delete(@Context ContainerRequestContext request, @PathParam("id") String id) {
    console.deleteQuery(Callers.of(request), id);
  }
}
