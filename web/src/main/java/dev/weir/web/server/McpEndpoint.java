package dev.weir.web.server;

import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.WebNode;
import dev.weir.web.mcp.McpRequest;
import dev.weir.web.mcp.McpResponse;
import dev.weir.web.mcp.McpService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.Disconnects;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * The endpoint of the MCP server. It is outside {@code /api/}, so it accepts neither session
 * cookies nor guest tokens. GET and DELETE return 405, which tells clients that the server has no
 * event stream and no sessions.
 */
@Path("/mcp")
@Singleton
@RunOnVirtualThread
public class McpEndpoint {
  private final McpService mcp;

  public McpEndpoint(
      WebNode web,
      WebConfig config,
      QueryGateway gateway,
      MetaServiceBlockingStub meta,
      AuditLog audit) {
    WarehouseSettingsCache settings = new WarehouseSettingsCache(meta);
    this.mcp =
        new McpService(
            web, gateway, audit, config.publicUrl(), () -> settings.load().getMcpAllowWrites());
  }

  /** Serves one JSON-RPC message or batch. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Produces(MediaType.APPLICATION_JSON)
  @Operation(hidden = true)
  public Response post(
      @Context ContainerRequestContext request, @Context RoutingContext routing, InputStream body)
      throws IOException {
    McpResponse response =
        mcp.handle(
            new McpRequest(Callers.of(request), request::getHeaderString, Disconnects.of(routing)),
            body);
    return Response.status(response.status())
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .entity(response.json())
        .build();
  }
}
