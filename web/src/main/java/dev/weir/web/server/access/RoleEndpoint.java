package dev.weir.web.server.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.web.AdminServices;
import dev.weir.web.api.access.RoleCheck;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.api.access.RoleResponse;
import dev.weir.web.role.RoleChecker;
import dev.weir.web.role.RoleService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.IfMatch;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.OptionalLong;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the tenant's roles. Administrators only. */
@Path("/api/v1/roles")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Roles")
public class RoleEndpoint {
  private final RoleService roles;
  private final RoleChecker checker;

  public RoleEndpoint(AdminServices admin) {
    this.roles = admin.roles();
    this.checker = admin.roleChecker();
  }

  /** Lists all roles, sorted by name. */
  @GET
  @Operation(operationId = "listRoles", summary = "Lists roles, sorted by name")
  public List<RoleResponse> list(@Context ContainerRequestContext request) {
    return roles.list(Callers.of(request));
  }

  /** Returns a role. */
  @GET
  @Path("/{name}")
  @Operation(operationId = "readRole", summary = "Returns a role")
  public RoleResponse read(
      @Context ContainerRequestContext request, @PathParam("name") String name) {
    return roles.read(Callers.of(request), name);
  }

  /** Creates or replaces a role. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{name}")
  @Operation(operationId = "putRole", summary = "Creates or replaces a role")
  public RoleResponse put(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @Parameter(description = "The version to replace, or 0 to create the role")
          @HeaderParam(HttpHeaders.IF_MATCH)
          @Nullable String ifMatch,
      @RequestBody(required = true) RoleRequest role) {
    OptionalLong version = IfMatch.parse(ifMatch);
    Caller caller = Callers.of(request);
    return version.isPresent()
        ? roles.edit(caller, name, role, version.getAsLong())
        : roles.put(caller, name, role, caller.isReconciler());
  }

  /** Checks a role against the tables without storing it. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{name}/check")
  @Operation(
      operationId = "checkRole",
      summary = "Checks a role's row filters and masks against the tables, without storing it")
  public RoleCheck check(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @RequestBody(required = true) RoleRequest role) {
    return checker.check(Callers.of(request), name, role);
  }

  /** Deletes a role. */
  @DELETE
  @Path("/{name}")
  @Operation(operationId = "deleteRole", summary = "Deletes a role")
  public void delete(@Context ContainerRequestContext request, @PathParam("name") String name) {
    roles.delete(Callers.of(request), name);
  }
}
