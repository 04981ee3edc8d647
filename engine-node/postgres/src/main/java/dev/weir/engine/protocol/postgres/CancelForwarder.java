package dev.weir.engine.protocol.postgres;

import dev.weir.engine.protocol.postgres.wire.MessageParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a cancel request on to the other gateways. The request comes over a new connection, which
 * a Service may route to any gateway. It needs no token, so requests beyond a short queue are
 * dropped. Thread-safe.
 */
final class CancelForwarder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CancelForwarder.class);
  private static final int QUEUED_MAX = 64;
  private static final int TIMEOUT_MILLIS = 1_000;
  private static final int REQUEST_BYTES = 16;

  private final Supplier<List<InetSocketAddress>> peers;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(QUEUED_MAX),
          Thread.ofPlatform().daemon().name("postgres-cancel").factory());

  CancelForwarder(Supplier<List<InetSocketAddress>> peers) {
    this.peers = peers;
  }

  /**
   * Forwards a request in the background.
   *
   * @param done called once the gateways have handled it, or it was dropped. The client waits for
   *     that, so that the request cannot cancel its next statement
   */
  void forward(ConnectionRegistry.Key key, Runnable done) {
    try {
      thread.execute(
          () -> {
            try {
              peers.get().forEach(peer -> send(key, peer));
            } finally {
              done.run();
            }
          });
    } catch (RejectedExecutionException full) {
      done.run();
    }
  }

  private static void send(ConnectionRegistry.Key key, InetSocketAddress peer) {
    ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).putInt(REQUEST_BYTES);
    request
        .putInt(MessageParser.FORWARDED_CANCEL_CODE)
        .putInt(key.processId())
        .putInt(key.secret());
    try (Socket socket = new Socket()) {
      socket.connect(peer, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.array());
      int unusedEnd = socket.getInputStream().read();
    } catch (IOException unreachable) {
      LOG.debug("cannot forward a cancel request: gateway={}", peer, unreachable);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
