package dev.weir.web.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.CellProgress;
import dev.weir.web.api.CellRun;
import dev.weir.web.api.NotebookAnswer;
import dev.weir.web.api.NotebookRunAnswer;
import dev.weir.web.api.NotebookSummary;
import dev.weir.web.api.StartedCell;
import dev.weir.web.api.VersionAnswer;
import dev.weir.web.notebook.NotebookService;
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
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Notebooks, their cells and results. */
@Path("/api/v1/notebooks")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Notebooks")
public class NotebookEndpoint {
  private final NotebookService notebooks;

  public NotebookEndpoint(NotebookService notebooks) {
    this.notebooks = notebooks;
  }

  /** Every notebook of the tenant, by title. */
  @GET
  @Operation(operationId = "listNotebooks", summary = "Every notebook, by title")
  public List<NotebookSummary> list(@Context ContainerRequestContext request) {
    return notebooks.list(Callers.of(request));
  }

  /** One notebook; the visit is noted. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readNotebook", summary = "One notebook; the visit is noted")
  public NotebookAnswer read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return Callers.isReconciler(request)
        ? notebooks.readWithoutVisit(Callers.of(request), slug)
        : notebooks.read(Callers.of(request), slug);
  }

  /** The last time that a notebook ran by itself, with its results. */
  @GET
  @Path("/{slug}/run")
  @Operation(
      operationId = "readNotebookRun",
      summary = "The last time that a notebook ran by itself, with the results that you may see")
  public NotebookRunAnswer readRun(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.readRun(Callers.of(request), slug);
  }

  /** The last result of each cell, whoever ran it. */
  @GET
  @Path("/{slug}/results")
  @Operation(
      operationId = "readNotebookResults",
      summary = "The last result of each cell, of those that you may see",
      description = "With 'cell' only that one's, as somebody ran it.")
  public List<CellRun> readResults(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @QueryParam("cell") @Nullable String cell) {
    return notebooks.readResults(Callers.of(request), slug, cell);
  }

  /** The caller's cells that workers run. */
  @GET
  @Path("/{slug}/background")
  @Operation(
      operationId = "listBackgroundCells",
      summary =
          "The cells that you run in the background and that have not succeeded, newest first")
  public List<CellProgress> listInBackground(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.listInBackground(Callers.of(request), slug);
  }

  /** Runs one cell of the notebook that the request has. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/cells/{cell}/run")
  @Operation(
      operationId = "runNotebookCell",
      summary = "Runs one query cell of the notebook that you send, saved or not",
      description =
          "The defaults of its parameters are their values. The query is followed, read and"
              + " cancelled as every query. With 'background' it is a job, which goes on when the"
              + " server restarts and may take up to a day.")
  public StartedCell run(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("cell") String cell,
      @QueryParam("background") @DefaultValue("false") boolean background,
      @RequestBody(
              required = true,
              description =
                  "The Notebook resource; cells that the query does not need may be left out",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    return notebooks.run(Callers.of(request), slug, cell, resource, background);
  }

  /** Checks and stores a notebook, or says everything that is wrong and keeps the old one. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putNotebook",
      summary = "Checks and stores a notebook, or lists every problem and keeps the old one")
  public NotebookAnswer put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @RequestBody(
              required = true,
              description = "The Notebook resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    return notebooks.put(Callers.of(request), slug, resource, IfMatch.parse(version));
  }

  /**
   * Checks a notebook as {@link #put} does and stores nothing. A path of its own and no parameter
   * of that call: a server that does not know it yet refuses, and stores nothing either.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(
      operationId = "checkNotebook",
      summary = "Checks a notebook as if it were put, and stores nothing")
  @APIResponse(responseCode = "204", description = "Nothing is wrong")
  public void check(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(
              required = true,
              description = "The Notebook resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    notebooks.check(Callers.of(request), slug, resource);
  }

  /** Who saved a notebook and when. */
  @GET
  @Path("/{slug}/versions")
  @Operation(
      operationId = "listNotebookVersions",
      summary = "Who saved the notebook and when, the newest first",
      description = "All that was saved within five minutes is one version; the last 100 are kept.")
  public List<VersionAnswer> versions(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.listVersions(Callers.of(request), slug);
  }

  /** A notebook as it was saved. Storing it again restores it. */
  @GET
  @Path("/{slug}/versions/{version}")
  @Operation(
      operationId = "readNotebookVersion",
      summary = "The notebook as it was saved; put it to restore it")
  @APIResponse(
      responseCode = "200",
      description = "The Notebook resource",
      content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
  public JsonNode version(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("version") long version) {
    return notebooks.readVersion(Callers.of(request), slug, version);
  }

  /** Deletes a notebook. */
  @DELETE
  @Path("/{slug}")
  @Operation(operationId = "deleteNotebook", summary = "Deletes a notebook")
  public void delete(@Context ContainerRequestContext request, @PathParam("slug") String slug) {
    notebooks.delete(Callers.of(request), slug);
  }
}
