package dev.weir.e2e.standalone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final Operation NOTHING = new Operation("nothing", 1, (world, choices) -> {});
  private static final List<Step> STEPS =
      LongStream.range(0, 100).mapToObj(seed -> new Step(NOTHING, seed, 0)).toList();

  @Test
  void shouldRetainOnlyTheStepsThatBreakTheSameRule() {
    List<Step> needed = List.of(STEPS.get(3), STEPS.get(58), STEPS.get(99));

    Failure shortest =
        Shrinker.shrink(
            failure(STEPS, "lost row"),
            steps -> Optional.of(failure(steps, steps.containsAll(needed) ? "lost row" : "leak")),
            () -> false);

    assertThat(shortest.steps()).isEqualTo(needed);
  }

  @Test
  void shouldStopWhenTheTimeHasExpired() {
    AtomicInteger replays = new AtomicInteger();

    Failure shortest =
        Shrinker.shrink(
            failure(STEPS, "leak"),
            steps -> Optional.of(failure(steps, "leak")),
            () -> replays.getAndIncrement() > 0);

    assertThat(shortest.steps()).hasSize(50);
  }

  private static Failure failure(List<Step> steps, String rule) {
    return new Failure(1, steps, List.of(), new Violation(rule, ""));
  }
}
