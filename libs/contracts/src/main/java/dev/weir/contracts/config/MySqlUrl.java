package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JDBC URL of a metadata DB on MySQL or MariaDB. Weir uses MariaDB's driver for both. That
 * driver ignores parameters that it does not know, such as Connector/J's {@code requireSSL}, and
 * others change the row counts that Weir relies on, so only the listed parameters are accepted.
 */
public final class MySqlUrl {
  private static final Pattern URL =
      Pattern.compile(
          "jdbc:(?:mysql|mariadb)://(?<target>(?:[\\w.-]+|\\[[0-9a-fA-F:.]+])(?::\\d{1,5})?"
              + "/[\\w$-]+(?:\\?(?<parameters>.+))?)");
  private static final List<String> PARAMETERS =
      List.of(
          "allowPublicKeyRetrieval",
          "connectTimeout",
          "keyStore",
          "keyStorePassword",
          "keyStoreType",
          "password",
          "serverRsaPublicKeyFile",
          "serverSslCert",
          "socketTimeout",
          "sslMode",
          "useCompression",
          "user");

  private MySqlUrl() {}

  /** Returns whether a JDBC URL has the scheme of MySQL or MariaDB. */
  public static boolean hasScheme(String url) {
    return url.startsWith("jdbc:mysql:") || url.startsWith("jdbc:mariadb:");
  }

  /**
   * Validates a URL and returns it with the scheme of MariaDB's driver.
   *
   * @throws WeirException INVALID_CONFIGURATION; the message contains no parameter value
   */
  public static String normalize(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The URL of the metadata database must name one server and a database.",
          "Use jdbc:mysql://host:3306/database.");
    }
    String parameters = parts.group("parameters");
    for (String parameter : parameters == null ? new String[0] : parameters.split("&", -1)) {
      String name = parameter.split("=", 2)[0];
      if (!PARAMETERS.contains(name)) {
        throw new WeirException(
            ErrorCode.INVALID_CONFIGURATION,
            "The URL of the metadata database has the unsupported parameter '" + name + "'.",
            "Supported parameters: " + String.join(", ", PARAMETERS) + ".");
      }
    }
    return "jdbc:mariadb://" + parts.group("target");
  }
}
