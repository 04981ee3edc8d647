package dev.weir.operator.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDelayTest {

  @ParameterizedTest
  @CsvSource({"PT10S, PT15S", "PT0S, PT5S", "-PT1H, PT5S", "PT9M, PT9M5S", "P30D,"})
  void shouldPollAfterTheExpectedEndOfTheRun(Duration untilRun, Duration delay) {
    Instant now = Instant.parse("2026-01-01T07:00:00Z");

    assertThat(RunDelay.after(now.plus(untilRun).toString(), now)).isEqualTo(delay);
  }

  @Test
  void shouldNotPollWithoutASchedule() {
    assertThat(RunDelay.after(null, Instant.EPOCH)).isNull();
  }
}
