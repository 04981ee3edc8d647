package dev.weir.engine.protocol.flight;

import dev.weir.contracts.component.ReloadingKeys;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.error.Causes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.grpc.ServerBuilder;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.arrow.flight.FlightServer;
import org.apache.arrow.flight.Location;

/** The ports of a Flight SQL server: plaintext, TLS or both. Thread-safe. */
final class FlightListeners {
  private final List<FlightServer> servers = new ArrayList<>();
  private final List<String> urls = new ArrayList<>();

  private FlightListeners() {}

  /**
   * Opens the ports.
   *
   * @param builders creates a builder with everything except the location and the transport
   * @param transport configures the gRPC server of each port
   * @throws WeirException PORT_IN_USE; INVALID_CONFIGURATION if the certificate cannot be loaded
   */
  static FlightListeners open(
      FlightConfig config,
      Supplier<FlightServer.Builder> builders,
      Consumer<ServerBuilder<?>> transport)
      throws IOException {
    FlightListeners listeners = new FlightListeners();
    try {
      if (config.plaintext()) {
        listeners.listen("grpc", config.host(), config.port(), builders.get(), transport);
      }
      FlightConfig.Tls tls = config.tls();
      if (tls != null) {
        // Flight's own TLS settings read the certificate only once, so configure gRPC directly.
        ReloadingKeys keys = new ReloadingKeys(TlsDirectory.openForServer(tls.directory()));
        SslContext context =
            GrpcSslContexts.configure(SslContextBuilder.forServer(keys), SslProvider.JDK).build();
        listeners.listen(
            "grpc+tls",
            tls.host(),
            tls.port(),
            builders.get(),
            transport.andThen(grpc -> ((NettyServerBuilder) grpc).sslContext(context)));
      }
      return listeners;
    } catch (IOException | RuntimeException e) {
      listeners.shutdown();
      throw e;
    }
  }

  private void listen(
      String scheme,
      String host,
      int port,
      FlightServer.Builder builder,
      Consumer<ServerBuilder<?>> transport)
      throws IOException {
    FlightServer server =
        builder
            .location(Location.forGrpcInsecure(host, port))
            .transportHint("grpc.builderConsumer", transport)
            .build();
    try {
      servers.add(server.start());
      urls.add(scheme + "://" + host + ":" + server.getPort());
    } catch (IOException failure) {
      if (Causes.contains(failure, BindException.class)) {
        throw new WeirException(
            ErrorCode.PORT_IN_USE,
            "Port " + port + " on " + host + " is already in use.",
            "Stop the process that uses the port, or choose another port with --port.",
            failure);
      }
      throw failure;
    }
  }

  /** Returns the plaintext port, or the TLS port if there is no other. */
  int port() {
    return servers.getFirst().getPort();
  }

  /** Returns the URL of each port, the plaintext port first. */
  List<String> urls() {
    return List.copyOf(urls);
  }

  /** Stops accepting calls. */
  void shutdown() {
    servers.forEach(FlightServer::shutdown);
  }

  /** Waits for the active calls of each port, and aborts them after the timeout. */
  void awaitTermination(long millis) throws InterruptedException {
    for (FlightServer server : servers) {
      if (!server.awaitTermination(millis, TimeUnit.MILLISECONDS)) {
        server.close();
      }
    }
  }
}
