package dev.weir.meta;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.GracefulShutdown;
import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.tracing.GrpcTracing;
import dev.weir.meta.backup.MetaBackupEndpoint;
import dev.weir.meta.service.MetaServiceEndpoint;
import dev.weir.meta.stream.MetaStreamEndpoint;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC servers of MetaService: an in-process server, and a network server if one is configured.
 */
final class MetaGrpcServers implements AutoCloseable {
  private static final long STOP_SECONDS = 5;

  private final Server local;
  private final ManagedChannel channel;
  private final @Nullable Server network;

  private MetaGrpcServers(Server local, ManagedChannel channel, @Nullable Server network) {
    this.local = local;
    this.channel = channel;
    this.network = network;
  }

  static MetaGrpcServers open(
      MetaConfig config,
      MetaServiceEndpoint service,
      MetaStreamEndpoint streams,
      MetaBackupEndpoint backups) {
    String name = InProcessServerBuilder.generateName();
    try {
      // In-process calls run on the caller's thread, which avoids a thread switch and a pool to
      // size.
      Server local =
          InProcessServerBuilder.forName(name)
              .directExecutor()
              .addService(service)
              .addService(streams)
              .build()
              .start();
      ManagedChannel channel =
          InProcessChannelBuilder.forName(name)
              .directExecutor()
              .intercept(GrpcTracing.CLIENT)
              .build();
      return new MetaGrpcServers(
          local, channel, listen(config.listen(), service, streams, backups));
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "the meta service cannot listen on " + config.listen() + ": " + e.getMessage(),
          "Stop the process that uses the meta service's port, or choose another port.",
          e);
    }
  }

  private static @Nullable Server listen(
      MetaConfig.@Nullable Listen listen,
      MetaServiceEndpoint service,
      MetaStreamEndpoint streams,
      MetaBackupEndpoint backups)
      throws IOException {
    if (listen == null) {
      return null;
    }
    NettyServerBuilder server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(listen.host(), listen.port()),
                ComponentTls.serverCredentials(listen.tls()))
            .intercept(GrpcTracing.INTERNAL_SERVER)
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .permitKeepAliveTime(KeepAlive.PING_INTERVAL_MIN.toSeconds(), TimeUnit.SECONDS)
            .addService(service)
            .addService(streams)
            .addService(backups);
    if (listen.token() != null) {
      server.intercept(listen.token().serverInterceptor());
    }
    return server.build().start();
  }

  ManagedChannel inProcessChannel() {
    return channel;
  }

  Optional<Integer> port() {
    return network == null ? Optional.empty() : Optional.of(network.getPort());
  }

  @Override
  public void close() {
    channel.shutdown();
    GracefulShutdown.stop(local, STOP_SECONDS);
    if (network != null) {
      GracefulShutdown.stop(network, STOP_SECONDS);
    }
  }
}
