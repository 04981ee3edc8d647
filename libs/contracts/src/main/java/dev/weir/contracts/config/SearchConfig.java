package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The OpenSearch that has one search index for all web servers.
 *
 * @param address {@code http://HOST:PORT}, or {@code https://} over TLS; without secrets
 * @param user null: none is sent
 * @param password null: none is sent
 * @param authorities file with the certificates by which the server has to prove itself; null:
 *     those that the JDK trusts
 * @param prefix what the names of its indexes begin with, so that warehouses can share an
 *     OpenSearch
 */
public record SearchConfig(
    URI address,
    @Nullable String user,
    @Nullable String password,
    @Nullable Path authorities,
    String prefix) {

  /** What {@link #prefix} is when nothing else is said. */
  public static final String PREFIX_DEFAULT = "weir";

  private static final Pattern SCHEME = Pattern.compile("https?");
  private static final Pattern PREFIX = Pattern.compile("[a-z0-9][-a-z0-9_.]{0,150}");

  /**
   * Reads {@code http[s]://[USER:PASSWORD@]HOST[:PORT]}.
   *
   * @throws WeirException INVALID_CONFIGURATION; it does not repeat the URL, which may have a
   *     password in it
   */
  public static SearchConfig parse(String url) {
    try {
      URI uri = new URI(url.strip());
      if (uri.getScheme() == null
          || !SCHEME.matcher(uri.getScheme()).matches()
          || uri.getHost() == null
          || !("" + uri.getRawPath()).matches("/?")
          || uri.getRawQuery() != null) {
        throw invalid();
      }
      UrlUser user = UrlUser.of(uri);
      if ((user.name() == null) != (user.password() == null)) {
        throw invalid();
      }
      return new SearchConfig(
          new URI(uri.getScheme(), null, uri.getHost(), uri.getPort(), null, null, null),
          user.name(),
          user.password(),
          null,
          PREFIX_DEFAULT);
    } catch (URISyntaxException e) {
      throw invalid();
    }
  }

  private static WeirException invalid() {
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        PodEnvironment.SEARCH_URL + " is no URL of an OpenSearch",
        "Write it like http://opensearch.analytics:9200, or https:// for TLS; USER:PASSWORD@ may"
            + " stand before the host.");
  }

  /**
   * The same with what is not in the URL; what is empty or null stays.
   *
   * @throws WeirException INVALID_CONFIGURATION for a prefix that no index can have
   */
  public SearchConfig with(
      String otherUser, String otherPassword, @Nullable Path otherAuthorities, String otherPrefix) {
    if (!otherPrefix.isEmpty() && !PREFIX.matcher(otherPrefix).matches()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          PodEnvironment.SEARCH_PREFIX + " cannot begin the name of an index: " + otherPrefix,
          "Use small letters, digits, dots, dashes and underscores, a letter or digit first.");
    }
    return new SearchConfig(
        address,
        otherUser.isEmpty() ? user : otherUser,
        otherPassword.isEmpty() ? password : otherPassword,
        otherAuthorities == null ? authorities : otherAuthorities,
        otherPrefix.isEmpty() ? prefix : otherPrefix);
  }

  /** Without the password: records are printed. */
  @Override
  public String toString() {
    return "SearchConfig[address=" + address + ", user=" + user + ", prefix=" + prefix + "]";
  }
}
