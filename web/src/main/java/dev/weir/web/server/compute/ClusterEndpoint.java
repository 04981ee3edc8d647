package dev.weir.web.server.compute;

import dev.weir.web.AdminServices;
import dev.weir.web.api.console.ClusterSummary;
import dev.weir.web.console.ClusterService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the ComputeClusters on which statements can run. */
@Path("/api/v1/clusters")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Console")
public class ClusterEndpoint {
  private final ClusterService clusters;

  public ClusterEndpoint(AdminServices admin) {
    this.clusters = admin.clusters();
  }

  /** Lists the usable clusters, sorted by name. */
  @GET
  @Operation(
      operationId = "listClusters",
      summary = "Lists the ComputeClusters that the caller may use, sorted by name")
  public List<ClusterSummary> list(@Context ContainerRequestContext request) {
    return clusters.list(Callers.of(request));
  }

  /** Resumes an idle cluster. */
  @POST
  @Path("/{name}/wake")
  @Operation(
      operationId = "wakeCluster",
      summary = "Resumes an autoscaled ComputeCluster as a query would, without waiting for it")
  @APIResponse(responseCode = "204", description = "The request was accepted")
  public void wake(@Context ContainerRequestContext request, @PathParam("name") String name) {
    clusters.wake(Callers.of(request), name);
  }
}
