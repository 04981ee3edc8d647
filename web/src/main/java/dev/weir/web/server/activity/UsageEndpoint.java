package dev.weir.web.server.activity;

import dev.weir.contracts.query.Origin;
import dev.weir.web.api.activity.PriceRequest;
import dev.weir.web.api.activity.UsagePrice;
import dev.weir.web.api.activity.UsageResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.DocumentResponse;
import dev.weir.web.server.http.QueryValues;
import dev.weir.web.usage.PriceService;
import dev.weir.web.usage.UsageGrouping;
import dev.weir.web.usage.UsageRequest;
import dev.weir.web.usage.UsageService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for resource usage and its price. */
@Path("/api/v1/usage")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Activity")
public class UsageEndpoint {
  private static final String CSV = "text/csv";

  private final UsageService usage;
  private final PriceService prices;

  /** The parameters that select and group usage. */
  public record UsageParameters(
      @Parameter(
              description =
                  "The first UTC day, such as 2026-01-31; by default the range has 30 days")
          @QueryParam("from")
          @Nullable String from,
      @Parameter(description = "The last UTC day, inclusive; today by default") @QueryParam("to")
          @Nullable String to,
      @Parameter(description = "user, dashboard, report, notebook, cluster, origin or day")
          @QueryParam("by")
          @Nullable String by,
      @Parameter(description = "A user name") @QueryParam("user") @Nullable String user,
      @Parameter(description = "The name of a ComputeCluster") @QueryParam("cluster")
          @Nullable String cluster,
      @Parameter(description = "The kind of origin, such as DASHBOARD or CONSOLE")
          @QueryParam("origin")
          @Nullable String origin,
      @Parameter(description = "The origin's dashboard, notebook or report, as namespace/name")
          @QueryParam("name")
          @Nullable String name) {
    UsageRequest toRequest() {
      return new UsageRequest(
          QueryValues.day("from", from),
          QueryValues.day("to", to),
          Objects.requireNonNullElse(
              QueryValues.constant("by", by, UsageGrouping.class), UsageGrouping.USER),
          QueryValues.text("user", user),
          QueryValues.text("cluster", cluster),
          QueryValues.constant("origin", origin, Origin.Kind.class),
          QueryValues.text("name", name));
    }
  }

  public UsageEndpoint(UsageService usage, PriceService prices) {
    this.usage = usage;
    this.prices = prices;
  }

  /** Returns the usage in a range of days. */
  @GET
  @Operation(
      operationId = "readUsage",
      summary = "Returns your usage and its cost; administrators see all users' usage")
  public UsageResponse read(
      @Context ContainerRequestContext request, @BeanParam UsageParameters parameters) {
    return usage.read(Callers.of(request), parameters.toRequest());
  }

  /** Downloads the groups of {@link #read}. */
  @GET
  @Path("/csv")
  @Produces({CSV, MediaType.WILDCARD})
  @Operation(operationId = "downloadUsage", summary = "Returns usage as a CSV file")
  @APIResponse(
      responseCode = "200",
      description = "One row for each group",
      content =
          @Content(mediaType = CSV, schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response download(
      @Context ContainerRequestContext request, @BeanParam UsageParameters parameters) {
    return DocumentResponse.of(usage.download(Callers.of(request), parameters.toRequest()));
  }

  /** Sets the price of CPU time. */
  @PUT
  @Path("/price")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putPrice",
      summary = "Sets the price per CPU hour, unless the Warehouse sets it; administrators only")
  public UsagePrice putPrice(
      @Context ContainerRequestContext request, @RequestBody(required = true) PriceRequest price) {
    return prices.put(Callers.of(request), price == null ? new PriceRequest(null, null) : price);
  }

  /** Removes the price of CPU time. */
  @DELETE
  @Path("/price")
  @Operation(
      operationId = "deletePrice",
      summary = "Removes the price per CPU hour, unless the Warehouse sets it; administrators only")
  public void deletePrice(@Context ContainerRequestContext request) {
    prices.delete(Callers.of(request));
  }
}
