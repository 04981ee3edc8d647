package dev.weir.meta.raft;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the read index requests of concurrent reads. At most one round is in progress, and reads
 * that arrive meanwhile share the next round, which starts after they did. Thread-safe.
 */
final class ReadRounds {
  private final Supplier<OptionalLong> round;
  private @Nullable CompletableFuture<OptionalLong> next;
  private boolean running;

  /**
   * Creates the batcher.
   *
   * @param round polls the group; must finish in bounded time
   */
  ReadRounds(Supplier<OptionalLong> round) {
    this.round = round;
  }

  /** Returns the result of a round that starts after this call. */
  synchronized CompletableFuture<OptionalLong> join() {
    if (next == null) {
      next = new CompletableFuture<>();
    }
    if (!running) {
      running = true;
      Thread.ofVirtual().name("meta-read-round").start(this::run);
    }
    return next;
  }

  private void run() {
    CompletableFuture<OptionalLong> asked = take();
    while (asked != null) {
      answer(asked);
      asked = take();
    }
  }

  /** Runs one round. A failure is passed to the waiting reads and does not stop later rounds. */
  private void answer(CompletableFuture<OptionalLong> asked) {
    try {
      asked.complete(round.get());
    } catch (RuntimeException | Error failure) {
      asked.completeExceptionally(failure);
    }
  }

  private synchronized @Nullable CompletableFuture<OptionalLong> take() {
    CompletableFuture<OptionalLong> asked = next;
    next = null;
    running = asked != null;
    return asked;
  }
}
