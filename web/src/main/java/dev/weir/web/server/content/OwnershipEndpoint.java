package dev.weir.web.server.content;

import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.MissingObject;
import dev.weir.contracts.owner.Ownership;
import dev.weir.web.LibraryServices;
import dev.weir.web.api.model.ChangeWarnings;
import dev.weir.web.owner.OwnershipService;
import dev.weir.web.owner.ResourceWarnings;
import dev.weir.web.server.http.Callers;
import dev.weir.web.session.Administrators;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** The internal REST endpoint through which reconcilers claim objects and detect drift. */
@Path("/api/v1/owners")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
public class OwnershipEndpoint {
  private final OwnershipService owners;
  private final ResourceWarnings warnings;

  public OwnershipEndpoint(LibraryServices library) {
    this.owners = library.ownership();
    this.warnings = library.resourceWarnings();
  }

  @GET
  @Path("/{kind}")
  @Operation(hidden = true)
  public Ownership read(
      @Context ContainerRequestContext request,
      @PathParam("kind") ManagedKind kind,
      @QueryParam("object") @DefaultValue("") String object) {
    return owners.load(administrator(request), kind, object);
  }

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(hidden = true)
  public void put(@Context ContainerRequestContext request, @Nullable Ownership record) {
    Caller caller = administrator(request);
    if (record == null
        || record.kind() == null
        || record.object() == null
        || record.owner() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The ownership record is incomplete.",
          "Send 'kind', 'object' and 'owner'.");
    }
    owners.put(caller, record);
  }

  @GET
  @Path("/{kind}/revisions")
  @Operation(hidden = true)
  public Map<String, String> listRevisions(
      @Context ContainerRequestContext request, @PathParam("kind") ManagedKind kind) {
    return owners.listRevisions(administrator(request), kind);
  }

  /** Responds with the field {@code message} if a query of the object is invalid. */
  @GET
  @Path("/{kind}/problems")
  @Operation(hidden = true)
  public Map<String, String> findProblems(
      @Context ContainerRequestContext request,
      @PathParam("kind") ManagedKind kind,
      @QueryParam("object") @DefaultValue("") String object) {
    return owners
        .findProblems(applier(request), kind, object)
        .map(message -> Map.of("message", message))
        .orElse(Map.of());
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{kind}/warnings")
  @Operation(hidden = true)
  public ChangeWarnings listWarnings(
      @Context ContainerRequestContext request,
      @PathParam("kind") ManagedKind kind,
      @QueryParam("object") @DefaultValue("") String object,
      @QueryParam("admission") @DefaultValue("true") boolean admission,
      String resource) {
    Duration timeout =
        admission ? DependencyWarnings.ADMISSION_TIMEOUT : DependencyWarnings.EDIT_TIMEOUT;
    return new ChangeWarnings(warnings.list(applier(request), kind, object, resource, timeout));
  }

  @GET
  @Path("/{kind}/location")
  @Operation(hidden = true)
  public MissingObject locate(
      @Context ContainerRequestContext request,
      @PathParam("kind") ManagedKind kind,
      @QueryParam("object") @DefaultValue("") String object,
      @QueryParam("id") @DefaultValue("") String id) {
    return owners.locate(applier(request), kind, object, id);
  }

  @POST
  @Path("/{kind}/restore")
  @Operation(hidden = true)
  public void restore(
      @Context ContainerRequestContext request,
      @PathParam("kind") ManagedKind kind,
      @QueryParam("object") @DefaultValue("") String object) {
    owners.restore(applier(request), kind, object);
  }

  @GET
  @Path("/{kind}/privileges")
  @Operation(hidden = true)
  public List<String> listPrivileges(
      @Context ContainerRequestContext request,
      @PathParam("kind") ManagedKind kind,
      @QueryParam("namespace") @DefaultValue("") String namespace,
      @QueryParam("table") @DefaultValue("") String table) {
    Caller caller = applier(request);
    return kind == ManagedKind.TABLE ? owners.listPrivileges(caller, namespace, table) : List.of();
  }

  /** Admits a team too, as which only the holder of the administrator's token can act. */
  private static Caller applier(ContainerRequestContext request) {
    Caller caller = Callers.of(request);
    return Teams.isTeam(caller.id()) ? caller : administrator(request);
  }

  private static Caller administrator(ContainerRequestContext request) {
    Caller caller = Callers.of(request);
    Administrators.require(caller, "reconcile resources");
    return caller;
  }
}
