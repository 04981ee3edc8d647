package dev.weir.web.server.access;

import dev.weir.contracts.config.IpNetwork;
import dev.weir.contracts.config.WebConfig;
import dev.weir.web.AccessServices;
import dev.weir.web.api.access.SignInLinkPreview;
import dev.weir.web.api.access.SignInLinkRequest;
import dev.weir.web.api.access.SignInLinkSecret;
import dev.weir.web.api.access.SignInLinkSettings;
import dev.weir.web.user.SignInLinkService;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * REST endpoint for mailed sign-in links, which needs no credentials. A secret is sent only in the
 * body of a POST request, so that it is in no log and opening a link uses nothing up.
 */
@Path(SignInLinkEndpoint.PATH)
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Session")
public class SignInLinkEndpoint {
  static final String PATH = "/api/v1/sign-in-links";

  private final SignInLinkService links;
  private final List<IpNetwork> trustedProxies;

  public SignInLinkEndpoint(AccessServices access, WebConfig config) {
    this.trustedProxies = config.trustedProxies();
    this.links = access.signInLinks();
  }

  @GET
  @Operation(
      operationId = "readSignInLinkSettings",
      summary = "Returns whether sign-in links can be requested")
  public SignInLinkSettings settings() {
    return links.settings();
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "requestSignInLink",
      summary =
          "Mails a sign-in link if the address belongs to a user; the response is the same either way")
  @APIResponse(responseCode = "204", description = "The request was accepted")
  public void request(
      @Context HttpServerRequest request, @RequestBody(required = true) SignInLinkRequest body) {
    String peer = request.remoteAddress().hostAddress();
    List<String> forwarded = request.headers().getAll("X-Forwarded-For");
    links.request(body, ClientAddress.of(peer, forwarded, trustedProxies));
  }

  @POST
  @Path("/preview")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "previewSignInLink",
      summary = "Names the user of a sign-in link without using it")
  public SignInLinkPreview preview(@RequestBody(required = true) SignInLinkSecret secret) {
    return links.preview(secret);
  }

  @POST
  @Path("/accept")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "acceptSignInLink",
      summary = "Uses a sign-in link and sets the session cookie")
  @APIResponse(responseCode = "204", description = "Signed in")
  public Response accept(
      @Context UriInfo uri,
      @Context HttpHeaders headers,
      @RequestBody(required = true) SignInLinkSecret secret) {
    return Response.noContent()
        .cookie(SessionCookie.set(links.accept(secret), SessionCookie.isSecure(uri, headers)))
        .build();
  }
}
