package dev.weir.server.tracing;

import dev.weir.contracts.tracing.TraceSpan;
import dev.weir.contracts.tracing.Tracing;
import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records a span for each request to the REST API and the Iceberg catalog. The span is stored in
 * the request's Vert.x context, which Quarkus carries to every thread that serves the request.
 * Paths and query strings are not recorded, because they contain user input.
 */
@Singleton
public class HttpTracing {
  // Runs before all routes that serve requests.
  private static final int ORDER = -35_000;

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

  void register(@Observes Router router) {
    router.route().order(ORDER).handler(HttpTracing::trace);
  }

  /** Returns the span of the request that the calling thread serves, or null. */
  static @Nullable TraceSpan currentRequest() {
    // Quarkus rejects access to the local data of an event loop's shared context.
    Context context = Vertx.currentContext();
    return context != null && VertxContext.isDuplicatedContext(context)
        ? context.getLocal(TraceSpan.class)
        : null;
  }

  private static void trace(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    if (Tracing.isEnabled() && isTraced(request)) {
      String method =
          METHODS.contains(request.method().name()) ? request.method().name() : "_OTHER";
      TraceSpan span =
          Tracing.startRequest(method, request::getHeader).set("http.request.method", method);
      Vertx.currentContext().putLocal(TraceSpan.class, span);
      routing.addEndHandler(result -> end(span, routing, result.succeeded()));
    }
    routing.next();
  }

  /** Excludes probes, static files and WebSockets. */
  private static boolean isTraced(HttpServerRequest request) {
    String path = request.path();
    return path != null
        && (path.startsWith("/api/") || path.startsWith("/iceberg/") || path.equals("/mcp"))
        && !"websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
  }

  private static void end(TraceSpan span, RoutingContext routing, boolean responded) {
    int status = routing.response().getStatusCode();
    if (responded) {
      span.set("http.response.status_code", status);
    }
    if (!responded || status >= 500) {
      span.fail(responded ? Integer.toString(status) : "connection_closed");
    }
    span.close();
  }
}
