package dev.weir.web.server;

import dev.weir.web.server.notebook.LiveRoutes;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for in-flight requests to finish during shutdown, up to a timeout. The framework's graceful
 * shutdown is not used because it counts an upgraded WebSocket request as running forever, and
 * would then always wait for the full timeout.
 */
@Singleton
public class RequestDrain {
  private static final Logger LOG = LoggerFactory.getLogger(RequestDrain.class);
  // Runs before all other routes.
  private static final int ORDER = -30_000;

  private final Duration timeout;
  private int running;
  private volatile boolean draining;

  /**
   * Creates the request drain.
   *
   * @param timeout how long shutdown waits for requests; short by default, because a user who stops
   *     a standalone server has to wait this long
   */
  RequestDrain(@ConfigProperty(name = "weir.web.drain", defaultValue = "5S") Duration timeout) {
    this.timeout = timeout;
  }

  void register(@Observes Router router) {
    router.route().order(ORDER).handler(this::count);
  }

  private void count(RoutingContext context) {
    if (!context.request().path().equals(LiveRoutes.PATH)) {
      begin();
      context.addHeadersEndHandler(headers -> preventReuse(context));
      context.addEndHandler(end -> end());
    }
    context.next();
  }

  /** The client's next request would race with the shutdown if it used the same connection. */
  private void preventReuse(RoutingContext context) {
    if (draining && context.request().version() == HttpVersion.HTTP_2) {
      // The highest stream ID admits the requests that the client has already sent.
      context.request().connection().goAway(0, Integer.MAX_VALUE);
    } else if (draining) {
      context.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    }
  }

  private synchronized void begin() {
    running++;
  }

  private synchronized void end() {
    running--;
    notifyAll();
  }

  /**
   * Waits for in-flight requests to finish while all services are still up. Quarkus stops the HTTP
   * server afterward.
   */
  synchronized void stop(@Observes ShutdownDelayInitiatedEvent event) {
    draining = true;
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (running > 0) {
        long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
        if (left <= 0) {
          LOG.atInfo()
              .addKeyValue("requests", running)
              .log("drain timeout expired; aborting in-flight requests");
          return;
        }
        wait(left);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
