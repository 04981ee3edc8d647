package dev.weir.web.server.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.AdminServices;
import dev.weir.web.api.catalog.ConnectionRequest;
import dev.weir.web.api.catalog.ConnectionResponse;
import dev.weir.web.api.catalog.ConnectionTest;
import dev.weir.web.connection.ConnectionService;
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

/** REST endpoint for connections to external databases. Administrators only. */
@Path("/api/v1/connections")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Connections")
public class ConnectionEndpoint {
  private final ConnectionService connections;

  public ConnectionEndpoint(AdminServices admin) {
    this.connections = admin.connections();
  }

  /** Lists all connections without their credentials. */
  @GET
  @Operation(
      operationId = "listConnections",
      summary = "Lists connections without their credentials")
  public List<ConnectionResponse> list(@Context ContainerRequestContext request) {
    return connections.list(Callers.of(request));
  }

  /** Creates or replaces a connection. */
  @PUT
  @Path("/{name}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putConnection",
      summary =
          "Stores a reachable connection with encrypted credentials and adds its tables to the catalog")
  public ConnectionTest put(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @Parameter(description = "0 to fail if the connection exists")
          @HeaderParam(HttpHeaders.IF_MATCH)
          @Nullable String ifMatch,
      @RequestBody(required = true) ConnectionRequest connection) {
    OptionalLong version = IfMatch.parse(ifMatch);
    if (version.orElse(0) != 0) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "Connections have no versions.", "Set If-Match to 0, or omit it.");
    }
    return connections.put(Callers.of(request), name, connection, version.isPresent());
  }

  /** Tries settings without storing them. */
  @POST
  @Path("/{name}/check")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "checkConnection",
      summary = "Reaches a database without storing the settings")
  public ConnectionTest check(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @RequestBody(required = true) ConnectionRequest connection) {
    return connections.check(Callers.of(request), name, connection);
  }

  /** Tests a stored connection. */
  @POST
  @Path("/{name}/test")
  @Operation(
      operationId = "testConnection",
      summary = "Reaches a connection's database and refreshes its tables in the catalog")
  public ConnectionTest test(
      @Context ContainerRequestContext request, @PathParam("name") String name) {
    return connections.test(Callers.of(request), name);
  }

  /** Deletes a connection. */
  @DELETE
  @Path("/{name}")
  @Operation(
      operationId = "deleteConnection",
      summary = "Deletes a connection with its credentials")
  public void delete(@Context ContainerRequestContext request, @PathParam("name") String name) {
    connections.delete(Callers.of(request), name);
  }
}
