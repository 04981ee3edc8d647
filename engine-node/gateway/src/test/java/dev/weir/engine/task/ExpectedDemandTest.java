package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExpectedDemandTest {
  private static final Duration STARTUP = Duration.ofSeconds(10);

  private final AtomicLong nanos = new AtomicLong();
  private final ExpectedDemand expected = new ExpectedDemand(nanos::get);

  private Optional<Long> idleSecondsAt(long second) {
    nanos.set(Duration.ofSeconds(second).toNanos());
    return expected.idle().map(Duration::toSeconds);
  }

  @Test
  void shouldHoldDemandFromOneStartupBeforeEachQueryUntilItIsOverdue() {
    expected.add(Duration.ofSeconds(90), STARTUP);
    expected.add(Duration.ofSeconds(30), STARTUP);

    assertThat(idleSecondsAt(19)).isEmpty();
    assertThat(idleSecondsAt(20)).contains(0L);
    assertThat(idleSecondsAt(40)).contains(0L);
    assertThat(idleSecondsAt(45)).contains(5L);
    assertThat(idleSecondsAt(80)).contains(0L);
    assertThat(idleSecondsAt(700)).contains(600L);
  }

  @Test
  void shouldIgnoreADistantQuery() {
    expected.add(Duration.ofHours(1), STARTUP);

    assertThat(idleSecondsAt(3_600)).isEmpty();
  }
}
