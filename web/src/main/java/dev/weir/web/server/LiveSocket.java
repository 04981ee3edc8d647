package dev.weir.web.server;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.web.collaboration.SharedNotebooks;
import dev.weir.web.collaboration.SharedNotebooks.Visit;
import dev.weir.web.live.LiveClient;
import dev.weir.web.live.LiveMessages;
import dev.weir.web.live.LiveMessages.Join;
import dev.weir.web.live.LiveMessages.Ping;
import dev.weir.web.live.LiveMessages.Presence;
import dev.weir.web.live.LiveMessages.Request;
import dev.weir.web.live.LiveSeats;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.quarkus.websockets.next.InboundProcessingMode;
import io.quarkus.websockets.next.OnBinaryMessage;
import io.quarkus.websockets.next.OnClose;
import io.quarkus.websockets.next.OnError;
import io.quarkus.websockets.next.OnOpen;
import io.quarkus.websockets.next.OnPongMessage;
import io.quarkus.websockets.next.OnTextMessage;
import io.quarkus.websockets.next.UserData.TypedKey;
import io.quarkus.websockets.next.WebSocket;
import io.quarkus.websockets.next.WebSocketConnection;
import io.smallrye.common.annotation.NonBlocking;
import io.vertx.core.buffer.Buffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The WebSocket endpoint. Messages are moved immediately from the event loop to the client's
 * bounded queue, because the framework's queue is unbounded and one client could exhaust memory.
 */
@WebSocket(path = LiveRoutes.PATH, inboundProcessingMode = InboundProcessingMode.CONCURRENT)
public class LiveSocket {
  private static final Logger LOG = LoggerFactory.getLogger(LiveSocket.class);

  /** Close codes from RFC 6455, section 7.4.1, and the IANA registry. */
  private static final int POLICY_VIOLATION = 1008;

  private static final int TRY_AGAIN_LATER = 1013;
  private static final int PROTOCOL_ERROR = 1002;
  private static final int TOO_LARGE = 1009;
  private static final int DEFECT = 1011;

  /** Maximum length of a text message. Only binary notebook edits may be larger. */
  private static final int LETTERS_MAX = 16_384;

  /** User data key for the client's session in the notebook that it has joined. */
  private static final TypedKey<Visit> VISIT = new TypedKey<>("weir.visit");

  private final LiveSeats seats;
  private final SharedNotebooks notebooks;

  LiveSocket(LiveSeats seats, SharedNotebooks notebooks) {
    this.seats = seats;
    this.notebooks = notebooks;
  }

  @OnOpen
  @NonBlocking
  void opened(WebSocketConnection socket) {
    LiveClient client = client(socket);
    enqueue(
        socket,
        () -> {
          // Check the limits again: other connections may have opened since the handshake.
          seats.take(socket.id(), client.caller());
          if (socket.isClosed()) {
            // The close handler may already have run, so release the slot here.
            seats.leave(socket.id());
          }
          return LiveMessages.hello(client.caller());
        });
  }

  @OnTextMessage
  @NonBlocking
  void told(String message, WebSocketConnection socket) {
    if (message.length() > LETTERS_MAX) {
      LiveLine.close(socket, TOO_LARGE, "");
      return;
    }
    client(socket).heard();
    enqueue(socket, () -> answer(socket, LiveMessages.parse(message)));
  }

  @OnBinaryMessage
  @NonBlocking
  void told(Buffer message, WebSocketConnection socket) {
    client(socket).heard();
    Runnable work =
        () ->
            run(
                socket,
                () -> {
                  client(socket).recheck();
                  visit(socket).edit(message.getBytes());
                  return null;
                });
    if (!client(socket).enqueue(work, message.length(), SharedNotebooks.EDIT_BYTES_MAX)) {
      tooMany(socket);
    }
  }

  @OnPongMessage
  @NonBlocking
  void alive(Buffer data, WebSocketConnection socket) {
    client(socket).heard();
  }

  @OnClose
  @NonBlocking
  void closed(WebSocketConnection socket) {
    seats.leave(socket.id());
    client(socket).close();
    leave(socket);
  }

  /** Closes the connection after a protocol violation, an oversized message or a network error. */
  @OnError
  @NonBlocking
  void failed(Throwable failure, WebSocketConnection socket) {
    LOG.atDebug()
        .addKeyValue("socket", socket.id())
        .setCause(failure)
        .log("WebSocket connection failed");
    int code =
        switch (failure) {
          case CorruptedWebSocketFrameException frame -> frame.closeStatus().code();
          // The framework throws this when a fragmented message exceeds the size limit.
          case IllegalStateException message -> TOO_LARGE;
          default -> PROTOCOL_ERROR;
        };
    LiveLine.close(socket, code, "");
  }

  private @Nullable String answer(WebSocketConnection socket, Request request) {
    Caller caller = client(socket).recheck();
    return switch (request) {
      case Ping ping -> ping.pong();
      case Join join -> {
        leave(socket);
        Visit visit =
            notebooks.join(
                new SocketVisitor(socket, caller, client(socket)::recheck), join.notebook());
        socket.userData().put(VISIT, visit);
        if (socket.isClosed()) {
          // The close handler may already have run, so leave the notebook here.
          leave(socket);
        }
        yield null;
      }
      case Presence presence -> {
        if (presence.state().length() > SharedNotebooks.PRESENCE_LETTERS_MAX) {
          throw LiveMessages.tooLong(SharedNotebooks.PRESENCE_LETTERS_MAX);
        }
        visit(socket).tell(presence.state());
        yield null;
      }
    };
  }

  private static Visit visit(WebSocketConnection socket) {
    Visit visit = socket.userData().get(VISIT);
    if (visit == null) {
      throw LiveMessages.notJoined();
    }
    return visit;
  }

  private static void leave(WebSocketConnection socket) {
    Visit visit = socket.userData().remove(VISIT);
    if (visit != null) {
      visit.close();
    }
  }

  private void enqueue(WebSocketConnection socket, Supplier<@Nullable String> work) {
    if (!client(socket).enqueue(() -> run(socket, work))) {
      tooMany(socket);
    }
  }

  private static void tooMany(WebSocketConnection socket) {
    LiveLine.close(socket, POLICY_VIOLATION, "too many pending messages");
  }

  /**
   * Runs a task and sends its response or error.
   *
   * @param work returns the response message, or null for none
   */
  private static void run(WebSocketConnection socket, Supplier<@Nullable String> work) {
    try {
      String answer = work.get();
      if (answer != null) {
        LiveLine.send(socket, answer);
      }
    } catch (WeirException failure) {
      LiveLine.send(socket, LiveMessages.error(failure));
      switch (failure.code()) {
        case UNAUTHENTICATED -> LiveLine.close(socket, POLICY_VIOLATION, failure.code().name());
        case QUEUE_FULL -> LiveLine.close(socket, TRY_AGAIN_LATER, failure.code().name());
        default -> {}
      }
    } catch (RuntimeException defect) {
      LOG.atError()
          .addKeyValue("socket", socket.id())
          .setCause(defect)
          .log("failed to handle WebSocket message");
      LiveLine.close(socket, DEFECT, ErrorCode.INTERNAL.name());
    }
  }

  private static LiveClient client(WebSocketConnection socket) {
    return socket.userData().get(LiveCheck.CLIENT);
  }
}
