package dev.weir.web.server.content;

import dev.weir.database.identity.ContentKind;
import dev.weir.web.LibraryServices;
import dev.weir.web.api.library.ListMove;
import dev.weir.web.api.library.ListRequest;
import dev.weir.web.api.library.ListResponse;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.api.sharing.SharingResponse;
import dev.weir.web.library.ListService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.sharing.ListSharingService;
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
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for lists of dashboards, notebooks, models and tables. */
@Path("/api/v1/lists")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Lists")
public class ListEndpoint {
  private final ListService lists;
  private final ListSharingService sharing;

  public ListEndpoint(LibraryServices library) {
    this.lists = library.lists();
    this.sharing = library.listSharing();
  }

  @GET
  @Operation(operationId = "listLists", summary = "Returns the lists that you can view")
  public List<ListResponse> list(@Context ContainerRequestContext request) {
    return lists.list(Callers.of(request));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "createList", summary = "Creates a private list")
  public ListResponse create(
      @Context ContainerRequestContext request, @RequestBody(required = true) ListRequest body) {
    return lists.create(Callers.of(request), body);
  }

  @GET
  @Path("/{id}")
  @Operation(operationId = "readList", summary = "Returns a list with the items that you can see")
  public ListResponse read(@Context ContainerRequestContext request, @PathParam("id") String id) {
    return lists.read(Callers.of(request), id);
  }

  @PUT
  @Path("/{id}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "describeList",
      summary = "Replaces the title and the description of a list")
  public ListResponse describe(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @RequestBody(required = true) ListRequest body) {
    return lists.describe(Callers.of(request), id, body);
  }

  @DELETE
  @Path("/{id}")
  @Operation(operationId = "deleteList", summary = "Deletes a list, but not its items")
  public void delete(@Context ContainerRequestContext request, @PathParam("id") String id) {
    lists.delete(Callers.of(request), id);
  }

  @PUT
  @Path("/{id}/items/{kind}/{slug}")
  @Operation(
      operationId = "addListItem",
      summary = "Appends a dashboard, notebook, model or table to a list")
  public ListResponse addItem(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug) {
    return lists.addItem(Callers.of(request), id, kind, slug);
  }

  @DELETE
  @Path("/{id}/items/{kind}/{slug}")
  @Operation(operationId = "removeListItem", summary = "Removes an item from a list")
  public ListResponse removeItem(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug) {
    return lists.removeItem(Callers.of(request), id, kind, slug);
  }

  @PUT
  @Path("/{id}/items/{kind}/{slug}/position")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "moveListItem", summary = "Moves an item within a list")
  public ListResponse moveItem(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug,
      @RequestBody(required = true) ListMove body) {
    return lists.moveItem(Callers.of(request), id, kind, slug, body);
  }

  @DELETE
  @Path("/{id}/hidden-items")
  @Operation(
      operationId = "removeHiddenListItems",
      summary = "Removes the items that were deleted or that you cannot see")
  public ListResponse removeHiddenItems(
      @Context ContainerRequestContext request, @PathParam("id") String id) {
    return lists.removeHiddenItems(Callers.of(request), id);
  }

  @GET
  @Path("/{id}/sharing")
  @Operation(operationId = "readListSharing", summary = "Returns the sharing of a list")
  public SharingResponse readSharing(
      @Context ContainerRequestContext request, @PathParam("id") String id) {
    return sharing.read(Callers.of(request), id);
  }

  @PUT
  @Path("/{id}/sharing")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putListSharing",
      summary = "Replaces the sharing of a list; its owner and administrators only")
  public SharingResponse putSharing(
      @Context ContainerRequestContext request,
      @PathParam("id") String id,
      @RequestBody(required = true) SharingRequest body) {
    return sharing.put(Callers.of(request), id, body);
  }
}
