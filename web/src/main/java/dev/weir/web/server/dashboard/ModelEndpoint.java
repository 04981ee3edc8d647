package dev.weir.web.server.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.contracts.caller.Caller;
import dev.weir.web.ContentServices;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.model.ModelResponse;
import dev.weir.web.api.model.ModelSummary;
import dev.weir.web.api.model.ModelWarnings;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.model.ModelService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.IfMatch;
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
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for models. */
@Path("/api/v1/models")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Models")
public class ModelEndpoint {
  private static final String RENAMES =
      "The renamed measures, joins and calculated columns, which the structured queries and filters of"
          + " dashboards follow, as in `measure:sales:revenue,join:client:customer,column:a:b`";

  private final ModelService models;

  public ModelEndpoint(ContentServices content) {
    this.models = content.models();
  }

  /** Lists models, sorted by title. */
  @GET
  @Operation(operationId = "listModels", summary = "Lists models, sorted by title")
  public List<ModelSummary> list(@Context ContainerRequestContext request) {
    return models.list(Callers.of(request));
  }

  /** Returns a model, checked against its tables. */
  @GET
  @Path("/{slug}")
  @Operation(operationId = "readModel", summary = "Returns a model, checked against its tables")
  public ModelResponse read(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    Caller caller = Callers.of(request);
    return models.read(caller, slug, !caller.isReconciler());
  }

  /** Validates and stores a model; stores nothing if it is invalid. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putModel",
      summary = "Validates and stores a model; stores nothing if it is invalid")
  public ModelResponse put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @HeaderParam("If-Match") @Nullable String version,
      @Parameter(description = RENAMES) @QueryParam("renames") @Nullable String renames,
      @RequestBody(
              required = true,
              description = "The Model resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Model")))
          String resource) {
    return models.put(Callers.of(request), slug, resource, IfMatch.parse(version), renames);
  }

  /** Validates a model without storing it. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/check")
  @Operation(operationId = "checkModel", summary = "Validates a model without storing it")
  @APIResponse(responseCode = "204", description = "The model is valid")
  public void check(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(
              required = true,
              description = "The Model resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Model")))
          String resource) {
    models.check(Callers.of(request), slug, resource);
  }

  /** Names the content that storing a model would break or update. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}/warnings")
  @Operation(
      operationId = "listModelWarnings",
      summary = "Names the content that storing a model would break or update")
  public ModelWarnings warnings(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @Parameter(description = RENAMES) @QueryParam("renames") @Nullable String renames,
      @RequestBody(
              required = true,
              description = "The Model resource",
              content = @Content(schema = @Schema(ref = "#/components/schemas/Model")))
          String resource) {
    Caller caller = Callers.of(request);
    return models
        .changes()
        .predict(
            caller,
            slug,
            resource,
            renames,
            content -> content.mayRead(caller),
            DependencyWarnings.EDIT_TIMEOUT);
  }

  /** Deletes a model; one that other content uses requires force=true. */
  @DELETE
  @Path("/{slug}")
  @Operation(
      operationId = "deleteModel",
      summary = "Deletes a model; one that other content uses requires force=true")
  public void delete(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @QueryParam("force") @DefaultValue("false") boolean force) {
    models.delete(Callers.of(request), slug, force);
  }

  /** Lists the model's versions, newest first. */
  @GET
  @Path("/{slug}/versions")
  @Operation(
      operationId = "listModelVersions",
      summary = "Lists the model's versions, newest first")
  public List<VersionResponse> versions(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return models.listVersions(Callers.of(request), slug);
  }

  /** Returns a saved version of the model. */
  @GET
  @Path("/{slug}/versions/{version}")
  @Operation(operationId = "readModelVersion", summary = "Returns a saved version of the model")
  @APIResponse(
      responseCode = "200",
      description = "The Model resource",
      content = @Content(schema = @Schema(ref = "#/components/schemas/Model")))
  public JsonNode version(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("version") long version) {
    return models.readVersion(Callers.of(request), slug, version);
  }

  /** Lists the model's fields with their types, and its measures. */
  @GET
  @Path("/{slug}/fields")
  @Operation(
      operationId = "listModelFields",
      summary = "Lists the model's fields with their types, and its measures")
  public SourceFields fields(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return models.listFields(Callers.of(request), slug);
  }
}
