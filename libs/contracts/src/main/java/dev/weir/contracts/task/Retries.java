package dev.weir.contracts.task;

import dev.failsafe.Execution;
import dev.failsafe.RetryPolicy;
import dev.failsafe.RetryPolicyBuilder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs attempts under a Failsafe {@link RetryPolicy}, and returns or throws the outcome of the last
 * attempt unchanged. Failsafe's own executor would wrap checked exceptions, and abandon the retries
 * of an interrupted thread even if they have no delay. Policies cannot use the listeners {@code
 * onRetry} and {@code onRetryScheduled}, which only that executor calls.
 */
public final class Retries {
  private Retries() {}

  /** One attempt. */
  @FunctionalInterface
  public interface Attempt<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  /** One attempt that an interrupt can end. */
  @FunctionalInterface
  public interface InterruptibleAttempt<T extends @Nullable Object, E extends Exception> {
    T run() throws E, InterruptedException;
  }

  /** Returns a policy that retries an exception type without delay. */
  public static RetryPolicy<Object> on(Class<? extends Exception> type, int attemptsMax) {
    return when(type, failure -> true).withMaxAttempts(attemptsMax).build();
  }

  /** Returns a policy that retries an error code without delay. */
  public static RetryPolicy<Object> on(ErrorCode code, int attemptsMax) {
    return when(WeirException.class, e -> e.code() == code).withMaxAttempts(attemptsMax).build();
  }

  /** Begins a policy that retries matching exceptions, without limit or delay. */
  public static <E extends Exception> RetryPolicyBuilder<Object> when(
      Class<E> type, Predicate<E> retryable) {
    return RetryPolicy.builder()
        .handleIf(failure -> type.isInstance(failure) && retryable.test(type.cast(failure)))
        .withMaxAttempts(-1);
  }

  /**
   * Begins a policy that retries a false or empty result and no exception, without limit or delay.
   */
  public static RetryPolicyBuilder<Object> whileFalseOrEmpty() {
    return RetryPolicy.builder()
        .handleIf(
            (result, failure) -> Boolean.FALSE.equals(result) || Optional.empty().equals(result))
        .withMaxAttempts(-1);
  }

  /** Like {@link #get}, for an attempt without a result. */
  public static <E extends Exception> void run(RetryPolicy<Object> policy, Action<E> attempt)
      throws E {
    get(
        policy,
        () -> {
          attempt.run();
          return true;
        });
  }

  /** Runs the attempts. An interrupt does not end them, and stays set. */
  public static <T extends @Nullable Object, E extends Exception> T get(
      RetryPolicy<Object> policy, Attempt<T, E> attempt) throws E {
    return Retries.<T, E, E>execute(policy, attempt::run, Retries::pause);
  }

  /** Runs the attempts until the thread is interrupted. */
  public static <T extends @Nullable Object, E extends Exception> T getInterruptibly(
      RetryPolicy<Object> policy, InterruptibleAttempt<T, E> attempt)
      throws E, InterruptedException {
    return Retries.<T, E, InterruptedException>execute(policy, attempt::run, Thread::sleep);
  }

  private interface Call<T extends @Nullable Object, E extends Exception, I extends Exception> {
    T run() throws E, I;
  }

  private interface Sleeper<I extends Exception> {
    void sleep(Duration delay) throws I;
  }

  private static <T extends @Nullable Object, E extends Exception, I extends Exception> T execute(
      RetryPolicy<Object> policy, Call<T, E, I> attempt, Sleeper<I> sleeper) throws E, I {
    Execution<Object> execution = Execution.of(policy);
    while (true) {
      try {
        T result = attempt.run();
        execution.recordResult(result);
        if (execution.isComplete()) {
          return result;
        }
      } catch (Exception failure) {
        execution.recordException(failure);
        if (execution.isComplete()) {
          throw failure;
        }
      }
      sleeper.sleep(execution.getDelay());
    }
  }

  /** Clears the interrupt flag meanwhile, or an interrupted thread would retry without delay. */
  private static void pause(Duration delay) {
    boolean interrupted = Thread.interrupted();
    try {
      Thread.sleep(delay);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
