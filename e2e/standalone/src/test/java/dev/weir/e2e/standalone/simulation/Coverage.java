package dev.weir.e2e.standalone.simulation;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Counts the runs of each operation, to show that the checks were not vacuous. Thread-safe. */
final class Coverage {
  private record Count(int runs, int conclusive, long nanos) {
    Count plus(Count other) {
      return new Count(runs + other.runs, conclusive + other.conclusive, nanos + other.nanos);
    }
  }

  private final Map<String, Count> counts = new TreeMap<>();

  synchronized void record(Operation operation, boolean conclusive, long nanos) {
    counts.merge(operation.name(), new Count(1, conclusive ? 1 : 0, nanos), Count::plus);
  }

  synchronized boolean covers(Operation operation) {
    Count count = counts.get(operation.name());
    return count != null && count.conclusive() > 0;
  }

  synchronized String describe() {
    String format = "%-28s %6s %10s %8s%n";
    StringBuilder table =
        new StringBuilder(format.formatted("operation", "runs", "conclusive", "seconds"));
    counts.forEach(
        (name, count) ->
            table.append(
                format.formatted(
                    name,
                    count.runs(),
                    count.conclusive(),
                    Duration.ofNanos(count.nanos()).toSeconds())));
    return table.toString();
  }
}
