package dev.weir.web.server.access;

import dev.weir.web.AdminServices;
import dev.weir.web.api.access.DirectoryResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.user.DirectoryService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the names of users and roles, which every user may search. */
@Path("/api/v1/directory")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Users")
public class DirectoryEndpoint {
  private final DirectoryService directory;

  public DirectoryEndpoint(AdminServices admin) {
    this.directory = admin.directory();
  }

  /** Searches users and roles by name. */
  @GET
  @Operation(operationId = "searchDirectory", summary = "Searches the names of users and roles")
  public DirectoryResponse search(
      @Context ContainerRequestContext request,
      @Parameter(description = "Text that the name contains, ignoring case") @QueryParam("q")
          @Nullable String text,
      @Parameter(description = "Maximum number of users and of roles, up to 1000")
          @QueryParam("limit")
          @DefaultValue("50")
          int limit) {
    return directory.search(Callers.of(request), text == null ? "" : text, limit);
  }
}
