package dev.weir.worker.report;

import dev.weir.contracts.config.IpNetwork;
import dev.weir.contracts.error.WeirException;
import io.smallrye.common.net.CidrAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;

/**
 * Restricts webhooks to public addresses and a configured allow list, to prevent server-side
 * request forgery. Report authors could otherwise reach services on this host or its network, or a
 * cloud metadata service that issues credentials. Immutable.
 *
 * <p>The blocked networks come from the IANA special-purpose address registries.
 */
final class WebhookAddressPolicy {
  private static final List<CidrAddress> SPECIAL =
      List.of(
          parseNetwork("0.0.0.0/8"),
          parseNetwork("10.0.0.0/8"),
          parseNetwork("100.64.0.0/10"),
          parseNetwork("127.0.0.0/8"),
          parseNetwork("168.63.129.16/32"), // Azure platform services
          parseNetwork("169.254.0.0/16"),
          parseNetwork("172.16.0.0/12"),
          parseNetwork("192.0.0.0/24"),
          parseNetwork("192.168.0.0/16"),
          parseNetwork("198.18.0.0/15"),
          parseNetwork("224.0.0.0/3"));

  /**
   * The only public IPv6 range. The ranges in {@code TUNNELS_6} lie within it, but are blocked
   * because they tunnel to IPv4 addresses.
   */
  private static final CidrAddress PUBLIC_6 = parseNetwork("2000::/3");

  private static final List<CidrAddress> TUNNELS_6 =
      List.of(parseNetwork("2001::/23"), parseNetwork("2002::/16"));

  private final List<String> names;
  private final List<CidrAddress> networks;

  /**
   * Creates the policy.
   *
   * @param allowed host names, IP addresses and CIDR ranges to allow
   * @throws WeirException INVALID_CONFIGURATION for a malformed address or range
   */
  WebhookAddressPolicy(List<String> allowed) {
    this.names =
        allowed.stream()
            .filter(text -> !IpNetwork.LITERAL.matcher(text).matches())
            .map(text -> text.toLowerCase(Locale.ROOT))
            .toList();
    this.networks =
        allowed.stream()
            .filter(text -> IpNetwork.LITERAL.matcher(text).matches())
            .map(WebhookAddressPolicy::parseNetwork)
            .toList();
  }

  /** Returns whether a webhook may connect to {@code host}, which resolved to {@code address}. */
  boolean allows(String host, InetAddress address) {
    return names.contains(host.toLowerCase(Locale.ROOT))
        || networks.stream().anyMatch(network -> network.matches(address))
        || isPublic(address);
  }

  private static boolean isPublic(InetAddress address) {
    // Java parses an IPv4-mapped IPv6 address as IPv4, so it is checked against the IPv4 ranges.
    return address instanceof Inet6Address
        ? PUBLIC_6.matches(address) && TUNNELS_6.stream().noneMatch(n -> n.matches(address))
        : SPECIAL.stream().noneMatch(network -> network.matches(address));
  }

  /**
   * Parses an IP address or CIDR range. It uses the JDK's parser, so that an address is interpreted
   * exactly as it is when connecting.
   */
  private static CidrAddress parseNetwork(String text) {
    IpNetwork network = IpNetwork.parse(text);
    return CidrAddress.create(network.address(), network.bits());
  }

  /**
   * Checks all resolved addresses of a host and returns them.
   *
   * @param resolved the host's resolved addresses
   * @throws UnknownHostException a {@link BlockedAddressException} if any address is not allowed
   */
  List<InetAddress> check(String host, List<InetAddress> resolved) throws UnknownHostException {
    for (InetAddress address : resolved) {
      if (!allows(host, address)) {
        throw new BlockedAddressException(host);
      }
    }
    return resolved;
  }

  /** Signals that a host resolved to an address that webhooks may not reach. */
  static final class BlockedAddressException extends UnknownHostException {
    private static final long serialVersionUID = 1L;

    BlockedAddressException(String host) {
      super(host);
    }
  }
}
