package dev.weir.crds.condition;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConditionsTest {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00.123Z");
  private static final Instant T1 = Instant.parse("2026-01-01T00:01:00Z");

  @Test
  void shouldKeepTheTransitionTimeWhileTheStatusIsUnchanged() {
    // Given
    List<Condition> before =
        new Conditions(List.of(), 1L, T0)
            .setFalse(ConditionType.READY, Reason.LOADING, "1 file")
            .toList();

    // When
    List<Condition> same =
        new Conditions(before, 2L, T1)
            .setFalse(ConditionType.READY, Reason.LOAD_FAILED, "no file")
            .toList();
    List<Condition> changed =
        new Conditions(same, 2L, T1)
            .setTrue(ConditionType.READY, Reason.AS_SPECIFIED, "done")
            .toList();

    // Then
    assertThat(before.getFirst().lastTransitionTime()).isEqualTo("2026-01-01T00:00:00Z");
    assertThat(same)
        .containsExactly(
            new Condition("Ready", "False", "LoadFailed", "no file", "2026-01-01T00:00:00Z", 2L));
    assertThat(changed.getFirst().lastTransitionTime()).isEqualTo("2026-01-01T00:01:00Z");
  }

  @Test
  void shouldPreferTheNewerGenerationAndDropOutdatedConditions() {
    // Given
    List<Condition> newer =
        new Conditions(List.of(), 5L, T0)
            .setTrue(ConditionType.READY, Reason.AS_SPECIFIED, "new")
            .setFalse(ConditionType.DEGRADED, Reason.REPLICAS_MISSING, "x")
            .toList();

    // When
    List<Condition> late =
        new Conditions(newer, 4L, T1)
            .setFalse(ConditionType.READY, Reason.CONFLICT, "old")
            .toList();
    List<Condition> next =
        new Conditions(newer, 6L, T1)
            .setTrue(ConditionType.READY, Reason.AS_SPECIFIED, "y")
            .toList();

    // Then
    assertThat(late).extracting(Condition::message).containsExactly("new", "x");
    assertThat(next).extracting(Condition::type).containsExactly("Ready");
  }

  @Test
  void shouldListConditionsInAFixedOrder() {
    List<Condition> list =
        new Conditions(List.of(), null, T0)
            .setTrue(ConditionType.RESOLVED_REFS, Reason.RESOLVED, "")
            .setUnknown(ConditionType.ACCEPTED, Reason.PROGRESSING, "")
            .setTrue(ConditionType.READY, Reason.AS_SPECIFIED, "")
            .toList();
    assertThat(list)
        .extracting(Condition::type)
        .containsExactly("Ready", "Accepted", "ResolvedRefs");
  }

  @Test
  void shouldWriteReasonsAsCamelCase() {
    assertThat(Arrays.stream(Reason.values()).map(Reason::text))
        .allMatch(text -> text.matches("([A-Z][a-z]+)+"))
        .doesNotHaveDuplicates();
  }

  private static Conditions notReady(List<Condition> before, Reason reason, long second) {
    return new Conditions(before, 1L, Instant.ofEpochSecond(second))
        .setFalse(ConditionType.READY, reason, "why");
  }

  private static boolean isStalled(Conditions conditions) {
    return Conditions.isTrue(conditions.toList(), ConditionType.STALLED);
  }

  @Test
  void shouldStallOnlyWhereRetryingCannotHelp() {
    assertThat(Reason.values())
        .filteredOn(reason -> isStalled(notReady(List.of(), reason, 0)))
        .containsExactlyInAnyOrder(
            Reason.INVALID_SPEC,
            Reason.QUERY_INVALID,
            Reason.NOT_YET_SUPPORTED,
            Reason.INCOMPATIBLE_CHANGE,
            Reason.STREAM_FAILED);
    assertThat(isStalled(notReady(List.of(), Reason.LOAD_FAILED, 0).markPermanent())).isTrue();
  }

  @Test
  void shouldRetainStalledUnchangedUntilReadyChanges() {
    List<Condition> stalled = notReady(List.of(), Reason.INVALID_SPEC, 0).toList();

    assertThat(notReady(stalled, Reason.INVALID_SPEC, 60).toList()).isEqualTo(stalled);
    assertThat(new Conditions(stalled, 1L, Instant.EPOCH).toList()).isEqualTo(stalled);
    assertThat(notReady(stalled, Reason.TABLE_NOT_FOUND, 60).toList())
        .extracting(Condition::type)
        .containsExactly("Ready");
  }

  @Test
  void shouldDelayAStall() {
    Duration delay = Duration.ofSeconds(10);
    List<Condition> first = notReady(List.of(), Reason.INVALID_SPEC, 0).delayStall(delay).toList();

    assertThat(isStalled(notReady(first, Reason.INVALID_SPEC, 9).delayStall(delay))).isFalse();
    assertThat(isStalled(notReady(first, Reason.INVALID_SPEC, 10).delayStall(delay))).isTrue();
  }
}
