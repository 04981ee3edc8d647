package dev.weir.operator.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDelayTest {

  @ParameterizedTest
  @CsvSource({"PT10S, PT15S", "PT0S, PT5S", "-PT1H, PT5S", "PT28S, PT30S", "P30D, PT30S"})
  void shouldPollAfterTheExpectedEndOfTheRun(Duration untilRun, Duration delay) {
    Instant now = Instant.parse("2026-01-01T07:00:00Z");

    assertThat(RunDelay.after(now.plus(untilRun).toString(), now)).isEqualTo(delay);
  }

  @Test
  void shouldPollWithoutASchedule() {
    assertThat(RunDelay.after(null, Instant.EPOCH)).isEqualTo(Duration.ofSeconds(30));
  }
}
