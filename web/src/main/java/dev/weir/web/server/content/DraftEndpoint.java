package dev.weir.web.server.content;

import dev.weir.web.ChangeServices;
import dev.weir.web.api.draft.DraftResponse;
import dev.weir.web.api.draft.PatchRequest;
import dev.weir.web.api.draft.PatchResponse;
import dev.weir.web.api.draft.ProposalRequest;
import dev.weir.web.api.draft.ProposalResponse;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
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

/** REST endpoint for drafts of managed content and their proposals. */
@Path("/api/v1/drafts/{kind}/{slug}")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Drafts")
public class DraftEndpoint {
  private final ChangeServices changes;

  public DraftEndpoint(ChangeServices changes) {
    this.changes = changes;
  }

  @POST
  @Operation(
      operationId = "openDraft",
      summary = "Returns your private draft of a managed object, creating it if needed")
  public DraftResponse open(
      @Context ContainerRequestContext request,
      @PathParam("kind") String kind,
      @PathParam("slug") String slug) {
    return changes.drafts().open(Callers.of(request), kind, slug);
  }

  @POST
  @Path("/patch")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "createPatch", summary = "Returns a draft's change as a Git patch")
  public PatchResponse createPatch(
      @Context ContainerRequestContext request,
      @PathParam("kind") String kind,
      @PathParam("slug") String slug,
      @RequestBody(required = true) PatchRequest body) {
    return changes
        .proposals()
        .createPatch(Callers.of(request), kind, slug, body == null ? null : body.file());
  }

  @POST
  @Path("/proposals")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "proposeChange", summary = "Pushes a draft's change as a new branch")
  public ProposalResponse propose(
      @Context ContainerRequestContext request,
      @PathParam("kind") String kind,
      @PathParam("slug") String slug,
      @RequestBody(required = true) ProposalRequest body) {
    return changes
        .proposals()
        .push(Callers.of(request), kind, slug, body == null ? null : body.message());
  }
}
