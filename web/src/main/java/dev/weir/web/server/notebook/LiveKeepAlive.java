package dev.weir.web.server.notebook;

import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.web.live.LiveClient;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.websockets.next.OpenConnections;
import io.quarkus.websockets.next.WebSocketConnection;
import io.vertx.core.buffer.Buffer;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pings idle WebSocket connections, closes those that do not respond, and closes all connections on
 * shutdown.
 */
@Singleton
public class LiveKeepAlive {
  private static final Logger LOG = LoggerFactory.getLogger(LiveKeepAlive.class);
  private static final int GOING_AWAY = 1001;

  /** Number of ping intervals without any message after which a connection is considered dead. */
  private static final int DEAD_AFTER_INTERVALS = 3;

  /**
   * The observer priority that runs this class's shutdown before the other shutdown observers,
   * which wait for requests to finish.
   */
  private static final int FIRST = 1;

  private static final Buffer EMPTY_PAYLOAD = Buffer.buffer();

  private final OpenConnections sockets;
  private final long pingEveryMillis;
  private final PeriodicTask checks;

  // Only the task's thread uses these two.
  private long lastCheckMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  private long resumedMillis = lastCheckMillis;

  LiveKeepAlive(OpenConnections sockets, LiveConfig config) {
    this.sockets = sockets;
    this.pingEveryMillis = config.pingEveryMillis();
    this.checks =
        PeriodicTask.every(
            "websocket-ping", Duration.ofMillis(pingEveryMillis), this::checkConnections);
  }

  void start(@Observes StartupEvent event) {
    checks.start();
  }

  /** Sends close frames before the HTTP server shuts down and drops the connections. */
  void stop(@Observes @Priority(FIRST) ShutdownDelayInitiatedEvent event) {
    checks.close();
    sockets.forEach(socket -> WebSocketSender.close(socket, GOING_AWAY, "Weir is stopping"));
  }

  private void checkConnections() {
    long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    if (now - lastCheckMillis > pingEveryMillis * 3 / 2) {
      // This process was paused and sent no pings, so the clients' silence means nothing.
      resumedMillis = now;
    }
    lastCheckMillis = now;
    for (WebSocketConnection socket : sockets) {
      LiveClient client = socket.userData().get(LiveUpgradeCheck.CLIENT);
      long idleMillis = client.idleMillis();
      if (Math.min(idleMillis, now - resumedMillis) > DEAD_AFTER_INTERVALS * pingEveryMillis) {
        WebSocketSender.close(socket, GOING_AWAY, "ping timeout");
      } else if (idleMillis >= pingEveryMillis) {
        ping(socket);
      }
    }
  }

  private static void ping(WebSocketConnection socket) {
    socket
        .sendPing(EMPTY_PAYLOAD)
        .subscribe()
        .with(
            sent -> {},
            failure ->
                LOG.atDebug()
                    .addKeyValue("socket", socket.id())
                    .setCause(failure)
                    .log("failed to send WebSocket ping"));
  }
}
