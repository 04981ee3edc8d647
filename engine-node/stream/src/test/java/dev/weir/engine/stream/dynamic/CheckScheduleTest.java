package dev.weir.engine.stream.dynamic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.meta.MetaChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckScheduleTest {
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final CheckSchedule schedule = new CheckSchedule();

  private static NextCheck reading(String source) {
    return new NextCheck(PAUSE, Set.of(MetaChanges.relation(source)), null);
  }

  private static MetaChanges commitTo(String source) {
    return new MetaChanges(false, Set.of(MetaChanges.relation(source)));
  }

  private void start(String... ids) {
    assertThat(schedule.replace(Set.of(ids))).isEmpty();
    assertThat(schedule.takeDue(0)).containsExactlyInAnyOrder(ids);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void shouldCheckIdleTablesInTurnAtARateThatIgnoresTheirNumber(int count) {
    schedule.replace(IntStream.range(0, count).mapToObj(i -> "t" + i).collect(Collectors.toSet()));
    schedule.takeDue(0).forEach(id -> schedule.finished(id, reading("source"), 0));

    List<String> checked = new ArrayList<>();
    long now = 0;
    for (int wakeup = 0; wakeup < count; wakeup++) {
      now += schedule.untilDue(now).toMillis();
      for (String id : schedule.takeDue(now)) {
        checked.add(id);
        schedule.finished(id, reading("source"), now);
      }
    }

    assertThat(checked).hasSize(count).doesNotHaveDuplicates();
    assertThat(now).isEqualTo(count * CheckSchedule.FALLBACK_INTERVAL.toMillis());
  }

  @Test
  void shouldCheckOnlyTheReadersOfAChangedSourceAfterTheirPause() {
    start("a", "b");
    schedule.finished("a", reading("Orders"), 0);
    schedule.finished("b", reading("other"), 0);

    schedule.changed(commitTo("orders"));

    assertThat(schedule.takeDue(249)).isEmpty();
    assertThat(schedule.takeDue(250)).containsExactly("a");
  }

  @Test
  void shouldNotLoseAChangeDuringACheck() {
    start("a", "b");
    schedule.changed(commitTo("orders"));
    assertThat(schedule.takeDue(1_000)).isEmpty();

    schedule.finished("a", reading("orders"), 1_000);
    schedule.finished("b", reading("other"), 1_000);
    assertThat(schedule.takeDue(1_250)).containsExactly("a");

    schedule.changed(commitTo("orders"));
    for (int i = 0; i < 3 * CheckSchedule.DEFERRED_MAX; i++) {
      schedule.changed(commitTo("unrelated"));
    }
    schedule.finished("a", reading("orders"), 2_000);
    assertThat(schedule.takeDue(2_250)).containsExactly("a");
  }

  @Test
  void shouldCheckAfterADelayAndAtOnceAfterAChangeOfTheDefinition() {
    start("a", "b");
    schedule.finished("a", new NextCheck(PAUSE, Set.of(), Duration.ofSeconds(5)), 0);
    schedule.finished("b", reading("other"), 0);

    schedule.changed(
        new MetaChanges(false, Set.of(MetaChanges.record(DynamicTableDefinition.KIND, "b"))));

    assertThat(schedule.takeDue(1)).containsExactly("b");
    assertThat(schedule.untilDue(0)).isEqualTo(Duration.ofSeconds(5));
    assertThat(schedule.replace(Set.of("a"))).containsExactly("b");
    assertThat(schedule.finished("b", NextCheck.after(PAUSE), 2)).isFalse();
    assertThat(schedule.takeDue(5_000)).containsExactly("a");
  }

  @Test
  void shouldCheckAllTablesAfterUnknownChanges() {
    start("a", "b");
    List.of("a", "b").forEach(id -> schedule.finished(id, reading(id), 0));

    schedule.changed(MetaChanges.UNKNOWN);

    assertThat(schedule.takeDue(250)).containsExactlyInAnyOrder("a", "b");
  }
}
