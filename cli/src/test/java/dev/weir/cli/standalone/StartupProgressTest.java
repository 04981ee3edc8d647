package dev.weir.cli.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class StartupProgressTest {
  @Test
  void shouldWaitForAServerOnABusyMachineUntilTheLimit() {
    assertThat(giveUp(second -> second * 50)).startsWith("1801: ").contains("30 minutes");
  }

  @Test
  void shouldGiveUpTwoMinutesAfterTheLastProgress() {
    assertThat(giveUp(second -> Math.min(second, 300) * 1_000 + second * 10))
        .startsWith("421: ")
        .contains("not ready after 421 s", "no progress", "last 121 s");
  }

  @Test
  void shouldWaitTwoMinutesIfTheCpuTimeIsUnknown() {
    assertThat(giveUp(second -> 0)).startsWith("121: ");
  }

  /** Returns the second at which the wait ends, and the reason. */
  private static String giveUp(LongUnaryOperator cpuMillisAtSecond) {
    StartupProgress progress = new StartupProgress();
    for (long second = 0; second < 3_600; second++) {
      Optional<String> reason =
          progress.findReasonToGiveUp(
              Duration.ofSeconds(second), Duration.ofMillis(cpuMillisAtSecond.applyAsLong(second)));
      if (reason.isPresent()) {
        return second + ": " + reason.get();
      }
    }
    return "never";
  }
}
