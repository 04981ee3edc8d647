package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Applies a function to several inputs on a bounded number of threads. */
final class Concurrently {
  private Concurrently() {}

  /** Returns the results in the order of the inputs, or throws the first input's failure. */
  static <T, R> List<R> map(List<T> inputs, int threads, Function<T, R> function) {
    try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
      List<CompletableFuture<R>> results =
          inputs.stream()
              .map(input -> CompletableFuture.supplyAsync(() -> function.apply(input), executor))
              .toList();
      return results.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
