package dev.weir.web.server.content;

import dev.weir.web.LibraryServices;
import dev.weir.web.api.content.RestoredObject;
import dev.weir.web.api.content.TrashItem;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.content.TrashResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.trash.TrashService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the trash. */
@Path("/api/v1/trash")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Trash")
public class TrashEndpoint {
  private final TrashService trash;

  public TrashEndpoint(LibraryServices library) {
    this.trash = library.trash();
  }

  /** Lists the items in the trash. */
  @GET
  @Operation(
      operationId = "listTrash",
      summary = "Lists your items in the trash, or all items for an administrator")
  public TrashResponse list(@Context ContainerRequestContext request) {
    return trash.list(Callers.of(request));
  }

  /** Moves an object to the trash. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "moveToTrash",
      summary = "Moves a dashboard, notebook, report, model or saved query to the trash")
  public TrashItem add(
      @Context ContainerRequestContext request, @RequestBody(required = true) TrashRequest body) {
    return trash.add(Callers.of(request), body);
  }

  /** Restores an item. */
  @POST
  @Path("/{id}/restore")
  @Operation(
      operationId = "restoreFromTrash",
      summary = "Restores an item, under a new name if its name is taken")
  public RestoredObject restore(
      @Context ContainerRequestContext request, @PathParam("id") String id) {
    return trash.restore(Callers.of(request), id);
  }

  /** Deletes an item permanently. */
  @DELETE
  @Path("/{id}")
  @Operation(operationId = "deleteFromTrash", summary = "Deletes an item permanently")
  public void delete(@Context ContainerRequestContext request, @PathParam("id") String id) {
    trash.delete(Callers.of(request), id);
  }
}
