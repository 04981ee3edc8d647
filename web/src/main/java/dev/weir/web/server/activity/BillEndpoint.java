package dev.weir.web.server.activity;

import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.query.Origin;
import dev.weir.web.api.activity.BillResponse;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.DocumentResponse;
import dev.weir.web.server.http.QueryValues;
import dev.weir.web.usage.BillGrouping;
import dev.weir.web.usage.BillRequest;
import dev.weir.web.usage.BillService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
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

/** REST endpoint for the bill and the pod time that it shares out. */
@Path("/api/v1/bill")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Activity")
public class BillEndpoint {
  private static final String CSV = "text/csv";

  private final BillService bill;

  /** The parameters that select and group the lines of the bill. */
  public record BillParameters(
      @Parameter(description = "The first UTC day; by default the range has 30 days")
          @QueryParam("from")
          @Nullable String from,
      @Parameter(description = "The last UTC day, inclusive; today by default") @QueryParam("to")
          @Nullable String to,
      @Parameter(description = "team, user, cluster, workload, origin or day") @QueryParam("by")
          @Nullable String by,
      @Parameter(description = "The namespace of a team") @QueryParam("team") @Nullable String team,
      @Parameter(description = "A user name") @QueryParam("user") @Nullable String user,
      @Parameter(description = "The name of a ComputeCluster") @QueryParam("cluster")
          @Nullable String cluster,
      @Parameter(description = "The kind of origin, such as DASHBOARD") @QueryParam("origin")
          @Nullable String origin) {
    BillRequest toRequest() {
      return new BillRequest(
          QueryValues.day("from", from),
          QueryValues.day("to", to),
          Objects.requireNonNullElse(
              QueryValues.constant("by", by, BillGrouping.class), BillGrouping.TEAM),
          QueryValues.text("team", team),
          QueryValues.text("user", user),
          QueryValues.text("cluster", cluster),
          QueryValues.constant("origin", origin, Origin.Kind.class));
    }
  }

  public BillEndpoint(BillService bill) {
    this.bill = bill;
  }

  @GET
  @Operation(
      operationId = "readBill",
      summary = "Returns your share of the clusters' pod time; administrators see all of it")
  public BillResponse read(
      @Context ContainerRequestContext request, @BeanParam BillParameters parameters) {
    return bill.read(Callers.of(request), parameters.toRequest());
  }

  @GET
  @Path("/csv")
  @Produces({CSV, MediaType.WILDCARD})
  @Operation(operationId = "downloadBill", summary = "Returns the bill as a CSV file")
  @APIResponse(
      responseCode = "200",
      description = "One row for each group",
      content =
          @Content(mediaType = CSV, schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response download(
      @Context ContainerRequestContext request, @BeanParam BillParameters parameters) {
    return DocumentResponse.of(bill.download(Callers.of(request), parameters.toRequest()));
  }

  @GET
  @Path("/clusters/{name}")
  @Operation(
      operationId = "readPodTime",
      summary = "Returns a cluster's cumulative pod time; administrators only")
  public PodTimeReading readPodTime(
      @Context ContainerRequestContext request, @PathParam("name") String name) {
    return bill.readPodTime(Callers.of(request), name);
  }

  @PUT
  @Path("/clusters/{name}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putPodTime",
      summary =
          "Reports a cluster's cumulative pod time, as the operator does; administrators only")
  public PodTimeReading putPodTime(
      @Context ContainerRequestContext request,
      @PathParam("name") String name,
      @RequestBody(required = true) PodTimeReading reading) {
    return bill.putPodTime(Callers.of(request), name, reading);
  }
}
