package dev.weir.operator.component;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import io.grpc.netty.NettyChannelBuilder;

/**
 * The credentials with which the operator calls the components of one Warehouse.
 *
 * @param token the token that the components share
 * @param tls the TLS configuration with the operator's certificate at the time it was read
 */
public record ComponentCredentials(ComponentToken token, ComponentTls tls) {

  /**
   * Returns a channel builder for a component. Each call carries the token.
   *
   * @param name the host name that the component's certificate must contain, regardless of its
   *     address
   */
  public NettyChannelBuilder channel(HostPort at, String name) {
    return NettyChannelBuilder.forAddress(
            at.host(), at.port(), ComponentTls.channelCredentials(tls))
        .overrideAuthority(name)
        .intercept(token.clientInterceptor());
  }
}
