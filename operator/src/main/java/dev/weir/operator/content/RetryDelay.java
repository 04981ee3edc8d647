package dev.weir.operator.content;

import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.ConditionType;
import java.time.Duration;
import java.time.Instant;

/**
 * Computes a retry delay that grows with the time a resource has not been ready. It is derived from
 * the status alone, so an operator restart does not reset the backoff.
 */
final class RetryDelay {
  private static final Duration MIN = Duration.ofSeconds(2);
  private static final Duration MAX = Duration.ofMinutes(1);

  private RetryDelay() {}

  static Duration after(WeirStatus status, Instant now) {
    Duration age =
        status.conditions().stream()
            .filter(condition -> condition.type().equals(ConditionType.READY.text()))
            .map(condition -> Duration.between(Instant.parse(condition.lastTransitionTime()), now))
            .findFirst()
            .orElse(Duration.ZERO);
    Duration half = age.dividedBy(2);
    if (half.compareTo(MIN) < 0) {
      return MIN;
    }
    return half.compareTo(MAX) > 0 ? MAX : half;
  }
}
