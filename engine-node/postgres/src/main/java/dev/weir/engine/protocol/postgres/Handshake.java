package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.config.PostgresConfig;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.Frame;
import dev.weir.engine.protocol.postgres.wire.FrontendMessage;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.MessageParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The start of a connection, up to the request for the password: TLS, cancel requests and the
 * start-up message. Runs on the event loop and never blocks.
 */
final class Handshake {
  private static final int CLEARTEXT_PASSWORD = 3;
  private static final int PROTOCOL_VERSION = 3 << 16;

  private final ServerContext server;
  private final Channel channel;
  private final ClientChannel client;
  private final Set<FrontendMessage.Signal> negotiated =
      EnumSet.noneOf(FrontendMessage.Signal.class);
  private boolean encrypted;
  private boolean cancelling;

  Handshake(ServerContext server, Channel channel, ClientChannel client) {
    this.server = server;
    this.channel = channel;
    this.client = client;
  }

  /**
   * Handles a message.
   *
   * @param moreReceived whether bytes follow the message in the same read
   * @return the start-up request once the client has been asked for its token; otherwise null
   * @throws PgException if the connection must be refused
   */
  @Nullable StartupRequest handle(Frame frame, boolean moreReceived) {
    FrontendMessage message = MessageParser.parse(frame);
    if (cancelling) {
      throw PgException.protocolViolation("unexpected message after a cancel request");
    }
    switch (message) {
      case FrontendMessage.Startup startup -> {
        return start(startup);
      }
      case FrontendMessage.CancelRequest request -> cancel(request);
      default -> negotiate((FrontendMessage.Signal) message, moreReceived);
    }
    return null;
  }

  private void negotiate(FrontendMessage.Signal request, boolean moreReceived) {
    // Bytes that precede the TLS handshake could have been injected, so they must never be used.
    if (encrypted || moreReceived || !negotiated.add(request)) {
      throw PgException.protocolViolation("unexpected data around a request for encryption");
    }
    SslContext tls = request == FrontendMessage.Signal.SSL_REQUEST ? server.tls() : null;
    MessageBuffer out = new MessageBuffer();
    out.int8(tls == null ? 'N' : 'S');
    client.send(out);
    if (tls != null) {
      channel.pipeline().addFirst(tls.newHandler(channel.alloc()));
      encrypted = true;
    }
  }

  private void cancel(FrontendMessage.CancelRequest request) {
    cancelling = true;
    ConnectionRegistry.Key key = new ConnectionRegistry.Key(request.processId(), request.secret());
    if (server.connections().cancel(key) || request.forwarded()) {
      client.close();
    } else {
      server.cancels().forward(key, client::close);
    }
  }

  private StartupRequest start(FrontendMessage.Startup startup) {
    StartupRequest request = StartupRequest.of(startup.parameters());
    if (!encrypted) {
      requireCleartextAllowed(server.config(), channel.remoteAddress());
    }
    MessageBuffer out = new MessageBuffer();
    if (startup.minorVersion() > 0 || !request.extensions().isEmpty()) {
      int start = out.beginMessage('v');
      out.int32(PROTOCOL_VERSION);
      out.int32(request.extensions().size());
      request.extensions().forEach(out::string);
      out.endMessage(start);
    }
    int start = out.beginMessage('R');
    out.int32(CLEARTEXT_PASSWORD);
    out.endMessage(start);
    client.send(out);
    return request;
  }

  /** Refuses a client before it sends a token that others on the network could read. */
  static void requireCleartextAllowed(PostgresConfig config, SocketAddress peer) {
    boolean loopback =
        peer instanceof InetSocketAddress address && address.getAddress().isLoopbackAddress();
    if (!loopback && !config.allowCleartext()) {
      throw new PgException(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
          "the connection is not encrypted, so it cannot carry a token",
          config.tlsDirectory() != null
              ? "Connect with sslmode=verify-full or sslmode=require."
              : "Ask an administrator to configure TLS for the PostgreSQL port, or to allow cleartext.");
    }
  }
}
