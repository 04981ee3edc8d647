package dev.weir.engine.gateway.remote;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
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
public record NodeAccess(ComponentToken token, @Nullable ComponentTls tls, String name) {

  /** Returns settings for plaintext connections, for use within a single machine. */
  public static NodeAccess plaintext(ComponentToken token) {
    return new NodeAccess(token, null, "");
  }
}
