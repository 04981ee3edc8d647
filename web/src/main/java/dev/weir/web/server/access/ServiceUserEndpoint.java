package dev.weir.web.server.access;

import dev.weir.contracts.owner.ServiceTokens;
import dev.weir.web.AdminServices;
import dev.weir.web.server.http.Callers;
import dev.weir.web.user.ServiceUserService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** The internal REST endpoint through which reconcilers apply ServiceUser resources. */
@Path("/api/v1/service-users")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
public class ServiceUserEndpoint {
  private final ServiceUserService users;

  public ServiceUserEndpoint(AdminServices admin) {
    this.users = admin.serviceUsers();
  }

  @PUT
  @Path("/{name}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(hidden = true)
  public ServiceTokens put(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @Nullable Map<String, String> body) {
    return users.put(Callers.of(request), name, field(body, "token"));
  }

  @POST
  @Path("/{name}/tokens")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(hidden = true)
  public Response createToken(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @Nullable Map<String, String> body) {
    String token = users.createToken(Callers.of(request), name, field(body, "label"));
    return Response.ok(Map.of("token", token))
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }

  @DELETE
  @Path("/{name}")
  @Operation(hidden = true)
  public void disable(@Context ContainerRequestContext request, @PathParam("name") String name) {
    users.disable(Callers.of(request), name);
  }

  private static String field(@Nullable Map<String, String> body, String name) {
    return body == null ? "" : Objects.requireNonNullElse(body.get(name), "");
  }
}
