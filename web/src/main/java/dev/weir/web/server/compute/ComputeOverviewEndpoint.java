package dev.weir.web.server.compute;

import dev.weir.web.api.compute.ComputeResponse;
import dev.weir.web.api.compute.StreamOverview;
import dev.weir.web.compute.ComputeService;
import dev.weir.web.compute.StreamOverviewService;
import dev.weir.web.server.http.Callers;
import dev.weir.web.server.http.QueryValues;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the current state of clusters and streams. It wakes no cluster. */
@Path("/api/v1/compute")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Activity")
public class ComputeOverviewEndpoint {
  private final ComputeService compute;
  private final StreamOverviewService streams;

  public ComputeOverviewEndpoint(ComputeService compute, StreamOverviewService streams) {
    this.compute = compute;
    this.streams = streams;
  }

  /** Returns the clusters and their unfinished queries. */
  @GET
  @Operation(
      operationId = "readCompute",
      summary = "Returns the state, nodes, caches and queries of all clusters, across all gateways")
  public ComputeResponse read(
      @Context ContainerRequestContext request,
      @Parameter(description = "Lists only the queries of this cluster") @QueryParam("cluster")
          @Nullable String cluster) {
    return compute.read(Callers.of(request), QueryValues.text("cluster", cluster));
  }

  /** Lists the streams with their clusters. */
  @GET
  @Path("/streams")
  @Operation(
      operationId = "listStreams",
      summary = "Lists Streams and the tables that clients stream to; administrators only")
  public List<StreamOverview> listStreams(@Context ContainerRequestContext request) {
    return streams.list(Callers.of(request));
  }
}
