package dev.weir.e2e.standalone.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A difference between the server and the model. */
final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final long PAUSE_MILLIS_MAX = 500;

  private final String rule;

  /**
   * @param rule the broken rule, without names or values; shrinking preserves it
   */
  Violation(String rule, Object evidence) {
    super(rule + ": " + evidence);
    this.rule = rule;
  }

  /** Returns the text by which two failures are recognized as the same. */
  static String ruleOf(RuntimeException failure) {
    return failure instanceof Violation violation ? violation.rule : failure.getClass().getName();
  }

  static void check(boolean holds, String rule, Object evidence) {
    if (!holds) {
      throw new Violation(rule, evidence);
    }
  }

  /** Compares rows in any order, counting duplicates. */
  static void checkRows(List<String> actual, List<String> expected, String rule) {
    List<String> missing = new ArrayList<>(expected);
    actual.forEach(missing::remove);
    List<String> unexpected = new ArrayList<>(actual);
    expected.forEach(unexpected::remove);
    check(
        missing.isEmpty() && unexpected.isEmpty(),
        rule,
        "missing " + missing + ", unexpected " + unexpected);
  }

  /** Repeats a request until its response satisfies the condition. */
  static Response await(Supplier<Response> request, Predicate<Response> condition, String rule) {
    Instant deadline = Instant.now().plus(TIMEOUT);
    for (long pause = 25; ; pause = Math.min(2 * pause, PAUSE_MILLIS_MAX)) {
      Response response = request.get();
      if (condition.test(response)) {
        return response;
      }
      check(Instant.now().isBefore(deadline), rule, response);
      LockSupport.parkNanos(Duration.ofMillis(pause).toNanos());
    }
  }
}
