package dev.weir.web.server;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.MediaType;

/**
 * Reads the small body of a chart request on the event loop, before the request is dispatched. The
 * endpoint's thread would otherwise wait for the event loop to deliver it, which takes two more
 * thread switches. Authentication and all other handling are the same for every request.
 */
@Singleton
public class ChartBodyRoute {
  // Runs after the routes that trace and count requests, and before the REST endpoints.
  private static final int ORDER = -15_000;

  /** Limits the body, which is read before authentication, to 9,999 bytes. */
  private static final int LENGTH_DIGITS_MAX = 4;

  private final BodyHandler body = BodyHandler.create(false);

  void register(@Observes Router router) {
    router.post("/api/v1/dashboards/*").order(ORDER).handler(this::read);
  }

  private void read(RoutingContext context) {
    if (isSmallChartRequest(context.request())) {
      body.handle(context);
    } else {
      context.next();
    }
  }

  private static boolean isSmallChartRequest(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return request.path().endsWith("/data")
        && length != null
        && length.length() <= LENGTH_DIGITS_MAX
        && MediaType.APPLICATION_JSON.equals(request.getHeader(HttpHeaders.CONTENT_TYPE))
        && !request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
        && !request.headers().contains(HttpHeaders.EXPECT);
  }
}
