package dev.weir.server.app;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.server.app.ResourceResponses.AppliedResource;
import dev.weir.server.app.ResourceResponses.AppliedResources;
import dev.weir.server.app.ResourceResponses.DeletedResource;
import dev.weir.server.app.ResourceResponses.ResourceList;
import dev.weir.server.app.ResourceResponses.ResourceSummary;
import dev.weir.server.app.ResourceResponses.WholeResource;
import dev.weir.server.resources.ResourceKey;
import dev.weir.server.resources.StandaloneResources;
import dev.weir.server.resources.StoredResource;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The custom resource API of standalone mode, which stands in for the Kubernetes API server.
 * Restricted to administrators.
 */
@Path("/api/v1/resources")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Resources")
@RunOnVirtualThread
public final class ResourcesResource {
  private static final String YAML = "application/yaml";

  private final StandaloneResources resources;
  private final RunTimes times;

  ResourcesResource(StandaloneResources resources, RunTimes times) {
    this.resources = resources;
    this.times = times;
  }

  /**
   * Creates or updates all resources in the request, or none if any is invalid. Reconciliation runs
   * in the background.
   *
   * @param source the file that the request was read from, against which relative paths are
   *     resolved
   * @param text one or more YAML or JSON documents
   */
  @PUT
  @Consumes({YAML, MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN})
  @Operation(
      operationId = "applyResources",
      summary = "Creates or updates all resources in the request, or none if any is invalid",
      description =
          "The resources are reconciled in the background; their phase then becomes Ready "
              + "or Failed.")
  public AppliedResources apply(
      @Context ContainerRequestContext request,
      @QueryParam("source") @Nullable String source,
      @RequestBody(
              required = true,
              description = "One or more YAML or JSON documents",
              content = @Content(mediaType = YAML, schema = @Schema(implementation = String.class)))
          String text) {
    requireAdmin(request);
    List<ParsedResource> parsed =
        ResourceParser.parse(source == null ? "request" : fileName(source), text);
    List<AppliedResource> items = new ArrayList<>();
    for (ParsedResource document : parsed) {
      StandaloneResources.Applied applied = resources.apply(document.resource(), source);
      ResourceKey key = applied.key();
      items.add(
          new AppliedResource(
              key.kind(), key.namespace(), key.name(), applied.outcome(), applied.warnings()));
    }
    return new AppliedResources(items);
  }

  /** Lists all resources. */
  @GET
  @Produces({MediaType.APPLICATION_JSON, YAML})
  @Operation(operationId = "listResources", summary = "Lists all resources")
  @APIResponse(
      responseCode = "200",
      description = "A summary of each resource in JSON, or the full resources in YAML",
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON,
            schema = @Schema(implementation = ResourceList.class)),
        @Content(mediaType = YAML, schema = @Schema(implementation = String.class))
      })
  public Response list(@Context ContainerRequestContext request) {
    Caller caller = requireAdmin(request);
    return respond(request, caller, resources.list());
  }

  /** Lists the resources of a kind. */
  @GET
  @Path("/{kind}")
  @Produces({MediaType.APPLICATION_JSON, YAML})
  @Operation(operationId = "listResourcesOfKind", summary = "Lists the resources of a kind")
  @APIResponse(
      responseCode = "200",
      description = "A summary of each resource in JSON, or the full resources in YAML",
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON,
            schema = @Schema(implementation = ResourceList.class)),
        @Content(mediaType = YAML, schema = @Schema(implementation = String.class))
      })
  public Response listKind(
      @Context ContainerRequestContext request, @PathParam("kind") String kind) {
    Caller caller = requireAdmin(request);
    Kind requested = kind(kind);
    return respond(
        request,
        caller,
        resources.list().stream().filter(r -> r.key().kind().equals(requested.text())).toList());
  }

  /** Returns a resource with its status. */
  @GET
  @Path("/{kind}/{name}")
  @Produces({MediaType.APPLICATION_JSON, YAML})
  @Operation(operationId = "getResource", summary = "Returns a resource with its status")
  @APIResponse(
      responseCode = "200",
      description = "The resource: in JSON with its phase, or in YAML that can be applied again",
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON,
            schema = @Schema(implementation = WholeResource.class)),
        @Content(mediaType = YAML, schema = @Schema(implementation = String.class))
      })
  public Response find(
      @Context ContainerRequestContext request,
      @PathParam("kind") String kind,
      @PathParam("name") String name,
      @QueryParam("namespace") @DefaultValue("default") String namespace) {
    Caller caller = requireAdmin(request);
    StoredResource stored = resources.require(new ResourceKey(kind(kind).text(), namespace, name));
    StoredResource resource = times.addTo(stored, caller);
    ObjectNode body = resource.document().deepCopy();
    body.put("phase", phase(stored, resource).name());
    return wantsYaml(request)
        ? Response.ok(yaml(List.of(resource)), YAML).build()
        : Response.ok(body, MediaType.APPLICATION_JSON).build();
  }

  /** Deletes a resource and, subject to its deletion policy, the objects that it created. */
  @DELETE
  @Path("/{kind}/{name}")
  @Operation(
      operationId = "deleteResource",
      summary =
          "Deletes a resource and, subject to its deletion policy, the objects that it "
              + "created")
  public DeletedResource delete(
      @Context ContainerRequestContext request,
      @PathParam("kind") String kind,
      @PathParam("name") String name,
      @QueryParam("namespace") @DefaultValue("default") String namespace) {
    requireAdmin(request);
    return new DeletedResource(
        resources.delete(new ResourceKey(kind(kind).text(), namespace, name)));
  }

  private Response respond(
      ContainerRequestContext request, Caller caller, List<StoredResource> list) {
    if (wantsYaml(request)) {
      return Response.ok(yaml(list.stream().map(r -> times.addTo(r, caller)).toList()), YAML)
          .build();
    }
    ResourceList summaries = new ResourceList(list.stream().map(r -> summary(r, caller)).toList());
    return Response.ok(summaries, MediaType.APPLICATION_JSON).build();
  }

  /**
   * Returns whether the client explicitly accepts YAML. A wildcard {@code Accept} header gets JSON.
   */
  private static boolean wantsYaml(ContainerRequestContext request) {
    return request.getAcceptableMediaTypes().stream()
        .anyMatch(type -> YAML.equals(type.getType() + "/" + type.getSubtype()));
  }

  private ResourceSummary summary(StoredResource stored, Caller caller) {
    StoredResource resource = times.addTo(stored, caller);
    return new ResourceSummary(
        resource.key().kind(),
        resource.key().namespace(),
        resource.key().name(),
        phase(stored, resource),
        resource.ready().path("reason").asText(""),
        resource.ready().path("message").asText(""));
  }

  /** A failed resource is Pending during a retry, whereas a ready resource stays Ready. */
  private StoredResource.Phase phase(StoredResource stored, StoredResource shown) {
    return resources.isRetried(stored) ? StoredResource.Phase.Pending : shown.phase();
  }

  private static String yaml(List<StoredResource> list) {
    StringBuilder text = new StringBuilder();
    for (StoredResource resource : list) {
      // A stored resource is not validated again: a newer release may have stricter rules.
      var stored = ResourceWriter.fromTree(kind(resource.key().kind()).type(), resource.document());
      text.append("---\n").append(ResourceWriter.toYaml(stored.orElseThrow()));
    }
    return text.toString();
  }

  private static Kind kind(String name) {
    return Kind.find(name)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "Unknown resource kind " + name + ".",
                    "The kinds are "
                        + java.util.Arrays.stream(Kind.values())
                            .map(k -> k.text() + " (" + String.join(", ", k.shortNames()) + ")")
                            .collect(java.util.stream.Collectors.joining(", "))
                        + "."));
  }

  private static String fileName(String source) {
    return source.substring(source.lastIndexOf('/') + 1);
  }

  private static Caller requireAdmin(ContainerRequestContext request) {
    if (!(request.getProperty("weir.caller") instanceof Caller caller)) {
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "The request has no token.",
          "Send Authorization: Bearer TOKEN.");
    }
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can access resources.",
          "Ask an administrator to perform this operation.");
    }
    return caller;
  }
}
