package dev.weir.engine.task.wire;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.tracing.GrpcTracing;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens gRPC channels to compute nodes. Stateless. */
public final class NodeChannels {
  /**
   * The keep-alive timeout for compute nodes. It is longer than for other components, because a
   * node under full CPU load may respond slowly.
   */
  private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

  /** Maximum size of a message from a compute node. */
  private static final int MESSAGE_BYTES_MAX = 1 << 30;

  private NodeChannels() {}

  /**
   * Opens a channel to a node. The caller must shut it down.
   *
   * @param tls mutual TLS settings; null for plaintext
   * @param name host name that the node's certificate must be valid for, regardless of its address;
   *     used only with TLS
   */
  public static ManagedChannel open(
      String host, int port, @Nullable ComponentTls tls, String name) {
    NettyChannelBuilder channel =
        NettyChannelBuilder.forAddress(host, port, ComponentTls.channelCredentials(tls))
            .withOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) KeepAlive.CONNECT_TIMEOUT.toMillis())
            .keepAliveTime(KeepAlive.PING_INTERVAL.toSeconds(), TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .intercept(GrpcTracing.CLIENT, VersionCheck.CLIENT)
            .maxInboundMessageSize(MESSAGE_BYTES_MAX);
    if (tls != null) {
      channel.overrideAuthority(name);
    }
    return channel.build();
  }
}
