package dev.weir.web.server.content;

import dev.weir.database.identity.ContentKind;
import dev.weir.web.LibraryServices;
import dev.weir.web.api.library.CertificationRequest;
import dev.weir.web.api.library.CertificationResponse;
import dev.weir.web.library.CertificationService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for certified marks. */
@Path("/api/v1/certifications")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Certification")
public class CertificationEndpoint {
  private final CertificationService certifications;

  public CertificationEndpoint(LibraryServices library) {
    this.certifications = library.certifications();
  }

  @GET
  @Operation(
      operationId = "listCertifications",
      summary = "Lists the certified objects that you can see")
  public List<CertificationResponse> list(@Context ContainerRequestContext request) {
    return certifications.list(Callers.of(request));
  }

  @PUT
  @Path("/{kind}/{slug}")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "certify",
      summary = "Certifies a dashboard, notebook, model or table; administrators only")
  public CertificationResponse put(
      @Context ContainerRequestContext request,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug,
      @RequestBody(required = true) CertificationRequest body) {
    return certifications.put(Callers.of(request), kind, slug, body);
  }

  @DELETE
  @Path("/{kind}/{slug}")
  @Operation(
      operationId = "removeCertification",
      summary = "Removes a certified mark; administrators only")
  public void delete(
      @Context ContainerRequestContext request,
      @Parameter(schema = @Schema(implementation = ContentKind.class)) @PathParam("kind")
          String kind,
      @PathParam("slug") String slug) {
    certifications.delete(Callers.of(request), kind, slug);
  }
}
