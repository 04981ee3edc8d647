package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.output.ProgressFormatter;
import dev.weir.cli.output.Terminal;
import dev.weir.client.RestClient;

/**
 * Waits for a query, shows its progress after a second, and cancels it when the command is
 * interrupted.
 */
final class QueryWaiter {
  private QueryWaiter() {}

  /** Waits for the query to finish and returns its final {@code QueryStatus}. */
  static JsonNode await(RestClient client, String id) {
    Thread canceller = new Thread(() -> client.delete("/api/v1/queries/" + id));
    Runtime.getRuntime().addShutdownHook(canceller);
    String path = "/api/v1/queries/" + id + "?wait=1";
    JsonNode status = client.get(path);
    while (!isFinal(status.path("state").asText())) {
      Terminal.progress(ProgressFormatter.describe(status));
      status = client.get(path);
    }
    Terminal.endProgress();
    removeShutdownHook(canceller);
    return status;
  }

  /** Removes a hook, unless the process is already running it. */
  static void removeShutdownHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The process ends when its hooks have run.
    }
  }

  private static boolean isFinal(String state) {
    return state.equals("SUCCEEDED") || state.equals("FAILED") || state.equals("CANCELLED");
  }
}
