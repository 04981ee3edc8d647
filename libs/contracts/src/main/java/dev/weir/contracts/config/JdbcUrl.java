package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a connection of type Jdbc. Each driver has its own URL syntax, so only the common core
 * is accepted: one host, a port and a path. Options, credentials and host lists would bypass the
 * checks of the address and the properties.
 *
 * @param prefix the part before the host, such as {@code jdbc:db2://}
 * @param host a host name or an IP address, without brackets
 */
public record JdbcUrl(String prefix, String host) {
  private static final int LENGTH_MAX = 2_000;
  private static final Pattern URL =
      Pattern.compile(
          "(?<prefix>jdbc:(?:[a-z0-9-]+:){1,3}(?:@//|//|@))"
              + "(?:(?<name>[A-Za-z0-9](?:[\\w.-]*[A-Za-z0-9])?)|\\[(?<address>[0-9a-fA-F.]*:[0-9a-fA-F:.]+)])"
              + "(?::\\d{1,5}(?::\\w+)?)?" // Oracle puts a system identifier after the port
              + "(?<path>/[\\w$./:-]*)?");

  /** Parses a URL; empty if it is not of the accepted form. */
  public static Optional<JdbcUrl> find(String url) {
    Matcher parts = URL.matcher(url);
    if (url.length() > LENGTH_MAX || !parts.matches()) {
      return Optional.empty();
    }
    String path = parts.group("path");
    if (path != null && (path.contains("//") || path.contains(".."))) {
      return Optional.empty();
    }
    String name = parts.group("name");
    return Optional.of(
        new JdbcUrl(parts.group("prefix"), name == null ? parts.group("address") : name));
  }

  /**
   * Like {@link #find}.
   *
   * @throws WeirException INVALID_RESOURCE; it omits the URL, which may contain a password
   */
  public static JdbcUrl parse(String url) {
    return find(url)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.INVALID_RESOURCE,
                    "jdbcUrl must name one server, without options or credentials",
                    "Write jdbc:PROTOCOL://HOST:PORT/DATABASE. Put driver options in properties,"
                        + " and the user name and password in the credentials."));
  }
}
