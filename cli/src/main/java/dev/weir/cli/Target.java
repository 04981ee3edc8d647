package dev.weir.cli;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.ProcessRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which Weir a command talks to: the process on a data folder, or any other by its address. */
final class Target extends Place {
  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "Talk to the Weir at this address instead; the token is read from WEIR_TOKEN.")
  @Nullable String url;

  /** A client for it. Fails with UNAVAILABLE when nothing runs there. */
  ApiClient client() {
    String tunnel = KubectlPlugin.url();
    if (tunnel != null) {
      return new ApiClient(
          tunnel, environmentToken(), "See whether the Warehouse is ready: ./weir status");
    }
    if (url != null) {
      if (!url.matches("https?://[^/\\s]+\\S*")) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "'" + url + "' is not the address of a Weir.",
            "Write it like --url http://127.0.0.1:7400");
      }
      return new ApiClient(
          url.replaceAll("/+$", ""), environmentToken(), "Check the address after --url.");
    }
    return new ApiClient(process().url(), token());
  }

  private static String environmentToken() {
    String token = System.getenv("WEIR_TOKEN");
    if (token == null || token.isBlank()) {
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "--url needs a token.",
          "Set the variable WEIR_TOKEN to a token of the Weir at that address.");
    }
    return token.strip();
  }

  ProcessRecord process() {
    return ProcessRecord.read(folder())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAVAILABLE,
                    "No Weir runs on the data folder " + folder().root() + ".",
                    "Start it with ./weir up, or name the right folder with --data."));
  }

  String token() {
    return folder()
        .adminToken()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAUTHENTICATED,
                    "The data folder " + folder().root() + " has no admin token yet.",
                    "The first ./weir up makes one."));
  }
}
