package dev.weir.server.app;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.activity.AuditLog;
import dev.weir.meta.rest.CatalogChange;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import java.util.List;

/**
 * Records in the audit log the changes that clients make through the Iceberg REST API. Commits by
 * Weir's own components are skipped, because the SQL statements that caused them are already
 * audited.
 */
@Provider
public class CatalogAuditFilter implements ContainerResponseFilter {
  // Resolved lazily because JAX-RS filters are created before Weir's components start.
  private final Instance<AuditLog> audit;

  public CatalogAuditFilter(Instance<AuditLog> audit) {
    this.audit = audit;
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (!(request.getProperty(CatalogChange.PROPERTY) instanceof List<?> changes)
        || changes.isEmpty()
        || !(request.getProperty("weir.caller") instanceof Caller caller)
        || caller.isComponent()) {
      return;
    }
    for (Object each : changes) {
      CatalogChange change = (CatalogChange) each;
      if (change.action().equals(CatalogChange.WRITE)) {
        // Deduplicate the entry, so that the frequent commits of a streaming writer do not push
        // other entries out of the audit log.
        audit.get().recordOnce(caller, change.action(), change.object(), AuditLog.OK);
      } else {
        audit.get().record(caller, change.action(), change.object(), AuditLog.OK);
      }
    }
  }
}
