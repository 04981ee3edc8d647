package dev.weir.web.server.notebook;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.job.CellProgress;
import dev.weir.web.ContentServices;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.notebook.CellRun;
import dev.weir.web.api.notebook.DependentCells;
import dev.weir.web.api.notebook.NotebookResponse;
import dev.weir.web.api.notebook.NotebookRunResponse;
import dev.weir.web.api.notebook.NotebookRunSummary;
import dev.weir.web.api.notebook.NotebookSummary;
import dev.weir.web.api.notebook.StandaloneStatement;
import dev.weir.web.api.notebook.StartedCell;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import dev.weir.web.server.http.IfMatch;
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
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for notebooks, their cells and results. */
@Path("/api/v1/notebooks")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Notebooks")
public class NotebookEndpoint {
  private final NotebookService notebooks;

  public NotebookEndpoint(ContentServices content) {
    this.notebooks = content.notebooks();
  }

  /** Lists the notebooks that the caller may view, sorted by title. */
  @GET
  @Operation(
      operationId = "listNotebooks",
      summary = "Lists notebooks, sorted by title",
      description = "With 'templates', lists only the notebooks that are templates.")
  public List<NotebookSummary> list(
      @Context ContainerRequestContext request,
      @QueryParam("templates") @DefaultValue("false") boolean templates) {
    return templates
        ? notebooks.listTemplates(Callers.of(request))
        : notebooks.list(Callers.of(request));
  }

  /** Returns a notebook and records the visit. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readNotebook", summary = "Returns a notebook and records the visit")
  public NotebookResponse read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    Caller caller = Callers.of(request);
    return caller.isReconciler()
        ? notebooks.readWithoutVisit(caller, slug)
        : notebooks.read(caller, slug);
  }

  /** Returns a notebook's last scheduled or triggered run, with its results. */
  @GET
  @Path("/{slug}/run")
  @Operation(
      operationId = "readNotebookRun",
      summary =
          "Returns the notebook's last scheduled or triggered run, with the results that "
              + "you may see")
  public NotebookRunResponse readRun(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.readRun(Callers.of(request), slug);
  }

  /** Lists the outcomes of a notebook's scheduled and triggered runs. */
  @GET
  @Path("/{slug}/runs")
  @Operation(
      operationId = "listNotebookRuns",
      summary = "Lists the outcomes of the last 50 scheduled or triggered runs, newest first")
  public List<NotebookRunSummary> listRuns(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.listRuns(Callers.of(request), slug);
  }

  /** Returns a cell's query in a form that runs without the notebook. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/cells/{cell}/statement")
  @Operation(
      operationId = "readCellStatement",
      summary = "Returns a cell's query with the cells that it reads and its parameter values")
  public StandaloneStatement statement(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("cell") String cell,
      @RequestBody(
              required = true,
              description = "The Notebook resource, with parameter values as defaults",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    return notebooks.readStatement(Callers.of(request), slug, cell, resource);
  }

  /** Lists the cells that use certain parameters. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/dependents")
  @Operation(
      operationId = "listDependentCells",
      summary = "Lists the cells that use certain parameters, and which of them only read data",
      description = "'parameters' is a comma-separated list of names.")
  public DependentCells dependents(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @QueryParam("parameters") @DefaultValue("") String parameters,
      @RequestBody(
              required = true,
              description = "The Notebook resource, with parameter values as defaults",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    return notebooks.listDependents(
        Callers.of(request), slug, List.of(parameters.split(",")), resource);
  }

  /** Returns the latest result of each cell, regardless of which user ran it. */
  @GET
  @Path("/{slug}/results")
  @Operation(
      operationId = "readNotebookResults",
      summary = "Returns the latest result of each cell that you may see",
      description = "With 'cell', returns only the result of that cell's last individual run.")
  public List<CellRun> readResults(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @QueryParam("cell") @Nullable String cell) {
    return notebooks.readResults(Callers.of(request), slug, cell);
  }

  /**
   * Lists the notebook cells that the caller has submitted as background jobs and that are queued,
   * running or failed.
   */
  @GET
  @Path("/{slug}/background")
  @Operation(
      operationId = "listBackgroundCells",
      summary = "Lists your queued, running and failed background cells, newest first")
  public List<CellProgress> listInBackground(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.listInBackground(Callers.of(request), slug);
  }

  /** Runs one cell of the notebook in the request body. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/cells/{cell}/run")
  @Operation(
      operationId = "runNotebookCell",
      summary = "Runs one query cell of the notebook in the request, which need not be saved",
      description =
          "Parameter defaults are used as parameter values. Follow, read and cancel the"
              + " query like any other query. With 'background', it runs as a job that "
              + "survives server restarts and may take up to a day. A chart cell with a"
              + " structured query runs in the same way.")
  public StartedCell run(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("cell") String cell,
      @QueryParam("background") @DefaultValue("false") boolean background,
      @RequestBody(
              required = true,
              description =
                  "The Notebook resource; cells that the query does not reference may "
                      + "be omitted",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    return notebooks.run(Callers.of(request), slug, cell, resource, background);
  }

  /** Validates and stores a notebook. If it is invalid, reports all problems and stores nothing. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putNotebook",
      summary =
          "Validates and stores a notebook; if it is invalid, lists all problems and stores"
              + " nothing")
  public NotebookResponse put(
      @Context ContainerRequestContext request,
      @Context RoutingContext routing,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @RequestBody(
              required = true,
              description = "The Notebook resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Notebook")))
          String resource) {
    return Disconnects.cancelling(
        routing, () -> notebooks.put(Callers.of(request), slug, resource, IfMatch.parse(version)));
  }

  /**
   * Performs a dry run of {@link #put}. This is a separate path rather than a parameter, so that an
   * older server rejects the request instead of storing the notebook.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(operationId = "checkNotebook", summary = "Validates a notebook without storing it")
  @APIResponse(responseCode = "204", description = "The notebook is valid")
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

  /** Lists the saved versions of a notebook. */
  @GET
  @Path("/{slug}/versions")
  @Operation(
      operationId = "listNotebookVersions",
      summary = "Lists the notebook's versions with author and time, newest first",
      description =
          "Changes saved within five minutes form one version. The last 100 versions are "
              + "retained.")
  public List<VersionResponse> versions(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return notebooks.listVersions(Callers.of(request), slug);
  }

  /** Returns a saved version of a notebook. Storing it again restores that version. */
  @GET
  @Path("/{slug}/versions/{version}")
  @Operation(
      operationId = "readNotebookVersion",
      summary = "Returns a saved version of the notebook; PUT it to restore that version")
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
