package dev.weir.contracts.caller;

import java.util.Optional;

/**
 * The bearer token with which a reconciler acts as a team: the built-in administrator's token,
 * narrowed to a namespace. A server of an earlier release rejects it, whereas it would ignore a
 * header and act as the administrator.
 */
public record TeamToken(String namespace, String adminToken) {
  private static final String PREFIX = "team:";

  /** Returns empty for any other token. */
  public static Optional<TeamToken> parse(String token) {
    int end = token.startsWith(PREFIX) ? token.indexOf(':', PREFIX.length()) : -1;
    return end < 0
        ? Optional.empty()
        : Optional.of(
            new TeamToken(token.substring(PREFIX.length(), end), token.substring(end + 1)));
  }

  public String format() {
    return PREFIX + namespace + ":" + adminToken;
  }

  @Override
  public String toString() {
    return PREFIX + namespace;
  }
}
