package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.protocol.postgres.session.MessageHandler;
import dev.weir.engine.protocol.postgres.session.PgSession;
import dev.weir.engine.protocol.postgres.session.SessionState;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.ErrorReport;
import dev.weir.engine.protocol.postgres.wire.Frame;
import dev.weir.engine.protocol.postgres.wire.FrameDecoder;
import dev.weir.engine.protocol.postgres.wire.FrontendMessage;
import dev.weir.engine.protocol.postgres.wire.MemoryBudget;
import dev.weir.engine.protocol.postgres.wire.MessageParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. The event loop splits its bytes into frames. A worker thread is assigned
 * only while there are frames to handle, so an idle connection costs no thread.
 */
final class PostgresConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresConnection.class);

  private final ServerContext server;
  private final Channel channel;
  private final ClientChannel client;
  private final FrameDecoder decoder;
  private final Handshake handshake;

  // Used by the event loop.
  private @Nullable PeriodicTask signInTimer;
  private @Nullable PeriodicTask messageTimer;
  private volatile @Nullable StartupRequest startup;

  // Used by the worker.
  private ConnectionRegistry.@Nullable Key key;
  private volatile @Nullable MessageHandler handler;
  private boolean released;

  PostgresConnection(ServerContext server, Channel channel) {
    MemoryBudget.Account memory = server.memory().open();
    this.server = server;
    this.channel = channel;
    this.client =
        new ClientChannel(
            channel,
            memory,
            server.config().stalledMillisMax(),
            () -> server.metrics().rejected(PostgresMetrics.Reason.TIMEOUT));
    this.decoder = new FrameDecoder(length -> memory.reserve(Frame.charge(length)));
    this.handshake = new Handshake(server, channel, client);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    signInTimer = timeOut(server.config().signInMillisMax(), () -> handler == null, "sign in");
    server.connections().opened(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      Frame frame;
      while (!client.isClosed() && (frame = decoder.next(bytes)) != null) {
        if (startup != null) {
          client.offer(frame);
        } else if ((startup = handshake.handle(frame, bytes.isReadable())) != null) {
          decoder.startupEnded();
        }
      }
    } catch (PgException refused) {
      reject(reasonOf(refused), refused);
    } finally {
      bytes.release();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    stop(messageTimer);
    // While the inbox is full, the server is the reason for which a message is incomplete.
    messageTimer =
        decoder.isInMessage()
            ? timeOut(
                server.config().stalledMillisMax(), channel.config()::isAutoRead, "send a message")
            : null;
    if (client.peek() != null) {
      signal();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    client.wake();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stop(signInTimer);
    stop(messageTimer);
    client.close();
    client.cancel();
    if (startup == null) {
      // No worker has run, and a scan of the port must not start any.
      server.connections().closed(this, null);
    } else {
      signal();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("a PostgreSQL connection failed: peer={}", channel.remoteAddress(), cause);
    client.close();
  }

  /** Closes the connection if the condition holds at the end of a period. */
  private PeriodicTask timeOut(long millis, BooleanSupplier late, String action) {
    Runnable check =
        () -> {
          if (late.getAsBoolean()) {
            reject(
                PostgresMetrics.Reason.TIMEOUT,
                new PgException(
                    SqlState.PROTOCOL_VIOLATION,
                    "the client took too long to " + action,
                    "Reconnect."));
          }
        };
    return PeriodicTask.every("postgres-timeout", Duration.ofMillis(millis), check::run)
        .on(channel.eventLoop())
        .start();
  }

  private static void stop(@Nullable PeriodicTask timer) {
    if (timer != null) {
      timer.close();
    }
  }

  /** Starts a worker, unless one is running. */
  void signal() {
    if (client.signal()) {
      try {
        server.workers().execute(this::work);
      } catch (RejectedExecutionException stopped) {
        client.close();
      }
    }
  }

  private void work() {
    do {
      try {
        handleFrames();
      } catch (IOException disconnected) {
        client.close();
      } catch (RuntimeException | Error failure) {
        client.fail(ErrorReport.of(failure));
      }
      if (client.isClosed() && !released) {
        released = true;
        release();
      }
    } while (!client.release());
  }

  private void handleFrames() throws IOException {
    for (Frame frame = client.poll(); frame != null; frame = client.poll()) {
      if (handler == null) {
        signIn(frame);
      } else {
        handler.handle(frame);
      }
    }
    if (handler != null) {
      handler.pause();
      if (server.draining().getAsBoolean() && handler.isIdle()) {
        terminate();
      }
    }
  }

  private void signIn(Frame frame) {
    StartupRequest request = Objects.requireNonNull(startup);
    if (frame.type() == Frame.TERMINATE) {
      client.close();
      return;
    }
    try {
      if (!(MessageParser.parse(frame) instanceof FrontendMessage.Password(String token))) {
        throw PgException.protocolViolation("expected a password message");
      }
      Supplier<Caller> authentication = () -> server.authenticator().authenticate(token);
      Caller user = authentication.get();
      if (!request.database().equals(PgSession.DATABASE)
          && !request.database().equals(SqlDialect.POSTGRES_DATABASE)) {
        throw new PgException(
            SqlState.INVALID_CATALOG_NAME,
            "database \"" + request.database() + "\" does not exist",
            "Connect to the database weir for DuckDB's dialect, or postgres for PostgreSQL's.");
      }
      key = server.connections().admit(this, user);
      MessageHandler session =
          new MessageHandler(
              new SessionState(
                  server.sessions(),
                  user,
                  authentication,
                  key.processId(),
                  request.database(),
                  request.settings()),
              client);
      decoder.signedIn();
      handler = session;
      session.greet(key.secret());
    } catch (PgException refused) {
      reject(reasonOf(refused), refused);
    } catch (WeirException refused) {
      reject(PostgresMetrics.Reason.AUTHENTICATION, refused);
    }
  }

  private static PostgresMetrics.Reason reasonOf(PgException refusal) {
    return switch (refusal.state()) {
      case INVALID_AUTHORIZATION_SPECIFICATION -> PostgresMetrics.Reason.CLEARTEXT;
      case TOO_MANY_CONNECTIONS, OUT_OF_MEMORY, PROGRAM_LIMIT_EXCEEDED ->
          PostgresMetrics.Reason.LIMIT;
      default -> PostgresMetrics.Reason.PROTOCOL;
    };
  }

  private void release() {
    try {
      if (handler != null) {
        handler.close();
      }
    } finally {
      client.memory().close();
      server.connections().closed(this, key);
    }
  }

  /** Closes the connection with an error. */
  void reject(PostgresMetrics.Reason reason, RuntimeException error) {
    server.metrics().rejected(reason);
    client.fail(ErrorReport.of(error));
  }

  /** Stops the current statements. */
  void cancel() {
    client.cancel();
  }

  /** Closes the connection with the error on which pools reconnect. */
  void terminate() {
    String cause =
        server.draining().getAsBoolean() ? "the gateway is stopping" : "it was terminated";
    client.fail(
        ErrorReport.of(
            new PgException(
                SqlState.ADMIN_SHUTDOWN,
                "closing the connection, because " + cause,
                "Reconnect.")));
  }
}
