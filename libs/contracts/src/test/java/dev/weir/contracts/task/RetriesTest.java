package dev.weir.contracts.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.failsafe.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetriesTest {
  private static final RetryPolicy<Object> THREE_RESULTS =
      Retries.whileFalseOrEmpty().withMaxAttempts(3).build();

  private final IOException failure = new IOException("reset");
  private int attempts;

  private boolean fail() throws IOException {
    attempts++;
    throw failure;
  }

  @Test
  void shouldThrowLastCheckedExceptionUnwrapped() {
    assertThatThrownBy(() -> Retries.run(Retries.on(IOException.class, 4), this::fail))
        .isSameAs(failure);
    assertThat(attempts).isEqualTo(4);
  }

  @Test
  void shouldNotRetryOtherExceptions() {
    for (RetryPolicy<Object> policy :
        List.of(
            THREE_RESULTS,
            Retries.on(IllegalStateException.class, 3),
            Retries.when(IOException.class, e -> false).build())) {
      attempts = 0;
      assertThatThrownBy(() -> Retries.get(policy, this::fail)).isSameAs(failure);
      assertThat(attempts).isOne();
    }
  }

  @Test
  void shouldReturnLastResult() {
    Optional<Integer> result =
        Retries.get(THREE_RESULTS, () -> Optional.of(++attempts).filter(n -> n > 3));

    assertThat(result).isEmpty();
    assertThat(attempts).isEqualTo(3);
  }

  @Test
  void shouldEvaluateConditionAndDelayOncePerAttempt() {
    List<Object> calls = new ArrayList<>();
    RetryPolicy<Object> policy =
        Retries.when(IOException.class, calls::add)
            .withMaxAttempts(2)
            .withDelayFn(
                execution -> {
                  calls.add(execution.getAttemptCount());
                  calls.add(execution.getLastException().getMessage());
                  return Duration.ZERO;
                })
            .build();

    assertThatThrownBy(() -> Retries.get(policy, this::fail)).isSameAs(failure);
    assertThat(calls).containsExactly(failure, 1, "reset", failure, 2, "reset");
  }

  @Test
  void shouldEndAtMaximumDuration() {
    RetryPolicy<Object> policy =
        Retries.when(IOException.class, e -> true)
            .withDelay(Duration.ofMillis(1))
            .withMaxDuration(Duration.ofMillis(20))
            .build();

    assertThatThrownBy(() -> Retries.get(policy, this::fail)).isSameAs(failure);
  }

  @Test
  void shouldContinueAndRetainInterrupt() {
    Thread.currentThread().interrupt();
    boolean succeeded = Retries.get(THREE_RESULTS, () -> ++attempts == 2);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(succeeded).isTrue();
  }

  @Test
  void shouldEndInterruptibleRetries() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> Retries.getInterruptibly(THREE_RESULTS, () -> ++attempts == 2))
        .isInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
    assertThat(attempts).isOne();
  }
}
