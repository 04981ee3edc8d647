package dev.weir.web.server.notebook;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import io.quarkus.websockets.next.HandshakeRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Returns Weir's standard JSON error response for WebSocket handshakes that are rejected. */
@Singleton
public class LiveRoutes {
  public static final String PATH = "/api/v1/live";

  // Runs before the framework's routes.
  private static final int ORDER = -5_000;

  private final ObjectMapper json;

  LiveRoutes(ObjectMapper json) {
    this.json = json;
  }

  void register(@Observes Router router) {
    router
        .route(PATH)
        .order(ORDER)
        .handler(LiveRoutes::requireSocket)
        .failureHandler(this::sendError);
  }

  private static void requireSocket(RoutingContext context) {
    if (context.request().headers().contains(HandshakeRequest.SEC_WEBSOCKET_KEY)) {
      context.next();
    } else {
      context.fail(
          new WeirException(
              ErrorCode.BAD_REQUEST,
              PATH + " accepts only WebSocket connections.",
              "Connect with a WebSocket client to ws://…" + PATH + "."));
    }
  }

  private void sendError(RoutingContext context) {
    if (!(context.failure() instanceof WeirException failure)) {
      context.next();
      return;
    }
    String body = InternalJson.write(json, ErrorBody.of(failure, null));
    context
        .response()
        .setStatusCode(failure.code().httpStatus())
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json;charset=UTF-8")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .end(body);
  }
}
