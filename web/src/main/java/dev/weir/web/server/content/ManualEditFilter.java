package dev.weir.web.server.content;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.web.LibraryServices;
import dev.weir.web.server.http.Callers;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a {@code Warning} header, in the format of the Kubernetes API, to the response to a manual
 * change or deletion of an object that a resource manages.
 */
@Provider
public class ManualEditFilter implements ContainerResponseFilter {
  private static final Logger LOG = LoggerFactory.getLogger(ManualEditFilter.class);
  private static final Pattern OBJECT =
      Pattern.compile("/api/v1/(dashboard|notebook|model|report|user|role|connection)s/([^/]+)/?");

  // Resolved lazily because JAX-RS filters are created before Weir's components start.
  private final Instance<LibraryServices> library;

  public ManualEditFilter(Instance<LibraryServices> library) {
    this.library = library;
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (!Set.of("PUT", "PATCH", "DELETE").contains(request.getMethod())
        || response.getStatusInfo().getFamily() != Response.Status.Family.SUCCESSFUL) {
      return;
    }
    Matcher path = OBJECT.matcher(request.getUriInfo().getRequestUri().getPath());
    if (!path.matches() || Callers.of(request).isReconciler()) {
      return;
    }
    ManagedKind kind = ManagedKind.valueOf(path.group(1).toUpperCase(Locale.ROOT));
    try {
      library
          .get()
          .ownership()
          .findWarning(Callers.of(request), kind, path.group(2))
          .ifPresent(text -> response.getHeaders().add("Warning", "299 - \"" + text + "\""));
    } catch (WeirException e) {
      // The change is committed, so the request must not fail.
      LOG.atWarn().setCause(e).log("cannot look up the owner of a changed object");
    }
  }
}
