package dev.weir.server.app;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.server.http.Callers;
import dev.weir.web.session.Administrators;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Resolves the aliases in metrics and alerts, for administrators. */
@Path("/api/v1/metric-aliases/{alias}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Status")
@RunOnVirtualThread
public final class MetricAliasResource {
  private final MetricAliases aliases;

  MetricAliasResource(MetricAliases aliases) {
    this.aliases = aliases;
  }

  /** The name of the table or Stream behind an alias. */
  public record MetricAliasResponse(String name) {}

  /** Returns the name behind an alias. */
  @GET
  @Operation(
      operationId = "resolveMetricAlias",
      summary = "Returns the name behind an alias in a metric label")
  public MetricAliasResponse resolve(
      @Context ContainerRequestContext request, @PathParam("alias") String alias) {
    Administrators.require(Callers.of(request), "resolve the aliases in metrics");
    return aliases
        .findName(alias)
        .map(MetricAliasResponse::new)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "This warehouse has no such metric alias.",
                    "Copy the whole label value from a current metric. Rotating credentials changes the aliases."));
  }
}
