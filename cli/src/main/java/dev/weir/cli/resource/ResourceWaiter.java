package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.output.Terminal;
import dev.weir.client.RestClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Waits for applied resources to be reconciled and shows their progress on the terminal. */
public final class ResourceWaiter {
  private static final long POLL_MILLIS = 150;
  private static final String DEFAULT_NAMESPACE = "default";

  private ResourceWaiter() {}

  /**
   * Waits until every resource is ready or has failed, and prints each outcome once.
   *
   * @param applied selects resources by {@link #id}. Another resource is printed only if it fails,
   *     because the applied ones may be the cause.
   * @param failedBefore the failures of these resources are only warnings, unless they were applied
   * @return whether no other failure occurred
   */
  public static boolean untilSettled(
      RestClient client, Predicate<String> applied, Set<String> failedBefore)
      throws InterruptedException {
    Set<String> printed = new HashSet<>();
    while (true) {
      JsonNode items = list(client);
      boolean qualified =
          items.valueStream().map(item -> item.path("namespace")).distinct().count() > 1;
      List<JsonNode> pending = inPhase(items, "Pending");
      inPhase(items, "Ready").stream()
          .filter(item -> applied.test(id(item)))
          .forEach(item -> print(item, qualified, printed));
      if (pending.isEmpty()) {
        // Failures are reported only after the wait has ended, because a resource may fail
        // temporarily while its dependencies are pending.
        Terminal.endProgress();
        boolean succeeded = true;
        for (JsonNode item : inPhase(items, "Failed")) {
          if (applied.test(id(item)) || !failedBefore.contains(id(item))) {
            print(item, qualified, printed);
            succeeded = false;
          } else {
            System.err.printf(
                "Warning: %s had already failed: %s%n",
                label(item, qualified), item.path("message").asText());
          }
        }
        return succeeded;
      }
      JsonNode first = pending.getFirst();
      Terminal.progress(
          "  " + label(first, qualified) + ": " + first.path("message").asText("waiting"));
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Returns the {@link #id} of each failed resource. */
  static Set<String> listFailed(RestClient client) {
    return inPhase(list(client), "Failed").stream()
        .map(ResourceWaiter::id)
        .collect(Collectors.toSet());
  }

  private static JsonNode list(RestClient client) {
    return client.get("/api/v1/resources").path("items");
  }

  private static List<JsonNode> inPhase(JsonNode items, String phase) {
    List<JsonNode> found = new ArrayList<>();
    items.forEach(
        item -> {
          if (item.path("phase").asText().equals(phase)) {
            found.add(item);
          }
        });
    return found;
  }

  private static void print(JsonNode item, boolean qualified, Set<String> printed) {
    if (printed.add(id(item))) {
      Terminal.endProgress();
      String mark = item.path("phase").asText().equals("Ready") ? "✓" : "✗";
      System.out.printf(
          "  %s %s: %s%n", mark, label(item, qualified), item.path("message").asText());
    }
  }

  /** Returns a key that is unique across namespaces. */
  static String id(JsonNode item) {
    return label(item, true);
  }

  private static String label(JsonNode item, boolean qualified) {
    String name = item.path("kind").asText() + "/" + item.path("name").asText();
    String namespace = item.path("namespace").asText(DEFAULT_NAMESPACE);
    return qualified && !namespace.equals(DEFAULT_NAMESPACE) ? name + " in " + namespace : name;
  }
}
