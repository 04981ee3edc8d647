package dev.weir.engine.federation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Refuses connections that would reach anything but a database: the files and classes of this
 * process through options of a driver, and the metadata services of clouds, which hand out keys to
 * whoever asks from a node. Private networks are where databases are, and are open. Pure.
 */
final class ConnectionGuard {
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?");
  private static final Pattern ADDRESS_6 =
      Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,62}");

  /** Names that mean something else in a query. */
  private static final Set<String> TAKEN =
      Set.of(
          "default",
          "information_schema",
          "main",
          "memory",
          "pg_catalog",
          "system",
          "temp",
          "weir");

  /** Beside all link-local addresses, where most of them are. */
  private static final List<InetAddress> METADATA =
      List.of(
          InetAddress.ofLiteral("100.100.100.200"),
          InetAddress.ofLiteral("168.63.129.16"),
          InetAddress.ofLiteral("192.0.0.192"),
          InetAddress.ofLiteral("fd00:ec2::254"),
          InetAddress.ofLiteral("fd20:ce::254"));

  private ConnectionGuard() {}

  /**
   * Looks at everything that is written in the settings.
   *
   * @throws WeirException INVALID_RESOURCE
   */
  static void check(ConnectionSettings settings) {
    if (!NAME.matcher(settings.name()).matches() || TAKEN.contains(settings.name())) {
      throw refusal(
          "a connection cannot be called " + settings.name(),
          "Its name has small letters, digits and _, begins with a letter, and is none that queries"
              + " use for something else.");
    }
    if (settings.type() == null || settings.host() == null || settings.database() == null) {
      throw refusal("a connection needs type, host and database", "Add what is missing.");
    }
    if (!HOST.matcher(settings.host()).matches() && !ADDRESS_6.matcher(settings.host()).matches()) {
      throw refusal(
          "'" + settings.host() + "' is no host", "Write a name or an address, and port apart.");
    }
    if (settings.connectionsMax() < 1 || settings.rowsMax() < 1 || settings.timeoutSeconds() < 1) {
      throw refusal("a limit of a connection is less than 1", "Leave it out for the usual one.");
    }
    Set<String> known = settings.type().dialect().properties();
    for (String property : new TreeSet<>(settings.properties().keySet())) {
      if (!known.contains(property)) {
        throw refusal(
            "the driver's property " + property + " is not open to connections",
            "Open are " + String.join(", ", new TreeSet<>(known)) + ".");
      }
    }
  }

  /**
   * Looks at what a host name leads to.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  static void check(String host, InetAddress address) {
    if (address.isLinkLocalAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()
        || METADATA.contains(address)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "connections may not go to " + host + ": no database is at such an address",
          "Addresses of metadata services, link-local and multicast ones are closed.");
    }
  }

  private static WeirException refusal(String message, String hint) {
    return new WeirException(ErrorCode.INVALID_RESOURCE, message, hint);
  }
}
