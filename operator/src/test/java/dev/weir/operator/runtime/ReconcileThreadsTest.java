package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ReconcileThreadsTest {
  private final List<String> ended = new CopyOnWriteArrayList<>();

  @Test
  void shouldFinishRunningReconcilesAndDiscardQueuedOnes() throws Exception {
    // Given one running and one queued reconcile
    ReconcileThreads threads = new ReconcileThreads(1);
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    threads
        .executor()
        .execute(
            () -> {
              begun.countDown();
              try {
                go.await();
                ended.add("first");
              } catch (InterruptedException e) {
                ended.add("interrupted");
              }
            });
    threads.executor().execute(() -> ended.add("second"));
    begun.await();

    // When
    Thread ending = Thread.startVirtualThread(() -> threads.shutdown(Duration.ofMinutes(1)));
    while (!threads.executor().isShutdown()) {
      Thread.onSpinWait();
    }
    go.countDown();
    ending.join();
    threads.executor().execute(() -> ended.add("late"));

    // Then
    assertThat(threads.executor().isTerminated()).isTrue();
    assertThat(ended).containsExactly("first");
  }
}
