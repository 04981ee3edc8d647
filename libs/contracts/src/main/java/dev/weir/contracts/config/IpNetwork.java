package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.regex.Pattern;

/**
 * An IP address or CIDR range, as in the webhook allow list.
 *
 * @param bits the length of the network prefix
 */
public record IpNetwork(InetAddress address, int bits) {
  /** Matches text that is meant as an address or range rather than as a host name. */
  public static final Pattern LITERAL =
      Pattern.compile("[0-9.]+(/[0-9]+)?|[0-9a-fA-F.]*:[0-9a-fA-F:.]*(/[0-9]+)?");

  /**
   * Parses an entry of the webhook allow list without a DNS lookup.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  public static IpNetwork parse(String text) {
    return parse(
        text,
        "the webhook allow list (" + PodEnvironment.WEBHOOK_ALLOW + ")",
        "Write each webhook allow list entry in a form such as "
            + "chat.example.com, 10.1.2.3 or 10.1.0.0/16.");
  }

  /**
   * Parses an entry of another setting, which the error names.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  public static IpNetwork parse(String text, String setting, String hint) {
    int slash = text.indexOf('/');
    try {
      InetAddress address = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
      int bitsMax = address.getAddress().length * Byte.SIZE;
      int bits = slash < 0 ? bitsMax : Integer.parseInt(text.substring(slash + 1));
      if (bits < 0 || bits > bitsMax) {
        throw new IllegalArgumentException("the prefix length must be from 0 to " + bitsMax);
      }
      return new IpNetwork(address, bits);
    } catch (IllegalArgumentException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "'%s' in %s is not a valid IP address or CIDR range.".formatted(text, setting),
          hint,
          e);
    }
  }

  /** Returns whether the address is of the same IP version and has this network's prefix. */
  public boolean contains(InetAddress other) {
    byte[] own = address.getAddress();
    byte[] compared = other.getAddress();
    return own.length == compared.length
        && new BigInteger(1, own).xor(new BigInteger(1, compared)).bitLength()
            <= own.length * Byte.SIZE - bits;
  }
}
