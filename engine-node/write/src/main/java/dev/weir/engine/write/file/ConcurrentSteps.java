package dev.weir.engine.write.file;

import dev.weir.engine.write.table.WriteStep;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs independent steps of a write at the same time. Stateless. */
final class ConcurrentSteps {
  private ConcurrentSteps() {}

  /**
   * Runs the steps. After a failure or an interrupt, it stops the other steps and waits for them.
   *
   * @param completed receives the result of each step that succeeded, also after a failure, so that
   *     its files can be deleted; called on this thread
   */
  static <T> void run(List<WriteStep<T>> steps, int threadsMax, Consumer<T> completed)
      throws InterruptedException {
    if (threadsMax == 1 || steps.size() < 2) {
      for (WriteStep<T> step : steps) {
        completed.accept(step.run());
      }
      return;
    }
    List<Future<T>> results = new ArrayList<>();
    ExecutorService threads =
        Executors.newFixedThreadPool(threadsMax, Thread.ofVirtual().factory());
    try {
      steps.forEach(step -> results.add(threads.submit(step::run)));
      for (Future<T> result : results) {
        T unused = result.get();
      }
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(failed.getCause());
    } finally {
      threads.shutdownNow();
      threads.close();
      results.stream()
          .filter(result -> result.state() == Future.State.SUCCESS)
          .forEach(result -> completed.accept(result.resultNow()));
    }
  }
}
