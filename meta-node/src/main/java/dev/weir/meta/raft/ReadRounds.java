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
    CompletableFuture<OptionalLong> pending = take();
    while (pending != null) {
      runRound(pending);
      pending = take();
    }
  }

  /** Runs one round. A failure is passed to the waiting reads and does not stop later rounds. */
  private void runRound(CompletableFuture<OptionalLong> pending) {
    try {
      pending.complete(round.get());
    } catch (RuntimeException | Error failure) {
      pending.completeExceptionally(failure);
    }
  }

  private synchronized @Nullable CompletableFuture<OptionalLong> take() {
    CompletableFuture<OptionalLong> pending = next;
    next = null;
    running = pending != null;
    return pending;
  }
}
