package dev.weir.server.app;

import dev.weir.server.component.ComponentStatus;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Reports the health of each component of this process by actively checking it. */
@Path("/api/v1/status")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Status")
@RunOnVirtualThread
public final class StatusResource {
  private final ComponentHealth parts;

  StatusResource(ComponentHealth parts) {
    this.parts = parts;
  }

  /**
   * @param ready whether all components are ready
   * @param parts the status of each component
   */
  public record StatusResponse(boolean ready, List<ComponentStatus> parts) {}

  /** Checks the health of every component of this process and returns the results. */
  @GET
  @Operation(operationId = "getStatus", summary = "Returns the health of each Weir component")
  public StatusResponse status() {
    List<ComponentStatus> found = parts.check();
    return new StatusResponse(found.stream().allMatch(ComponentStatus::ready), found);
  }
}
