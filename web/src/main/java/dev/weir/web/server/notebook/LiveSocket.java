package dev.weir.web.server.notebook;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.ContentServices;
import dev.weir.web.collaboration.CollaborationService;
import dev.weir.web.collaboration.CollaborationService.EditSession;
import dev.weir.web.live.LiveClient;
import dev.weir.web.live.LiveConnectionLimiter;
import dev.weir.web.live.LiveMessages;
import dev.weir.web.live.LiveMessages.Join;
import dev.weir.web.live.LiveMessages.Ping;
import dev.weir.web.live.LiveMessages.Presence;
import dev.weir.web.live.LiveMessages.Request;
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
  private static final int INTERNAL_ERROR = 1011;

  /** Maximum length of a text message. Only binary notebook edits may be larger. */
  private static final int TEXT_LENGTH_MAX = 16_384;

  /** User data key for the client's session in the notebook that it has joined. */
  private static final TypedKey<EditSession> SESSION = new TypedKey<>("weir.visit");

  private final LiveConnectionLimiter limiter;
  private final CollaborationService notebooks;

  LiveSocket(LiveConnectionLimiter limiter, ContentServices content) {
    this.limiter = limiter;
    this.notebooks = content.notebooks().collaboration();
  }

  @OnOpen
  @NonBlocking
  void onOpen(WebSocketConnection socket) {
    LiveClient client = client(socket);
    enqueue(
        socket,
        () -> {
          // Check the connection limits again: other connections may have opened since the
          // handshake.
          limiter.acquire(socket.id(), client.caller());
          if (socket.isClosed()) {
            // The socket closed while it was being opened. Its close handler may already have run,
            // so remove it from the connection count here.
            limiter.release(socket.id());
          }
          return LiveMessages.hello(client.caller());
        });
  }

  @OnTextMessage
  @NonBlocking
  void onMessage(String message, WebSocketConnection socket) {
    if (message.length() > TEXT_LENGTH_MAX) {
      WebSocketSender.close(socket, TOO_LARGE, "");
      return;
    }
    client(socket).recordActivity();
    enqueue(socket, () -> handle(socket, LiveMessages.parse(message)));
  }

  @OnBinaryMessage
  @NonBlocking
  void onMessage(Buffer message, WebSocketConnection socket) {
    client(socket).recordActivity();
    Runnable work =
        () ->
            run(
                socket,
                () -> {
                  client(socket).recheck();
                  session(socket).edit(message.getBytes());
                  return null;
                });
    if (!client(socket).enqueue(work, message.length(), CollaborationService.EDIT_BYTES_MAX)) {
      closeOverloaded(socket);
    }
  }

  @OnPongMessage
  @NonBlocking
  void onPong(Buffer data, WebSocketConnection socket) {
    client(socket).recordActivity();
  }

  @OnClose
  @NonBlocking
  void onClose(WebSocketConnection socket) {
    limiter.release(socket.id());
    client(socket).close();
    leave(socket);
  }

  /** Closes the connection after a protocol violation, an oversized message or a network error. */
  @OnError
  @NonBlocking
  void onError(Throwable failure, WebSocketConnection socket) {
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
    WebSocketSender.close(socket, code, "");
  }

  private @Nullable String handle(WebSocketConnection socket, Request request) {
    Caller caller = client(socket).recheck();
    return switch (request) {
      case Ping ping -> ping.pong();
      case Join join -> {
        leave(socket);
        EditSession session =
            notebooks.join(
                new WebSocketParticipant(socket, caller, client(socket)::recheck), join.notebook());
        socket.userData().put(SESSION, session);
        if (socket.isClosed()) {
          // The socket closed while it was joining. Its close handler may already have run, so
          // leave the notebook here.
          leave(socket);
        }
        yield null;
      }
      case Presence presence -> {
        if (presence.state().length() > CollaborationService.PRESENCE_LENGTH_MAX) {
          throw LiveMessages.tooLong(CollaborationService.PRESENCE_LENGTH_MAX);
        }
        session(socket).updatePresence(presence.state());
        yield null;
      }
    };
  }

  private static EditSession session(WebSocketConnection socket) {
    EditSession session = socket.userData().get(SESSION);
    if (session == null) {
      throw LiveMessages.notJoined();
    }
    return session;
  }

  private static void leave(WebSocketConnection socket) {
    EditSession session = socket.userData().remove(SESSION);
    if (session != null) {
      session.close();
    }
  }

  private void enqueue(WebSocketConnection socket, Supplier<@Nullable String> work) {
    if (!client(socket).enqueue(() -> run(socket, work))) {
      closeOverloaded(socket);
    }
  }

  private static void closeOverloaded(WebSocketConnection socket) {
    WebSocketSender.close(socket, POLICY_VIOLATION, "too many pending messages");
  }

  /**
   * Runs a task and sends its response or error.
   *
   * @param work returns the response message, or null for none
   */
  private static void run(WebSocketConnection socket, Supplier<@Nullable String> work) {
    try {
      String response = work.get();
      if (response != null) {
        WebSocketSender.send(socket, response);
      }
    } catch (WeirException failure) {
      WebSocketSender.send(socket, LiveMessages.error(failure));
      switch (failure.code()) {
        case UNAUTHENTICATED ->
            WebSocketSender.close(socket, POLICY_VIOLATION, failure.code().name());
        case QUEUE_FULL -> WebSocketSender.close(socket, TRY_AGAIN_LATER, failure.code().name());
        default -> {}
      }
    } catch (RuntimeException unexpected) {
      LOG.atError()
          .addKeyValue("socket", socket.id())
          .setCause(unexpected)
          .log("failed to handle WebSocket message");
      WebSocketSender.close(socket, INTERNAL_ERROR, ErrorCode.INTERNAL.name());
    }
  }

  private static LiveClient client(WebSocketConnection socket) {
    return socket.userData().get(LiveUpgradeCheck.CLIENT);
  }
}
