package dev.weir.operator.component;

import dev.weir.contracts.component.PartTls;
import dev.weir.contracts.component.PartToken;
import dev.weir.operator.component.Addresses.HostPort;
import io.grpc.netty.NettyChannelBuilder;

/**
 * What the operator needs to call the parts of one Warehouse.
 *
 * @param token that the parts share
 * @param tls with the operator's certificate, as it was when this was read
 */
public record PartPass(PartToken token, PartTls tls) {

  /**
   * A channel to one part. Each call carries the token.
   *
   * @param name host name that the part's certificate must have, whatever its address
   */
  public NettyChannelBuilder channel(HostPort at, String name) {
    return NettyChannelBuilder.forAddress(at.host(), at.port(), PartTls.ofClient(tls))
        .overrideAuthority(name)
        .intercept(token.onCalls());
  }
}
