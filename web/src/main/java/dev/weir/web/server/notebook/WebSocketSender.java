package dev.weir.web.server.notebook;

import io.quarkus.websockets.next.CloseReason;
import io.quarkus.websockets.next.WebSocketConnection;
import io.smallrye.mutiny.Uni;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends on and closes WebSocket connections. The peer may disconnect at any time, so failures are
 * only logged at debug level.
 */
final class WebSocketSender {
  private static final Logger LOG = LoggerFactory.getLogger(WebSocketSender.class);

  private WebSocketSender() {}

  /**
   * Sends a message and waits until it is written, which applies backpressure to a client that does
   * not read.
   */
  static void send(WebSocketConnection socket, String message) {
    try {
      socket.sendTextAndAwait(message);
    } catch (RuntimeException failure) {
      LOG.atDebug()
          .addKeyValue("socket", socket.id())
          .setCause(failure)
          .log("failed to send WebSocket message");
    }
  }

  /**
   * Sends a message without waiting.
   *
   * @param after runs when the message is written or fails
   */
  static void push(WebSocketConnection socket, Uni<Void> sending, Runnable after) {
    sending
        .onTermination()
        .invoke(after)
        .subscribe()
        .with(
            sent -> {},
            failure ->
                LOG.atDebug()
                    .addKeyValue("socket", socket.id())
                    .setCause(failure)
                    .log("failed to send WebSocket message"));
  }

  /** Starts closing the connection unless it is already closed. */
  static void close(WebSocketConnection socket, int code, String reason) {
    if (socket.isOpen()) {
      socket
          .close(new CloseReason(code, reason))
          .subscribe()
          .with(
              closed -> {},
              failure ->
                  LOG.atDebug()
                      .addKeyValue("socket", socket.id())
                      .setCause(failure)
                      .log("failed to close WebSocket connection"));
    }
  }
}
