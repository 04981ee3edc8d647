package dev.weir.e2e.standalone.simulation;

import java.util.Arrays;
import java.util.List;

/** A history that ended in a violation, with the requests that it sent. */
record Failure(long seed, List<Step> steps, List<String> log, RuntimeException cause) {
  String rule() {
    return Violation.ruleOf(cause);
  }

  String summary() {
    String reason =
        cause instanceof Violation
            ? cause.getMessage()
            : cause + " at " + Arrays.toString(cause.getStackTrace());
    return "Seed %d fails after %d steps: %s".formatted(seed, steps.size(), reason);
  }

  String describe() {
    return "%s%n%s%nRepeat with -Dweir.simulation.seed=%d -Dweir.simulation.count=1 and the same steps and without properties"
        .formatted(summary(), String.join("\n", log), seed);
  }
}
