package dev.weir.web.server.access;

import dev.weir.contracts.config.IpNetwork;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Identifies the client of a request for a rate limit. */
final class ClientAddress {
  /** An IPv6 host can choose any address in its /64 network. */
  private static final int PREFIX_BYTES = 8;

  private ClientAddress() {}

  /**
   * Returns a key of the peer or, if the peer is a trusted proxy, of the last entry of {@code
   * X-Forwarded-For}. That proxy added the last entry; the client may have written the others.
   */
  static String of(String peer, List<String> forwardedFor, List<IpNetwork> trustedProxies) {
    String entries = String.join(",", forwardedFor);
    return parse(peer)
        .map(
            address ->
                trustedProxies.stream().anyMatch(proxy -> proxy.contains(address))
                    ? parse(entries.substring(entries.lastIndexOf(',') + 1)).orElse(address)
                    : address)
        .map(InetAddress::getAddress)
        .map(bytes -> HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, PREFIX_BYTES)))
        .orElse(peer);
  }

  /** Parses an address without a DNS lookup. Some proxies append the client's port. */
  private static Optional<InetAddress> parse(String text) {
    try {
      return Optional.of(
          InetAddress.ofLiteral(text.strip().replaceFirst("^([0-9.]+|\\[.*]):[0-9]+$", "$1")));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
