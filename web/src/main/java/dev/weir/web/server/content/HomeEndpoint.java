package dev.weir.web.server.content;

import dev.weir.database.identity.ContentKind;
import dev.weir.web.DataServices;
import dev.weir.web.LibraryServices;
import dev.weir.web.api.home.HomeResponse;
import dev.weir.web.api.home.UploadTargets;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.search.SearchRebuild;
import dev.weir.web.home.HomeService;
import dev.weir.web.home.UploadTargetFinder;
import dev.weir.web.search.SearchService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the home page, favorites and command palette search. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Home")
public class HomeEndpoint {
  private final HomeService home;
  private final SearchService search;
  private final UploadTargetFinder uploadTargets;

  public HomeEndpoint(LibraryServices library, DataServices data) {
    this.home = library.home();
    this.search = library.search();
    this.uploadTargets = data.uploadTargets();
  }

  /** Returns the caller's recent objects, favorites and attention items. */
  @GET
  @Path("/home")
  @Operation(
      operationId = "readHome",
      summary = "Returns your recent objects, favorites and items that need attention")
  public HomeResponse readHome(@Context ContainerRequestContext request) {
    return home.read(Callers.of(request));
  }

  /** Returns the destinations into which the caller may load a file. */
  @GET
  @Path("/upload-targets")
  @Operation(
      operationId = "readUploadTargets",
      summary = "Lists the namespaces and tables into which you may load a file")
  public UploadTargets readUploadTargets(@Context ContainerRequestContext request) {
    return uploadTargets.find(Callers.of(request));
  }

  /** Adds a dashboard, notebook or table to the caller's favorites. */
  @PUT
  @Path("/favourites/{kind}/{slug}")
  @Operation(
      operationId = "addFavourite",
      summary = "Adds a dashboard, notebook or table to your favorites")
  public void addFavourite(
      @Context ContainerRequestContext request,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug) {
    home.addFavourite(Callers.of(request), kind, slug);
  }

  /**
   * Removes a dashboard, notebook or table from the caller's favorites. Does nothing if it is not a
   * favorite.
   */
  @DELETE
  @Path("/favourites/{kind}/{slug}")
  @Operation(
      operationId = "removeFavourite",
      summary = "Removes a dashboard, notebook or table from your favorites")
  public void removeFavourite(
      @Context ContainerRequestContext request,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug) {
    home.removeFavourite(Callers.of(request), kind, slug);
  }

  /** Searches all visible objects, ranking by name match and then by use. */
  @GET
  @Path("/search")
  @Operation(
      operationId = "search",
      summary =
          "Searches dashboards, notebooks, models, saved queries, charts, cells, tables, columns"
              + " and users; a "
              + "prefix such as '@ana' restricts results to that user's objects")
  public List<SearchHit> search(
      @Context ContainerRequestContext request,
      @QueryParam("q") @DefaultValue("") String text,
      @QueryParam("limit") @DefaultValue("20") int limit) {
    return search.search(Callers.of(request), text, limit);
  }

  /** Rebuilds the search index. Searches use the old entries until it completes. */
  @POST
  @Path("/search/rebuild")
  @Operation(
      operationId = "rebuildSearch",
      summary = "Rebuilds the search index; administrators only")
  public SearchRebuild rebuildSearch(@Context ContainerRequestContext request) {
    return search.rebuild(Callers.of(request));
  }
}
