package dev.weir.cli;

import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.ProcessRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that select the server for a command: the local server on a data directory, or a
 * remote server by URL.
 */
final class ServerOptions extends DataDirectoryOption {
  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Connect to the Weir server at this URL instead of the local server. The "
              + "token is read from WEIR_TOKEN.")
  @Nullable String url;

  /**
   * Returns a client for the selected server. Fails with UNAVAILABLE if no server runs on the data
   * directory.
   */
  RestClient client() {
    String tunnel = KubectlPlugin.url();
    if (tunnel != null) {
      return RestClient.forCommand(
          tunnel, environmentToken(), "Check whether the Warehouse is ready: ./weir status");
    }
    if (url != null) {
      if (!url.matches("https?://[^/\\s]+\\S*")) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "'" + url + "' is not a valid server URL.",
            "Use an HTTP or HTTPS URL, for example: --url http://127.0.0.1:7400");
      }
      return RestClient.forCommand(
          url.replaceAll("/+$", ""), environmentToken(), "Check the address after --url.");
    }
    return RestClient.forCommand(process().url(), token());
  }

  private static String environmentToken() {
    String token = System.getenv("WEIR_TOKEN");
    if (token == null || token.isBlank()) {
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "--url requires a token.",
          "Set WEIR_TOKEN to an API token for the Weir server that you connect to.");
    }
    return token.strip();
  }

  ProcessRecord process() {
    return ProcessRecord.read(folder())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAVAILABLE,
                    "Weir is not running on the data directory " + folder().root() + ".",
                    "Start Weir with ./weir up, or specify another data directory with --data."));
  }

  String token() {
    return folder()
        .adminToken()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAUTHENTICATED,
                    "The data directory " + folder().root() + " has no admin token yet.",
                    "Run ./weir up once to create the admin token."));
  }
}
