package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.component.ReloadingKeys;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.protocol.driver.SessionStatements;
import dev.weir.engine.protocol.postgres.copy.CopyStager;
import dev.weir.engine.protocol.postgres.session.GatewayExecutor;
import dev.weir.engine.protocol.postgres.session.SessionServices;
import dev.weir.engine.protocol.postgres.session.StatementExecutor;
import dev.weir.engine.protocol.postgres.wire.MemoryBudget;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gateway's server of the PostgreSQL protocol. The password is a token, and results stream from
 * the gateway to the client without being stored. Thread-safe.
 */
public final class PostgresServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresServer.class);
  private static final Duration CLOSE = Duration.ofSeconds(5);
  private static final Duration IDLE_THREAD = Duration.ofSeconds(10);
  private static final int PORT_MAX = 65_535;
  private static final int EVENT_LOOPS = 2;
  private static final long MEMORY_BYTES_MAX = 256 << 20;

  /** A worker waits from when this much output is unsent until less than half of it is. */
  private static final int UNSENT_BYTES_MAX = 256 << 10;

  /**
   * The dependencies of the server. The caller retains ownership of all of them.
   *
   * @param uploads stages the rows of COPY for the gateway to read
   * @param hooks wraps the executor that calls the gateway
   * @param peers supplies the PostgreSQL addresses of the other gateways; may block
   */
  public record Dependencies(
      EngineGateway gateway,
      Authenticator authenticator,
      UploadDirectory uploads,
      BufferAllocator allocator,
      CollectorRegistry metrics,
      UnaryOperator<StatementExecutor> hooks,
      Supplier<List<InetSocketAddress>> peers) {}

  private final EventLoopGroup loops =
      new NioEventLoopGroup(
          EVENT_LOOPS, Thread.ofPlatform().daemon().name("postgres-io-", 0).factory());

  // The connection limit bounds the workers, and the gateway's admission bounds the portals.
  private final ExecutorService workers =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_THREAD.toSeconds(),
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("postgres-worker-", 0).factory());

  private final ServerContext context;
  private @Nullable Channel listener;
  private int port;
  private volatile boolean draining;

  private PostgresServer(PostgresConfig config, @Nullable SslContext tls, Dependencies with) {
    MemoryBudget memory =
        new MemoryBudget(Math.min(MEMORY_BYTES_MAX, Runtime.getRuntime().maxMemory() / 4));
    PostgresMetrics metrics = new PostgresMetrics(with.metrics, memory);
    ConnectionRegistry connections = new ConnectionRegistry(config.connectionsMax(), metrics);
    SessionServices sessions =
        new SessionServices(
            with.hooks.apply(new GatewayExecutor(with.gateway)),
            new SessionStatements(with.gateway, Origin.POSTGRES),
            new CopyStager(with.uploads, with.allocator),
            with.allocator,
            workers,
            connections::cancel);
    this.context =
        new ServerContext(
            config,
            tls,
            with.authenticator,
            sessions,
            connections,
            new CancelForwarder(with.peers),
            memory,
            metrics,
            workers,
            () -> draining);
  }

  /**
   * Starts the server.
   *
   * @throws WeirException PORT_IN_USE; INVALID_CONFIGURATION if the certificate cannot be loaded
   */
  public static PostgresServer start(PostgresConfig config, Dependencies dependencies)
      throws IOException {
    if (config.port() > PORT_MAX) {
      throw unavailable(config, "it is out of range", null);
    }
    Path certificate = config.tlsDirectory();
    SslContext tls =
        certificate == null
            ? null
            : SslContextBuilder.forServer(
                    new ReloadingKeys(TlsDirectory.openForServer(certificate)))
                .sslProvider(SslProvider.JDK)
                .build();
    PostgresServer server = new PostgresServer(config, tls, dependencies);
    server.listen(config);
    return server;
  }

  private void listen(PostgresConfig config) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(UNSENT_BYTES_MAX / 2, UNSENT_BYTES_MAX))
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    channel.pipeline().addLast(new PostgresConnection(context, channel));
                  }
                })
            .bind(config.host(), config.port())
            .awaitUninterruptibly();
    if (bound.isSuccess()) {
      listener = bound.channel();
      port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
      return;
    }
    close();
    if (bound.cause() instanceof BindException taken) {
      throw unavailable(config, String.valueOf(taken.getMessage()), taken);
    }
    throw new IOException("cannot listen on " + config.host(), bound.cause());
  }

  private static WeirException unavailable(
      PostgresConfig config, String reason, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.PORT_IN_USE,
        "port " + config.port() + " on " + config.host() + " is not available: " + reason,
        "Stop the process that uses the port, or choose another port with --port.",
        cause);
  }

  public int port() {
    return port;
  }

  /**
   * Stops accepting connections, and closes each connection once it is outside a statement and a
   * transaction. Clients reconnect to another gateway.
   */
  public void startDraining() {
    draining = true;
    if (listener != null && listener.isOpen()) {
      listener.close().awaitUninterruptibly();
    }
    context.connections().all().forEach(PostgresConnection::signal);
  }

  /** Closes all connections, which cancels their statements and rolls back their transactions. */
  @Override
  public void close() {
    startDraining();
    context.connections().all().forEach(PostgresConnection::terminate);
    try {
      boolean released = context.connections().awaitEmpty(CLOSE);
      workers.shutdown();
      if (!released || !workers.awaitTermination(CLOSE.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn("timed out waiting for sessions while stopping the PostgreSQL server");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    workers.shutdownNow();
    context.cancels().close();
    loops.shutdownGracefully(0, CLOSE.toSeconds(), TimeUnit.SECONDS).awaitUninterruptibly();
    context.sessions().stager().close();
  }
}
