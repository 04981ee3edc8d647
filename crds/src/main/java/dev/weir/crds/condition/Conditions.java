package dev.weir.crds.condition;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the conditions of one reconciliation and merges them with the stored conditions. A
 * condition whose status is unchanged keeps its transition time. Of two conditions of the same
 * type, the one with the newer observed generation is retained. {@code Stalled} is derived from
 * {@code Ready} and must not be set. Create one instance per reconciliation; not thread-safe.
 */
public final class Conditions {
  /**
   * The reasons of {@code Ready=False} that only a user resolves. A missing table, Secret or quota
   * is not among them, because it may be part of the same commit.
   */
  private static final Set<String> PERMANENT =
      Set.of(
          Reason.INVALID_SPEC.text(),
          Reason.QUERY_INVALID.text(),
          Reason.NOT_YET_SUPPORTED.text(),
          Reason.INCOMPATIBLE_CHANGE.text(),
          Reason.STREAM_FAILED.text());

  private final List<Condition> before;
  private final @Nullable Long generation;
  private final Instant now;
  private final Map<String, Condition> observed = new LinkedHashMap<>();
  private boolean permanent;
  private Duration stallDelay = Duration.ZERO;

  /**
   * Starts from the stored conditions.
   *
   * @param before the conditions of the stored status
   * @param generation the generation being reconciled; null if no API server assigns generations
   * @param now the transition time for changed conditions
   */
  public Conditions(List<Condition> before, @Nullable Long generation, Instant now) {
    this.before = List.copyOf(before);
    this.generation = generation;
    this.now = now.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns whether {@code conditions} contains the given type with status {@code True}. */
  public static boolean isTrue(List<Condition> conditions, ConditionType type) {
    return conditions.stream()
        .anyMatch(
            condition ->
                condition.type().equals(type.text()) && condition.status().equals(Condition.TRUE));
  }

  /** Sets a condition to {@code True}. */
  public Conditions setTrue(ConditionType type, Reason reason, String message) {
    return put(type, Condition.TRUE, reason, message);
  }

  /** Sets a condition to {@code False}. */
  public Conditions setFalse(ConditionType type, Reason reason, String message) {
    return put(type, Condition.FALSE, reason, message);
  }

  /** Sets a condition to {@code Unknown}. */
  public Conditions setUnknown(ConditionType type, Reason reason, String message) {
    return put(type, Condition.UNKNOWN, reason, message);
  }

  /**
   * Sets a condition to {@code True}, unless a condition of this type is already stored for the
   * current generation. This preserves the result of an earlier check while the check cannot be
   * repeated.
   */
  public Conditions setTrueUnlessKnown(ConditionType type, Reason reason, String message) {
    boolean known =
        generation != null
            && before.stream()
                .anyMatch(old -> old.type().equals(type.text()) && !isOlder(old, generation));
    return known ? this : setTrue(type, reason, message);
  }

  /**
   * Declares that no retry fixes this reconciliation's {@code Ready=False}, whatever its reason.
   */
  public Conditions markPermanent() {
    permanent = true;
    return this;
  }

  /**
   * Withholds {@code Stalled} until {@code Ready} has been false for {@code delay}, for a failure
   * that another resource of the same commit may still resolve. The caller must retry.
   */
  public Conditions delayStall(Duration delay) {
    stallDelay = delay;
    return this;
  }

  private boolean isStalled(Condition ready) {
    return ready.status().equals(Condition.FALSE)
        && (permanent || PERMANENT.contains(ready.reason()))
        && (stallDelay.isZero()
            || !Instant.parse(ready.lastTransitionTime()).plus(stallDelay).isAfter(now));
  }

  private Conditions put(ConditionType type, String status, Reason reason, String message) {
    observed.put(type.text(), condition(type, status, reason.text(), message));
    return this;
  }

  private Condition condition(ConditionType type, String status, String reason, String message) {
    String since =
        before.stream()
            .filter(old -> old.type().equals(type.text()) && old.status().equals(status))
            .map(Condition::lastTransitionTime)
            .findFirst()
            .orElse(now.toString());
    return new Condition(type.text(), status, reason, message, since, generation);
  }

  /**
   * Returns the conditions that were set on this instance, plus the remaining stored conditions
   * that do not describe an older generation. They are in the order of {@link ConditionType}.
   */
  public List<Condition> toList() {
    Condition ready = observed.get(ConditionType.READY.text());
    boolean stalled = ready != null && isStalled(ready);
    if (stalled) {
      observed.put(
          ConditionType.STALLED.text(),
          condition(ConditionType.STALLED, Condition.TRUE, ready.reason(), ready.message()));
    }
    Map<String, Condition> merged = new LinkedHashMap<>();
    Arrays.stream(ConditionType.values()).forEach(type -> pick(type.text(), merged));
    before.forEach(old -> pick(old.type(), merged));
    if (ready != null && !stalled) {
      merged.remove(ConditionType.STALLED.text());
    }
    return new ArrayList<>(merged.values());
  }

  private void pick(String type, Map<String, Condition> merged) {
    Condition fresh = observed.get(type);
    before.stream()
        .filter(old -> old.type().equals(type))
        .filter(old -> fresh == null ? !isOlder(old, generation) : isNewer(old, generation))
        .findFirst()
        .ifPresent(old -> merged.put(type, old));
    if (fresh != null) {
      merged.putIfAbsent(type, fresh);
    }
  }

  private static boolean isOlder(Condition old, @Nullable Long generation) {
    Long seen = old.observedGeneration();
    return generation != null && (seen == null || seen < generation);
  }

  private static boolean isNewer(Condition old, @Nullable Long generation) {
    Long seen = old.observedGeneration();
    return generation != null && seen != null && seen > generation;
  }
}
