package dev.weir.engine.gateway.remote;

import dev.weir.contracts.component.PartTls;
import dev.weir.contracts.component.PartToken;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a gateway presents to compute nodes and the identity that it expects from
 * them.
 *
 * @param token the warehouse's internal token
 * @param tls mutual TLS settings; null for plaintext
 * @param name host name that a node's certificate must be valid for, regardless of the node's
 *     address; used only with TLS
 */
public record NodeAccess(PartToken token, @Nullable PartTls tls, String name) {

  /** Returns settings for plaintext connections, for use within a single machine. */
  public static NodeAccess plaintext(PartToken token) {
    return new NodeAccess(token, null, "");
  }
}
