package dev.weir.web.server.activity;

import dev.weir.database.audit.AuditFilter;
import dev.weir.web.AdminServices;
import dev.weir.web.api.activity.AuditResponse;
import dev.weir.web.audit.AuditService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.BeanParam;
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

/** REST endpoint for the tenant's audit log. Administrators only. */
@Path("/api/v1/audit")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Audit")
public class AuditEndpoint {
  private final AuditService audit;

  public AuditEndpoint(AdminServices admin) {
    this.audit = admin.audit();
  }

  /** Returns a page of the audit log. */
  @GET
  @Operation(
      operationId = "listAudit",
      summary = "Lists performed and denied actions, newest first; administrators only")
  public AuditResponse list(
      @Context ContainerRequestContext request,
      @Parameter(description = "Maximum number of entries, up to 1000")
          @QueryParam("limit")
          @DefaultValue("100")
          int limit,
      @Parameter(description = "The 'next' cursor of the previous page") @QueryParam("before")
          @Nullable String before,
      @Parameter(description = "Returns only this user's entries") @QueryParam("user")
          @Nullable String user,
      @BeanParam Conditions conditions) {
    return audit.list(Callers.of(request), user, conditions.toFilter(), before, limit);
  }

  /** The query parameters that filter entries, except the user. */
  public static class Conditions {
    @Parameter(description = "Text that the action contains, ignoring case")
    @QueryParam("action")
    @Nullable String action;

    @Parameter(description = "Text that the object contains, ignoring case")
    @QueryParam("object")
    @Nullable String object;

    @Parameter(description = "OK, an error code, or FAILED for every error code")
    @QueryParam("outcome")
    @Nullable String outcome;

    @Parameter(description = "The earliest time in epoch milliseconds, inclusive")
    @QueryParam("from")
    @Nullable Long from;

    @Parameter(description = "The latest time in epoch milliseconds, exclusive")
    @QueryParam("to")
    @Nullable Long to;

    AuditFilter toFilter() {
      return new AuditFilter(action, object, outcome, from, to);
    }
  }
}
