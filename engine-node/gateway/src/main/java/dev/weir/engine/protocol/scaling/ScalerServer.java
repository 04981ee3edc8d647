package dev.weir.engine.protocol.scaling;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The gateway's gRPC server for KEDA. It is unauthenticated, because KEDA cannot present a token,
 * and exposes only the number of running and queued queries. Listens until closed.
 */
public final class ScalerServer implements AutoCloseable {
  private static final int MESSAGE_BYTES_MAX = 64 << 10;

  private final Server server;
  private final PeerGateways others;

  private ScalerServer(Server server, PeerGateways others) {
    this.server = server;
    this.others = others;
  }

  /**
   * Starts the server.
   *
   * @param addresses supplies the {@code host:port} of this server on the other gateways
   * @throws WeirException PORT_IN_USE
   */
  public static ScalerServer open(
      MetaConfig.Listen listen, ClusterWatch watch, Supplier<List<String>> addresses) {
    PeerGateways others = new PeerGateways(addresses);
    try {
      return new ScalerServer(
          NettyServerBuilder.forAddress(new InetSocketAddress(listen.host(), listen.port()))
              .executor(Executors.newVirtualThreadPerTaskExecutor())
              .maxInboundMessageSize(MESSAGE_BYTES_MAX)
              .addService(new ScalerService(watch, others))
              .build()
              .start(),
          others);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "the KEDA scaler endpoint cannot listen on " + listen + ": " + e.getMessage(),
          "Stop the process that uses the port, or choose another port.",
          e);
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.getPort();
  }

  /** Shuts down immediately; clients reconnect to another gateway. */
  @Override
  public void close() {
    server.shutdownNow();
    others.close();
  }
}
