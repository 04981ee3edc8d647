package dev.weir.operator.admission;

import dev.weir.apply.status.ApplyResult;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The webhook's decision on a resource. Immutable.
 *
 * @param outcome whether the request is admitted
 * @param message the message for the user; may be empty
 * @param warnings the warnings about unimplemented fields, rounded thresholds and broken content,
 *     each shown on its own line
 */
public record Verdict(Outcome outcome, String message, List<String> warnings) {
  /** Admits the resource without a message. */
  public static final Verdict ALLOWED = new Verdict(Outcome.ALLOWED, "");

  /** The condition reasons that mean a spec could not be validated. */
  private static final Set<String> INCONCLUSIVE_REASONS =
      Stream.of(
              Reason.REFERENCE_NOT_FOUND,
              Reason.REFERENCE_NOT_READY,
              Reason.NOT_ALLOWED,
              Reason.UNAVAILABLE,
              Reason.CONFLICT,
              Reason.PERMISSION_DENIED,
              Reason.APPLY_FAILED)
          .map(Reason::text)
          .collect(Collectors.toUnmodifiableSet());

  /** The outcome of an admission request. */
  public enum Outcome {
    /** Validated and admitted. A message is returned as a warning. */
    ALLOWED,
    /** Admitted without validation. The message explains why. */
    UNCHECKED,
    /** Denied. */
    REFUSED
  }

  public Verdict {
    warnings = List.copyOf(warnings);
  }

  /** Creates a verdict without warnings. */
  public Verdict(Outcome outcome, String message) {
    this(outcome, message, List.of());
  }

  /** Returns a copy with additional warnings. */
  Verdict withWarnings(List<String> more) {
    return new Verdict(outcome, message, Stream.concat(warnings.stream(), more.stream()).toList());
  }

  /** Denies the request with the message that the {@code Accepted} condition would have. */
  public static Verdict refused(String message) {
    return new Verdict(Outcome.REFUSED, message);
  }

  /** Admits the request without validation. */
  public static Verdict unchecked(String cause) {
    return new Verdict(
        Outcome.UNCHECKED,
        "not validated yet; the operator validates it during reconciliation: " + cause);
  }

  /** Derives the verdict from the result of a dry-run reconciliation. */
  public static Verdict of(ApplyResult applied) {
    Optional<Condition> accepted = failed(applied, ConditionType.ACCEPTED);
    if (accepted.isPresent()) {
      return refused(accepted.get().message());
    }
    return failed(applied, ConditionType.READY)
        .map(
            ready ->
                INCONCLUSIVE_REASONS.contains(ready.reason())
                    ? unchecked(ready.message())
                    : new Verdict(Outcome.ALLOWED, ready.message()))
        .orElse(ALLOWED);
  }

  private static Optional<Condition> failed(ApplyResult applied, ConditionType type) {
    return applied.status().conditions().stream()
        .filter(
            condition ->
                condition.type().equals(type.text()) && condition.status().equals(Condition.FALSE))
        .findFirst();
  }
}
