package dev.weir.contracts.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OnDemandTaskTest {
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofDays(1);

  private boolean busy;
  private int runs;

  @Test
  void shouldUseTheShortIntervalOnlyAroundDemandAndWork() {
    try (OnDemandTask task = new OnDemandTask("on-demand", SHORT, LONG, this::work)) {
      assertThat(task.run()).isEqualTo(LONG);

      task.demand();
      assertThat(task.run()).isEqualTo(SHORT);
      assertThat(runs).as("a wake-up only starts the interval").isEqualTo(1);

      busy = true;
      for (int i = 0; i < 100; i++) {
        assertThat(task.run()).isEqualTo(SHORT);
      }
      busy = false;
      for (int i = 0; i < OnDemandTask.LINGER.toSeconds(); i++) {
        assertThat(task.run()).isEqualTo(SHORT);
      }
      assertThat(task.run()).isEqualTo(LONG);
    }
  }

  @Test
  void shouldEndTheLongIntervalOnDemand() throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(1);
    try (OnDemandTask task =
        new OnDemandTask(
            "on-demand",
            Duration.ofMillis(1),
            LONG,
            () -> {
              ran.countDown();
              return false;
            })) {
      task.start().demand();

      ran.await();
    }
    assertThat(ran.getCount()).isZero();
  }

  private boolean work() {
    runs++;
    return busy;
  }
}
