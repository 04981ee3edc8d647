package dev.weir.web.server.content;

import dev.weir.web.LibraryServices;
import dev.weir.web.api.sharing.FolderSharing;
import dev.weir.web.api.sharing.FolderSharingRequest;
import dev.weir.web.server.http.Callers;
import dev.weir.web.sharing.FolderSharingService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the grant lists of folders. A path has slashes, so it is a query parameter. */
@Path("/api/v1/folders")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Sharing")
public class FolderEndpoint {
  private final FolderSharingService folders;

  public FolderEndpoint(LibraryServices library) {
    this.folders = library.folders();
  }

  @GET
  @Operation(
      operationId = "listFolders",
      summary = "Lists the folders with a grant list that the caller may view")
  public List<String> list(@Context ContainerRequestContext request) {
    return folders.list(Callers.of(request));
  }

  @GET
  @Path("/sharing")
  @Operation(
      operationId = "readFolderSharing",
      summary = "Returns the grant lists of a folder and its ancestors")
  public FolderSharing read(
      @Context ContainerRequestContext request, @QueryParam("path") @Nullable String path) {
    return folders.read(Callers.of(request), path);
  }

  @PUT
  @Path("/sharing")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putFolderSharing",
      summary = "Replaces the grant list of a folder; administrators only")
  public FolderSharing put(
      @Context ContainerRequestContext request,
      @QueryParam("path") @Nullable String path,
      @RequestBody(required = true) FolderSharingRequest body) {
    return folders.put(Callers.of(request), path, body);
  }

  @DELETE
  @Path("/sharing")
  @Operation(
      operationId = "deleteFolderSharing",
      summary = "Removes the grant list of a folder; administrators only")
  public FolderSharing delete(
      @Context ContainerRequestContext request, @QueryParam("path") @Nullable String path) {
    return folders.delete(Callers.of(request), path);
  }
}
