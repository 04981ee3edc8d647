package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Connection settings of the OpenSearch that holds the search index shared by all web servers.
 *
 * @param address {@code http://HOST:PORT}, or {@code https://} for TLS; contains no credentials
 * @param user user name; null to send none
 * @param password password; null to send none
 * @param caFile PEM file of the CAs that verify the server; null for the JDK's trust store
 * @param prefix prefix of all index names, so that warehouses can share an OpenSearch
 */
public record SearchConfig(
    URI address,
    @Nullable String user,
    @Nullable String password,
    @Nullable Path caFile,
    String prefix) {

  public static final String PREFIX_DEFAULT = "weir";

  private static final Pattern SCHEME = Pattern.compile("https?");
  private static final Pattern PREFIX = Pattern.compile("[a-z0-9][-a-z0-9_.]{0,150}");

  /**
   * Parses {@code http[s]://[USER:PASSWORD@]HOST[:PORT]}.
   *
   * @throws WeirException INVALID_CONFIGURATION; the message omits the URL, which may contain a
   *     password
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
      UrlCredentials user = UrlCredentials.of(uri);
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
        PodEnvironment.SEARCH_URL + " is not a valid OpenSearch URL",
        "Use a URL such as http://opensearch.analytics:9200, or https:// for TLS; "
            + "USER:PASSWORD@ may precede the host.");
  }

  /**
   * Returns a copy with the settings that are configured outside the URL. An empty or null argument
   * keeps the current value.
   *
   * @throws WeirException INVALID_CONFIGURATION if the prefix is not valid in an index name
   */
  public SearchConfig withOverrides(
      String otherUser, String otherPassword, @Nullable Path otherCaFile, String otherPrefix) {
    if (!otherPrefix.isEmpty() && !PREFIX.matcher(otherPrefix).matches()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          PodEnvironment.SEARCH_PREFIX + " is not a valid index name prefix: " + otherPrefix,
          "Use lowercase letters, digits, dots, dashes and underscores, and start with "
              + "a letter or digit.");
    }
    return new SearchConfig(
        address,
        otherUser.isEmpty() ? user : otherUser,
        otherPassword.isEmpty() ? password : otherPassword,
        otherCaFile == null ? caFile : otherCaFile,
        otherPrefix.isEmpty() ? prefix : otherPrefix);
  }

  /** Omits the password, because records may be logged. */
  @Override
  public String toString() {
    return "SearchConfig[address=" + address + ", user=" + user + ", prefix=" + prefix + "]";
  }
}
