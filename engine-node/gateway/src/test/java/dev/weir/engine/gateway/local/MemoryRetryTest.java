package dev.weir.engine.gateway.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementRunner;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MemoryRetryTest {
  private final MemoryRetry retry = new MemoryRetry();
  private final List<String> events = new CopyOnWriteArrayList<>();

  @Test
  void shouldRepeatASmallQueryAfterTheOlderQueryThatFilledTheMemoryHasFailed() throws Exception {
    FutureTask<Void> small =
        new FutureTask<>(
            () -> {
              run(
                  watch -> {
                    events.add("small");
                    if (events.size() == 1) {
                      throw outOfMemory();
                    }
                  });
              return null;
            });

    assertThatThrownBy(
            () ->
                run(
                    watch -> {
                      if (events.isEmpty()) {
                        startAndAwaitRetryWait(small);
                      }
                      events.add("large");
                      throw outOfMemory();
                    }))
        .isInstanceOf(WeirException.class);

    small.get();
    // The second attempts take their turns in any order.
    assertThat(events).startsWith("small", "large").filteredOn("small"::equals).hasSize(2);
  }

  private void startAndAwaitRetryWait(Runnable query) {
    Thread thread = Thread.ofPlatform().start(query);
    while (thread.isAlive()
        && (events.isEmpty() || thread.getState() != Thread.State.TIMED_WAITING)) {
      Thread.yield();
    }
  }

  @Test
  void shouldAttemptAQueryThreeTimes() {
    // A stalled machine can make one second attempt too long to be repeated.
    assertThat(List.of(countAttempts(), countAttempts(), countAttempts()))
        .contains(3L)
        .isSubsetOf(2L, 3L);
  }

  private long countAttempts() {
    events.clear();
    assertThatThrownBy(
            () ->
                run(
                    watch -> {
                      events.add("small");
                      assertThatThrownBy(this::runLargeOnce).isInstanceOf(WeirException.class);
                      throw outOfMemory();
                    }))
        .hasMessageContaining("exceeds its memory");
    return events.stream().filter("small"::equals).count();
  }

  @Test
  void shouldRepeatAQueryWhoseMemoryAYoungerQueryUsed() throws Exception {
    run(
        watch -> {
          events.add("small");
          if (events.size() == 1) {
            assertThatThrownBy(this::runLargeOnce).isInstanceOf(WeirException.class);
            throw outOfMemory();
          }
        });

    assertThat(events).containsExactly("small", "large", "small");
  }

  /** Runs a query that has no second attempt, because it is cancelled while it waits for it. */
  private void runLargeOnce() throws IOException {
    run(
        watch -> {
          events.add("large");
          Thread.currentThread().interrupt();
          throw outOfMemory();
        });
  }

  private void run(MemoryRetry.Attempt attempt) throws IOException {
    retry.run(new TestingWatcher(new QueryCanceller(null)), new RestartableSink(null), attempt);
  }

  private static WeirException outOfMemory() {
    return new WeirException(ErrorCode.OUT_OF_MEMORY, "the statement exceeds its memory");
  }

  private record TestingWatcher(QueryCanceller canceller) implements StatementRunner.Watcher {
    @Override
    public void planned(PlanTotals totals, DoubleSupplier percent) {}

    @Override
    public void warn(Warning warning) {}

    @Override
    public void completed(RunTotals totals) {}
  }
}
