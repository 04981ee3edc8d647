package dev.weir.worker.report;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.smallrye.common.net.CidrAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Decides which addresses webhooks may reach: public ones, and what the installation allows.
 * Whoever may write a report could otherwise talk to services of this machine and its network, or
 * to the metadata service of a cloud, which hands out keys. Pure functions; immutable.
 *
 * <p>The networks are those of the IANA registries of special-purpose addresses.
 */
final class OutgoingAddresses {
  private static final Pattern NUMBERS =
      Pattern.compile("[0-9.]+(/[0-9]+)?|[0-9a-fA-F.]*:[0-9a-fA-F:.]*(/[0-9]+)?");

  private static final List<CidrAddress> SPECIAL =
      List.of(
          parseNetwork("0.0.0.0/8"),
          parseNetwork("10.0.0.0/8"),
          parseNetwork("100.64.0.0/10"),
          parseNetwork("127.0.0.0/8"),
          parseNetwork("168.63.129.16/32"), // of Azure's machines
          parseNetwork("169.254.0.0/16"),
          parseNetwork("172.16.0.0/12"),
          parseNetwork("192.0.0.0/24"),
          parseNetwork("192.168.0.0/16"),
          parseNetwork("198.18.0.0/15"),
          parseNetwork("224.0.0.0/3"));

  /** Of IPv6 only this is public; inside of it, two that lead to addresses of IPv4. */
  private static final CidrAddress PUBLIC_6 = parseNetwork("2000::/3");

  private static final List<CidrAddress> TUNNELS_6 =
      List.of(parseNetwork("2001::/23"), parseNetwork("2002::/16"));

  private final List<String> names;
  private final List<CidrAddress> networks;

  /**
   * @param allowed names of hosts, addresses and networks
   * @throws WeirException INVALID_CONFIGURATION for what is none
   */
  OutgoingAddresses(List<String> allowed) {
    this.names =
        allowed.stream()
            .filter(text -> !NUMBERS.matcher(text).matches())
            .map(text -> text.toLowerCase(Locale.ROOT))
            .toList();
    this.networks =
        allowed.stream()
            .filter(text -> NUMBERS.matcher(text).matches())
            .map(OutgoingAddresses::parseNetwork)
            .toList();
  }

  /** Whether a webhook may go to {@code host}, which is at {@code address}. */
  boolean allows(String host, InetAddress address) {
    return names.contains(host.toLowerCase(Locale.ROOT))
        || networks.stream().anyMatch(network -> network.matches(address))
        || isPublic(address);
  }

  private static boolean isPublic(InetAddress address) {
    // An address of IPv4 that is written as one of IPv6 is one of IPv4 to Java.
    return address instanceof Inet6Address
        ? PUBLIC_6.matches(address) && TUNNELS_6.stream().noneMatch(n -> n.matches(address))
        : SPECIAL.stream().noneMatch(network -> network.matches(address));
  }

  /** The JDK parses the address, so a notation means the same here as in a connection. */
  private static CidrAddress parseNetwork(String text) {
    int slash = text.indexOf('/');
    try {
      InetAddress address = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
      int bits =
          slash < 0
              ? address.getAddress().length * Byte.SIZE
              : Integer.parseInt(text.substring(slash + 1));
      return CidrAddress.create(address, bits);
    } catch (IllegalArgumentException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "'" + text + "' is no address or network that webhooks could be allowed to reach.",
          "Write it as chat.example.com, 10.1.2.3 or 10.1.0.0/16.",
          e);
    }
  }

  /** Whether {@code host} is a number, which nobody has to look up. */
  static boolean isNumber(String host) {
    return NUMBERS.matcher(host).matches();
  }

  /**
   * The addresses of a host that a webhook may go to.
   *
   * @param found all addresses of it
   * @throws UnknownHostException when one of them is refused; the message says so
   */
  List<InetAddress> check(String host, List<InetAddress> found) throws UnknownHostException {
    for (InetAddress address : found) {
      if (!allows(host, address)) {
        throw new RefusedAddress(host);
      }
    }
    return found;
  }

  /** The address is there, and must not be reached. */
  static final class RefusedAddress extends UnknownHostException {
    private static final long serialVersionUID = 1L;

    RefusedAddress(String host) {
      super(host);
    }
  }
}
