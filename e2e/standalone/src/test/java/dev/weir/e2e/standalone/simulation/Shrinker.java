package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Shortens a failing history by delta debugging: it removes ever smaller runs of steps. */
final class Shrinker {
  private Shrinker() {}

  /**
   * Returns the shortest history found that breaks the same rule. No replay starts once expired.
   */
  static Failure shrink(
      Failure failure, Function<List<Step>, Optional<Failure>> replay, BooleanSupplier expired) {
    Failure shortest = failure;
    for (int length = failure.steps().size() / 2; length > 0; length /= 2) {
      // The last step is retained, because it usually observes the violation.
      int end = shortest.steps().size() - 1;
      while (end > 0 && !expired.getAsBoolean()) {
        int start = Math.max(0, end - length);
        List<Step> candidate = new ArrayList<>(shortest.steps());
        candidate.subList(start, end).clear();
        shortest =
            replay
                .apply(candidate)
                .filter(found -> found.rule().equals(failure.rule()))
                .orElse(shortest);
        end = Math.min(start, shortest.steps().size() - 1);
      }
    }
    return shortest;
  }
}
