package dev.weir.apply.status;

import dev.weir.crds.condition.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an apply step that did not fail.
 *
 * @param facts the kind-specific status, without conditions; null if there is no new information
 * @param ready whether the warehouse matches the spec; null if not yet known
 * @param reason the reason of the Ready condition
 * @param message the message of the Ready condition
 * @param health null for kinds that cannot be degraded
 */
public record ApplyOutcome<T>(
    @Nullable T facts,
    @Nullable Boolean ready,
    Reason reason,
    String message,
    @Nullable Health health) {
  public ApplyOutcome(@Nullable T facts, @Nullable Boolean ready, Reason reason, String message) {
    this(facts, ready, reason, message, null);
  }

  public ApplyOutcome<T> with(Health found) {
    return new ApplyOutcome<>(facts, ready, reason, message, found);
  }

  public static <T> ApplyOutcome<T> asSpecified(@Nullable T facts, String message) {
    return new ApplyOutcome<>(facts, true, Reason.AS_SPECIFIED, message);
  }

  /** Formats a number with a noun that has a regular plural. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
