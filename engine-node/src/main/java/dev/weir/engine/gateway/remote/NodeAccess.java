package dev.weir.engine.gateway.remote;

import dev.weir.contracts.component.PartTls;
import dev.weir.contracts.component.PartToken;
import org.jspecify.annotations.Nullable;

/**
 * What a gateway shows compute nodes, and what it wants to see.
 *
 * @param token of the parts of the warehouse
 * @param tls of both ends; null: plaintext
 * @param name that a node's certificate has to be good for, whatever its address; with TLS only
 */
public record NodeAccess(PartToken token, @Nullable PartTls tls, String name) {

  /** Returns settings for plaintext connections, for use within a single machine. */
  public static NodeAccess plaintext(PartToken token) {
    return new NodeAccess(token, null, "");
  }
}
