package dev.weir.cli.option;

import dev.weir.cli.output.KubectlPlugin;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.ProcessRecord;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that select the server for a command: the local server on a data directory, or a
 * remote server by URL.
 */
public final class ServerOptions extends DataDirectoryOption {
  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Connect to the Weir server at this URL instead of the local server. The "
              + "token is read from WEIR_TOKEN, or else is the one that login stored.")
  public @Nullable String url;

  /**
   * Returns a client for the selected server. Fails with UNAVAILABLE if no server runs on the data
   * directory.
   */
  public RestClient client() {
    return client(this::userToken);
  }

  /** Like {@link #client()}, with the given token; an empty token for an anonymous client. */
  public RestClient client(Supplier<String> token) {
    String tunnel = KubectlPlugin.url();
    if (tunnel != null) {
      return RestClient.forCommand(
          tunnel, token.get(), "Check whether the Warehouse is ready: ./weir status");
    }
    if (url != null) {
      return RestClient.forCommand(baseUrl(url), token.get(), "Check the address after --url.");
    }
    return RestClient.forCommand(process().url(), token.get());
  }

  private static String baseUrl(String url) {
    if (!url.matches("https?://[^/\\s]+\\S*")) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + url + "' is not a valid server URL.",
          "Use an HTTP or HTTPS URL, for example: --url http://127.0.0.1:7400");
    }
    return url.replaceAll("/+$", "");
  }

  private String userToken() {
    return environmentToken()
        .or(this::loginToken)
        .or(() -> isRemote() ? Optional.empty() : Optional.of(token()))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAUTHENTICATED,
                    "--url requires a token.",
                    "Set WEIR_TOKEN to an API token for the Weir server that you connect to, or"
                        + " sign in with ./weir login"));
  }

  private boolean isRemote() {
    return url != null || KubectlPlugin.url() != null;
  }

  /** Returns WEIR_TOKEN, which applies only to a remote server. */
  public Optional<String> environmentToken() {
    return Optional.ofNullable(System.getenv("WEIR_TOKEN"))
        .filter(token -> isRemote() && !token.isBlank())
        .map(String::strip);
  }

  /** Returns the token that {@code weir login} stored for the selected server. */
  public Optional<String> loginToken() {
    return StoredLogin.read(loginFile()).map(StoredLogin::requireToken);
  }

  public Path loginFile() {
    String plugin = KubectlPlugin.loginFile();
    if (plugin != null) {
      return Path.of(plugin);
    }
    return StoredLogin.fileOf(
        url != null ? baseUrl(url) : folder().root().toAbsolutePath().normalize().toString());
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

  public String token() {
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
