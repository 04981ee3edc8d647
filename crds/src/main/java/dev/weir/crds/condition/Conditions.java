package dev.weir.crds.condition;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the conditions of one reconciliation and merges them with the stored conditions. A
 * condition whose status is unchanged keeps its transition time. Of two conditions of the same
 * type, the one with the newer observed generation is retained. Create one instance per
 * reconciliation; not thread-safe.
 */
public final class Conditions {
  private final List<Condition> before;
  private final @Nullable Long generation;
  private final Instant now;
  private final Map<String, Condition> observed = new LinkedHashMap<>();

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

  private Conditions put(ConditionType type, String status, Reason reason, String message) {
    String since =
        before.stream()
            .filter(old -> old.type().equals(type.text()) && old.status().equals(status))
            .map(Condition::lastTransitionTime)
            .findFirst()
            .orElse(now.toString());
    observed.put(
        type.text(), new Condition(type.text(), status, reason.text(), message, since, generation));
    return this;
  }

  /**
   * Returns the conditions that were set on this instance, plus the remaining stored conditions
   * that do not describe an older generation. They are in the order of {@link ConditionType}.
   */
  public List<Condition> toList() {
    Map<String, Condition> merged = new LinkedHashMap<>();
    Arrays.stream(ConditionType.values()).forEach(type -> pick(type.text(), merged));
    before.forEach(old -> pick(old.type(), merged));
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
