package dev.weir.worker.report;

import dev.weir.database.report.Subscriber;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The users who were skipped in a report run, grouped by reason. Not thread-safe. */
final class SkippedSubscribers {
  private static final int NAMES_SHOWN = 10;

  private final Map<String, List<String>> namesByReason = new LinkedHashMap<>();

  /** Adds a subscriber who cannot receive the report. An opt-out needs no attention. */
  void addIfUnreachable(Subscriber subscriber) {
    switch (subscriber.state()) {
      case REMOVED -> add(subscriber, "no longer a user");
      case INACTIVE -> add(subscriber, "disabled, or must sign in again");
      case NO_ACCESS -> add(subscriber, "the dashboard or notebook is not shared with them");
      case NO_ADDRESS -> add(subscriber, "no email address");
      case SUBSCRIBED, UNSUBSCRIBED -> {}
    }
  }

  void add(Subscriber subscriber, String reason) {
    namesByReason.computeIfAbsent(reason, unused -> new ArrayList<>()).add(subscriber.name());
  }

  /** Returns one sentence for each reason, or an empty string. */
  String describe() {
    return namesByReason.entrySet().stream()
        .map(group -> "Skipped " + names(group.getValue()) + ": " + group.getKey() + ".")
        .collect(Collectors.joining(" "));
  }

  private static String names(List<String> all) {
    return all.size() <= NAMES_SHOWN
        ? String.join(", ", all)
        : String.join(", ", all.subList(0, NAMES_SHOWN))
            + " and "
            + (all.size() - NAMES_SHOWN)
            + " more";
  }
}
