package dev.weir.web.server.notebook;

import dev.weir.contracts.caller.Caller;
import dev.weir.web.collaboration.Participant;
import io.quarkus.websockets.next.WebSocketConnection;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** A notebook participant connected through a WebSocket. Thread-safe. */
final class WebSocketParticipant implements Participant {
  /** Close codes from RFC 6455 and the IANA registry. */
  private static final int SERVICE_RESTART = 1012;

  private static final int TRY_AGAIN_LATER = 1013;

  /** Maximum unsent bytes. A slower client is disconnected and must rejoin the notebook. */
  private static final long WAITING_BYTES_MAX = 8L << 20;

  private final WebSocketConnection socket;
  private final Caller caller;
  private final Supplier<Caller> identity;
  private final AtomicLong waiting = new AtomicLong();

  WebSocketParticipant(WebSocketConnection socket, Caller caller, Supplier<Caller> identity) {
    this.identity = identity;
    this.socket = socket;
    this.caller = caller;
  }

  @Override
  public Caller caller() {
    return caller;
  }

  @Override
  public Caller recheck() {
    return identity.get();
  }

  @Override
  public void send(String message) {
    if (reserve(message.length())) {
      WebSocketSender.push(
          socket, socket.sendText(message), () -> waiting.addAndGet(-message.length()));
    }
  }

  @Override
  public void send(byte[] edit) {
    if (reserve(edit.length)) {
      WebSocketSender.push(
          socket, socket.sendBinary(Buffer.buffer(edit)), () -> waiting.addAndGet(-edit.length));
    }
  }

  /**
   * Reserves space in the send buffer, or closes the connection if the buffer is already over its
   * limit. The new message does not count toward that check, so a single message may have any size.
   */
  private boolean reserve(int length) {
    if (waiting.getAndAdd(length) > WAITING_BYTES_MAX) {
      WebSocketSender.close(socket, TRY_AGAIN_LATER, "send buffer overflow");
      return false;
    }
    return socket.isOpen();
  }

  @Override
  public void restart() {
    WebSocketSender.close(socket, SERVICE_RESTART, "rejoin the notebook");
  }
}
