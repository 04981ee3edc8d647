package dev.weir.web.server.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.server.http.Callers;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

/**
 * Records in the audit log every 403 response to an authenticated user, for all REST APIs including
 * Iceberg REST.
 */
@Provider
public class DenialAuditFilter implements ContainerResponseFilter {
  // Resolved lazily because JAX-RS filters are created before Weir's components start.
  private final Instance<AuditLog> audit;

  public DenialAuditFilter(Instance<AuditLog> audit) {
    this.audit = audit;
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() == Response.Status.FORBIDDEN.getStatusCode()
        && request.getProperty(Callers.PROPERTY) instanceof Caller caller) {
      audit
          .get()
          .recordOnce(
              caller,
              "request",
              // Use the raw path so that percent-encoded characters stay encoded.
              request.getMethod() + " " + request.getUriInfo().getRequestUri().getRawPath(),
              ErrorCode.PERMISSION_DENIED.name());
    }
  }
}
