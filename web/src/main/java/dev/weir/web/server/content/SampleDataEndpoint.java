package dev.weir.web.server.content;

import dev.weir.web.LibraryServices;
import dev.weir.web.api.home.SampleData;
import dev.weir.web.sample.SampleDataService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the sample data. Administrators only. */
@Path("/api/v1/sample-data")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Home")
public class SampleDataEndpoint {
  private final SampleDataService samples;

  public SampleDataEndpoint(LibraryServices library) {
    this.samples = library.samples();
  }

  @GET
  @Operation(operationId = "readSampleData", summary = "Returns the sample objects that exist")
  public SampleData read(@Context ContainerRequestContext request) {
    return samples.read(Callers.of(request));
  }

  @PUT
  @Operation(
      operationId = "createSampleData",
      summary = "Generates the sample tables, model and dashboard that are missing")
  public SampleData create(@Context ContainerRequestContext request) {
    return samples.create(Callers.of(request));
  }

  @DELETE
  @Operation(
      operationId = "removeSampleData",
      summary = "Drops the sample tables, and moves the model and the dashboard to the trash")
  public void remove(@Context ContainerRequestContext request) {
    samples.remove(Callers.of(request));
  }
}
