package dev.weir.web.server.report;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.ContentServices;
import dev.weir.web.api.report.SubscriptionRequest;
import dev.weir.web.api.report.SubscriptionResponse;
import dev.weir.web.report.SubscriptionService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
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
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for the reports that name the caller as a recipient. */
@Path("/api/v1/subscriptions")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Reports")
public class SubscriptionEndpoint {
  private final SubscriptionService subscriptions;

  public SubscriptionEndpoint(ContentServices content) {
    this.subscriptions = content.reports().subscriptions();
  }

  /** Lists the caller's subscriptions, sorted by title. */
  @GET
  @Operation(
      operationId = "listSubscriptions",
      summary = "Lists the reports that name you as a recipient, sorted by title")
  public List<SubscriptionResponse> list(@Context ContainerRequestContext request) {
    return subscriptions.list(Callers.of(request));
  }

  /** Unsubscribes the caller from a report, or subscribes them again. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/{slug}")
  @Operation(
      operationId = "putSubscription",
      summary = "Unsubscribes you from a report, or subscribes you again")
  public SubscriptionResponse put(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      SubscriptionRequest body) {
    if (body == null || body.subscribed() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field 'subscribed' is missing.",
          "For example: {\"subscribed\": false}");
    }
    return subscriptions.update(Callers.of(request), slug, body.subscribed());
  }
}
