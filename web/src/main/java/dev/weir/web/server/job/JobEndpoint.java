package dev.weir.web.server.job;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.queue.JobState;
import dev.weir.web.AdminServices;
import dev.weir.web.api.job.JobResponse;
import dev.weir.web.job.JobService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** REST endpoint for background jobs. */
@Path("/api/v1/jobs")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Jobs")
public class JobEndpoint {
  private static final int LISTED_MAX = 1_000;

  private final JobService jobs;

  public JobEndpoint(AdminServices admin) {
    this.jobs = admin.jobs();
  }

  /** Lists the caller's jobs, or all jobs for an administrator, newest first. */
  @GET
  @Operation(
      operationId = "listJobs",
      summary = "Lists your jobs, newest first; administrators see all jobs",
      description = "'state' is QUEUED, RUNNING, SUCCEEDED, FAILED or CANCELLED.")
  public List<JobResponse> list(
      @Context ContainerRequestContext request,
      @QueryParam("state") @Nullable String state,
      @QueryParam("limit") @DefaultValue("100") int limit) {
    if (limit < 1 || limit > LISTED_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'limit' is out of range: " + limit + ".",
          "Set 'limit' to a number from 1 to " + LISTED_MAX + ".");
    }
    return jobs.list(Callers.of(request), state(state), limit);
  }

  private static @Nullable JobState state(@Nullable String name) {
    if (name == null) {
      return null;
    }
    return Arrays.stream(JobState.values())
        .filter(state -> state.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "'state' is not a valid job state.",
                    "Use one of " + Arrays.toString(JobState.values()) + "."));
  }

  /** Returns the current status of a job. */
  @GET
  @Path("/{id}")
  @Operation(operationId = "readJob", summary = "Returns the current status of a job")
  public JobResponse read(@Context ContainerRequestContext request, @PathParam("id") String id) {
    return jobs.read(Callers.of(request), id);
  }

  /** Requests cancellation of a job without waiting for it to stop. */
  @DELETE
  @Path("/{id}")
  @Operation(
      operationId = "cancelJob",
      summary = "Requests cancellation of a job without waiting for it to stop")
  public JobResponse cancel(@Context ContainerRequestContext request, @PathParam("id") String id) {
    return jobs.cancel(Callers.of(request), id);
  }

  /** Retries a failed or cancelled job. */
  @POST
  @Path("/{id}/retry")
  @Operation(operationId = "retryJob", summary = "Retries a failed or cancelled job")
  public JobResponse retry(@Context ContainerRequestContext request, @PathParam("id") String id) {
    return jobs.retry(Callers.of(request), id);
  }
}
