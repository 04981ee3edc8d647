package dev.weir.engine.protocol.grpc;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.GracefulShutdown;
import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.tracing.GrpcTracing;
import dev.weir.contracts.upload.FileUploads;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The gateway's gRPC server for components in other processes. Listens until closed. */
public final class GatewayRpcServer implements AutoCloseable {
  /**
   * Maximum size of an incoming gRPC message. It exceeds the statement size limit, so that an
   * oversized statement gets that limit's error rather than a gRPC error.
   */
  private static final int MESSAGE_BYTES_MAX = 64 << 20;

  private static final long STOP_SECONDS = 5;

  private static final long POLL_MILLIS = 50;

  private final Server server;
  private final GatewayRpcService queries;

  private GatewayRpcServer(Server server, GatewayRpcService queries) {
    this.server = server;
    this.queries = queries;
  }

  /**
   * Starts the server.
   *
   * @param token the internal token that callers must present
   * @param rows null to omit the streaming API
   * @param others additional internal services, which every version may call
   * @throws WeirException PORT_IN_USE
   */
  public static GatewayRpcServer open(
      MetaConfig.Listen listen,
      ComponentToken token,
      QueryGateway gateway,
      FileUploads uploads,
      @Nullable RowStreams rows,
      BindableService... others) {
    GatewayRpcService queries = new GatewayRpcService(gateway, uploads);
    List<BindableService> services =
        rows == null ? List.of(queries) : List.of(queries, new RowRpcService(rows, queries));
    NettyServerBuilder server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(listen.host(), listen.port()),
                ComponentTls.serverCredentials(listen.tls()))
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .maxInboundMessageSize(MESSAGE_BYTES_MAX)
            .permitKeepAliveTime(KeepAlive.PING_INTERVAL_MIN.toSeconds(), TimeUnit.SECONDS)
            .intercept(GrpcTracing.INTERNAL_SERVER)
            .intercept(token.serverInterceptor())
            .fallbackHandlerRegistry(VersionCheck.registryOf(services));
    List.of(others).forEach(server::addService);
    try {
      return new GatewayRpcServer(server.build().start(), queries);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "the gateway's internal gRPC server cannot listen on " + listen + ": " + e.getMessage(),
          "Stop the process that uses the port, or choose another port.",
          e);
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.getPort();
  }

  /**
   * Starts rejecting new queries and uploads, then waits until no query or transfer is active and
   * clients have stopped polling. Requests about queries that were already accepted are still
   * served.
   *
   * @param running supplies the number of running and queued queries across all APIs
   * @param quiet a client that makes no request for this long is assumed to have its result
   * @param max the longest time to wait
   * @return whether draining completed in time
   */
  public boolean drain(IntSupplier running, Duration quiet, Duration max) {
    queries.startDraining();
    long deadline = System.nanoTime() + max.toNanos();
    try {
      while (running.getAsInt() > 0 || !queries.isQuiet(quiet.toNanos())) {
        if (System.nanoTime() > deadline) {
          return false;
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Shuts down the server and its calls. Running queries continue. */
  @Override
  public void close() {
    GracefulShutdown.stop(server, STOP_SECONDS);
  }
}
