package dev.weir.engine.gateway.remote;

import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.component.PartTls;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connections to compute nodes. Stateless. */
final class NodeChannels {
  /** Longer than for other parts: a node may be busy with all that its machine has. */
  private static final long ANSWERED_WITHIN_SECONDS = 5;

  /** A row of a result comes in one message. */
  private static final int MESSAGE_BYTES_MAX = 1 << 30;

  private NodeChannels() {}

  /**
   * To one node; the caller closes it.
   *
   * @param tls of both ends; null: plaintext
   * @param name that its certificate has to be good for, whatever its address; with TLS only
   */
  static ManagedChannel open(String host, int port, @Nullable PartTls tls, String name) {
    NettyChannelBuilder channel =
        NettyChannelBuilder.forAddress(host, port, PartTls.ofClient(tls))
            .withOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) KeepAlive.CONNECTED_WITHIN.toMillis())
            .keepAliveTime(KeepAlive.ASKED_EVERY.toSeconds(), TimeUnit.SECONDS)
            .keepAliveTimeout(ANSWERED_WITHIN_SECONDS, TimeUnit.SECONDS)
            .maxInboundMessageSize(MESSAGE_BYTES_MAX);
    if (tls != null) {
      channel.overrideAuthority(name);
    }
    return channel.build();
  }
}
