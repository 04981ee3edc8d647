package dev.weir.operator.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the admission webhook.
 *
 * @param host the bind address of the admission webhook
 * @param port the port of the admission webhook
 * @param url the URL, without a path, at which the API server reaches the webhook; null to use the
 *     Service {@code weir-operator} in the operator's namespace
 */
public record WebhookConfig(String host, int port, @Nullable URI url) {
  /** The default container port of the webhook. */
  public static final int PORT_DEFAULT = 7443;

  /** The environment variable for {@link #host}. */
  public static final String HOST = "WEIR_WEBHOOK_HOST";

  /** The environment variable for {@link #port}. Empty or unset disables the webhook. */
  public static final String PORT = "WEIR_WEBHOOK_PORT";

  /** The environment variable for {@link #url}, for an operator that runs outside the cluster. */
  public static final String URL = "WEIR_WEBHOOK_URL";

  private static final String HOST_DEFAULT = "0.0.0.0";
  private static final int PORT_MAX = 65_535;

  /**
   * Reads the configuration from environment variables. Returns null if the webhook is disabled.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  static @Nullable WebhookConfig of(Map<String, String> environment) {
    String port = environment.getOrDefault(PORT, "").strip();
    if (port.isEmpty()) {
      return null;
    }
    String url = environment.getOrDefault(URL, "").strip();
    return new WebhookConfig(
        environment.getOrDefault(HOST, HOST_DEFAULT), port(port), url.isEmpty() ? null : url(url));
  }

  private static int port(String text) {
    try {
      int port = Integer.parseInt(text);
      if (port >= 1 && port <= PORT_MAX) {
        return port;
      }
    } catch (NumberFormatException e) {
      // The exception below reports both non-numeric and out-of-range values.
    }
    throw new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        PORT + " has an invalid value \"" + text + "\"",
        "specify a port from 1 to " + PORT_MAX + ", for example " + PORT_DEFAULT);
  }

  private static URI url(String text) {
    try {
      URI url = new URI(text);
      if ("https".equals(url.getScheme()) && url.getHost() != null) {
        return url;
      }
    } catch (URISyntaxException e) {
      // The exception below reports the invalid URL.
    }
    throw new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        URL + " has an invalid value \"" + text + "\"",
        "specify an https URL, for example https://192.0.2.7:" + PORT_DEFAULT);
  }
}
